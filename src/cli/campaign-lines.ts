import {
  measureTables,
  shareMeasures,
  type CampaignCell,
  type CampaignMeasure,
  type MeasureTable,
} from '../contract/campaign.ts'
import type { CampaignReport } from '../host/campaigns/campaign-text.ts'
import { textTable } from './text-table.ts'

type Interval = NonNullable<CampaignCell['measures'][CampaignMeasure]>

const titles: { readonly [name in CampaignMeasure]: { readonly title: string; readonly digits: number } } = {
  availability: { title: 'availability %', digits: 1 },
  latencyP50Ms: { title: 'p50 ms', digits: 1 },
  latencyP99Ms: { title: 'p99 ms', digits: 1 },
  messagesPerOperation: { title: 'messages/op', digits: 1 },
  bytesPerOperation: { title: 'bytes/op', digits: 0 },
  recoveryMs: { title: 'recovery ms', digits: 0 },
  successRate: { title: 'success rate %', digits: 1 },
  outages: { title: 'outages', digits: 1 },
  longestOutageMs: { title: 'longest outage ms', digits: 0 },
  staleReads: { title: 'stale reads', digits: 1 },
  staleReadAgeMsMax: { title: 'max staleness ms', digits: 0 },
  lostWrites: { title: 'lost writes', digits: 1 },
  divergentKeysMax: { title: 'max divergent keys', digits: 1 },
  divergentKeysAtEnd: { title: 'divergent at end', digits: 1 },
  convergenceMs: { title: 'convergence ms', digits: 0 },
  inDoubtMax: { title: 'max in doubt', digits: 1 },
  inDoubtAtEnd: { title: 'in doubt at end', digits: 1 },
}

/** Tables with a row per cell, a plot of one measure, then each kind of violation with the command that shows it. */
export function campaignLines(report: CampaignReport, plotted: CampaignMeasure): string[] {
  const { cells, groups, runs, passed, failed, unknown } = report
  return [
    ...measureTables(cells).flatMap((table) => [...tableLines(report, table), '']),
    `${runs} runs: ${passed} passed, ${failed} failed, ${unknown} unknown. Means with their 95 % intervals.`,
    ...noteLines(report),
    ...plotLines(report, plotted),
    ...groups.flatMap(({ check, label, promised, sentence, runs: own, seeds, open }) => [
      '',
      `${label} in ${own === 1 ? '1 run, seed' : `${own} runs, seeds`} ${seeds.join(', ')}${promised ? '' : advisoryText(check)}`,
      `  ${sentence}`,
      `  ${open}`,
    ]),
  ]
}

function advisoryText(check: string): string {
  return check === 'liveness' ? '; fails a run only with --budget' : '; not guaranteed by this configuration'
}

type Column = readonly [title: string, text: (cell: CampaignReport['cells'][number]) => string]

function tableLines(report: CampaignReport, { topic, measures }: MeasureTable): string[] {
  const { cells } = report
  const settings = Object.keys(cells[0]!.settings).map((name): Column => [
    name,
    (cell) => String(cell.settings[name]),
  ])
  const means = measures.map((name): Column => [
    titleOf(name, report),
    (cell) => intervalText(cell.measures[name], name, cell.runs),
  ])
  const columns: Column[] =
    topic === 'availability'
      ? [
          ...settings,
          ['runs', ({ runs }) => String(runs)],
          ['failed', ({ failed }) => String(failed)],
          ...means,
          ['never recovered', ({ neverRecovered }) => String(neverRecovered ?? '-')],
        ]
      : [...settings, ...means]
  return textTable([
    columns.map(([title]) => title),
    ...cells.map((cell) => columns.map(([, text]) => text(cell))),
  ])
}

function titleOf(name: CampaignMeasure, { earlierDefinition }: CampaignReport): string {
  return titles[name].title + (earlierDefinition.includes(name) ? ' *' : '')
}

function noteLines({ deadlineMs, earlierDefinition, otherBuild }: CampaignReport): string[] {
  const lines: string[] = []
  if (deadlineMs !== null) lines.push(`Availability deadline: ${deadlineMs} ms in every cell.`)
  if (earlierDefinition.length > 0)
    lines.push(
      '* Stored under an earlier definition and not comparable with current figures. Run the campaign again to get those.',
    )
  if (otherBuild) lines.push('Another build produced these runs; replaying one may give a different result.')
  return lines
}

const plotWidth = 48

/** A line a cell: its mean between the ends of its interval, all on one scale. */
function plotLines(report: CampaignReport, name: CampaignMeasure): string[] {
  const points = report.measures.filter(({ measure }) => measure === name)
  if (points.length === 0) return ['', `${titles[name].title}: not measured in any run, so there is no plot.`]
  if (points.length < 2) return []
  const min = Math.min(...points.map(({ mean, low }) => low ?? mean))
  const max = Math.max(...points.map(({ mean, high }) => high ?? mean))
  const columnOf = (value: number): number => Math.round(((value - min) / (max - min || 1)) * (plotWidth - 1))
  const rows = points.map(({ settings, mean, low, high }) => {
    const bar = Array.from({ length: plotWidth }, () => ' ')
    bar.fill('-', columnOf(low ?? mean), columnOf(high ?? mean) + 1)
    return [...Object.values(settings).map(String), `|${bar.with(columnOf(mean), 'o').join('')}|`]
  })
  const [left, right] = [valueText(min, name), valueText(max, name)]
  const scale = left + right.padStart(plotWidth + 2 - left.length)
  return ['', titleOf(name, report), ...textTable([[...Object.keys(points[0]!.settings), scale], ...rows])]
}

/** Names the sample size if the measure is missing from some of the cell's runs. */
function intervalText(interval: Interval | null, name: CampaignMeasure, runs: number): string {
  if (interval === null) return '-'
  const { mean, low, high } = interval
  const range = low === null || high === null ? '' : ` (${valueText(low, name)}-${valueText(high, name)})`
  return valueText(mean, name) + range + (interval.runs < runs ? ` n=${interval.runs}` : '')
}

function valueText(value: number, name: CampaignMeasure): string {
  return (shareMeasures.includes(name) ? 100 * value : value).toFixed(titles[name].digits)
}
