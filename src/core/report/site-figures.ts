/** The figures of each site, formatted in one place for screens, reports and the terminal. */
import type { Measures } from '../measure/measures.ts'
import { formatKey, formatText } from '../text/format.ts'
import type { Language } from '../text/language.ts'
import { quantity } from './metric-figures.ts'

/** A header row and one row for each site; null without sites. A figure that a site lacks is a dash. */
export function siteTable(measures: Measures, language: Language): string[][] | null {
  const { sites = [] } = measures
  if (sites.length === 0) return null
  const text = (value: number | null | undefined, unit: 'share' | 'ms'): string =>
    value === null || value === undefined ? '–' : formatText(quantity(value, unit), language)
  const header = [
    'site.site',
    'site.members',
    'metric.name.availability',
    'metric.name.p50',
    'metric.name.p99',
  ]
  return [
    header.map((key) => formatKey(key, language)),
    ...sites.map(({ name, nodes, clients, availability, latencyMs }) => [
      name,
      [...nodes, ...clients].join(' '),
      text(availability, 'share'),
      text(latencyMs?.p50, 'ms'),
      text(latencyMs?.p99, 'ms'),
    ]),
  ]
}
