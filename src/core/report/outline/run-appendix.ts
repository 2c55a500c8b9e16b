/** The appendix of a run's report: all its metrics, faults, findings, checks and settings, and its experiment. */
import { budgetOf } from '../../experiment/all-faults.ts'
import { experimentDefaults, type Experiment } from '../../experiment/experiment.ts'
import { repeatableExperiment } from '../../experiment/run-experiment.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { budgetText } from '../budget-text.ts'
import { comparedFigures } from '../compared-figures.ts'
import { reproduceCommand, type ReportDocument } from '../document.ts'
import { faultColumns, faultRowsOf } from '../fault-table.ts'
import { metricsBlocks } from '../metrics-section.ts'
import type { ReportOverview } from '../report-overview.ts'
import { paragraphs, table, type Block } from '../sections.ts'
import { label, setupTable } from '../table.ts'
import { headed, jsonBlock, repeating, wording } from './outline.ts'
import { ofRun, type RunColumn } from './run-column.ts'
import { experimentFacts } from './setup-facts.ts'

export function appendixBlocks(run: RunColumn, checks: readonly Block[], language: Language): Block[] {
  const { document, page } = run
  const part = (name: string, blocks: readonly Block[]): Block[] =>
    headed(ofRun(run, label(name, language), language), blocks)
  const stated = experimentFacts(document.experiment, [], language).map(({ path }) => path)
  return [
    ...part('numbers', document.shrunk === undefined ? metricsBlocks(document, page, language) : []),
    ...part('faults', faultBlocks(document, run, language)),
    ...part('events', paragraphs(run.findings)),
    ...part('checks', checks),
    ...part('setup', table(null, setupTable(document, stated, language))),
    ...repeating(document.experiment, part('reproduce', reproductionBlocks(document, language))),
  ]
}

function reproductionBlocks(document: ReportDocument, language: Language): Block[] {
  if (document.omitsCode) return []
  const lead = document.situation?.isUnchanged === true ? 'reproduceSituation' : 'reproduceText'
  return [
    ...paragraphs(label(lead, language)),
    { kind: 'code', text: reproduceCommand(document) },
    jsonBlock(withoutEmptyFields(repeatableExperiment(document))),
  ]
}

/** Leaves out the fields that are null, false or empty by default, such as `"storm": null`. */
function withoutEmptyFields(experiment: Experiment): object {
  const defaults: Readonly<Record<string, unknown>> = experimentDefaults
  return Object.fromEntries(
    Object.entries(experiment).filter(([key, value]) => value || value !== defaults[key]),
  )
}

/** The metrics of two runs side by side; nothing for any other number. */
export function differenceBlocks([a, b, third]: readonly RunColumn[], language: Language): Block[] {
  if (a === undefined || b === undefined || third !== undefined) return []
  const say = wording(language)
  const rows = comparedFigures(a.page.measures, b.page.measures)
    .filter(({ figures }) => figures.some(({ isMeasured }) => isMeasured))
    .map(({ id, figures, difference }) => [
      say(`metric.name.${id}`),
      ...figures.map(({ isMeasured, value }) => (isMeasured ? formatText(value, language) : '–')),
      difference === null ? '' : formatText(difference, language),
    ])
  return headed(say('comparison.metrics'), table(['', 'A', 'B', say('compare.difference')], rows))
}

function faultBlocks(document: ReportDocument, { page }: ReportOverview, language: Language): Block[] {
  const rows = faultRowsOf(document, page.periods, language)
  const columns = faultColumns.map((name) => (name === '' ? '' : label(name, language)))
  const { experiment } = document
  const healedUs = new Map(document.measures.faults.map(({ fault, untilUs }) => [fault, untilUs]))
  const isHealedAtEnd = page.periods.some(
    ({ isBackground, untilUs, faults: [{ fault }] }) =>
      !isBackground && Math.min(untilUs ?? 0, healedUs.get(fault) ?? 0) >= page.endUs,
  )
  const budget = { text: budgetText(budgetOf(experiment), language) }
  return [
    ...table(columns, rows),
    ...paragraphs(isHealedAtEnd ? label('healedAtEnd', language) : ''),
    ...paragraphs(
      experiment.budget === undefined ? '' : formatText(textFor('report.budget', budget), language),
    ),
  ]
}
