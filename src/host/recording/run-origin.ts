/** The relation of a branched or shrunk run to its parent. */
import type { RunOrigin } from '../../contract/run.ts'
import { branchDifference, faultDifference, type RunParent } from '../../core/branch/branch.ts'
import type { ManualRecord } from '../../core/branch/undo.ts'
import { driverCapabilities, type Experiment } from '../../core/experiment/experiment.ts'
import type { Fault } from '../../core/model/fault.ts'
import { sizeOf, type ShrunkFrom } from '../../core/debug/shrink/shrink.ts'

interface DerivedRun {
  readonly experiment: Experiment
  readonly parent?: RunParent | undefined
  readonly manual?: ManualRecord | undefined
  readonly shrunk?: ShrunkFrom
}

/** A run's origin as far as its own file records it; null if it was not derived from another run. */
export function originOf(
  { experiment, parent, shrunk, manual }: DerivedRun,
  operationCount: number,
): RunOrigin | null {
  if (parent !== undefined) {
    const { faults: schedule, ...change } = parent.change
    const difference = branchDifference(experiment, parent.atUs / 1000, change)
    return {
      kind: 'branch',
      parentId: parent.id,
      atUs: parent.atUs,
      difference,
      ...((manual !== undefined || !driverCapabilities[experiment.driver].hasVirtualTime) && {
        isContinued: true,
      }),
      ...(manual &&
        experiment.deeds?.some(({ kind, atMs }) => kind === 'operate' && atMs * 1000 > parent.atUs + 1) && {
          attempt: null,
        }),
      ...(schedule && { schedule }),
    }
  }
  if (shrunk === undefined) return null
  const { parentId = null, before, isCutShort } = shrunk
  return {
    kind: 'shrunk',
    parentId,
    before,
    after: sizeOf(experiment, operationCount),
    ...(isCutShort && { isCutShort }),
  }
}

/** Adds the faults that a branch added and removed, if its parent's faults are available. */
export function resolvedOrigin(
  origin: RunOrigin,
  faultsOf: (id: string) => readonly Fault[] | null,
): RunOrigin {
  if (origin.kind !== 'branch' || origin.schedule === undefined) return origin
  const faults = faultsOf(origin.parentId)
  if (faults === null) return origin
  const { schedule, ...rest } = origin
  return {
    ...rest,
    difference: { ...origin.difference, ...faultDifference(faults, origin.atUs / 1000, schedule) },
  }
}
