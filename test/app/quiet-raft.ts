import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
import { t } from '../e2e/screen-text.ts'
import type { App } from './harness/app.ts'
import { User } from './user.ts'

/** A Raft sandbox without traffic, by default simulated, as in the web edition. */
export async function quietRaft(app: App, driver: 'simulated' | 'live' = 'simulated') {
  const user = new User(app)
  const cluster = { ...sandboxOf(textbookCluster('raft')), name: 'Moves', driver } as const
  // The leader is no client's home node.
  const deeds = [
    { kind: 'traffic', ratePerSecond: 0, atMs: 0 },
    { kind: 'fire', node: 'n5', timer: 'election', atMs: 50 },
  ] as const
  await app.host.request('session.start', { ...cluster, deeds }, 1)
  await user.button('app.workbench').click()
  await user.openTab('cluster')
  const leader = await user.leaderId()
  await user.runFor(0.3)
  async function send(request: string, node: string): Promise<void> {
    await user.field('clients.askIdle').fill(request)
    await user.field('steer.toHint').selectOption(node)
    await user.button('clients.send').click()
  }
  const timeOut = (node: string) => app.getByRole('button', { name: `${t('steer.timeOut')} ${node}` }).click()
  return {
    user,
    leader,
    follower: 'n3',
    send,
    timeOut,
    heading: app.getByTestId('heading'),
  }
}
