import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
import { t } from '../e2e/screen-text.ts'
import { breadth } from '../soak.ts'
import { test, type App } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { quietRaft } from './quiet-raft.ts'
import { User } from './user.ts'

/** Simulated, as in the web edition. */
async function shown(app: App, protocol = 'paxos', rule = 'prepare-first') {
  const user = new User(app)
  await app.host.request('session.demonstrate', {
    protocol,
    rule,
    hasRule: false,
    name: 'Shown',
    driver: 'simulated',
  })
  await user.button('app.workbench').click()
  await user.openTab('cluster')
  const heading = app.getByTestId('demonstration')
  async function take(step: number): Promise<void> {
    await expect(heading).toContainText(`Step ${step} of`)
    await app.host.request('session.setSpeed', 100)
    await user.button(step === 1 ? 'demonstration.next' : 'bench.resume').click()
  }
  return { user, heading, take }
}

test("A demonstration ends on the checker's sentence, then on the node's reason, and then as a pair", async ({
  app,
}) => {
  const { user, heading, take } = await shown(app)
  await take(1)
  await expect(heading).toContainText(/Now I know that "blue" is chosen.*Next: Reconnect n2/)
  await take(2)
  await expect(heading).toContainText('Clients got two values')
  await heading.getByRole('button', { name: 'Now with the rule' }).click()
  for (const step of [1, 2]) await take(step)
  await expect(heading).toContainText(/n2 said: .*So I propose "blue"/)
  await user.button('demonstration.compare').click()
  await expect(app.getByText('Only run A violated a guarantee.')).toBeVisible()
  expect((await app.host.request('runs.list')).map(({ answer }) => answer).sort()).toEqual(['illegal', 'ok'])
})

test('Two leaders in one term are labelled by their harm, and not by the unsaved vote', async ({ app }) => {
  const { user, take } = await shown(app, 'raft', 'one-vote')
  for (const step of [1, 2, 3, 4]) await take(step)
  await expect(user.verdict).toContainText('Election Safety')
})

for (const way of ['another move', 'Undo', ...breadth([], ['Finish'])])
  test(`After ${way} midway, a demonstration says nothing more`, async ({ app }) => {
    const { user, heading, take } = await shown(app)
    await take(1)
    await expect(heading).toContainText('Step 2 of 2')
    if (way === 'another move') await user.chooseFromNodeMenu('n4', 'faults.crash')
    else if (way === 'Finish') await user.finish()
    else {
      await user.button('editor.undo').click()
      await expect(heading).toHaveCount(0)
      await user.button('bench.resume').click()
    }
    if (way !== 'Finish') await expect(user.notices).toContainText(t('demonstration.left'))
    await expect(heading).toHaveCount(0)
    expect(JSON.stringify((await app.host.request('session.get'))!.state.experiment)).not.toContain('"red"')
  })

test('A rule that a run has not needed leads to its demonstration, and a second one loses no cluster', async ({
  app,
  host,
}) => {
  const { user, send, leader } = await quietRaft(app)
  const { runId } = (await host.request('session.get'))!.state
  const note = app.getByTestId('untested-rule')
  await send('write x 1', leader)
  await user.button('steer.rules').click()
  await app.getByRole('switch', { name: 'Older entries wait for a new one' }).click()
  await expect(note).toContainText('Rule 8 is off. This run has not needed it')
  await user.button('demonstration.showMe', note).click()
  await expect(app.getByTestId('demonstration')).toContainText('Step 1 of 13')

  await user.button('app.start').click()
  await user.button('question.rules').click()
  await app.locator('[data-demonstration="paxos/adopt"]').click()
  await expect(app.getByTestId('demonstration')).toContainText('Step 1 of 3')
  expect(await host.request('runs.refusal', runId, null), 'it can be continued').toBeNull()
  await app.goto(`#run=${runId}&tab=summary`)
  await expect(note).toContainText('This run has not needed it')
  expect((await user.saveReport('md')).content.toString()).toContain('This run has not needed it')
})

test('Cluster lists an injected bug only if it has a demonstration or is on', async ({ app, host }) => {
  const user = new User(app)
  const cluster = { ...sandboxOf(textbookCluster('multi-paxos')), name: 'Bugs', driver: 'simulated' } as const
  await host.request('session.start', { ...cluster, mutant: 'reuses-its-ballot' })
  await user.button('app.workbench').click()
  await user.openTab('cluster')
  await app.getByRole('button', { name: t('steer.bugs') }).click()
  const demonstrated = (await host.request('demonstrations.list')).filter(
    ({ protocol }) => protocol === 'multi-paxos',
  )
  await expect(app.locator('[data-rule]')).toHaveCount(demonstrated.length + 1)
  await expect(app.locator('[data-rule=reuses-its-ballot]')).toBeVisible()
})
