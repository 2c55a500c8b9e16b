/** The report of one run, or of two side by side. */
import { isRepeatable } from '../../branch/branch.ts'
import { driverCapabilities } from '../../experiment/experiment.ts'
import { unreachedFaults } from '../../fault/unreached-faults.ts'
import { listedToneOf, type Verdict } from '../../model/verdict.ts'
import { checkName, verdictLabel } from '../../narrative/verdict-text.ts'
import { formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { documentLabels, isWhole, type ReportDocument } from '../document.ts'
import { evidenceBlocks } from '../evidence-section.ts'
import { joinSentences } from '../report-overview.ts'
import { showsSequence } from '../result/result-page.ts'
import { paragraphs, type Block, type Report } from '../sections.ts'
import { periodTable } from '../periods/period-table.ts'
import { listedVerdicts } from '../verdict-summary.ts'
import { momentFigures } from './moment-figures.ts'
import { caption, linkBlock, outlinedReport, wording, type AuthorWords } from './outline.ts'
import { appendixBlocks, differenceBlocks } from './run-appendix.ts'
import { ofRun, runColumns, runTable, type RunColumn } from './run-column.ts'
import { clockLabels, figureTable, resultBlocks } from './run-results.ts'
import { experimentFacts, factRows, factsText, type Fact } from './setup-facts.ts'

/** Two runs must have been measured with the same deadline. `warnings` concern both. */
export function runReport(
  documents: readonly ReportDocument[],
  language: Language,
  {
    words = documents[0]!,
    warnings = [],
  }: { readonly words?: AuthorWords | undefined; readonly warnings?: readonly string[] } = {},
): Report {
  const runs = runColumns(documents, language)
  const evidence = runs.map((run) => {
    const { counterexample, others } = evidenceBlocks(run.document, run.page.result, language)
    const named = counterexample.map((block) =>
      block.kind === 'heading' ? { ...block, text: ofRun(run, block.text, language) } : block,
    )
    // A violation that the settings allow is no bug to trace, and needs no more than a figure that shows it.
    const isPictured =
      !showsSequence(run.document.verdicts) && run.pictures.some(({ anomaly }) => anomaly !== null)
    return isPictured ? { shown: [], folded: [...others, ...named] } : { shown: named, folded: others }
  })
  const figures = figureTable(runs, language)
  return outlinedReport(
    {
      title: [...new Set(runs.map(({ title }) => title))].join(' / '),
      date: documents[0]!.recordedAt,
      words,
      setup: [setupBlock(runs, language)],
      results: [
        ...warnings.map((text): Block => ({ kind: 'warning', text })),
        ...resultBlocks(runs, language),
        ...figures,
      ],
      happened: runs.flatMap((run, i) => [
        ...periodBlocks(run, i + (figures.length > 0 ? 2 : 1), language),
        ...momentFigures(
          run,
          runs.flatMap(({ pictures }) => pictures),
          language,
        ),
        ...evidence[i]!.shown,
      ]),
      checks: [checkTable(runs, language), ...repetitionBlocks(runs, language)],
      appendix: [
        ...differenceBlocks(runs, language),
        ...runs.flatMap((run, i) => appendixBlocks(run, evidence[i]!.folded, language)),
      ],
    },
    language,
  )
}

function periodBlocks(run: RunColumn, number: number, language: Language): Block[] {
  const { header, shares, rows, legend } = periodTable(run.periods, run.page.protocol ?? null, language)
  const lines = rows.flatMap(({ period, cells, reason }) => [
    { cells, bold: period === null ? null : 2 },
    ...(reason === undefined ? [] : [{ cells: ['', '', reason], bold: null }]),
  ])
  const layout = { shares, boldColumns: lines.map(({ bold }) => bold) }
  return [
    { kind: 'table', header, rows: lines.map(({ cells }) => cells), layout },
    caption('table', number, { text: ofRun(run, legend, language) }, language),
  ]
}

/** Shared settings are stated once. */
function setupBlock(runs: readonly RunColumn[], language: Language): Block {
  const facts = runs.map((run, i) => [
    ...experimentFacts(run.document.experiment, (runs[1 - i] ?? run).document.experiment, language),
    ...runFacts(run, language),
  ])
  const isShared = ({ text }: Fact): boolean => facts.every((own) => own.some((fact) => fact.text === text))
  const cells = runs.map(({ name }, i) => ({
    lead: name ?? '',
    text: factsText(facts[i]!.filter((fact) => !isShared(fact) && !name?.endsWith(` · ${fact.text}`))),
  }))
  const differs = !facts.flat().every(isShared)
  const rows = [
    ...factRows(facts[0]!.filter(isShared), language),
    ...(differs ? [{ name: wording(language)('outline.row.differs'), cells }] : []),
  ]
  return { kind: 'columns', header: null, rows }
}

function runFacts({ document, page, shrinkNote }: RunColumn, language: Language): Fact[] {
  const say = wording(language)
  const { driver, seed, storm, recording } = document.experiment
  const labels = documentLabels(document).filter(({ kind }) => clockLabels.includes(kind))
  const isMixed = labels.some(({ kind }) => kind === 'continued')
  const count = unreachedFaults(document.experiment.faults, page.measures.faults).length
  const run = {
    driver: say(`outline.fact.${isMixed ? 'mixed' : driver}`),
    durationSeconds: say('text.seconds', { value: Math.round(page.endUs / 1000) / 1000 }),
    seed: say('report.seedOf', { seed }),
    storm: storm && say('campaign.randomFaults'),
    recording: recording === 'light' && say('outline.fact.light'),
    faults: shrinkNote ?? (count > 0 && say('outline.fact.unreached', { count })),
  }
  const clock = joinSentences(
    labels.flatMap(({ details }) => details).map((text) => formatText(text, language)),
    language,
  )
  return [
    ...Object.entries(run).flatMap(([path, text]): Fact[] => (text ? [{ topic: 'run', path, text }] : [])),
    ...(clock === '' ? [] : [{ topic: 'clock', path: 'driver', text: clock } as const]),
  ]
}

function checkTable(runs: readonly RunColumn[], language: Language): Block {
  const say = wording(language)
  const withTone = ({ document }: RunColumn, ...tones: string[]): Verdict[] =>
    listedVerdicts(document).filter((verdict) => tones.includes(listedToneOf(verdict)))
  const nameOf = ({ page }: RunColumn, { check }: Verdict): string =>
    formatText(checkName(check, page.protocol ?? null), language)
  const violated = (run: RunColumn): string =>
    withTone(run, 'illegal', 'unpromised')
      .map((verdict) => formatText(verdictLabel(verdict, run.page.protocol ?? null), language))
      .join(say('result.separator'))
  const undecided = (run: RunColumn): string =>
    joinSentences(
      withTone(run, 'unknown').map((verdict) =>
        say('result.explained', {
          label: nameOf(run, verdict),
          clause: formatText(verdict.sentence, language, { shortTimes: true, fullStop: true }),
        }),
      ),
      language,
    )
  const held = (run: RunColumn): string => {
    const all = withTone(run, 'ok')
    const named = all.filter(({ check }) => !run.page.protocol?.names.invariant.includes(check))
    const count = all.length - named.length
    return [
      ...named.map((verdict) => nameOf(run, verdict)),
      ...(count === 0 ? [] : [say('outline.invariants', { count })]),
    ].join(say('text.listSeparator'))
  }
  return runTable(runs, [
    [say('outline.row.violated'), (run) => violated(run) || say('page.faults.none')],
    [say('outline.row.undecided'), undecided],
    [say('outline.row.held'), held],
    [
      say('report.fingerprint'),
      ({ document }) => `${document.fingerprint} · Faultline ${document.appVersion}`,
    ],
    [
      say('outline.row.file'),
      ({ document }) => (document.link === undefined ? (document.fileName ?? '') : ''),
    ],
    [say('report.machine'), ({ document }) => document.machine ?? ''],
  ])
}

/** The links stand one below the other, because a PDF viewer may mix two columns when text is copied. */
function repetitionBlocks(runs: readonly RunColumn[], language: Language): Block[] {
  const say = wording(language)
  const sentences = runs.flatMap(({ document }) => [
    document.omitsCode
      ? say('outline.repeat.noCode')
      : say(document.link === undefined ? 'outline.repeat.file' : 'outline.repeat.link'),
    say(`outline.limit.${limitOf(document)}`),
  ])
  return [
    ...runs.flatMap(({ name, document: { link } }) =>
      link === undefined
        ? []
        : linkBlock(
            name === null ? say('outline.row.link') : say('outline.row.linkOf', { letter: name.charAt(0) }),
            link,
          ),
    ),
    ...paragraphs(joinSentences([...new Set(sentences)], language)),
  ]
}

/** How far a repetition agrees with the run. */
function limitOf(document: ReportDocument): string {
  if (isRepeatable(document)) return isWhole(document) ? 'simulated' : 'stopped'
  return driverCapabilities[document.experiment.driver].needsLaunch ? 'external' : 'live'
}
