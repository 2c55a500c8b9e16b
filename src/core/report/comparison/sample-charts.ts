/** The charts of one run of each row, on shared axes. */
import type { SampleRun } from '../../comparison/sample-run.ts'
import { findProtocolInfo } from '../../protocol/protocol-info-of.ts'
import { formatKey } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { layoutChart, type ChartOptions, type ChartRun } from '../result/chart.ts'
import { chartFaults } from '../result/chart-faults.ts'
import { isNetwork } from '../result/result-page.ts'

export interface SampleCharts {
  /** By row; null for a row without a run. */
  readonly runs: readonly (ChartRun | null)[]
  /** Whether all runs have the same kinds of fault at the same times, so that these need to be drawn only once. */
  readonly haveSameFaults: boolean
  /** The same for every chart. */
  readonly options: Required<Pick<ChartOptions, 'span' | 'faultRows'>>
}

/** Null without any run. `plotWidth` is without the legend. With `isBrief`, a fault is named only by its kind. */
export function sampleCharts(
  samples: readonly (SampleRun | null)[],
  {
    plotWidth,
    isBrief,
    language,
  }: { readonly plotWidth: number; readonly isBrief: boolean; readonly language: Language },
): SampleCharts | null {
  const runs = samples.map((sample) => sample && chartRunOf(sample, isBrief, language))
  const present = runs.filter((run) => run !== null)
  if (present.length === 0) return null
  const span = { fromUs: 0, untilUs: Math.max(...present.map(({ endUs }) => endUs)) }
  const faultRows = present.map(
    (run) =>
      layoutChart(run, { width: plotWidth, gutter: 0, span, rows: ['faults'], language }).scale.faultRows,
  )
  const schedules = present.map(({ faults }) =>
    faults.map(({ label, fromUs }) => `${label} ${fromUs}`).join(),
  )
  return {
    runs,
    haveSameFaults: new Set(schedules).size === 1,
    options: { span, faultRows: Math.max(...faultRows) },
  }
}

function chartRunOf(sample: SampleRun, isBrief: boolean, language: Language): ChartRun {
  const { experiment, measures, verdicts, data } = sample
  const periods = sample.periods.filter((period) => (isBrief ? !period.isBackground : !isNetwork(period)))
  const faults = chartFaults(periods, false, language).map((fault, i) =>
    isBrief
      ? { ...fault, label: formatKey(`fault.kind.${periods[i]!.faults[0].kind}`, language), remark: null }
      : fault,
  )
  const endUs = Math.max(1, Math.round(experiment.durationSeconds * 1_000_000))
  return {
    experiment,
    protocol: findProtocolInfo(experiment),
    measures,
    verdicts,
    result: { data },
    faults,
    endUs,
  }
}
