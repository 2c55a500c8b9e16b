import { campaignMeasures, type CampaignCell, type CampaignMeasure } from '../contract/campaign.ts'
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
}

/** A table with a row a cell, a plot of one measure, then each kind of violation with the command that shows it. */
export function campaignLines(report: CampaignReport, plotted: CampaignMeasure): string[] {
  const { cells, groups, runs, passed, failed, unknown } = report
  const names = Object.keys(cells[0]!.settings)
  const rows = cells.map(({ settings, runs: own, failed: broken, measures }) => [
    ...names.map((name) => String(settings[name])),
    String(own),
    String(broken),
    ...campaignMeasures.map((name) => intervalText(measures[name], name)),
  ])
  const head = [...names, 'runs', 'failed', ...campaignMeasures.map((name) => titles[name].title)]
  return [
    ...textTable([head, ...rows]),
    `${runs} runs: ${passed} passed, ${failed} failed, ${unknown} unknown. Means with their 95 % intervals.`,
    ...plotLines(report, plotted),
    ...groups.flatMap(({ check, rule, promised, sentence, runs: own, seeds, open }) => [
      '',
      `${check} (${rule}), ${own === 1 ? '1 run, seed' : `${own} runs, seeds`} ${seeds.join(', ')}${promised ? '' : '; never promised'}`,
      `  ${sentence}`,
      `  ${open}`,
    ]),
  ]
}

const plotWidth = 48

/** A line a cell: its mean between the ends of its interval, all on one scale. */
function plotLines({ measures }: CampaignReport, name: CampaignMeasure): string[] {
  const points = measures.filter(({ measure }) => measure === name)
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
  return ['', titles[name].title, ...textTable([[...Object.keys(points[0]!.settings), scale], ...rows])]
}

function intervalText(interval: Interval | null, name: CampaignMeasure): string {
  if (interval === null) return '-'
  const { mean, low, high } = interval
  const range = low === null || high === null ? '' : ` (${valueText(low, name)}-${valueText(high, name)})`
  return valueText(mean, name) + range
}

function valueText(value: number, name: CampaignMeasure): string {
  return (name === 'availability' ? 100 * value : value).toFixed(titles[name].digits)
}
