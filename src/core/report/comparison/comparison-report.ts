/** The report of the two runs that Compare shows. */
import type { Language } from '../../text/language.ts'
import { writeHtml } from '../html.ts'
import { writeMarkdown } from '../markdown.ts'
import type { Report } from '../sections.ts'
import { comparisonBlocks, type ComparisonResults } from './comparison-results.ts'

export interface ReportedComparison
  extends Omit<ComparisonResults, 'headings'>, Pick<Report, 'title' | 'subtitle' | 'sections'> {
  readonly exportedAt: string
}

export function renderComparisonReport(
  reported: ReportedComparison,
  format: 'html' | 'md',
  language: Language,
): string {
  const { title, subtitle, exportedAt, names, sections } = reported
  const blocks = comparisonBlocks({ ...reported, headings: names.map(({ name }) => name) }, language)
  const report = {
    title,
    subtitle,
    byline: exportedAt.slice(0, 10),
    footer: title,
    sections: [{ title: null, blocks }, ...sections],
  }
  return format === 'html' ? writeHtml(report, language) : writeMarkdown(report)
}
