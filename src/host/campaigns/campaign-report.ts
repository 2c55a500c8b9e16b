/** A campaign as a part of a report. */
import { appVersion } from '#platform/shipped.ts'
import { findPresetByName } from '../../contract/preset.ts'
import {
  groupsByCheck,
  type CampaignPlan,
  type CampaignResult,
  type CampaignState,
} from '../../contract/campaign.ts'
import { drawnRowsMax } from '../../core/comparison/comparison.ts'
import { conclusionOf } from '../../core/comparison/conclusion.ts'
import { drawnPointsMax, isStudy } from '../../core/comparison/study-axes.ts'
import type { SampleRun } from '../../core/comparison/sample-run.ts'
import { lowerInitial, rowLabel, settingTitle } from '../../core/comparison/setting-label.ts'
import { variedExperiment } from '../../core/comparison/overwriting-moves.ts'
import { faultColumnTitle } from '../../core/comparison/fault-label.ts'
import { faultPath, ownMoves } from '../../core/comparison/column-id.ts'
import { designedSystem, systemSettingOf, withChangesExpanded } from '../../core/experiment/setting-value.ts'
import { nameList } from '../../core/narrative/name-list.ts'
import { violationLabel } from '../../core/narrative/violation-label.ts'
import { intervalText, measureTables } from '../../core/measure/campaign-tables.ts'
import { campaignMetrics, siteMeasures, type CampaignMeasure } from '../../core/measure/metric-keys.ts'
import { metricTitle } from '../../core/measure/metric-title.ts'
import { isLivenessCheck } from '../../core/model/results/check-table.ts'
import { injectedBugOf } from '../../core/model/intervention.ts'
import { findProtocolInfo } from '../../core/protocol/protocol-info-of.ts'
import { comparisonBlocks, sampleAnswers } from '../../core/report/comparison/comparison-results.ts'
import type { OwnLoss } from '../../core/report/comparison/dot-plot.ts'
import { headed, jsonBlock, linkBlock, repeating, wording } from '../../core/report/outline/outline.ts'
import { experimentFacts, factRows, factsText, type Fact } from '../../core/report/outline/setup-facts.ts'
import { emptyRunAbout, type AuthorText } from '../../core/report/run-about.ts'
import { newPart, type Extra, type WordedReport } from '../../core/report/saved-report.ts'
import { damageHeadline, studyBlocks, studySlides } from '../../core/report/study/study-blocks.ts'
import { setupParagraphs } from '../../core/report/study/study-setup.ts'
import { studyOf, type Study } from '../../core/report/study/study.ts'
import { plannedSteps, stepRows } from '../../core/report/outline/steps.ts'
import { list, paragraphs, table, type Block, type NamedRow } from '../../core/report/sections.ts'
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import { formatKey, formatText } from '../../core/text/format.ts'
import { languages, type Language } from '../../core/text/language.ts'
import { printedLink } from '../experiments/experiment-link.ts'
import { readPresets } from '../presets/presets.ts'
import { knownCellsOf } from './campaign-comparison.ts'

interface ReportedCampaign extends Pick<CampaignState, 'plan' | 'result' | 'comparison'> {
  readonly id?: string
  /** Whether to print the source of a user's protocol, and the link that contains it. */
  readonly includesCode?: boolean
  readonly extras?: readonly Extra[] | undefined
  readonly ownRun?: OwnLoss | undefined
}

/** A table on paper has room for this many rows of the comparison side by side. */
const columnsMax = 4

/** The report on a campaign, with the texts that its file holds. */
export function comparisonReport(
  campaign: ReportedCampaign,
  samples: readonly (SampleRun | null)[],
  language: Language,
  { about, notes }: AuthorText = { about: emptyRunAbout, notes: campaign.plan.experiment.notes },
): WordedReport {
  const { plan, result, comparison } = campaign
  const { experiment } = plan
  const say = wording(language)
  const names = comparison.rows.map(({ settings }) => rowLabel(experiment, settings, language))
  const conclusion = conclusionOf(comparison, experiment, language)
  const varied = variedTitles(plan, language, faultPath)
  const warnings = [
    ...(result.runs < result.of ? [say('campaign.stopped', { done: result.runs, of: result.of })] : []),
    ...(result.otherBuild ? [say('campaigns.fromAnotherBuild')] : []),
  ]
  const rowHeadings = names.map(({ name, gloss, isJoined, fullName = name }) =>
    isJoined ? `${name}, ${gloss}` : fullName,
  )
  const headings = rowHeadings.map((heading, cell) => {
    const column = comparison.columns?.find(({ cells }) => cells.includes(cell))
    return column ? `${heading} · ${faultColumnTitle(column.fault, experiment, language)}` : heading
  })
  const distinct = [...new Set(rowHeadings)]
  const listed = [
    ...distinct.slice(0, drawnRowsMax),
    ...(distinct.length > drawnRowsMax ? [say('deed.more', { count: distinct.length - drawnRowsMax })] : []),
  ]
  const differences =
    varied.length === 0
      ? null
      : say('text.setting', { title: varied.join(' × '), value: listed.join(say('result.separator')) })
  const omitsCode = experiment.code !== undefined && campaign.includesCode !== true
  const link = omitsCode ? null : printedLink({ ...experiment, driver: 'simulated' }, null)
  const source: Block[] = [
    ...paragraphs(say('report.reproduceText')),
    { kind: 'code', text: commandOf(plan, 'experiment.json') },
    jsonBlock({ ...experiment, ...(isSecret(plan) && { mutant: 'secret' }) }),
  ]
  const repetition: Block[] =
    link === null
      ? source
      : [
          linkBlock(say('outline.row.link'), link),
          ...paragraphs(say('outline.repeat.campaign')),
          { kind: 'code', text: commandOf(plan, '"LINK"') },
        ]
  const study = studyOf(campaign, language)
  const rows = comparisonBlocks(
    {
      experiment: variedExperiment(plan),
      comparison,
      conclusion: { ...conclusion, warnings: [...warnings, ...conclusion.warnings] },
      names,
      ownRun: campaign.ownRun,
    },
    language,
  )
  const method = paragraphs(say('comparison.report.method'))
  const setup = [setupBlock(campaign, differences, language)]
  const hasViolations = result.cells.some((cell) => cell.violations.length > 0)
  const content =
    study !== null && isStudy(plan.grid)
      ? {
          setup: studySetup(study, campaign) ?? setup,
          results: [
            ...warnings.map((text): Block => ({ kind: 'warning', text })),
            ...damageHeadline(conclusion, language),
            ...studyBlocks(study, conclusion.notes),
          ],
          slide: studySlides(study),
          cards: [...rows.filter(({ kind }) => kind !== 'warning'), ...method],
          checks: studyViolations(campaign, headings, language),
        }
      : {
          setup,
          results: [...rows, ...(study === null ? [] : studyBlocks(study))],
          happened: sampleAnswers(samples, headings, language),
          checks: [
            ...violationBlocks(campaign, headings, language),
            ...paragraphs(hasViolations ? '' : say('outline.noViolation')),
            ...method,
          ],
        }
  const { id = '', includesCode = false, extras } = campaign
  const part = newPart(
    { kind: 'comparison', campaign: id, includesCode, ...(extras && { extras }) },
    study !== null && isStudy(plan.grid)
      ? say('study.name', { systems: subjectOf(plan, language), x: lowerInitial(study.x.name) })
      : comparisonName(plan, language),
    {
      ...content,
      checks: [...content.checks, ...paragraphs(omitsCode ? say('outline.repeat.noCode') : '')],
      links: omitsCode ? [] : repeating(experiment, repetition),
      metrics: headed(say('comparison.metrics'), metricBlocks(result, headings, language)),
      appendix: link === null ? [] : repeating(experiment, source),
    },
    [[plan, result.cells, comparison]],
  )
  return {
    // A campaign does not store when it ran.
    date: new Date().toISOString(),
    texts: { title: '', ...about },
    parts: [{ ...part, text: notes, offersCode: experiment.code !== undefined }],
  }
}

/** Its systems and what it varies. A preset's title describes only one of the rows, and a run may have it too. */
export function comparisonName(plan: CampaignPlan, language: Language): string {
  const { experiment, grid, seeds } = plan
  const say = wording(language)
  const preset = presetOf(plan)
  const valuesOf = (path: string) => grid.find((axis) => axis.path === path)?.values ?? []
  const names = subjectOf(plan, language)
  const varied = variedTitles(plan, language, faultPath, 'protocol').join(' × ')
  const subject = say(varied ? 'outline.name.varied' : 'outline.name.plain', { names, varied })
  const count = valuesOf(faultPath).length
  if (count > 0) return say(experiment.year ? 'outline.name.year' : 'outline.name.table', { subject, count })
  if (varied) return subject
  if (valuesOf('protocol').length > 1) return say('outline.name.systems', { subject })
  return say('outline.name.seeds', {
    subject: preset?.title[language] ?? subject,
    count: seeds.upTo - seeds.from + 1,
  })
}

/** Its systems, or else the name that the user has given the experiment. */
function subjectOf(plan: CampaignPlan, language: Language): CatalogueText | string {
  const { experiment, grid } = plan
  const systems = grid.find(({ path }) => path === 'protocol')?.values ?? []
  if (systems.length > 0)
    return nameList(
      systems.map((value) => rowLabel(experiment, [{ path: 'protocol', value }], language).name),
    )
  const isUntitled = languages.some((one) => experiment.name === wording(one)('study.untitled'))
  return isUntitled || presetOf(plan) ? rowLabel(experiment, [], language).name : experiment.name
}

function presetOf({ experiment }: CampaignPlan): ReturnType<typeof findPresetByName> {
  return findPresetByName(
    experiment.name,
    readPresets(() => undefined),
  )
}

/** Null if the points' experiments cannot be derived by this build. */
function studySetup(study: Study, { plan, result }: ReportedCampaign): Block[] | null {
  const experiments = knownCellsOf(plan).flatMap(({ experiment }) => experiment ?? [])
  if (experiments.length === 0) return null
  return paragraphs(...setupParagraphs(study, experiments, result.otherBuild ? null : appVersion()))
}

/** A line for each violated check, over all points. */
function studyViolations(
  { plan, result }: ReportedCampaign,
  headings: readonly string[],
  language: Language,
): Block[] {
  const items = groupsByCheck(result.groups).map(({ check, promised, runs: count, first }) => {
    const cell = result.cells.findIndex(
      ({ settings }) => JSON.stringify(settings) === JSON.stringify(first.settings),
    )
    const parts = [
      textFor('campaign.count', { count, of: result.runs }),
      textFor('result.remarked', {
        text: textFor('comparison.report.firstSeed', { seed: first.seed }),
        remark: headings[cell]!,
      }),
      ...(promised ? [] : [textFor(isLivenessCheck(check) ? 'campaign.advisory' : 'campaign.never')]),
    ]
    return {
      lead: `${formatText(violationLabel(check, plan.experiment, first.settings), language)} `,
      text: parts.map((part) => `· ${formatText(part, language)}`).join(' '),
    }
  })
  return list(items)
}

/** Says how many rows a list has left out, if any. */
function unlisted({ cells }: CampaignResult, language: Language): Block[] {
  const count = cells.length - drawnPointsMax
  return paragraphs(count > 0 ? wording(language)('outline.unlistedRows', { count }) : '')
}

function variedTitles(
  { experiment, grid }: CampaignPlan,
  language: Language,
  ...omitted: string[]
): string[] {
  return grid
    .filter(
      ({ path, values }) => values.length > 1 && !omitted.includes(path) && designedSystem(path) === null,
    )
    .map(({ path }) => settingTitle(experiment, path, language))
}

/** Whether a lab still hides the injected bug. */
function isSecret({ experiment }: CampaignPlan): boolean {
  return injectedBugOf(experiment) === 'secret'
}

function violationBlocks(
  { plan, result }: ReportedCampaign,
  headings: readonly string[],
  language: Language,
): Block[] {
  const items = result.cells.slice(0, drawnPointsMax).flatMap(({ settings, violations, runs }, row) =>
    groupsByCheck(violations).map(({ check, promised, runs: count, first }) => {
      const parts = [
        violationLabel(check, plan.experiment, settings),
        textFor('campaign.count', { count, of: runs }),
        textFor('comparison.report.firstSeed', { seed: first.seed }),
        ...(promised ? [] : [textFor(isLivenessCheck(check) ? 'campaign.advisory' : 'campaign.never')]),
      ]
      return {
        lead: `${headings[row]} `,
        text: parts.map((part) => `· ${formatText(part, language)}`).join(' '),
      }
    }),
  )
  return [...list(items), ...(result.groups.length > 0 ? unlisted(result, language) : [])]
}

/** A line per metric and a column per row, in as many tables as the page needs. */
function metricBlocks(result: CampaignResult, headings: readonly string[], language: Language): Block[] {
  const titleOf = (name: CampaignMeasure): string => {
    const title = metricTitle(campaignMetrics[name])
    return formatText(
      result.earlierDefinition.includes(name) ? textFor('campaign.earlierTitle', { title }) : title,
      language,
    )
  }
  const measures = measureTables(result.cells).flatMap((one) => one.measures)
  const rows = [...result.cells.keys()].slice(0, drawnPointsMax).filter((row) => result.cells[row]!.runs > 0)
  const perTable = Math.ceil(rows.length / Math.ceil(rows.length / columnsMax))
  const tables = rows.flatMap((_, first) => {
    if (first % perTable !== 0) return []
    const shown = rows.slice(first, first + perTable)
    const cells = shown.map((row) => result.cells[row]!)
    const sites = [...new Set(cells.flatMap(({ sites: all = [] }) => all.map(({ name }) => name)))]
    return table(
      ['', ...shown.map((row) => headings[row]!)],
      [
        [formatKey('campaign.runs', language), ...cells.map(({ runs }) => String(runs))],
        [formatKey('campaign.failed', language), ...cells.map(({ failed }) => String(failed))],
        [
          formatKey('campaign.neverRecovered', language),
          ...cells.map(({ neverRecovered }) => String(neverRecovered ?? '–')),
        ],
        ...measures.map((name) => [
          titleOf(name),
          ...cells.map((cell) => intervalText(cell.measures[name], name, cell.runs)),
        ]),
        ...sites.flatMap((site) =>
          siteMeasures.map((name) => [
            `${site}: ${titleOf(name)}`,
            ...cells.map((cell) =>
              intervalText(
                cell.sites?.find((one) => one.name === site)?.measures[name] ?? null,
                name,
                cell.runs,
              ),
            ),
          ]),
        ),
      ],
    )
  })
  return tables.length === 0
    ? []
    : [...paragraphs(formatKey('campaign.interval', language)), ...tables, ...unlisted(result, language)]
}

/** The shared settings, and then the varied ones. */
function setupBlock(
  { plan, result }: ReportedCampaign,
  differences: string | null,
  language: Language,
): Block {
  const { experiment, seeds, grid } = plan
  const say = wording(language)
  const paths = withChangesExpanded(
    grid.flatMap(({ path, values }) => values.map((value) => ({ path, value }))),
  ).map(({ path }) => (path === 'placement' ? 'nodes' : path))
  const hasOwnSystem = !paths.includes('protocol')
  const isShared = ({ topic, path }: Fact): boolean =>
    (hasOwnSystem ||
      (topic !== 'system' && topic !== 'bug' && !/^nodes$|^workload\.(kind|keys|mix)$/.test(path))) &&
    !paths.some((varied) => `${varied}.`.startsWith(`${path}.`))
  const faults = grid.find(({ path }) => path === faultPath)?.values
  const run = {
    runs: say('comparison.report.runs', { count: result.runs }),
    durationSeconds:
      faults === undefined &&
      say('outline.fact.each', {
        seconds: Math.round(1000 * experiment.durationSeconds) / 1000,
      }),
    seed: say('outline.fact.seeds', { from: seeds.from, to: seeds.upTo }),
    deadlineMs:
      result.deadlineMs !== null &&
      say('page.deadline', { deadline: say('text.milliseconds', { value: result.deadlineMs }) }),
    version: !result.otherBuild && `Faultline ${appVersion()}`,
  }
  const facts = [
    ...experimentFacts(experiment, [], language),
    ...Object.entries(run).flatMap(([path, text]): Fact[] => (text ? [{ topic: 'run', path, text }] : [])),
  ]
  const fixed = grid.flatMap(({ path, values }): Fact[] =>
    values.length === 1 && path !== faultPath && systemSettingOf(path) === null
      ? [
          {
            topic: 'system',
            path,
            text: rowLabel(experiment, [{ path, value: values[0]! }], language).change,
          },
        ]
      : [],
  )
  // Another system has its default settings, and no injected bug.
  const own = grid.some(({ path, values }) => path === 'protocol' && values.includes(experiment.protocol))
    ? facts.filter(({ topic, path }) => (topic === 'system' || topic === 'bug') && !paths.includes(path))
    : []
  const isRandom = plan.swarm || plan.generator !== undefined || experiment.storm !== null
  const steps = plannedSteps(
    variedExperiment(plan),
    hasOwnSystem ? findProtocolInfo(experiment) : null,
    language,
  )
  const row = (name: string, text: string | null): NamedRow[] => (text ? [{ name, cells: [{ text }] }] : [])
  const rows = [
    ...factRows([...facts.filter(isShared), ...fixed], language),
    ...row(say('outline.row.differs'), differences),
    ...row(rowLabel(experiment, [], language).name, factsText(own)),
    ...row(say('chart.row.faults'), isRandom ? say('campaign.randomFaults') : null),
    ...row(
      say('comparison.table.fault'),
      faults
        ?.map((fault) => faultColumnTitle(String(fault), experiment, language))
        .join(say('result.separator')) ?? null,
    ),
    ...(faults?.includes(ownMoves) === false ||
    (steps.length === 0 && (isRandom || paths.includes('loss') || paths.includes('delay')))
      ? []
      : stepRows(steps, language)),
  ]
  return { kind: 'columns', header: null, rows }
}

function commandOf(plan: CampaignPlan, source: string): string {
  const { grid, seeds, swarm, generator, experiment } = plan
  const quoted = (word: string): string =>
    /^[\w.,=+-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`
  const shown = (value: unknown): string =>
    isSecret(plan) && value === experiment.mutant ? 'secret' : String(value)
  return [
    `faultline campaign ${source} --seeds ${seeds.from}..${seeds.upTo}`,
    ...grid
      .filter(({ path }) => path !== faultPath || experiment.year === undefined)
      .map(({ path, values }) => `--grid ${quoted(`${path}=${values.map(shown).join(',')}`)}`),
    ...(experiment.year === undefined ? [] : ['--year']),
    ...(plan.byMeaning === true ? [] : ['--by-name']),
    ...(swarm ? ['--swarm'] : []),
    ...(generator === undefined ? [] : [`--generator ${generator}`]),
  ].join(' ')
}
