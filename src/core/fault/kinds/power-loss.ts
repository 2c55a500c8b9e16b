import { downTime } from './down-time.ts'
import type { FaultDefinition } from './fault-definition.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** Kills a node of a real system, and drops the data that it has not synced. A simulated `crash` does both. */
    'power-loss': { readonly target: Target }
  }
}

export const powerLoss: FaultDefinition<'power-loss'> = {
  group: 'node',
  targetType: 'nodes',
  unavailability: 'temporary',
  keepsDown: true,
  needsAdapter: true,
  draw: ({ random, node }) => ({ target: random.chance(0.5) ? 'all' : node() }),
  begin: (_, node, { actuator, reportCrash }) => actuator.crash(node, false, () => reportCrash(node)),
  end: (_, node, { release }) => release(node),
  effect: downTime,
}
