/** The report's pictures of the cluster. */
import type { Grouping } from '../diagram/grouping.ts'
import { miniLayout, type MiniLayout } from '../diagram/mini-layout.ts'
import { formationOf, memberChangesAt, networkGrouper } from '../diagram/network-grouping.ts'
import { isDrawnLink } from '../diagram/node-layout.ts'
import { regionShapes } from '../diagram/region-shapes.ts'
import { linkFaults } from '../fault/link-faults.ts'
import type { RecordedFault } from '../fault/scope.ts'
import { link } from '../fault/partition.ts'
import { nodeIdsOf, type NodeId } from '../model/identity.ts'
import { findProtocolInfo } from '../protocol/protocol-info-of.ts'
import { textFor } from '../text/catalogue-text.ts'
import { formatText } from '../text/format.ts'
import type { Language } from '../text/language.ts'
import { nodesInDoubt } from '../trace/in-doubt.ts'
import { injectionOf } from '../trace/injection.ts'
import { clusterAfter, clusterAtStart } from '../trace/playback.ts'
import { workUntilUs, type ReportDocument } from './document.ts'
import { escapeHtml, line, round, textElement } from './svg.ts'
import { secondsText } from './table.ts'

/** A period in which the same links are cut and the same nodes are stopped. */
interface Period {
  readonly fromUs: number
  readonly untilUs: number
  readonly faults: readonly RecordedFault[]
  readonly stopped: ReadonlyMap<NodeId, 'down' | 'paused'>
  readonly grouping: Grouping
}

const picturesMax = 4
const size = { width: 350, height: 150 }

/** The cluster with all its links, marking the targets of faults. */
export function renderTopology(document: ReportDocument, language: Language): string {
  const { experiment, measures } = document
  const nodes = nodeIdsOf(experiment)
  const targets = new Set(measures.faults.flatMap((fault) => fault.targets))
  const layout = miniLayout(nodes, 200, 190, {
    formation: formationOf(findProtocolInfo(experiment), experiment),
    grouping: networkGrouper(experiment, null)({ faults: [], stopped: [], changes: [] }),
  })
  const content = renderCluster(nodes, layout, language, {
    classOf: (node) => (targets.has(node) ? 'hit' : ''),
    isCut: () => false,
  })
  return `<svg class="topology" viewBox="0 0 200 190" role="img" aria-label="${escapeHtml(nodes.join(' '))}">${content}</svg>`
}

/** The groups of the longest periods in which the network was partitioned, in time order. */
export function renderPartitions(document: ReportDocument, language: Language): string {
  const periods = partitionedPeriods(document)
  if (periods.length === 0) return ''
  const shown = periods
    .toSorted((a, b) => b.untilUs - b.fromUs - (a.untilUs - a.fromUs))
    .slice(0, picturesMax)
    .sort((a, b) => a.fromUs - b.fromUs)
  const omitted = textFor('topology.report.longest', { shown: shown.length, count: periods.length })
  return (
    `<div class="partitions">${shown.map((period) => renderPeriod(document, period, language)).join('')}</div>` +
    (shown.length < periods.length ? `<p>${escapeHtml(formatText(omitted, language))}</p>` : '')
  )
}

function partitionedPeriods(document: ReportDocument): Period[] {
  const { experiment, measures } = document
  const groupingOf = networkGrouper(experiment, findProtocolInfo(experiment))
  const endUs = workUntilUs(document)
  const events = (document.summaryEvents ?? document.story).filter(
    ({ kind, timeUs }) =>
      timeUs < endUs && ['injected', 'healed', 'started', 'crashed', 'paused', 'resumed'].includes(kind),
  )
  const periods: Period[] = []
  let cluster = clusterAtStart(nodeIdsOf(experiment))
  const crashed = new Set<NodeId>()
  for (const [i, event] of events.entries()) {
    cluster = clusterAfter(cluster, [event])
    if (event.kind === 'crashed') crashed.add(event.node)
    const [fromUs, untilUs] = [event.timeUs, events[i + 1]?.timeUs ?? endUs]
    if (untilUs === fromUs || cluster.faults.length === 0) continue
    const faults = cluster.faults.map((fault) => ({ kind: fault.faultKind, ...injectionOf(fault) }))
    const stopped = new Map(
      cluster.nodes
        .filter(({ node, up, paused }) => paused || (!up && crashed.has(node)))
        .map(({ node, paused }) => [node, paused ? 'paused' : 'down'] as const),
    )
    const grouping = groupingOf({
      faults,
      stopped: [...stopped.keys()],
      changes: memberChangesAt(measures.faults, fromUs),
    })
    if (grouping.groups.length < 2 || grouping.links === null) continue
    const last = periods.at(-1)
    const isSame =
      last?.untilUs === fromUs &&
      JSON.stringify([last.grouping, ...last.stopped]) === JSON.stringify([grouping, ...stopped])
    if (isSame) periods[periods.length - 1] = { ...last, untilUs }
    else periods.push({ fromUs, untilUs, faults, stopped, grouping })
  }
  return periods
}

function renderPeriod(document: ReportDocument, period: Period, language: Language): string {
  const { fromUs, untilUs, faults, stopped, grouping } = period
  const nodes = nodeIdsOf(document.experiment)
  const layout = miniLayout(nodes, size.width, size.height, { grouping })
  const { cut } = linkFaults(faults, nodes)
  const inDoubt = nodesInDoubt(document.summaryEvents ?? document.story, untilUs - 1)
  const content = renderCluster(nodes, layout, language, {
    classOf: (node) => stopped.get(node) ?? (inDoubt.includes(node) ? 'doubt' : ''),
    isCut: (a, b) => cut.has(link(a, b)) || cut.has(link(b, a)),
  })
  const having = (state: string): NodeId[] => nodes.filter((node) => stopped.get(node) === state)
  const states = Object.entries({ crashed: having('down'), paused: having('paused'), inDoubt })
    .filter(([, members]) => members.length > 0)
    .map(([state, members]) => `${members.join(' ')} ${formatText(textFor(`topology.${state}`), language)}`)
  const span = textFor('topology.report.period', { from: secondsText(fromUs), until: secondsText(untilUs) })
  const caption = [formatText(span, language), ...states].join(' · ')
  const description = regionShapes(layout, language, 11)
    .regions.map((region) => region.description)
    .join('; ')
  return (
    `<figure><svg viewBox="0 0 ${size.width} ${size.height}" role="img" aria-label="${escapeHtml(description || caption)}">` +
    `${content}</svg><figcaption>${escapeHtml(caption)}</figcaption></figure>`
  )
}

function renderCluster(
  nodes: readonly NodeId[],
  layout: MiniLayout,
  language: Language,
  {
    classOf,
    isCut,
  }: { readonly classOf: (node: NodeId) => string; readonly isCut: (a: NodeId, b: NodeId) => boolean },
): string {
  const { regions, passing, blocked } = regionShapes(layout, language, 11)
  const frames = regions.map(({ left, top, width, height, outline, heading, lines }) => {
    const frame = `<rect class="region" x="${round(left)}" y="${round(top)}" width="${round(width)}" height="${round(height)}" rx="6"/>`
    const texts = lines.map(({ text, x, y }, i) =>
      textElement(i === 0 ? `has-${heading.tone}` : 'tick', x, y, text, 'middle'),
    )
    return (outline === 'none' ? '' : frame) + texts.join('')
  })
  const links = nodes.flatMap((a, i) =>
    nodes.map((b, j) => {
      const [from, to] = [layout.positions[i]!, layout.positions[j]!]
      const isDrawn = i < j && isDrawnLink(layout, a, b)
      return isDrawn ? line(isCut(a, b) ? 'severed' : 'grid', from.x, from.y, to.x, to.y) : ''
    }),
  )
  const circles = nodes.map((node, i) => {
    const { x, y } = layout.positions[i]!
    const state = classOf(node)
    const slash =
      state === 'down' ? line('severed', -layout.radius, layout.radius, layout.radius, -layout.radius) : ''
    return (
      `<g transform="translate(${round(x)} ${round(y)}) scale(${layout.scale.toFixed(2)})">` +
      `<circle class="${`node ${state}`.trim()}" r="${layout.radius}"/>${slash}${textElement('name', 0, 4, node, 'middle')}</g>`
    )
  })
  const paths = Object.entries({ passing, blocked }).map(([name, path]) =>
    path === '' ? '' : `<path class="${name}-link" d="${path}"/>`,
  )
  return [...frames, ...links, ...paths, ...circles].join('')
}
