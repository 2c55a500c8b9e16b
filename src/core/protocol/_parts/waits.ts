/**
 * Constructors for a protocol's waits.ts. A wait says what a node lacks before it can answer, and its sources say who could
 * supply that: other nodes, a timer, the disk, or the end of another wait of the same node.
 */
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { AnswerCount, RequestSubject, Wait, WaitSource, WaitSubject } from '../../model/wait.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'

type Details = Partial<Pick<Wait, 'count' | 'rule' | 'alsoEndedBy'>>

const keyPrefix = 'wait.'

/** The wait of a node that holds the work. The text's key, `wait.<kind>`, gives its kind. */
export function waiting(text: CatalogueText, sources: readonly WaitSource[], details: Details = {}): Wait {
  const { count = null, rule = null, alsoEndedBy = [] } = details
  return { kind: text.key.slice(keyPrefix.length), text, count, rule, sources, alsoEndedBy, refuses: false }
}

/** The wait of a node that refuses or redirects requests meanwhile. */
export function refusing(text: CatalogueText, sources: readonly WaitSource[], details: Details = {}): Wait {
  return { ...waiting(text, sources, details), refuses: true }
}

/** The wait of a node that redirects the request to the node `to`, from which it expects these messages, if any. */
export function referring(
  text: CatalogueText,
  { to, request, messages = [] }: { to: NodeId; request: WaitSubject; messages?: readonly string[] },
  details: Details = {},
): Wait {
  return { ...refusing(text, fromNodes([to], messages, request), details), refersTo: to }
}

/** The count of answers that the sources cannot give simply by being asked. */
export function indirect(count: AnswerCount): AnswerCount {
  return { ...count, isIndirect: true }
}

/**
 * A message of one of these types from each node. To learn why a node has sent none, it is asked for its wait on `about`:
 * by default on `peers`, which stands for its answers to other nodes in general.
 */
export function fromNodes(
  nodes: Iterable<NodeId>,
  messages: readonly string[],
  about: WaitSubject = { kind: 'peers' },
): WaitSource[] {
  return [...new Set(nodes)].map((node) => ({ kind: 'node', node, messages, about }))
}

/** As `fromNodes`, where the waiting node's own answer counts once its write is durable. */
export function fromNodesOrDisk(
  self: NodeId,
  nodes: readonly NodeId[],
  messages: readonly string[],
  about?: WaitSubject,
): WaitSource[] {
  const others = nodes.filter((node) => node !== self)
  return [...(nodes.includes(self) ? [fromDisk] : []), ...fromNodes(others, messages, about)]
}

export function fromTimer(timer: string): WaitSource {
  return { kind: 'timer', timer }
}

/**
 * The end of this same node's wait on another subject. For example, a queued request waits for the transaction ahead of
 * it, which in turn waits for votes.
 */
export function fromOwnWait(about: WaitSubject): WaitSource {
  return { kind: 'holder', about }
}

export const fromDisk: WaitSource = { kind: 'disk' }

/** Whether something that the node holds, such as a job or a log entry, belongs to the request. */
export function isFor(
  request: RequestSubject,
  held: { readonly client: ClientId; readonly seq: number },
): boolean {
  return held.client === request.client && held.seq === request.seq
}
