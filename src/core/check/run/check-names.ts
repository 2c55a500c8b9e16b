/** The checks that apply to a run. */
import { checksWhere } from '../../model/results/check-table.ts'
import { isTransactional, type WorkloadId } from '../../model/operation.ts'
import type { CheckSetup } from './check-setup.ts'
import { isolationLevels } from '../transactions/isolation-level.ts'

/** Names of the checks that fit the protocol and the workload, in the order of their verdicts. */
export function checkNames(
  setup: Pick<CheckSetup, 'workload' | 'copies' | 'consistency' | 'maelstrom' | 'system'> & {
    readonly checks?: CheckSetup['checks']
    readonly invariants: readonly { readonly id: string }[]
  },
): string[] {
  if (setup.system !== undefined) return systemChecks(setup.workload)
  if (setup.maelstrom !== undefined)
    return [...new Set([...clientChecks(setup), ...requestableLevels(setup)])]
  const durability = setup.consistency === undefined ? checksWhere(({ kind }) => kind === 'durability') : []
  const requested = sessionCheckNames(setup).filter((check) => setup.checks?.includes(check))
  return [...clientChecks(setup), ...requested, ...durability, ...setup.invariants.map(({ id }) => id)]
}

/**
 * Returns the checks that need only the client history. They also work on a light recording, which omits messages,
 * timers and disk writes.
 */
export function clientChecks({
  workload,
  copies,
  maelstrom,
}: Pick<CheckSetup, 'workload' | 'copies' | 'maelstrom'>): string[] {
  const run = { workload, isMaelstrom: maelstrom !== undefined, isEventuallyConsistent: copies === true }
  return checksWhere(({ appliesTo }) => appliesTo?.(run) === true)
}

/** The session guarantees, which are checked only if an experiment's `checks` names them. */
export function sessionCheckNames({ workload }: Pick<CheckSetup, 'workload'>): readonly string[] {
  return workload === 'register' || workload === 'kv' ? ['read-your-writes', 'monotonic-reads'] : []
}

/** The isolation levels that a Maelstrom test or a real system may request as checks. */
export function requestableLevels({
  workload,
  maelstrom,
  system,
}: Pick<CheckSetup, 'workload' | 'maelstrom' | 'system'>): readonly string[] {
  return (maelstrom ?? system) !== undefined && isTransactional(workload) ? isolationLevels : []
}

/** The checks that a real system may promise for a workload. The first is the usual one. */
export function systemChecks(workload: WorkloadId): string[] {
  const others = isTransactional(workload) ? isolationLevels : ['converged']
  return [...new Set([...clientChecks({ workload }), ...others])]
}

/** The promises that apply to the workload or, if there are none, its usual check. */
export function promisedChecks(workload: WorkloadId, promises: readonly string[] | null): string[] {
  const applicable = systemChecks(workload)
  const promised = applicable.filter((check) => promises?.includes(check))
  return promised.length > 0 ? promised : applicable.slice(0, 1)
}
