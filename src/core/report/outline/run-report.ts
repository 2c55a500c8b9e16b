/** One run, or several side by side, as a part of a report. */
import { isRepeatable } from '../../branch/branch.ts'
import { driverCapabilities } from '../../experiment/experiment.ts'
import { unreachedFaults } from '../../fault/unreached-faults.ts'
import { listedToneOf, type Verdict } from '../../model/verdict.ts'
import { checkName, verdictLabel } from '../../narrative/verdict-text.ts'
import { formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { aboutFields } from '../run-about.ts'
import { emptyReportTexts, newPart, type WordedPart, type WordedReport } from '../saved-report.ts'
import { documentLabels, isWhole, type ReportDocument } from '../document.ts'
import { evidenceBlocks } from '../evidence-section.ts'
import { joinSentences } from '../report-overview.ts'
import { showsSequence } from '../result/result-page.ts'
import type { Block } from '../sections.ts'
import { slideWidth } from '../style.ts'
import { periodTable } from '../periods/period-table.ts'
import { listedVerdicts } from '../verdict-summary.ts'
import { momentPart, pictureFigures } from './moment-figures.ts'
import { caption, linkBlock, repeating, wording } from './outline.ts'
import { appendixBlocks, differenceBlocks } from './run-appendix.ts'
import { ofRun, runColumns, runTables, type RunColumn } from './run-column.ts'
import { clockLabels, figureTable, ownCurveBlocks, resultBlocks } from './run-results.ts'
import { experimentFacts, factRows, factsText, type Fact } from './setup-facts.ts'
import { plannedSteps, unsharedStepTexts } from './steps.ts'

/** The part for these runs, which states any difference between their deadlines. */
function runsPart(documents: readonly ReportDocument[], language: Language): WordedPart {
  const runs = runColumns(documents, language)
  const evidence = runs.map((run) => {
    const { counterexample, others } = evidenceBlocks(run.document, run.page.result, language)
    const named = counterexample.map((block) =>
      block.kind === 'heading' ? { ...block, text: ofRun(run, block.text, language) } : block,
    )
    // A violation that the settings allow is no bug to trace, and needs no more than a figure that shows it.
    const isPictured =
      !showsSequence(run.document.verdicts) && run.pictures.some(({ anomaly }) => anomaly !== null)
    return { unshown: isPictured ? named : [], shown: isPictured ? [] : named, others }
  })
  const [last, ...deadlines] = [...new Set(documents.map(({ measures }) => measures.deadlineMs))].reverse()
  const note = wording(language)('metric.ownDeadlines', {
    first: deadlines.reverse().join(' / '),
    second: last!,
  })
  const warnings: Block[] = deadlines.length > 0 ? [{ kind: 'warning', text: note }] : []
  const source = { kind: 'runs', runs: documents.map(({ id = '' }) => id) } as const
  const titles = [...new Set(runs.map(({ title }) => title))]
  const subject = titles.join(' / ')
  const name =
    titles.length < runs.length
      ? wording(language)('outline.name.runs', { subject, count: runs.length })
      : subject
  const part = newPart(
    source,
    name,
    {
      setup: [setupBlock(runs, language)],
      results: [...warnings, ...resultBlocks(runs, language), ...figureTable(runs, language)],
      // A slide has no table of periods, so its chart does not number them.
      slide: [
        ...warnings,
        ...resultBlocks(
          runs.map((run) => ({ ...run, periods: [] })),
          language,
          runs.length === 1 ? slideWidth : undefined,
        ),
      ],
      happened: runs.flatMap((run) => [
        ...ownCurveBlocks(run, runs, language),
        ...periodBlocks(run, language),
      ]),
      runs: runs.map((run, i) => ({
        pictures: pictureFigures(run, runs, language),
        withoutPictures: evidence[i]!.unshown,
      })),
      evidence: evidence.flatMap(({ shown }) => shown),
      checks: [...checkTables(runs, language), ...repetitionBlocks(runs, language)],
      appendix: [
        ...differenceBlocks(runs, language),
        ...runs.flatMap((run, i) =>
          appendixBlocks(run, [...evidence[i]!.others, ...evidence[i]!.unshown], language),
        ),
      ],
    },
    [
      documents.map(({ id, fingerprint, measures, verdicts }) => [id, fingerprint, measures, verdicts]),
      // The app forgets these when it closes, and the run's report still has its figures then.
      ...documents.flatMap(({ remedies }) => remedies ?? []),
    ],
  )
  const runNames = documents.map(({ givenName = '' }) => givenName)
  const notes = new Set(documents.map((document) => document.notes).filter(Boolean))
  const offersCode = documents.some(({ experiment }) => experiment.code !== undefined)
  return { ...part, offersCode, runNames, text: [...notes].join('\n\n') }
}

/** The report on these runs, with the texts and the moments that their files hold. */
export function runReport(documents: readonly ReportDocument[], language: Language): WordedReport {
  const moments = documents.flatMap((document) =>
    (document.chosenPictures ?? []).map((picture) => momentPart(document, picture, language)),
  )
  const held = aboutFields.map((field) => {
    const texts = new Set(documents.map(({ about }) => about?.[field]).filter(Boolean))
    return [field, [...texts].join(field === 'author' ? ' / ' : '\n\n')] as const
  })
  return {
    date: documents
      .map(({ recordedAt }) => recordedAt)
      .sort()
      .at(-1)!,
    texts: { ...emptyReportTexts, ...Object.fromEntries(held) },
    parts: [runsPart(documents, language), ...moments],
  }
}

function periodBlocks(run: RunColumn, language: Language): Block[] {
  const { header, shares, rows, legend } = periodTable(run.periods, run.page.protocol ?? null, language)
  const lines = rows.flatMap(({ period, cells, reason }) => [
    { cells, bold: period === null ? null : 2 },
    ...(reason === undefined ? [] : [{ cells: ['', '', reason], bold: null }]),
  ])
  const layout = { shares, boldColumns: lines.map(({ bold }) => bold) }
  return [
    { kind: 'table', header, rows: lines.map(({ cells }) => cells), layout },
    caption('table', { text: ofRun(run, legend, language) }, language),
  ]
}

/** Shared settings are stated once. Faults are left to the chart, unless they differ. */
function setupBlock(runs: readonly RunColumn[], language: Language): Block {
  const experiments = runs.map(({ document }) => document.experiment)
  const facts = runs.map((run) => [
    ...experimentFacts(run.document.experiment, experiments, language),
    ...runFacts(run, language),
  ])
  const isShared = ({ text }: Fact): boolean => facts.every((own) => own.some((fact) => fact.text === text))
  const ownSteps = unsharedStepTexts(
    runs.map(({ document, page }) =>
      runs.length > 1 ? plannedSteps(document.experiment, page.protocol ?? null, language) : [],
    ),
    language,
  )
  const cells = runs.map(({ name }, i) => ({
    lead: name ?? '',
    text: factsText([
      ...facts[i]!.filter((fact) => !isShared(fact) && !name?.endsWith(` · ${fact.text}`)),
      ...ownSteps[i]!.map((text): Fact => ({ topic: 'run', path: 'faults', text })),
    ]),
  }))
  const differing =
    runs.length > 2
      ? cells.map(({ lead, text }) => ({ name: lead, cells: [{ text: text || '–' }] }))
      : [{ name: wording(language)('outline.row.differs'), cells }]
  const differs = !facts.flat().every(isShared) || ownSteps.flat().length > 0
  const rows = [...factRows(facts[0]!.filter(isShared), language), ...(differs ? differing : [])]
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

function checkTables(runs: readonly RunColumn[], language: Language): Block[] {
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
  return runTables(runs, [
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
  const links = runs.flatMap(({ name, document: { link, experiment } }) => {
    const title =
      name === null ? say('outline.row.link') : say('outline.row.linkOf', { letter: name.charAt(0) })
    return link === undefined ? [] : repeating(experiment, [linkBlock(title, link)])
  })
  const textWith = (wayOf: (document: ReportDocument) => string[]): string => {
    const keys = runs.flatMap(({ document }) => [...wayOf(document), `outline.limit.${limitOf(document)}`])
    return joinSentences([...new Set(keys.map((key) => say(key)))], language)
  }
  const text = textWith((document) => [wayToRepeat(document)])
  if (!runs.some(({ document }) => holdsCode(document))) return [...links, { kind: 'paragraph', text }]
  const withoutCode = textWith((document) => (holdsCode(document) ? [] : [wayToRepeat(document)]))
  return [...links, { kind: 'paragraph', text, withoutCode }]
}

function holdsCode({ experiment, omitsCode }: ReportDocument): boolean {
  return experiment.code !== undefined && !omitsCode
}

function wayToRepeat({ omitsCode, link }: ReportDocument): string {
  if (omitsCode) return 'outline.repeat.noCode'
  return link === undefined ? 'outline.repeat.file' : 'outline.repeat.link'
}

/** How far a repetition agrees with the run. */
function limitOf(document: ReportDocument): string {
  if (isRepeatable(document)) return isWhole(document) ? 'simulated' : 'stopped'
  return driverCapabilities[document.experiment.driver].needsLaunch ? 'external' : 'live'
}
