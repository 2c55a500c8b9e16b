import { computed, type ComputedRef } from 'vue'
import type { RunCounterexample } from '../../../../contract/run.ts'
import type { Verdict } from '../../../../core/model/verdict.ts'
import type { TraceEvent } from '../../../../core/trace/event.ts'
import { historyOf } from '../../../../core/trace/history.ts'
import { useWorkbench } from '../workbench.ts'
import { useSession } from '../session/session.ts'
import { useQuery } from '../../host/use-query.ts'

const emptyWitness: RunCounterexample = { operations: [], events: [] }

/** A verdict's counterexample: fetched for a finished run, and taken from the buffered events for a running one. */
export function useWitness(verdict: () => Verdict | null): ComputedRef<RunCounterexample> {
  const workbench = useWorkbench()
  const session = useSession()
  const savedId = computed(() => (workbench.phase === 'done' ? workbench.runId : null))
  const { data: recorded } = useQuery('runs.counterexample', () => {
    const check = verdict()?.check
    return savedId.value === null || check === undefined ? null : [savedId.value, check]
  })
  return computed(() => {
    if (savedId.value !== null) return recorded.value ?? emptyWitness
    const { operations, events } = verdict()?.witness ?? emptyWitness
    const indexes = operations as readonly number[]
    // Indexes count from the start of the run. A part of a counterexample would mislead, so it is all or nothing.
    const { count } = session.expired
    const retained = indexes.some((index) => index < count)
      ? []
      : historyOf(withoutOrphanCompletions(session.operations))
    return {
      operations: retained
        .map((operation) => ({ ...operation, index: operation.index + count }))
        .filter(({ index }) => indexes.includes(index)),
      events: session.feedEvents.filter(({ seq }) => (events as readonly number[]).includes(seq)),
    }
  })
}

/** Drops completions whose invocation is no longer buffered, which would distort the history. */
function withoutOrphanCompletions(operations: readonly TraceEvent[]): TraceEvent[] {
  const invoked = new Set<string>()
  return operations.filter((event) => {
    if (event.kind === 'invoked') invoked.add(`${event.client}/${event.op}`)
    return event.kind !== 'completed' || invoked.has(`${event.client}/${event.op}`)
  })
}
