import type { RunSummary } from '../../../contract/run.ts'
import { timeLostOf } from '../../../core/narrative/time-lost.ts'
import { useSorting, type Sorting } from '../../kit/use-sorting.ts'
import { protocolTitle } from '../../stores/experiment/protocol-title.ts'
import { useDeadlines } from '../../stores/library/deadlines.ts'
import { useRunTitle } from '../../stores/library/use-run-title.ts'

type RunColumn = 'name' | 'protocol' | 'answer' | 'lost' | 'availability' | 'length' | 'recorded'
type RunRows = Sorting<RunSummary, RunColumn> & {
  readonly protocolTitleOf: (run: RunSummary) => string
  readonly withAdjustedDeadline: (run: RunSummary) => RunSummary
}

/** The sorted rows of the runs table. A run whose deadline the user has changed shows the figures for that deadline. */
export function useRunRows(runs: () => readonly RunSummary[]): RunRows {
  const deadlines = useDeadlines()
  const titleOf = useRunTitle()
  const protocolTitleOf = ({ protocol }: RunSummary): string => protocolTitle(protocol)
  const sorting = useSorting<RunSummary, RunColumn>(
    () => runs().map(withAdjustedDeadline),
    {
      name: (run) => titleOf(run),
      protocol: protocolTitleOf,
      answer: (run) => run.data ?? null,
      lost: (run) => (run.hasRecovered ? run.lostMs : Number.MAX_VALUE),
      availability: (run) => run.availability,
      length: (run) => run.workloadUs,
      recorded: (run) => Date.parse(run.recordedAt),
    },
    'recorded',
  )

  function withAdjustedDeadline(run: RunSummary): RunSummary {
    const measures = deadlines.measuresOf(run.id)
    if (measures === undefined) return run
    const { availability, deadlineMs, longestOutageMs } = measures
    return { ...run, ...timeLostOf(measures), availability, deadlineMs, outageUs: longestOutageMs * 1000 }
  }

  return { ...sorting, protocolTitleOf, withAdjustedDeadline }
}
