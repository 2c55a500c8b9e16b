import { computed, shallowRef, type Ref } from 'vue'
import type { RunDetail } from '../../../../contract/run.ts'
import type { Result } from '../../../../core/narrative/result/result.ts'
import { apiClient } from '../../../api/api-client.ts'
import { useDeadlines } from '../../../stores/library/deadlines.ts'
import { useQuery, type Query } from '../../../stores/host/use-query.ts'

export type ComparedDetail = RunDetail & { readonly result: Result }

export interface ComparedDetails {
  /** The runs; empty while they are being measured. */
  readonly details: Readonly<Ref<readonly ComparedDetail[]>>
  readonly error: Query<unknown>['error']
  /** The deadline that the user chose for these runs. Null: each has its own. */
  readonly chosenMs: Ref<number | null>
}

export function useComparedDetails(runs: () => readonly RunDetail[]): ComparedDetails {
  const deadlines = useDeadlines()
  const inputRuns = computed(() =>
    runs().map((run) => ({ ...run, measures: deadlines.measuresOf(run.summary.id) ?? run.measures })),
  )
  const ownMs = computed(() => inputRuns.value.map(({ measures }) => measures.deadlineMs))
  const subject = computed(() => JSON.stringify([runs().map(({ summary }) => summary.id), ownMs.value]))
  const choice = shallowRef<{ readonly subject: string; readonly ms: number | null } | null>(null)
  const chosenMs = computed({
    get: () => (choice.value?.subject === subject.value ? choice.value.ms : null),
    set: (ms) => (choice.value = { subject: subject.value, ms }),
  })
  const { data, error } = useQuery(
    (deadlineMs: number | null) =>
      Promise.all(inputRuns.value.map((run) => withDeadline(run, deadlineMs ?? run.measures.deadlineMs))),
    () => (runs().length === 0 ? null : [chosenMs.value]),
    { subject: () => subject.value },
  )
  return { details: computed(() => data.value ?? []), error, chosenMs }
}

async function withDeadline(run: RunDetail, deadlineMs: number): Promise<ComparedDetail> {
  const { id } = run.summary
  const [measures, { result }] = await Promise.all([
    run.measures.deadlineMs === deadlineMs
      ? run.measures
      : apiClient().request('runs.measures', id, deadlineMs),
    apiClient().request('runs.summary', id, deadlineMs),
  ])
  return { ...run, measures, result }
}
