/** A read of one node after the quiet period. */
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { homeOf, type NodeId } from '../../model/identity.ts'
import { isReadOnly } from '../../model/operation.ts'
import { literal, textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import { withEvents } from '../workload/workload-check.ts'
import { overloadedVerdict, unknownVerdict, type MaelstromInput } from './maelstrom-input.ts'
import { explainMissing, type MissingElement } from './missing-value.ts'
import { undecided, type Step } from '../../model/results/finding.ts'

export interface FinalRead {
  readonly node: NodeId
  readonly read: HistoryOperation
}

const examplesMax = 5
const explainedMax = 3
/** A process's wait for a CPU is recorded up to this long after it has ended. */
const samplingUs = 1_000_000

/** Returns the successful final reads. */
export function finalNodeReads({ history, nodes, finalReadsUs }: MaelstromInput): FinalRead[] {
  return history
    .filter((item) => item.callUs >= finalReadsUs && item.outcome === 'ok' && isReadOnly(item.operation))
    .map((read) => ({ node: homeOf(read.client, nodes), read }))
}

/** Checks that every element of any final read is in all of them. A single node has converged by definition. */
export function checkNodesConverged(reads: readonly FinalRead[], input: MaelstromInput): Verdict {
  const contents = reads.map(
    ({ read }) => new Map((read.value as Json[]).map((item) => [canonicalJson(item), item])),
  )
  const allElements = new Map(
    contents.flatMap((content) => [...content]).sort(([, a], [, b]) => Number(a) - Number(b)),
  )
  const missingByNode = new Map<NodeId, MissingElement[]>()
  for (const [i, from] of reads.entries()) {
    const missing = [...allElements].flatMap(([text, element]) =>
      contents[i]!.has(text) ? [] : [{ element, from }],
    )
    if (missing.length > 0 && !missingByNode.has(from.node)) missingByNode.set(from.node, missing)
  }
  const data = { keys: 1, findings: missingByNode.size }
  const [worst, ...others] = [...missingByNode.values()].sort((a, b) => b.length - a.length)
  if (worst === undefined) {
    const ok = textFor('converged.nodes', { count: input.nodes.length })
    return { check: 'converged', answer: 'ok', sentence: ok, witness: { ...noWitness, data } }
  }
  const holder = reads[contents.findIndex((content) => content.has(canonicalJson(worst[0]!.element)))]!
  const reasons = [
    ...describeMissing(worst[0]!, reads, input),
    ...others
      .slice(0, explainedMax - 1)
      .flatMap((missing) => [
        missingElementsText('converged.nodeLacksToo', missing),
        ...describeMissing(missing[0]!, reads, input),
      ]),
    ...(others.length >= explainedMax
      ? [textFor('check.more', { count: others.length + 1 - explainedMax })]
      : []),
  ]
  const operations = [holder.read.index, worst[0]!.from.read.index].sort((a, b) => a - b)
  const distinct = [...new Map(reasons.map((item) => [JSON.stringify(item), item])).values()]
  return withEvents(
    {
      check: 'converged',
      answer: 'illegal',
      kind: 'divergence',
      sentence: missingElementsText('converged.nodeLacks', worst),
      witness: { events: [], operations, reasons: distinct, data },
    },
    input.history,
  )
}

/** Adds the reason why an element is missing to a lost-write verdict of the `set` check. */
export function withLossExplanation(
  verdict: Verdict,
  reads: readonly FinalRead[],
  input: MaelstromInput,
): Verdict {
  const cited = verdict.witness.operations.map((index) => input.history[index]!.operation)
  const element = cited.find((operation) => operation.f === 'add')?.element
  if (verdict.answer !== 'illegal' || element === undefined) return verdict
  const readsWithoutElement = reads.filter(({ read }) => !(read.value as readonly Json[]).includes(element))
  const from =
    readsWithoutElement.find(({ read }) => verdict.witness.operations.includes(read.index)) ??
    readsWithoutElement.at(-1)
  if (from === undefined) return verdict
  const trail = describeMissing({ element, from }, reads, input)
  const reasons = [
    ...trail.map((step): Step => ({ kind: 'message-trail', ...step })),
    ...verdict.witness.reasons,
  ]
  return { ...verdict, witness: { ...verdict.witness, reasons } }
}

/** The `set` check counts `lost` additions in the last read only. Adds a note if the other nodes lack more. */
export function withLossOnAnyNode(
  verdict: Verdict,
  lost: number,
  reads: readonly FinalRead[],
  { history }: MaelstromInput,
): Verdict {
  const contents = reads.map(({ read }) => new Set(read.value as readonly Json[]))
  const count = history.filter(
    ({ operation, outcome }) =>
      operation.f === 'add' &&
      outcome === 'ok' &&
      contents.some((content) => !content.has(operation.element)),
  ).length
  if (verdict.answer !== 'illegal' || count <= lost) return verdict
  const reasons = [...verdict.witness.reasons, textFor('external.lostOnAnyNode', { lost, count })]
  return { ...verdict, witness: { ...verdict.witness, reasons } }
}

/** Turns an `ok` verdict on the final state into `unknown` unless every node was read. */
export function markUnknownIfUnread(
  verdict: Verdict,
  reads: readonly FinalRead[],
  input: MaelstromInput,
): Verdict {
  const { nodes, history, finalReadsUs } = input
  const unread = nodes.filter((node) => !reads.some((item) => item.node === node))
  if (verdict.answer !== 'ok' || unread.length === 0) return verdict
  const reasons = unread.slice(0, examplesMax).map((node) => {
    const read = history.find((item) => item.callUs >= finalReadsUs && homeOf(item.client, nodes) === node)
    return read === undefined
      ? textFor('external.noClient', { node })
      : textFor('external.finalReadFailed', { node, result: literal(read.reason ?? read.outcome) })
  })
  const reason = undecided('no-evidence', 'converged.unread', {
    nodes: unread.join(', '),
    count: unread.length,
  })
  return unknownVerdict(verdict.check, reason, reasons, verdict.witness.data)
}

/** Turns a violation that assumes a long enough quiet period into `unknown` if overload took half of that period. */
export function markUnknownIfOverloaded(verdict: Verdict, input: MaelstromInput): Verdict {
  const { monitor, history, finalReadsUs, quietUs } = input
  if (verdict.answer !== 'illegal') return verdict
  const fromUs = finalReadsUs - quietUs
  const readUs = Math.max(
    finalReadsUs,
    ...verdict.witness.operations.slice(-1).map((index) => history[index]!.callUs),
  )
  const isExcused = monitor.isOverloaded(fromUs, readUs + samplingUs, readUs - fromUs)
  return isExcused ? overloadedVerdict(verdict) : verdict
}

function describeMissing(
  missing: MissingElement,
  reads: readonly FinalRead[],
  { monitor }: MaelstromInput,
): CatalogueText[] {
  return monitor.deliveries === null ? [] : explainMissing(missing, reads, monitor.deliveries)
}

function missingElementsText(key: string, missing: readonly MissingElement[]): CatalogueText {
  const shown = missing.slice(0, examplesMax).map(({ element }) => canonicalJson(element))
  const examples = literal(shown.join(', ') + (missing.length > examplesMax ? ' …' : ''))
  return textFor(key, { node: missing[0]!.from.node, count: missing.length, examples })
}
