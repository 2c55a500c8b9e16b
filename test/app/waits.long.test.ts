import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
import { isAnswer } from '../../src/core/measure/availability/answer.ts'
import { eventsUntil } from '../unit/report/cluster-scene.ts'
import { test } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { quietRaft } from './quiet-raft.ts'
import { User } from './user.ts'

const crash = (target: string) => ({ kind: 'crash', target, atMs: 0, untilMs: null }) as const

test('while a client is overdue, the heading states its wait, and stops once it is served', async ({
  app,
}) => {
  const user = new User(app)
  await app.host.request(
    'session.start',
    { ...sandboxOf(textbookCluster('raft')), name: 'Waits', driver: 'simulated' },
    1,
  )
  await user.button('app.workbench').click()
  await user.openTab('cluster')
  const leader = await user.leaderId()
  const [heading, reason] = [app.getByTestId('heading'), app.getByTestId('reason')]
  const down = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((node) => node !== leader).slice(0, 3)
  const faults = await Promise.all(down.map((node) => app.host.request('session.inject', crash(node))))
  await expect(heading).toHaveText(/^c\d(’s .* has waited| has not been served for) [\d.]+\ss$/)
  await expect(reason).toHaveText(new RegExp(`^n\\d .*: ${down[0]}, ${down[1]} and ${down[2]} are down\\.`))

  // A click on each client in turn shows its wait, in the heading and as arrows.
  for (const client of ['c2', 'c3']) {
    await app.locator(`[title="Show what ${client} waits for"]`).click()
    await expect(heading).toHaveText(new RegExp(`^${client}`))
    await expect(app.locator('.clients .subject')).toContainText(client)
    await expect(app.locator(`[data-waits^="${client} "]`)).toHaveCount(1)
    for (const node of down) await expect(app.locator(`[data-waits$=" ${node}"]`)).toHaveCount(1)
  }
  await expect(user.topology).toContainText('needs 1 more')

  for (const fault of faults) await app.host.request('session.heal', fault)
  await expect(heading).not.toHaveText(/^c\d/)
  await expect(app.locator('[data-waits], .clients .subject')).toHaveCount(0)
})

test('a doubt that has no obstacle of its own leaves the heading to the overdue client’s wait', async ({
  app,
}) => {
  const user = new User(app)
  const faults = ['n4', 'n5'].map((target) => ({ ...crash(target), atMs: 1700 }))
  const sandbox = sandboxOf(textbookCluster('sharded-commit'))
  const experiment = { ...sandbox, faults, name: 'Doubt', driver: 'simulated', durationSeconds: 4 } as const
  const id = await app.host.request('runs.simulate', experiment, null)
  await app.goto(`#run=${id}&tab=cluster&at=3.2`)
  await user.button('transcript.all').click()
  await expect(app.getByTestId('transcript')).toContainText('is in doubt')
  await expect(app.getByTestId('heading')).toHaveText(/^c\d/)
  await expect(app.getByTestId('reason')).toContainText('n4 and n5 are down')
})

test('the wait of a request that has failed is marked as past, and that of an open one is not', async ({
  app,
}) => {
  const faults = [{ ...crash('n3'), atMs: 1000 }]
  const sandbox = sandboxOf(textbookCluster('two-phase-commit'))
  const workload = { ...sandbox.workload, clients: 1 }
  const experiment = {
    ...sandbox,
    workload,
    faults,
    name: 'Past',
    driver: 'simulated',
    durationSeconds: 4,
  } as const
  const id = await app.host.request('runs.simulate', experiment, null)
  const failure = eventsUntil(experiment, 4e6).find(
    (event) => event.kind === 'completed' && event.timeUs > 1.3e6 && !isAnswer(event),
  )!
  const reasonAt = async (atUs: number) => {
    await app.goto(`#run=${id}&tab=cluster&at=${(atUs / 1e6).toFixed(3)}`)
    return app.getByTestId('reason')
  }
  await expect(await reasonAt(failure.timeUs - 60_000)).toHaveText(/^n1 needs .*n3 is down/)
  await expect(await reasonAt(failure.timeUs + 2_000)).toHaveText(/^Earlier, for (read|transfer) /)
})

test('the user’s own request keeps the heading, with its wait below', async ({ app }) => {
  const { user, leader, send, heading } = await quietRaft(app)
  await user.chooseFromNodeMenu(leader, 'faults.isolate')
  await send('write x 1', leader)
  await expect(app.getByTestId('reason')).toHaveText(
    /^n5 needs entry \d on 3 nodes .* on 1: n1, n2, n3 and n4 are across a partition\.\s*Rule 5$/,
  )
  await expect(heading).toHaveText(/[Yy]our write x 1 .*on 1 of 5 disks/)

  const disks = app.getByTestId('on-disk')
  await expect(disks.locator('.cell.waiting')).toHaveCount(1)
  await expect(disks.locator(`[data-disk=${leader}] .cell.waiting`)).toContainText('x=1')
  const entry = /entry (\d)/.exec(app.getByTestId('reason').element().textContent)![1]
  await expect(disks.locator('th.waited')).toContainText(`Entry ${entry}`)
  await expect(app.locator('[data-row=request].waiting')).toContainText('write x 1')
  await expect(app.locator('.clients .subject')).toContainText('You')
  await expect(app.locator('[data-waits="n5 n1,n2,n3,n4"]')).toHaveCount(1)
})

test('a file on a slow disk says that it syncs late, and no other does', async ({ app }) => {
  const { follower } = await quietRaft(app)
  const slow = { kind: 'slow-disk', target: follower, delayMs: 3000, atMs: 0, untilMs: null } as const
  await app.host.request('session.inject', slow)
  await expect(app.locator(`[data-disk=${follower}]`)).toContainText('syncs late')
  await expect(app.getByTestId('on-disk').locator('.below')).toHaveCount(1)
})

test('the heading names the sides of overlapping partitions, and Heal on a wall ends only its own', async ({
  app,
}) => {
  const { user, heading } = await quietRaft(app)
  await user.button('bench.pause').click()
  for (const node of ['n1', 'n2']) await user.chooseFromNodeMenu(node, 'faults.isolate')
  await expect(heading).toHaveText('2 partitions leave 3 sides: n1 | n2 | n3 n4 n5')
  await app.getByRole('button', { name: 'Heal the partition between n2 and n3 n4 n5' }).click()
  await expect(heading).toHaveText('A partition has healed, but 2 sides remain: n1 | n2 n3 n4 n5')
  await app.getByRole('button', { name: 'Heal the partition between n1 and n2 n3 n4 n5' }).click()
  await expect(heading).not.toContainText('sides')
  await expect(app.locator('.wall-button')).toHaveCount(0)
})
