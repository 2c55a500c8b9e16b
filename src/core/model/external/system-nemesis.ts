/**
 * The fault schedule of `run --system --nemesis`. The faults take turns and never overlap, so that operations can succeed
 * before and after each, and each lasts long enough for a failover.
 */
import type { Fault, FaultAction, Target } from '../fault.ts'

const actions = {
  partition: (target) => ({ kind: 'partition', shape: 'isolate', target }),
  'one-way': (target) => ({ kind: 'partition', shape: 'one-way', target }),
  delay: (links) => ({ kind: 'delay', links, meanMs: 200, jitterMs: 100 }),
  kill: (target) => ({ kind: 'crash', target }),
  pause: (target) => ({ kind: 'pause', target }),
  wipe: (target) => ({ kind: 'wipe', target }),
  power: (target) => ({ kind: 'power-loss', target }),
} satisfies Record<string, (target: Target) => FaultAction>

export type SystemNemesis = keyof typeof actions
export const systemNemeses = Object.keys(actions) as SystemNemesis[]

export function nemesisAction(nemesis: SystemNemesis, target: Target): FaultAction {
  return actions[nemesis](target)
}

const leadSeconds = 2
/** A fault takes the first half of its turn. */
const turnSeconds = 12

/** The duration in which each nemesis gets one full turn. */
export function nemesisSeconds(nemeses: readonly SystemNemesis[]): number {
  return leadSeconds + turnSeconds * nemeses.length
}

/** A shorter run has the same schedule, scaled down. */
export function systemNemesisSchedule(
  nemeses: readonly SystemNemesis[],
  durationSeconds: number,
  hasLeader: boolean,
): Fault[] {
  const msPerSecond = 1000 * Math.min(1, durationSeconds / nemesisSeconds(nemeses))
  const length = Math.max(nemeses.length, Math.floor((durationSeconds - leadSeconds) / turnSeconds))
  return Array.from({ length }, (_, turn) => {
    const atSeconds = leadSeconds + turn * turnSeconds
    const nemesis = nemeses[turn % nemeses.length]!
    return {
      // After a power loss, a single node would get its lost writes back from a replica.
      ...nemesisAction(nemesis, nemesis === 'power' ? 'all' : hasLeader ? 'leader' : 'random'),
      atMs: Math.round(atSeconds * msPerSecond),
      untilMs: Math.round((atSeconds + turnSeconds / 2) * msPerSecond),
    }
  })
}
