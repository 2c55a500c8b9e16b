/** A run as a column of its report. */
import { rowLabel } from '../../comparison/setting-label.ts'
import { changesBetween } from '../../comparison/varied-settings.ts'
import { changesPath } from '../../experiment/setting-value.ts'
import type { Language } from '../../text/language.ts'
import type { ReportDocument } from '../document.ts'
import { reportOverviewOf, type ReportOverview } from '../report-overview.ts'
import type { Picture } from '../result/pictures.ts'
import type { Block, Cell, NamedRow } from '../sections.ts'
import { periodsOf, type RunPeriod } from '../periods/run-periods.ts'
import { wording } from './outline.ts'

export interface RunColumn extends ReportOverview {
  readonly document: ReportDocument
  /** `A · Raft`; null for a run on its own. */
  readonly name: string | null
  readonly periods: readonly RunPeriod[]
  readonly pictures: readonly Picture[]
  /** The number of its first picture. The chart is figure 1. */
  readonly firstFigure: number
}

export function runColumns(documents: readonly ReportDocument[], language: Language): RunColumn[] {
  const pictures = documents.map((document) =>
    document.shrunk === undefined ? (document.pictures ?? []) : [],
  )
  return documents.map((document, i) => {
    const other = documents[1 - i]
    const overview = reportOverviewOf(document, language)
    return {
      ...overview,
      periods: periodsOf({ ...document, events: overview.page.events }),
      document,
      name: other === undefined ? null : ['AB'[i], ...distinction(document, other, language)].join(' · '),
      pictures: pictures[i]!,
      firstFigure: 2 + pictures.slice(0, i).flat().length,
    }
  })
}

/** The run's system, or else the only setting in which it differs, if there is one. */
function distinction({ experiment }: ReportDocument, other: ReportDocument, language: Language): string[] {
  if (experiment.protocol !== other.experiment.protocol) return [rowLabel(experiment, [], language).name]
  const changes =
    changesBetween({ ...other.experiment, deadlineMs: 0 }, { ...experiment, deadlineMs: 0 }) ?? []
  return changes.length === 1
    ? [rowLabel(experiment, [{ path: changesPath, value: changes[0]! }], language).change]
    : []
}

/** The text, after the name of its run if there are two. */
export function ofRun({ name }: RunColumn, text: string, language: Language): string {
  return name === null ? text : wording(language)('page.inRun', { letter: name, text })
}

/** A row's name, and its cell for a run. */
export type RowSource = readonly [name: string, cellOf: (run: RunColumn) => Cell | string]

/** A row that is empty for all runs is left out. */
export function runTable(
  runs: readonly RunColumn[],
  sources: readonly RowSource[],
): Extract<Block, { kind: 'columns' }> {
  const rows = sources.flatMap(([name, cellOf]): NamedRow[] => {
    const cells = runs.map(cellOf)
    if (cells.every((cell) => cell === '')) return []
    return [{ name, cells: cells.map((cell) => (typeof cell === 'string' ? { text: cell || '–' } : cell)) }]
  })
  return { kind: 'columns', header: runs.length > 1 ? runs.map(({ name }) => name!) : null, rows }
}
