/**
 * A step may schedule faults and interventions that only set its scene, such as the links' latencies or a first election.
 * It lists their kinds as its `staging`, and they are then not drawn. What the student does is always drawn.
 */
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Fault, FaultAction } from '../../model/fault.ts'
import type { Intervention } from '../../model/intervention.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { isObservable } from '../incident/observed-event.ts'
import type { ExperimentStep } from '../lab.ts'

export interface Staging {
  readonly faults: readonly Fault[]
  readonly deeds: readonly Intervention[]
  /** In an incident, all interventions that the operator does not see are staging, such as the reads that check the data. */
  readonly isIncident: boolean
}

export function stagingOf({ experiment, staging = [], incident }: ExperimentStep): Staging {
  const { faults, deeds = [] } = experiment
  const isStaged = ({ kind }: { readonly kind: string }): boolean => staging.includes(kind)
  return {
    faults: faults.filter(isStaged),
    deeds: deeds.filter(isStaged),
    isIncident: incident !== undefined,
  }
}

export function isStagedFault({ faults }: Pick<Staging, 'faults'>, action: FaultAction): boolean {
  return faults.some((fault) => hasAction(fault, action))
}

/**
 * The events that begin or end a part of the staging. A live run makes a move a moment after its time, so
 * its event is the first like it from then on.
 */
export function stagedAmong(
  { faults, deeds, isIncident }: Staging,
  events: readonly TraceEvent[],
): TraceEvent[] {
  const [dueFaults, dueDeeds] = [[...faults], [...deeds]]
  const faultIds = new Set<string>()
  const staged: TraceEvent[] = []
  for (const event of events) {
    const isDue = ({ atMs }: { readonly atMs: number }): boolean => 1000 * atMs <= event.timeUs
    if (event.kind === 'injected' && 'action' in event)
      if (take(dueFaults, (fault) => isDue(fault) && hasAction(fault, event.action)))
        faultIds.add(event.fault)
    const isStaged =
      event.kind === 'intervened'
        ? (isIncident && !isObservable(event.deed)) ||
          take(dueDeeds, (deed) => isDue(deed) && deed.kind === event.deed.kind)
        : (event.kind === 'injected' || event.kind === 'healed') && faultIds.has(event.fault)
    if (isStaged) staged.push(event)
  }
  return staged
}

/** Whether the scheduled fault is this action with its times. */
function hasAction({ atMs: _atMs, untilMs: _untilMs, ...scheduled }: Fault, action: FaultAction): boolean {
  const { atMs: _at, untilMs: _until, ...untimed } = action as Fault
  return canonicalJson(scheduled) === canonicalJson(untimed)
}

/** Removes the first such item, and returns whether there was one. */
function take<T>(items: T[], isWanted: (item: T) => boolean): boolean {
  const index = items.findIndex(isWanted)
  if (index !== -1) items.splice(index, 1)
  return index !== -1
}
