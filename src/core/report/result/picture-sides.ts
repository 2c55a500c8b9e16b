/**
 * Keeps the response of the route `runs.pictures` compatible. Since 0.5.0, each picture of the cluster has listed its sides
 * (the groups of nodes that can reach each other) with a card for each node. The app's own drawings do not read them.
 */
import type { Heading } from '../../diagram/grouping.ts'
import { networkGroups } from '../../diagram/network-groups.ts'
import { findFaultKind } from '../../fault/kinds/index.ts'
import { impairmentOf } from '../../measure/disruption/impairment.ts'
import type { DiskCell, DiskLegend } from '../../model/display/disk-table.ts'
import type { FaceItem } from '../../model/display/node-face.ts'
import { killingFaults } from '../../model/fault.ts'
import { clientIds, nodeIdsOf, type NodeId } from '../../model/identity.ts'
import { topologyOf } from '../../model/settings/sites.ts'
import { hasStableLeader } from '../../narrative/incidents.ts'
import { findProtocolInfo } from '../../protocol/protocol-info-of.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'
import type { SceneNode } from '../cluster/scene.ts'
import { nodeStates, type NodeState } from './node-states.ts'
import { faultsAt, type PicturedRun } from './pictured-cluster.ts'
import type { Picture } from './pictures.ts'

export interface PictureWithSides extends Picture {
  readonly caption: CatalogueText
  readonly sides: readonly Side[]
  /** The heading of a cluster that lacks something, if no side says so. */
  readonly lack: Heading | null
}

interface Side {
  readonly heading: Heading | null
  /** The sites of its nodes, if the network is divided. */
  readonly sites: readonly string[]
  /** Whether no message passes between it and the side before it. */
  readonly isApart: boolean
  /** One for each node. */
  readonly cards: readonly Card[]
}

/** One node as the response describes it. */
interface Card {
  readonly nodes: readonly NodeId[]
  readonly state: NodeState | 'unstarted'
  /** A catalogue key. */
  readonly role: string | null
  readonly status: readonly CatalogueText[]
  /**
   * How many entries the node's log lacks up to the picture's last column, if that log ends before the picture's columns;
   * otherwise 0.
   */
  readonly behind: number
  /** The kinds of the faults that act on it without stopping it. */
  readonly faults: readonly string[]
  /** Its cells in the picture. */
  readonly items: readonly (Pick<FaceItem, 'label' | 'text' | 'mark'> & { readonly differs: boolean })[]
}

/** The sides of a divided network get headings only if there are at most this many, and the network has no sites. */
const headedSidesMax = 3

export function withSides(picture: Picture, run: PicturedRun): PictureWithSides {
  const { nodes, grouping } = picture
  const faults = faultsAt(run, picture)
  const cards = cardsOf(picture, run, faults)
  const ids = nodes.map(({ node }) => node)
  const topology = topologyOf(ids, clientIds(run.experiment.workload.clients), run.experiment)
  const cutLinks = faults.flatMap((fault) => {
    const impairment = impairmentOf(fault, topology, Infinity)
    return impairment?.isTotal === true ? [...impairment.links] : []
  })
  const { groups, links } = networkGroups(ids, new Set(cutLinks))
  const isDivided = groups.length > 1
  const sites = isDivided && topology.sites.length > 1 ? topology.sites : []
  const hasHeadings = isDivided && groups.length <= headedSidesMax && sites.length === 0
  const isLinkedToPrevious = (i: number): boolean =>
    links.some(({ from, to }) => Math.min(from, to) === i - 1 && Math.max(from, to) === i)
  // The picture's `grouping` comes from `networkGroups` too, so without sites it lists the same groups in the same order.
  const headings = hasHeadings ? grouping.groups.map(({ heading }) => heading) : []
  const sides = groups.map((members, i): Side => ({
    heading: headings[i] ?? null,
    sites: sites.filter((site) => site.nodes.some((node) => members.includes(node))).map(({ name }) => name),
    isApart: i > 0 && !isLinkedToPrevious(i),
    cards: cards.filter((card) => members.includes(card.nodes[0]!)),
  }))
  const lack = grouping.heading.tone === 'lost' && !hasHeadings ? grouping.heading : null
  return { ...picture, caption: picture.title, sides, lack }
}

function cardsOf(picture: Picture, run: PicturedRun, faults: ReturnType<typeof faultsAt>): Card[] {
  const { experiment } = run
  const { nodes, atUs, seq = Infinity } = picture
  const protocol = findProtocolInfo(experiment)
  const events = run.events.filter((event) => event.seq <= seq)
  const states = nodeStates(nodeIdsOf(experiment), events, protocol !== null && hasStableLeader(protocol))
  const impairing = faults.filter(
    ({ kind }) =>
      findFaultKind(kind)?.targetType === 'nodes' && kind !== 'pause' && !killingFaults.includes(kind),
  )
  return nodes.map(({ node, face }): Card => {
    const current = states.get(node)!.findLast(({ fromUs }) => fromUs <= atUs)
    return {
      nodes: [node],
      state: current?.state ?? 'unstarted',
      role: roleOf(face, current?.role ?? null),
      status: face?.subtitle ? [face.subtitle] : [],
      faults: [...new Set(impairing.filter(({ targets }) => targets.includes(node)).map(({ kind }) => kind))],
      ...contentsOf(node, picture),
    }
  })
}

/**
 * A face is what the picture draws of a node, and its title is usually the role: `Leader`. Where the node's state was not
 * at hand, the title is only a template around the value `role`. The role that the node last noted in the trace is used then.
 */
function roleOf(face: SceneNode['face'], notedRole: string | null): string | null {
  if (face === null) return notedRole
  const isTemplate = face.title.values['role'] !== undefined
  return isTemplate ? notedRole : face.title.key
}

/** The node's row of the picture's table of disks. In a log, a column's subject is the index of its entry. */
function contentsOf(node: NodeId, { disks }: Picture): Pick<Card, 'items' | 'behind'> {
  const file = disks?.files.find((row) => row.node === node)
  if (disks === null || file === undefined) return { items: [], behind: 0 }
  const items = disks.columns.flatMap(({ title, differs }, i) =>
    (file.cells[i] ?? []).map((cell) => ({
      label: title,
      text: cell.text,
      mark: markOf(cell, disks.legend),
      differs,
    })),
  )
  const lastIndex = disks.columns
    .map(({ subject }) => subject)
    .findLast((subject) => typeof subject === 'number')
  const behind = typeof file.endsAt === 'number' && lastIndex !== undefined ? lastIndex - file.endsAt : 0
  return { items, behind }
}

/** The response needs a meaning for every mark, but the legend explains only some. The cell's own words stand in for the rest. */
function markOf({ mark, status, text }: DiskCell, legend: DiskLegend): FaceItem['mark'] {
  if (mark === null) return null
  const explanations: Partial<Record<string, CatalogueText>> = { ...legend }
  const ownWords = status ?? text
  return { kind: mark, meaning: (explanations[mark] ?? ownWords).key }
}
