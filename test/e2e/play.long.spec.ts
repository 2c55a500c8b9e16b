import '../catalogue.ts'
import type { Page } from '@playwright/test'
import { formatPlayState } from '../../src/renderer/stores/library/play-address.ts'
import { request } from './app-request.ts'
import { expect, test } from './app.fixture.ts'
import { axeViolations } from './axe.ts'
import { pressOn } from './puzzle-player.ts'
import { t } from './screen-text.ts'

const expectMoves = (page: Page, count: number): Promise<void> =>
  expect(page.getByTestId('play')).toHaveAttribute('data-moves', String(count))
const follow = (page: Page, link: Record<string, string>): Promise<void> =>
  page.evaluate((hash) => void (location.hash = hash), new URLSearchParams(link).toString())

test('A walkthrough is followed and left by keyboard, loses no move in a reload, and opens on the workbench', async ({
  app,
}) => {
  await app.getByRole('button', { name: t('start.learn') }).press('Enter')
  await expect(app.getByTestId('forward')).toBeFocused()
  for (const step of [1, 2]) {
    await app.keyboard.press('Enter')
    await expectMoves(app, step)
  }
  await expect(app.getByRole('group', { name: 'n1' })).toContainText(/candidate/i)
  await expect(app.getByTestId('terms').getByRole('term')).toHaveText([
    'RequestVote',
    'candidate',
    'Votes, needs 2',
  ])
  await pressOn(app, '[data-move="crash n2"]')
  await expectMoves(app, 3)

  await expect(app).toHaveURL(/#play=raft-election&revision=[\da-f]{8}&state=/)

  await app.reload()
  await expect(app.getByRole('group', { name: 'n2' })).toContainText(t('board.crashed'))
  expect(await axeViolations(app)).toEqual([])
  await app.keyboard.press('Control+z')
  await expectMoves(app, 2)
  await expect(app.getByTestId('forward')).toBeVisible()

  await app.getByRole('button', { name: t('play.openOnWorkbench') }).click()
  await expect(app.getByTestId('phase')).toHaveText(t('bench.recorded'))
  await app.goBack()
  await expectMoves(app, 2)
})

test('The palette finds a question in the other language, and a wrong answer and a switch show the damage', async ({
  app,
}) => {
  await app.getByRole('heading', { level: 1 }).waitFor()
  await app.keyboard.press('Control+k')
  await app.keyboard.insertText('领导者')
  await expect(app.locator('[data-command="lab leader-dies"]')).toBeVisible()
  await app.locator('[data-command="play raft-crash-after-commit"]').click()
  await app.getByTestId('forward').click()
  await expectMoves(app, 1)
  await app.getByTestId('forward').click()
  await app.getByRole('button', { name: /^Yes/ }).click()
  const [plain, changed] = [app.locator('.side.plain'), app.locator('.side.changed')]
  await expect(changed).toContainText('Leader Completeness')
  await expect(plain).not.toContainText('Leader Completeness')
  expect(await axeViolations(app)).toEqual([])

  await app.getByRole('button', { name: t('board.undo'), exact: true }).click()
  await app.getByRole('button', { name: /behind mine/ }).click()
  await expect(app.getByTestId('caption')).toContainText(t('play.right'))
  await app.locator('[data-rule="up-to-date"]').getByRole('switch').press('Space')
  await expect(changed).toContainText(t('play.firstDifference', { move: 'n2 receives RequestVote from n3' }))

  await app.locator('[data-rule="confirm-read"]').getByRole('switch').click()
  await app.locator('[data-rule="confirm-read"]').getByTestId('rule-example').click()
  await expect(app).toHaveURL(/#play=raft-stale-read$/)

  await app.keyboard.press('Control+k')
  await app.keyboard.insertText('至少一个参与者')
  await expect(app.locator('[data-command="theory commit"]')).toBeVisible()
  await app.locator('[data-command="claim 2pc-no 0"]').click()
  await expect(changed).toContainText('n3 receives 500 that n2 never paid.')
  await app.getByRole('button', { name: t('claims.title') }).click()
  await app.locator('[data-claim="theory rebalancing"]').getByRole('button').click()
  await expect(app.getByText(t('theoryPage.rebalancing.claim'))).toBeVisible()
})

test('A click on the board makes one move of a step, and the blue button the rest', async ({ app }) => {
  await app.getByRole('heading', { level: 1 }).waitFor()
  await follow(app, { play: 'raft-rejoin' })
  await app.locator('[data-move="isolate n3"]').click()
  await expect(app.getByTestId('forward')).toHaveText(t('play.finishStep'))
  const third = app.getByRole('group', { name: 'n3' })
  await expect(third).toContainText(/follower/i)
  await app.getByTestId('forward').click()
  await expect(third).toContainText(/candidate/i)
  const reasons = app.getByTestId('reasons')
  await expect(reasons.locator('.reason')).toHaveCount(1)
  await reasons.getByRole('button').click()
  await expect(reasons.getByRole('listitem').first()).toBeVisible()
  await app.keyboard.press('Control+z')
  await expect(third).toContainText(/follower/i)
  await expect(app.locator('[data-move="reconnect n3"]')).toBeVisible()
})

test('A link with a thousand moves that is cut short says so, and stacks its many messages by link', async ({
  app,
}) => {
  const moves = Array.from({ length: 1_000 }, (_, i) =>
    i < 13 ? 'fire n1 election' : `${i % 2 ? 'crash' : 'restart'} n1`,
  )
  const state = formatPlayState({ step: 0, moves, switched: [], answer: null })!
  await app.getByRole('heading', { level: 1 }).waitFor()
  await follow(app, { play: 'raft.five', state: state.slice(0, -8) })
  await expect(app.getByRole('list', { name: t('app.notices') })).toContainText(t('play.damagedLink'))
  await expectMoves(app, 999)
  // Each of 13 elections has asked four nodes.
  await expect(app.locator('[data-message]')).toHaveCount(4)
  await app
    .getByRole('button', { name: t('board.more', { count: 12, from: 'n1' }) })
    .first()
    .click()
  await app.locator('[data-move="deliver n1>n3 RequestVote"]').click()
  await expectMoves(app, 1_000)
  await expect(app.getByTestId('reasons')).toContainText('n3')
  await app.locator('[data-play="raft.three"]').click()
  await expect(app.getByText(t('play.damagedLink'))).toHaveCount(0)
})

test('A link with an unknown revision says so, and a link without one is given its revision', async ({
  app,
}) => {
  const state = formatPlayState({ step: 2, moves: [], switched: [], answer: null })!
  await app.getByRole('heading', { level: 1 }).waitFor()
  await follow(app, { play: 'raft-write', state })
  await expect(app).toHaveURL(/#play=raft-write&revision=[\da-f]{8}&state=/)
  await expect(app.getByText(t('play.unknownRevision'))).toHaveCount(0)
  await follow(app, { play: 'raft-election', revision: 'later', state })
  await expect(app.getByRole('list', { name: t('app.notices') })).toContainText(t('play.unknownRevision'))
  await expect(app).toHaveURL(/#play=raft-election&revision=[\da-f]{8}&state=/)
})

test('The largest free boards fit a laptop’s screen, and a key on the ring is read by click or keyboard', async ({
  app,
}) => {
  const moves = ['request A', 'deliver n1>n3 Prepare', 'deliver n1>n4 Prepare']
  const state = formatPlayState({ step: 0, moves, switched: [], answer: null })!
  await app.setViewportSize({ width: 1366, height: 768 })
  await app.getByRole('heading', { level: 1 }).waitFor()
  await follow(app, { play: 'paxos.five', state })
  await expectMoves(app, 3)
  for (const party of ['c1', 'n3', 'n4', 'n7'])
    await expect(app.getByRole('group', { name: party })).toBeInViewport({ ratio: 0.99 })

  await follow(app, { play: 'sharding.four' })
  await app.locator('[data-move="join n6"]').click()
  await expect(app.getByTestId('ring-count')).toContainText('4 / 12')
  await app.getByRole('button', { name: t('ring.read', { key: 'grape', node: 'n5' }) }).press('Enter')
  await expect(app.getByTestId('reasons')).toContainText('after the last node')
  await app.locator('[data-key=kiwi] text').click()
  await expect(app.getByRole('group', { name: 'c2' })).toContainText('read kiwi')
  await expect(app.getByTestId('ring')).toBeInViewport({ ratio: 0.99 })
})

test('A play in a teacher’s lab keeps its place after a reload, and leads to the next step', async ({
  app,
}) => {
  const text = { en: 'Own' }
  const steps = [
    { kind: 'story', id: 'before', text },
    { kind: 'play', id: 'elect', play: 'raft-election' },
    { kind: 'free-text', id: 'why', question: { en: 'Why did n1 win?' } },
  ]
  const texts = { title: text, belief: text, summary: text, keep: text }
  const content = JSON.stringify({ format: 4, id: 'own', minutes: 5, ...texts, steps })
  await app.getByRole('heading', { level: 1 }).waitFor()
  await request(app, 'labs.openFile', { name: 'lab.json', mediaType: '', encoding: 'utf8', content })
  await follow(app, { lab: 'own' })
  await app.getByRole('button', { name: t('labs.next'), exact: true }).click()
  await app.locator('[data-move="crash n2"]').click()
  await expectMoves(app, 1)
  await app.reload()
  await expectMoves(app, 1)
  await app.getByRole('slider', { name: t('play.progress') }).press('End')
  await app.getByRole('button', { name: t('labs.next'), exact: true }).click()
  await expect(app.getByText('Why did n1 win?')).toBeVisible()
})
