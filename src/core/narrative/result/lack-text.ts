/** Words what the cluster's state lacked at one time: a quorum, a node, or a way from the clients to either. */
import type { Span } from '../../measure/availability/spans.ts'
import { byName, type NodeId } from '../../model/identity.ts'
import type { ClusterLack } from '../../model/results/lost-time.ts'
import { blockedSources, stopsAllMessages, type WaitChain } from '../../model/results/wait-chain.ts'
import { hasInitialNeeds, isQuorumKnown } from '../../moves/known-quorum.ts'
import { isBaseLatency, linkIdsAmong } from '../../moves/links.ts'
import { leaderWord } from '../../protocol/_parts/leader-word.ts'
import type { ProtocolInfo } from '../../protocol/contract.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { stayedInDoubt } from '../lasting-doubt.ts'
import { nameList } from '../name-list.ts'
import type { RunWithMoves } from '../period-moves.ts'
import { isLasting } from './moves-in-force.ts'

export type RecordedRun = RunWithMoves & { readonly info: ProtocolInfo }

/** One time at which a request waited. */
export interface Situation {
  readonly atUs: number
  readonly chain: WaitChain | null
  readonly lack?: ClusterLack
}

/** A sentence, with the `rule` and the `cause` by which programs know it. */
export interface Fact {
  readonly text: CatalogueText
  readonly rule: string
  readonly cause: string
  /** The faults without which the cluster would have had what it lacked. */
  readonly faults?: readonly string[]
}

const namedMax = 3

/** Null if it lacked nothing, or only a leader. */
export function lackFact({ lack, chain, atUs }: Situation, run: RecordedRun): Fact | null {
  const absent = (chain === null ? [] : blockedSources(chain)).filter(({ obstacle }) =>
    stopsAllMessages(obstacle),
  )
  if (lack === undefined) return beyondTolerance(absent, atUs, run)
  const { cause, evidence, faults } = lack
  const { nodes, role, needed = 1 } = evidence
  const fact = (rule: string, text: CatalogueText): Fact => ({ text, rule, cause, faults })
  // A change of members or of settings can change what a request needs. Only a node's own wait then confirms the lack.
  const isConfirmed = absent.some(({ isSpare }) => !isSpare)
  if (cause === 'no-quorum' && needed > 1) {
    const text = isConfirmed || isQuorumKnown(run, [lack]) ? quorumText(lack, atUs, run) : null
    return text && fact('no-quorum', text)
  }
  if (cause === 'pinned-clients') return fact('pinned-clients', textFor('why.lack.pinned'))
  if (cause === 'partition' && role === undefined)
    return isDuring(run.measures.outages, atUs) || isDuring(run.measures.unservedKinds, atUs)
      ? null
      : fact('stranded-clients', textFor('why.lack.stranded'))
  if (nodes.length > 0 && (role !== undefined || cause === 'no-quorum' || cause === 'node-down'))
    return isConfirmed || hasInitialNeeds(run, [lack]) ? fact('needed-node', nodeText(lack, atUs, run)) : null
  if (chain === null || (cause !== 'slow-disk' && cause !== 'slow-network' && cause !== 'message-loss'))
    return beyondTolerance(absent, atUs, run)
  // A message that a move holds back looks delayed, whatever its link.
  if (run.measures.interventions?.some(isLasting)) return null
  // Faster links would not replace a node that is absent.
  if (cause === 'slow-network' && (absent.length > 0 || hasOnlyBaseLatency(lack, run))) return null
  const values = { cause: cause.replace('-', '_'), nodes: fewNames(nodes), count: nodes.length }
  return { text: textFor('why.lack.degraded', values), rule: 'wait', cause }
}

export function isDuring(spans: readonly Span[] | undefined, atUs: number): boolean {
  return spans?.some(({ fromUs, untilUs }) => fromUs <= atUs && atUs < untilUs) === true
}

function hasOnlyBaseLatency({ faults }: ClusterLack, { experiment, measures }: RecordedRun): boolean {
  const baseIds = linkIdsAmong(experiment.faults.filter(isBaseLatency), measures.faults)
  return faults.every((fault) => baseIds.has(fault))
}

/** Null if it would say of all requests what only the reads or only the writes needed. */
function quorumText({ evidence }: ClusterLack, atUs: number, run: RecordedRun): CatalogueText | null {
  const { nodes, needed = 0, groups = [], silent = [] } = evidence
  const { family } = run.info
  const hasGroups = run.info.shardLeaders !== undefined || family === 'locks'
  const counted = family === 'partitioned-data' ? 'key' : 'count'
  const quorum = family === 'consensus' ? 'majority' : hasGroups ? 'group' : counted
  if (quorum === 'count' && isDuring(run.measures.unservedKinds, atUs)) return null
  const absent = [...nodes, ...silent]
  if (absent.length === 0) return textFor('why.lack.split', { quorum, needed })
  const wouldSuffice = groups.reduce((sum, size) => sum + size, 0) >= needed
  const state = silent.length > 0 ? 'silent' : stoppedState(nodes, atUs, run)
  const absence = textFor('why.nodesWere', { nodes: fewNames(absent), count: absent.length, state })
  return textFor(wouldSuffice ? 'why.lack.splitRest' : 'why.lack.quorum', { quorum, needed, absence })
}

function nodeText({ cause, evidence, ...span }: ClusterLack, atUs: number, run: RecordedRun): CatalogueText {
  const { nodes, role = 'node', isCutOff, inDoubt = [] } = evidence
  // Nodes that run and have their links, but are of no use, are mute.
  const state = !isCutOff ? stoppedState(nodes, atUs, run) : cause === 'partition' ? 'unreached' : 'silent'
  const count = role === 'coordinator' ? stayedInDoubt(inDoubt, span, run.events).length : 0
  if (count > 0) return textFor('why.lack.inDoubt', { loss: lossText(nodes[0]!, state, run), count })
  if (role === 'quorum') return textFor('why.lack.quorumUnreached')
  return textFor('why.lack.node', { role, count: nodes.length, nodes: fewNames(nodes), state })
}

/** The cluster's state takes a Byzantine node for one that works, so these are counted from the faults. */
function beyondTolerance(absent: readonly { node: NodeId }[], atUs: number, run: RecordedRun): Fact | null {
  const liars = liesAt(atUs, run).flatMap(({ targets }) => targets)
  if (run.info.family !== 'byzantine' || liars.length === 0) return null
  const faulty = [...new Set([...liars, ...absent.map(({ node }) => node)])].sort(byName)
  const tolerated = run.info.faultModel.toleratedFailures(run.experiment.nodes)
  const text = textFor('why.lack.tolerance', { nodes: fewNames(faulty), tolerated })
  return faulty.length > Math.max(1, tolerated) ? { text, rule: 'no-quorum', cause: 'byzantine' } : null
}

export function liesAt(atUs: number, { measures }: RecordedRun): RecordedRun['measures']['faults'] {
  return measures.faults.filter(
    ({ kind, fromUs, untilUs }) => kind === 'byzantine' && fromUs <= atUs && atUs < (untilUs ?? Infinity),
  )
}

export function fewNames(nodes: readonly NodeId[]): CatalogueText | string {
  return nodes.length > namedMax ? textFor('transcript.nodes', { count: nodes.length }) : nameList(nodes)
}

/** `the leader n1 crashed` */
export function lossText(node: NodeId, was: string, { info }: RecordedRun): CatalogueText {
  return textFor('why.lack.leader', { role: leaderRole(info), node, was })
}

/** Where each shard has a leader, the protocol's word fits only one of them. */
export function leaderRole(info: ProtocolInfo): CatalogueText {
  return info.shardLeaders === undefined ? leaderWord(info) : textFor('why.leader', { role: 'leader' })
}

export function stoppedState(nodes: readonly NodeId[], atUs: number, { events }: RecordedRun): string {
  // A leader's successor may be awaited after the leader is back, so its last stop counts.
  const isPaused = (node: NodeId): boolean => lastOf(['paused', 'crashed'], node, atUs, events) === 'paused'
  return nodes.every(isPaused) ? 'paused' : nodes.some(isPaused) ? 'stopped' : 'down'
}

export function isStopped(node: NodeId, atUs: number, events: RecordedRun['events']): boolean {
  const last = lastOf(['paused', 'crashed', 'resumed', 'started'], node, atUs, events)
  return last !== 'resumed' && last !== 'started'
}

function lastOf(
  kinds: readonly string[],
  node: NodeId,
  atUs: number,
  events: RecordedRun['events'],
): string | undefined {
  return events.findLast(
    (event) => event.timeUs <= atUs && kinds.includes(event.kind) && 'node' in event && event.node === node,
  )?.kind
}
