import { injectedBugOf } from '../model/intervention.ts'
import { targetText } from '../fault/target-text.ts'
import { unreachedFaults } from '../fault/unreached-faults.ts'
import { hasMessage } from '../text/catalogue.ts'
import { injectionLabel } from '../trace/injection.ts'
import { interventionResult } from '../i18n/intervention-text.ts'
import { refusalTexts } from '../i18n/refusal-text.ts'
import { formatText, formatKey } from '../text/format.ts'
import { formatTarget } from '../i18n/target-label.ts'
import { operationText } from '../model/operation-text.ts'
import { driverCapabilities } from '../experiment/experiment.ts'
import { describeEffects, simultaneousTargetCount } from '../narrative/narration.ts'
import type { Language } from '../text/language.ts'
import { textFor } from '../text/catalogue-text.ts'
import { metrics } from '../measure/metrics.ts'
import { linkConditions } from '../model/link-condition.ts'
import { faultSettingTexts, formatFaultTitle } from '../i18n/fault-settings-text.ts'
import { completeConfig } from '../protocol/contract.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import type { HistoryOperation } from '../trace/history.ts'
import { protectionOf } from '../disk/protection.ts'
import { protectionTexts } from '../i18n/protection-text.ts'
import { documentLabels, type ReportDocument } from './document.ts'
import { maelstromRows } from './maelstrom-figures.ts'
import { metricIds } from './metric-charts.ts'
import { allFigures, metricFigures, type Figure } from './metric-figures.ts'
import type { NamedIncident } from './named-incidents.ts'
import type { Placement } from '../model/sites.ts'

/** Rows of text, ready for Markdown or HTML. */
export type Table = readonly (readonly string[])[]

export function setupTable(document: ReportDocument, language: Language): Table {
  const { experiment } = document
  const { workload } = experiment
  const { timeoutMs, giveUpMs } = workload.policy
  const rate = workload.ratePerSecond === null ? '' : `, ${perSecond(workload.ratePerSecond, language)}`
  const protections = protectionTexts(protectionOf(experiment)).map((item) => formatText(item, language))
  return [
    [label('protocol', language), formatKey(protocolInfoOf(experiment).title, language)],
    [label('mutant', language), injectedBugText(experiment, language)],
    [label('nodes', language), String(experiment.nodes)],
    ...latencyRows(experiment, language),
    [
      label('workload', language),
      `${formatKey(`workload.${workload.kind}`, language)}, ${formatValue('clients', workload.clients, language)}${rate}`,
    ],
    [
      label('clientTimeouts', language),
      formatText(textFor('report.timeouts', { timeoutMs, giveUpMs }), language),
    ],
    ...settingRows(document, language),
    ...(experiment.disk === undefined && document.measures.damage === undefined
      ? []
      : [[formatKey('disk.title', language), protections.join(' · ')]]),
    [label('driver', language), label(`driver.${experiment.driver}`, language)],
    ...(experiment.launched === undefined ? [] : [[label('launched', language), experiment.launched]]),
    [label('seed', language), String(experiment.seed)],
    [
      label('duration', language),
      formatValue('seconds', (document.durationUs / 1_000_000).toFixed(1), language),
    ],
    [label('recorded', language), document.recordedAt],
    [label('fingerprint', language), document.fingerprint],
    [label('version', language), document.appVersion],
    ...(document.machine === undefined ? [] : [[label('machine', language), document.machine]]),
  ]
}

function latencyRows({ latencies = [] }: Placement, language: Language): Table {
  const texts = latencies.map(({ between, oneWayMs }) => `${between.join(' – ')}: ${oneWayMs}\u00a0ms`)
  return texts.length === 0 ? [] : [[formatKey('site.latencies', language), texts.join(' · ')]]
}

/** More faults with distinct settings than this are left to the experiment file. */
const faultSettingsMax = 12

/** The protocol's settings, and the parameters of the scheduled faults. */
function settingRows({ experiment }: ReportDocument, language: Language): Table {
  const { id, configFields } = protocolInfoOf(experiment)
  const localized = (key: string, fallback: string): string =>
    hasMessage(`${id}.config.${key}`) ? formatKey(`${id}.config.${key}`, language) : fallback
  const settings = Object.entries(completeConfig(configFields, experiment.config)).map(([name, value]) => {
    const text =
      typeof value === 'boolean'
        ? label(value ? 'on' : 'off', language)
        : localized(`${name}.${value}`, String(value))
    return `${localized(name, name)}: ${text}${name.endsWith('Ms') ? '\u00a0ms' : name.endsWith('Percent') && !localized(name, name).includes('%') ? '\u00a0%' : ''}`
  })
  const faults = new Map<string, string[]>()
  for (const fault of experiment.faults) {
    const settingsText = faultSettingTexts(fault, language).join(' · ')
    const title = formatFaultTitle(fault, language)
    if (settingsText !== '') faults.set(`${title} ${settingsText}`, [title, settingsText])
  }
  return [
    ...(settings.length === 0 ? [] : [[label('settings', language), settings.join(' · ')]]),
    ...(faults.size > faultSettingsMax ? [] : faults.values()),
  ]
}

/** The setup in one line, including the conditions that held for the whole run. */
export function setupLine(
  { experiment }: ReportDocument,
  incidents: readonly NamedIncident[],
  language: Language,
): string {
  const { nodes, workload, driver, seed } = experiment
  const delaysMs = [
    ...new Set(linkConditions(experiment).flatMap((item) => (item.kind === 'delay' ? [item.meanMs] : []))),
  ]
  const wholeRunIncidents = incidents.filter(({ letter }) => letter === null)
  return [
    formatKey(protocolInfoOf(experiment).title, language),
    formatText(textFor('report.size', { nodes, clients: workload.clients }), language),
    ...new Set(
      wholeRunIncidents.map(({ kind }) =>
        formatText(
          kind === 'delay' && delaysMs.length > 0
            ? textFor('report.linkDelay', { ms: delaysMs.join('/') })
            : textFor('report.lasting', { kind: `fault.kind.${kind}` }),
          language,
        ),
      ),
    ),
    label(`driver.${driver}`, language),
    formatText(textFor('report.seedOf', { seed }), language),
  ].join(' · ')
}

/** The totals of the four charts, for reports without pictures. */
export function numbersTable(document: ReportDocument, language: Language): Table {
  const totals = metricIds.flatMap((topic) => metricFigures(topic, document.measures))
  return [...figureRows(totals, language), ...overheadTable(document, language)]
}

export function overheadTable(document: ReportDocument, language: Language): Table {
  if (document.measures.maelstrom !== undefined) return maelstromRows(document, language)
  return figureRows(metricFigures('cost', document.measures), language)
}

/** The name and definition of each figure that the report has a value for. */
export function definitionsTable({ measures }: ReportDocument, language: Language): Table {
  return allFigures(measures)
    .filter(
      ({ id, isMeasured }) =>
        isMeasured && (measures.maelstrom === undefined || metrics[id].topic !== 'cost'),
    )
    .map(({ id }) => [formatKey(`metric.name.${id}`, language), formatKey(`metric.about.${id}`, language)])
}

function figureRows(figures: readonly Figure[], language: Language): Table {
  return figures.map((figure) => [
    formatKey(`metric.name.${figure.id}`, language),
    formatText(figure.value, language),
  ])
}

/** Explains why the checkers count more operations than the metrics; null if they do not. */
export function finalReadsNote({ history, measures }: ReportDocument, language: Language): string | null {
  const { ok, fail, info } = measures.operations
  const [measured, count] = [ok + fail + info, history.length - ok - fail - info]
  return count > 0 ? formatText(textFor('report.finalReads', { measured, count }), language) : null
}

/** One line for each label of the run. */
export function labelLines(
  document: Pick<ReportDocument, 'experiment' | 'measures'>,
  language: Language,
): string[] {
  return documentLabels(document).map(({ kind, details }) => {
    const detailText = details.map((detail) => formatText(detail, language)).join(' ')
    return `${formatKey(`label.${kind}`, language)}: ${detailText}`
  })
}

export const faultColumns = ['', 'fault', 'target', 'from', 'until', 'effect', 'recovery'] as const

/** The injected faults with their letters and effects, followed by the scheduled faults that were never reached. */
export function faultsTable(
  { measures, experiment }: ReportDocument,
  incidents: readonly NamedIncident[],
  language: Language,
): Table {
  const letterOf = (id: string): string =>
    incidents.find(({ events }) => events.some(({ fault }) => fault === id))?.letter ?? ''
  const unreached = unreachedFaults(experiment.faults, measures.faults).map((fault) => [
    '',
    formatKey(`fault.kind.${fault.kind}`, language),
    formatTarget(targetText(fault), language),
    secondsText(fault.atMs * 1000),
    '–',
    formatKey('fault.unreached', language),
    '–',
  ])
  const startsSlowly = !driverCapabilities[experiment.driver].isDeterministic
  const injected = measures.faults.map((fault) => {
    const recovery = measures.recoveries.find((item) => item.fault === fault.fault)?.recoveryMs
    const effect =
      fault.effect === null
        ? '–'
        : describeEffects(fault.effect, simultaneousTargetCount(fault.kind, fault.targets), startsSlowly)
            .map((item) => formatText(item, language))
            .join(' ')
    return [
      letterOf(fault.fault),
      formatKey(`fault.kind.${fault.kind}`, language),
      formatTarget(injectionLabel(fault.kind, fault), language),
      secondsText(fault.fromUs),
      fault.untilUs === null ? '–' : secondsText(fault.untilUs),
      refusalTexts(fault)
        .map((item) => formatText(item, language))
        .join('; ') || effect,
      recovery === undefined || recovery === null ? '–' : recovery.toFixed(0),
    ]
  })
  return [...collapseRepeats(injected), ...unreached]
}

/**
 * Scripted client operations are listed only up to this number of interventions, because a shrunk run may script every
 * operation.
 */
const listedOperationsMax = 20

/** One line for each intervention, with its number of matches. */
export function interventionLines(
  { measures }: Pick<ReportDocument, 'measures'>,
  language: Language,
): string[] {
  const { interventions = [] } = measures
  return interventions
    .filter(({ action }) => action.kind !== 'ask' || interventions.length <= listedOperationsMax)
    .map((item) =>
      formatText(
        textFor('deed.timed', { seconds: secondsText(item.atUs), text: interventionResult(item) }),
        language,
      ),
    )
}

/** This many consecutive faults that differ only in their times are collapsed into one row. */
const repeatsMin = 3

function collapseRepeats(faults: Table): Table {
  const groups: (readonly string[])[][] = []
  for (const fault of faults) {
    const group = groups.at(-1)
    if (group !== undefined && differsOnlyInTime(group[0]!, fault)) group.push(fault)
    else groups.push([fault])
  }
  return groups.flatMap((group) => {
    if (group.length < repeatsMin) return group
    const [letter, kind, target, from, , ...others] = group[0]!
    const [lastLetter, , , , until] = group.at(-1)!
    const letters = letter === lastLetter ? letter! : `${letter}–${lastLetter}`
    return [[letters, `${kind} × ${group.length}`, target!, from!, until!, ...others]]
  })
}

function differsOnlyInTime(item: readonly string[], other: readonly string[]): boolean {
  return faultColumns.every((name, i) => ['', 'from', 'until'].includes(name) || item[i] === other[i])
}

export const operationColumns = ['', 'client', 'operation', 'result', 'called', 'returned'] as const

export function operationsTable(operations: readonly HistoryOperation[]): Table {
  return operations.map((operation) => [
    `#${operation.index}`,
    operation.client,
    operationText(operation.operation),
    operation.outcome === 'ok' ? JSON.stringify(operation.value) : operation.outcome,
    secondsText(operation.callUs),
    operation.returnUs === null ? '–' : secondsText(operation.returnUs),
  ])
}

export function label(name: string, language: Language): string {
  return formatKey(`report.${name}`, language)
}

function formatValue(key: string, value: string | number, language: Language): string {
  return formatText(textFor(`report.${key}`, { value }), language)
}

function perSecond(value: number, language: Language): string {
  return formatValue('perSecond', value.toFixed(1), language)
}

/** Formats a time in seconds with three decimals. */
export function secondsText(timeUs: number): string {
  return (timeUs / 1_000_000).toFixed(3)
}

function injectedBugText(experiment: ReportDocument['experiment'], language: Language): string {
  const name = injectedBugOf(experiment)
  if (name === null) return label('none', language)
  return name === 'secret' ? formatKey('result.secret', language) : name
}
