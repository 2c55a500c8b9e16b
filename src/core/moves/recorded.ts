/** Finds a run's faults and interventions among its events. */
import { isOwnRequest, type Intervention, type InterventionAction } from '../model/intervention.ts'
import type { TraceEvent } from '../trace/event.ts'
import { isInert, type FaultEffect } from '../trace/fault-effect.ts'
import { injectionOf, type Injection } from '../trace/injection.ts'

export type RunFault = Injection & {
  readonly fault: string
  readonly kind: string
  readonly fromUs: number
  /** Null, like `effect`, while the fault is active. */
  readonly untilUs: number | null
  readonly effect: FaultEffect | null
  /** Whether the fault affected no message or node. Null while it is active. */
  readonly inert: boolean | null
}

/** A live run may follow its schedule this much too early. */
export const earlyUsMax = 1_001

/** The faults that the events show. */
export function faultsIn(events: readonly TraceEvent[]): RunFault[] {
  const faults = new Map<string, RunFault>()
  for (const event of events) {
    if (event.kind === 'injected') {
      const { fault, faultKind: kind, timeUs: fromUs } = event
      faults.set(fault, {
        ...injectionOf(event),
        fault,
        kind,
        fromUs,
        untilUs: null,
        effect: null,
        inert: null,
      })
    } else if (event.kind === 'healed' && faults.has(event.fault)) {
      const { fault, effect, timeUs: untilUs } = event
      faults.set(fault, { ...faults.get(fault)!, untilUs, effect, inert: isInert(effect) })
    }
  }
  return [...faults.values()]
}

/** The event of each intervention that has been applied. */
export function interventionEventsOf(
  interventions: readonly Intervention[],
  events: readonly TraceEvent[],
): Map<Intervention, TraceEvent> {
  const records = events.flatMap((event) => {
    if (event.kind !== 'intervened' && event.kind !== 'administered') return []
    const action = event.kind === 'intervened' ? event.deed : ({ ...event, kind: 'administer' } as const)
    return { action, atUs: event.timeUs, event }
  })
  return new Map(Array.from(matchInterventions(interventions, records), ([one, { event }]) => [one, event]))
}

/** Pairs interventions with their records, which are in order. One thread applies those of one kind and node, in order. */
export function matchInterventions<R extends { readonly action: InterventionAction; readonly atUs: number }>(
  interventions: readonly Intervention[],
  records: readonly R[],
): Map<Intervention, R> {
  const matched = new Map<Intervention, R>()
  if (records.length === 0) return matched
  const queues = new Map<string, Intervention[]>()
  for (const one of interventions.toSorted((a, b) => a.atMs - b.atMs)) {
    const key = queueOf(one)
    if (!queues.has(key)) queues.set(key, [])
    queues.get(key)!.push(one)
  }
  for (const record of records) {
    const queue = queues.get(queueOf(record.action)) ?? []
    if ((queue[0]?.atMs ?? Infinity) * 1000 <= record.atUs + earlyUsMax) matched.set(queue.shift()!, record)
  }
  return matched
}

function queueOf(action: InterventionAction): string {
  const node = 'node' in action ? action.node : undefined
  return [action.kind, node, 'command' in action && action.command.kind, isOwnRequest(action)].join()
}
