import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
import { t } from '../e2e/screen-text.ts'
import { isSoak } from '../soak.ts'
import { test, type App } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { quietRaft } from './quiet-raft.ts'
import { User } from './user.ts'

const expectMoves = (app: App, moves: string[]) =>
  app.until(() => expect(app.getByTestId('move').texts().slice(2)).toEqual(moves))

async function pausedRaft(app: App) {
  const raft = await quietRaft(app)
  await raft.user.button('bench.pause').click()
  await expect(raft.user.phase).toHaveText(t('phase.paused'))
  return raft
}

test('Undo takes back the moves of one pause in turn, and another move continues live without them', async ({
  app,
  host,
}) => {
  const { user, leader, send, timeOut, heading } = await pausedRaft(app)
  await user.button('steer.rules').click()
  const rule = app.getByRole('switch', { name: 'Check before a read' })
  await user.button('editor.undo').click()
  await expect(user.notices).toContainText(t('bench.noMove'))

  // The first round is simulated, and the second is on the threads that the first has started.
  for (const [round, node] of ['n1', 'n2'].entries()) {
    const { runId } = (await host.request('session.get'))!.state
    await user.chooseFromNodeMenu('n4', 'faults.crash')
    await expect(user.crashedNodes).toHaveCount(round + 1)
    await rule.click()
    await expect(rule).toHaveAttribute('aria-checked', 'false')
    await send('write x 7', leader)
    await expect(heading).toContainText('Your write x 7')

    await user.button('editor.undo').click()
    await expect(heading).not.toContainText('Your write')
    await expect(rule).toHaveAttribute('aria-checked', 'false')
    await app.press('Control+z')
    await expect(rule).toHaveAttribute('aria-checked', 'true')
    await expect(user.crashedNodes).toHaveCount(round + 1)
    await app.press('Control+z')
    await expect(user.crashedNodes).toHaveCount(round)
    expect((await host.request('session.get'))!.state.runId, 'Undo starts nothing').toBe(runId)

    await user.chooseFromNodeMenu(node, 'faults.crash')
    await expect(user.phase).toHaveText(t('phase.paused'))
    await expect(user.crashedNodes).toHaveCount(round + 1)
    const { state, nodes } = (await host.request('session.get'))!
    expect(state).toMatchObject({ experiment: { driver: 'live' }, parent: { id: runId } })
    expect(nodes.filter(({ up }) => !up).map((one) => one.node)).toEqual(['n1', 'n2'].slice(0, round + 1))
    expect(await user.leaderId()).toBe(leader)
    await expectMoves(app, [])
    expect(await host.request('runs.list')).toHaveLength(round + 1)
  }
  await expect(app.locator('[data-label=continued]')).toBeVisible()

  // Ten Undos pass both crashes, which two earlier runs have recorded.
  for (let count = 0; count < 10; count++) await app.press('Control+z')
  await expect(user.crashedNodes).toHaveCount(0)
  await timeOut('n3')
  await expect(user.node('n3')).toHaveAttribute('data-look', 'candidate')
})

test.for(['response', 'frames'])(
  'A request that is sent while the cluster is restored reaches the restored cluster, with its %s first',
  async (first, { app, host }) => {
    const { user, leader, send, heading } = await pausedRaft(app)
    await user.chooseFromNodeMenu('n4', 'faults.crash')
    await expect(user.crashedNodes).toHaveCount(1)
    await user.button('editor.undo').click()
    await expect(user.crashedNodes).toHaveCount(0)
    app.hold(({ channel }) => channel === 'runs.branch')
    if (first === 'response') app.holdFrames()
    await user.chooseFromNodeMenu(leader === 'n1' ? 'n2' : 'n1', 'faults.crash')
    await app.until(() => expect(app.held).toHaveLength(1))
    await send('write x 7', leader)
    if (first === 'response') app.held[0]!.release()
    await app.pass(500)
    await app.release()
    await expect(heading).toContainText('write x 7')
    const { nodes } = (await host.request('session.get'))!
    expect(nodes.filter(({ up }) => !up)).toHaveLength(1)
  },
)

test('Looking back pauses a sandbox, Play replays up to now, and Home continues it from before Finish', async ({
  app,
  host,
}) => {
  const { user, leader } = await quietRaft(app)
  await user.chooseFromNodeMenu('n1', 'faults.crash')
  await user.runFor(0.3)
  await user.button('editor.undo').click()
  await expect(user.crashedNodes).toHaveCount(0)
  await app.press('ArrowLeft')
  await user.button('bench.play').click()
  await expect(user.phase).toHaveText(t('phase.paused'))
  await expect(user.crashedNodes).toHaveCount(1)
  const controls = () => app.getByRole('toolbar').locator('button, select, input').texts().length
  const [seconds, controlCount] = [user.seconds(), controls()]
  await user.finish()
  await user.openTab('cluster')
  await expect(user.crashedNodes).toHaveCount(0)
  expect(controls(), 'the controls of a saved run').toBe(controlCount)

  await app.goto('#screen=start')
  await app.reload()
  await user.button('bench.continue').click()
  await expect(user.phase).toHaveText(t('phase.paused'))
  await expect(user.crashedNodes).toHaveCount(1)
  expect([await user.leaderId(), user.seconds()]).toEqual([leader, seconds])
  expect(await host.request('runs.list')).toHaveLength(1)
})

test('A refusal stands at its button, and a late cluster does not take the user from another screen', async ({
  app,
  host,
}) => {
  const user = new User(app)
  const cluster = {
    ...sandboxOf(textbookCluster('raft')),
    name: 'Short',
    driver: 'simulated',
    durationSeconds: 1,
  } as const
  const light = await host.request('runs.simulate', { ...cluster, recording: 'light' }, null)
  const full = await host.request('runs.simulate', cluster, null)
  await app.goto(`#run=${light}&tab=cluster&at=0.5`)
  await expect(app.getByTestId('past')).toContainText(t('bench.whyLight'))
  await expect(user.button('bench.goOn')).toBeDisabled()
  await user.open('app.runs')
  const rowOf = (id: string) => app.locator(`[data-run="${id}"]`)
  await user.button('bench.continue', rowOf(light)).click()
  await expect(rowOf(light)).toContainText('light recording')
  expect(await host.request('session.get')).toBeNull()

  app.hold(({ channel }) => channel === 'runs.branch')
  await user.button('bench.continue', rowOf(full)).click()
  await user.open('app.campaign')
  await app.until(() => expect(app.held).toHaveLength(1))
  const { address } = app
  app.held[0]!.release()
  await app.pass(500)
  expect(app.address).toBe(address)
  await user.button('app.workbench').click()
  await expect(user.phase).toHaveText(t('phase.paused'))
})

test('Undo takes back all the faults of one click, and separate clicks one at a time', async ({ app }) => {
  const { user } = await pausedRaft(app)
  for (const [index, key] of ['faults.crash', 'faults.crash', 'faults.crashAll'].entries()) {
    await user.chooseFromNodeMenu(`n${index + 1}`, key)
    await expect(user.crashedNodes).toHaveCount([1, 2, 5][index]!)
  }
  await user.command('keys.heal')
  await expect(user.crashedNodes).toHaveCount(0)
  for (const count of [5, 2, 1, 0]) {
    await user.button('editor.undo').click()
    await expect(user.crashedNodes).toHaveCount(count)
  }
})

test.runIf(isSoak)(
  'Home leads back to an open sandbox, and the main button or a notice continues a finished one',
  async ({ app }) => {
    const { user, leader } = await quietRaft(app)
    await user.button('bench.pause').click()
    await user.button('app.start').click()
    await expect(app.getByTestId('open-cluster')).toContainText('Moves is still open (paused)')
    await user.button('start.return').click()
    await user.finish()
    await expect(app.getByRole('toolbar')).toHaveCount(0)
    await user.button('bench.continue', app.getByRole('banner')).click()
    await expect(user.phase).toHaveText(t('phase.paused'))

    await user.button('app.start').click()
    await app.locator('[data-question=crashes]').click()
    await app.locator('[data-preset]').first().click()
    await expect(user.phase).toHaveText(t('bench.recorded'))
    await expect(app.getByTestId('main-button')).toHaveText(t('bench.runLive'))
    await user.button('bench.continue', app.locator('.notices')).click()
    await expect(user.phase).toHaveText(t('phase.paused'))
    expect(await user.leaderId()).toBe(leader)
  },
)
