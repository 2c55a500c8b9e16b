/** The charts of one run of each row, on one scale. */
import type { SampleRun } from '../../comparison/sample-run.ts'
import { findProtocolInfo } from '../../protocol/protocol-info-of.ts'
import { formatKey } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { commonScale, layoutChart, type ChartOptions, type ChartRun } from '../result/chart.ts'
import { chartFaults } from '../result/chart-faults.ts'
import { isNetwork } from '../result/result-page.ts'

export interface SampleCharts {
  /** By row; null for a row without a run. */
  readonly runs: readonly (ChartRun | null)[]
  /** Whether all runs have the same kinds of fault at the same times, so that these need to be drawn only once. */
  readonly haveSameFaults: boolean
  /** The span and the scale of every chart. */
  readonly options: Required<Pick<ChartOptions, 'span' | 'scale' | 'columnWidthMin'>>
}

/** Narrow enough for a brick per request in a row's chart. */
const columnWidthMin = 5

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
  const scales = present.map(
    (run) => layoutChart(run, { width: plotWidth, gutter: 0, span, columnWidthMin, language }).scale,
  )
  const schedules = present.map(({ faults }) =>
    faults.map(({ label, fromUs }) => `${label} ${fromUs}`).join(),
  )
  return {
    runs,
    haveSameFaults: new Set(schedules).size === 1,
    options: { span, columnWidthMin, scale: scales.reduce((a, b) => commonScale(a, b)) },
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
