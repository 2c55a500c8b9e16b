import { t } from '../e2e/screen-text.ts'
import { crashStep, labText, text } from '../unit/lab/small-lab.ts'
import { test, type App } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { User } from './user.ts'

const essay = (about: string) => ({ kind: 'free-text', id: 'why', question: text, about })

async function open(app: App, ...steps: object[]): Promise<User> {
  const content = JSON.stringify({ ...JSON.parse(labText(...steps)), format: 11 })
  await app.host.request('labs.openFile', { name: 'lab.json', mediaType: '', encoding: 'utf8', content })
  await app.goto('#lab=small')
  return new User(app)
}

async function answer(user: User): Promise<void> {
  await user.app.locator('textarea').fill('Because')
  await user.button('grading.saveAnswer').click()
}

test('A question shows the student’s run of the step that it names, and not the cluster of a later one', async ({
  app,
}) => {
  const later = { ...crashStep, id: 'later', experiment: { ...crashStep.experiment, nodes: 5 } }
  const user = await open(app, crashStep, later, essay('run'))
  await user.run()
  await user.runToEnd()
  await expect(app.getByTestId('lab-result')).toHaveAttribute('data-passed', 'true')
  const runId = (await user.phase.getAttribute('data-bench-run'))!
  await user.button('labs.next').click()
  await expect(user.node('n5')).toBeVisible()
  await user.button('labs.next').click()
  await expect(user.phase).toHaveAttribute('data-bench-run', runId)
  await expect(user.node('n5')).toHaveCount(0)
})

test('A question about a play shows its board as the student left it', async ({ app }) => {
  const user = await open(
    app,
    { kind: 'play', id: 'elect', play: 'raft-election' },
    essay('elect'),
    crashStep,
  )
  await app.locator('[data-move="crash n2"]').click()
  await expect(app.locator('.crashed')).toHaveCount(1)
  await app
    .getByRole('button', { name: t('labs.numberedStep', { number: 2, kind: 'step.free-text' }) })
    .click()
  await expect(app.getByTestId('asked-board').locator('.crashed')).toHaveCount(1)
  await expect(user.topology).toHaveCount(0)
})

test('An unsolved puzzle offers the submission if it is the last step, and only then', async ({ app }) => {
  const puzzle = (id: string) => ({
    kind: 'puzzle',
    id,
    title: text,
    text,
    why: text,
    experiment: { protocol: 'raft', nodes: 3 },
    budget: { crash: 1 },
    goal: [{ kind: 'event', event: { kind: 'fault', fault: 'crash' }, label: text }],
    solution: ['crash n2'],
  })
  const user = await open(app, puzzle('first'), puzzle('last'))
  await expect(app.getByTestId('puzzle')).toHaveAttribute('data-won', 'false')
  await expect(user.button('labs.forTeacher')).toHaveCount(0)
  await app.locator('[data-move="crash n2"]').click()
  await expect(app.getByTestId('puzzle')).toHaveAttribute('data-won', 'true')
  await user.button('labs.next').click()
  await user.button('labs.forTeacher').click()
  await user.field('labs.yourName').fill('Ada')
  await user.button('labs.saveSubmission').click()
  expect(JSON.parse((await app.download()).content.toString())).toMatchObject({ student: 'Ada' })
})

test('Both submit forms show the name that is typed in one, and a lab that draws from it takes it', async ({
  app,
}) => {
  await app.host.request('settings.set', { layout: { student: 'Ada' } })
  await app.reload()
  const user = await open(
    app,
    { kind: 'free-text', id: 'why', question: text },
    { ...crashStep, perStudent: true },
  )
  await answer(user)
  await user.button('labs.next').click()
  await app.getByTestId('lab-report').click()
  const names = user.field('labs.yourName')
  await expect(names).toHaveCount(2)
  await names.first().fill('Ada Lovelace')
  await expect(names.last()).toHaveValue('Ada Lovelace')
  await user.button('labs.saveSubmission').last().click()
  expect(JSON.parse((await app.download()).content.toString())).toMatchObject({ student: 'Ada Lovelace' })
  expect((await app.host.request('labs.open', 'small')).drawnFor).toMatchObject({ runs: 'Ada Lovelace' })
})

test('A new name leaves the run of a step going', async ({ app }) => {
  await app.host.request('settings.set', { layout: { student: 'Ada' } })
  await app.reload()
  const experiment = { protocol: 'raft', nodes: 3, durationSeconds: 600 }
  const checks = [{ kind: 'measure', measure: 'nodes', min: 1 }]
  const user = await open(app, {
    ...crashStep,
    experiment,
    moves: { requests: true },
    checks,
    perStudent: true,
  })
  await user.run()
  await user.runFor(2)
  await app.getByTestId('lab-points').click()
  await user.button('labs.changeName').click()
  await user.field('labs.yourName').fill('Bo')
  await user.button('labs.begin').click()
  await expect(app.getByTestId('goals')).toBeVisible()
  await user.runFor(2)
  expect((await app.host.request('session.get'))!.state.phase).toBe('running')
})

test('The shortcut of Run names the rule that a step’s settings violate', async ({ app }) => {
  const experiment = { ...crashStep.experiment, protocol: 'raft', config: { electionTimeoutMs: 150 } }
  const user = await open(app, { ...crashStep, experiment, free: ['config.heartbeatMs'] })
  await user.enter('raft.config.heartbeatMs', '100')
  await expect(app.getByTestId('run-step')).toBeDisabled()
  await user.command('keys.run')
  const rule = t('raft.problem.electionTooShort', { election: 150, heartbeat: 100 })
  await expect(app.getByText(t('labs.settingsRefused', { rule }))).toHaveCount(2)
})

test('A corrected name stays in the submit form while the student visits an open step', async ({ app }) => {
  await app.host.request('settings.set', { layout: { student: 'Adda' } })
  await app.reload()
  const question = (id: string) => ({ kind: 'free-text', id, question: text })
  const user = await open(app, question('why'), question('how'), crashStep)
  await answer(user)
  await app.getByTestId('lab-report').click()
  await user.field('labs.yourName').fill('Ada')
  await expect(app.getByTestId('open-steps').getByRole('button')).toHaveCount(2)
  await app.getByTestId('open-steps').getByRole('button').first().click()
  await expect(app.locator('[data-step]').nth(1)).toHaveAttribute('aria-current', 'step')
  await expect(user.field('labs.yourName')).toHaveCount(0)
  await app.getByTestId('lab-report').click()
  await user.button('labs.saveSubmission').click()
  expect(JSON.parse((await app.download()).content.toString())).toMatchObject({ student: 'Ada' })
})
