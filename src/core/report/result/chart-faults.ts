/** Names a run's faults for its chart, each with the result of the re-run without it. */
import { findFaultKind } from '../../fault/kinds/index.ts'
import { formatTarget } from '../../i18n/target-label.ts'
import type { FaultReport, Measures } from '../../measure/measures.ts'
import { nodeIdsOf, type NodeId } from '../../model/identity.ts'
import { siteNameOf } from '../../model/sites.ts'
import { nameList } from '../../narrative/name-list.ts'
import type { NarratedExperiment } from '../../narrative/narrated-run.ts'
import type { Result } from '../../narrative/result/result.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatKey, formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { faultEnds } from '../../trace/fault-end.ts'
import { injectionLabel, sidesOf } from '../../trace/injection.ts'
import { clusterAt } from '../../trace/playback.ts'

export interface ChartFault {
  readonly id: string
  /** The injected faults that the bar stands for. A schedule lists links one by one, and they share a bar. */
  readonly ids: readonly string[]
  readonly label: string
  readonly fromUs: number
  /** Null while the fault is active. */
  readonly untilUs: number | null
  readonly plannedUntilUs?: number
  readonly state: 'blamed' | 'unblamed' | 'active' | 'planned'
  readonly remark: string | null
  /** The room to keep free for a button, at a fixed place after the label. */
  readonly actionWidth?: number
}

interface FaultedRun {
  readonly experiment: NarratedExperiment
  readonly measures: Pick<Measures, 'faults' | 'interventions'> | null
  /** Without it, no fault is blamed or cleared. */
  readonly result?: Result | null
  /** With them, a label gives the role that its node had. */
  readonly narratedEvents?: readonly TraceEvent[]
}

/** A live run injects the faults of one instant one after another, within about this time. */
const injectionSpreadUs = 100_000
/** With more faults than this, few labels are drawn, and roles are not looked up. */
const rolesMax = 50
const namedNodesMax = 4
const listedNodesMax = 9

export function chartFaults(run: FaultedRun, language: Language): ChartFault[] {
  const { faults = [], interventions = [] } = run.measures ?? {}
  const why = run.result?.why
  const blamed = new Set(why?.faults)
  const effects = new Map(why?.effects.map(({ fault, text }) => [fault, text]))
  const events = faults.length > rolesMax ? [] : (run.narratedEvents ?? [])
  const roleOf = (node: NodeId, { fromUs }: FaultReport): string | undefined => {
    const { nodes } = clusterAt(events, nodeIdsOf(run.experiment), fromUs - 1)
    const role = nodes.find((item) => item.node === node)?.role?.role
    return nodes.some((item) => item.up && item.role?.role !== role) ? role : undefined
  }
  const groups: FaultReport[][] = []
  for (const report of faults) {
    const last = groups.at(-1)?.[0]
    const isOwn = ({ fault }: FaultReport): boolean => blamed.has(fault) || effects.has(fault)
    if (last !== undefined && !isOwn(last) && !isOwn(report) && differInLinksOnly(last, report))
      groups.at(-1)!.push(report)
    else groups.push([report])
  }
  const endOf = faultEnds(run.narratedEvents ?? [])
  const bars = groups.map((group): ChartFault => {
    const report = group[0]!
    const { fault, kind, fromUs, inert, refusals } = report
    const remark =
      inert === true && !blamed.has(fault)
        ? textFor(refusals ? 'terminal.refused' : 'terminal.inert')
        : effects.get(fault)
    return {
      id: fault,
      ids: group.map((item) => item.fault),
      label: nameOf(group, roleOf, language),
      fromUs,
      untilUs: findFaultKind(kind)?.command === undefined ? endOf(report) : fromUs,
      state: why === undefined ? 'active' : blamed.has(fault) ? 'blamed' : 'unblamed',
      remark: remark === undefined ? null : formatText(remark, language),
    }
  })
  if (interventions.length === 0) return bars
  const times = interventions.map(({ atUs }) => atUs).sort((a, b) => a - b)
  return [
    ...bars,
    {
      id: 'interventions',
      ids: [],
      label: formatText(textFor('terminal.interventions', { count: times.length }), language),
      fromUs: times[0]!,
      untilUs: times.at(-1)!,
      state: 'unblamed',
      remark: null,
    },
  ]
}

/** `Crash: the leader`, from the notation of a target. */
export function faultLabel(kind: string, target: string, language: Language): string {
  const name = formatKey(`fault.kind.${kind}`, language)
  if (target === '') return name
  const site = siteNameOf(target)
  const shown = site === null ? targetName(target, language) : textFor('page.site', { site })
  return formatText(textFor('page.fault.other', { name, target: shown }), language)
}

/** Links get arrows in place of their notation: `n1>n2 n1-n3` becomes `n1→n2, n1↔n3`. */
function targetName(target: string, language: Language): string {
  const parts = target.split(' ')
  return parts.every((part) => /^[nc]\d+[->][nc]\d+$/.test(part))
    ? parts.map((part) => part.replace('>', '→').replace('-', '↔')).join(', ')
    : formatTarget(target, language)
}

function nameOf(
  group: readonly FaultReport[],
  roleOf: (node: NodeId, report: FaultReport) => string | undefined,
  language: Language,
): string {
  const report = group[0]!
  const { kind, targets } = report
  const target = group.map((item) => injectionLabel(kind, item)).join(' ')
  const site = siteNameOf(target)
  const named = (nodes: readonly NodeId[]): CatalogueText | string => {
    if (site !== null) return textFor('page.site', { site })
    if (nodes.length > namedNodesMax) return textFor('why.nodes', { count: nodes.length })
    const role = nodes.length === 1 ? roleOf(nodes[0]!, report) : undefined
    return role === undefined ? nameList(nodes) : textFor('page.nodeInRole', { node: nodes[0]!, role })
  }
  const text = (key: string, values: CatalogueText['values']): string =>
    formatText(textFor(`page.fault.${key}`, values), language)
  const action = 'action' in report ? report.action : null
  if ((kind === 'crash' || kind === 'pause') && targets.length > 0)
    return text(kind, { nodes: named(targets) })
  const sides = sidesOf(report)
  const alone = sides.length === 2 ? sides.filter(({ length }) => length === 1) : []
  if (action?.kind === 'partition' && (site === null ? alone.length === 1 : action.shape === 'isolate'))
    return text('isolated', { nodes: named(alone[0] ?? []) })
  if (action?.kind === 'partition' && sides.length === 2 && sides.flat().length > listedNodesMax)
    return text('sides', { first: sides[0]!.length, second: sides[1]!.length })
  if (action?.kind !== 'delay' && action?.kind !== 'loss' && action?.kind !== 'clog')
    return faultLabel(kind, target, language)
  const links =
    action.links === 'all' || action.links === 'clients'
      ? textFor(`page.links.${action.links}`)
      : textFor(/^n\d+[->]/.test(target) ? 'page.links.named' : 'page.links.some', {
          links: site === null ? targetName(target, language) : named([]),
        })
  if (action.kind === 'clog') return text('clog', { links })
  return action.kind === 'delay'
    ? text('delay', { time: textFor('story.milliseconds', { value: action.meanMs }), links })
    : text('loss', { percent: Number((action.probability * 100).toPrecision(3)), links })
}

function differInLinksOnly(a: FaultReport, b: FaultReport): boolean {
  const isNear = (x: number | null, y: number | null): boolean =>
    x === null || y === null ? x === y : Math.abs(x - y) <= injectionSpreadUs
  const settingsOf = (report: FaultReport): string | null =>
    'action' in report && 'links' in report.action && /^n\d+[->]n\d+$/.test(report.action.links)
      ? JSON.stringify([{ ...report.action, links: '' }, report.inert])
      : null
  const settings = settingsOf(a)
  return (
    settings !== null &&
    settings === settingsOf(b) &&
    isNear(a.fromUs, b.fromUs) &&
    isNear(a.untilUs, b.untilUs)
  )
}
