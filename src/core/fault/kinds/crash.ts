import { downTime } from './down-time.ts'
import type { FaultDefinition } from './fault-definition.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /**
     * Without `sync`, the seed decides whether a sync that is in progress completes. With `permanent`, the node is gone
     * with its disk: it stays down for the final reads, and is not up to date.
     */
    crash: { readonly target: Target; readonly sync?: 'lost'; readonly permanent?: boolean }
  }
}

export const crash: FaultDefinition<'crash'> = {
  group: 'node',
  targetType: 'nodes',
  unavailability: 'temporary',
  keepsDown: true,
  fields: [
    {
      kind: 'choice',
      name: 'sync',
      choices: ['lost'],
      initialValue: 'lost',
      keyPrefix: 'fault.sync',
      defaultValue: null,
      isFileOnly: true,
    },
  ],
  // Sometimes all nodes crash at once, which tests that acknowledged writes are durable.
  draw: ({ random, node }) => ({ target: random.chance(0.1) ? 'all' : node() }),
  begin(active, node, { actuator, reportCrash }) {
    const onLostWrites = (writes: number): void => {
      active.writesLost += writes
      reportCrash(node)
    }
    actuator.crash(node, false, onLostWrites, active.fault.sync === 'lost')
  },
  end: (_, node, { release }) => release(node),
  effect: downTime,
}
