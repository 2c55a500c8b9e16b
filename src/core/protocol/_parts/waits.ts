/**
 * Constructors for a protocol's waits.ts. A wait says what a node lacks before it can answer, and its sources say who could
 * supply that: other nodes, a timer, the disk, or the end of another wait of the same node.
 *
 * A node is asked about a subject: a client's request, or something that another wait depends on, such as a key or a
 * transaction. Null means that it lacks nothing. A node is `waiting` if it holds the request, `refusing` if it turns the
 * request away meanwhile, and `redirecting` if it redirects it. model/wait.ts describes the fields.
 */
import type { ClientId, NodeId } from '../../model/identity.ts'
import type {
  AnswerCount,
  RequestSubject,
  SourceNeed,
  Wait,
  WaitSource,
  WaitSubject,
} from '../../model/wait.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'

type Details = Partial<Pick<Wait, 'count' | 'rule' | 'alsoEndedBy' | 'needs' | 'reason' | 'timeoutAt'>>

const keyPrefix = 'wait.'

/**
 * The wait of a node that holds the work. The text's key, `wait.<kind>`, gives its kind. By default it is ordinary `work`,
 * and needs as many sources as its `count` lacks, or else all of them.
 */
export function waiting(text: CatalogueText, sources: readonly WaitSource[], details: Details = {}): Wait {
  const { count = null, rule = null, alsoEndedBy = [], reason = 'work', timeoutAt } = details
  const { needs = defaultNeeds(sources, count) } = details
  const kind = text.key.slice(keyPrefix.length)
  return {
    kind,
    text,
    count,
    rule,
    sources,
    needs,
    reason,
    alsoEndedBy,
    refuses: false,
    ...(timeoutAt && { timeoutAt }),
  }
}

function defaultNeeds(sources: readonly WaitSource[], count: AnswerCount | null): SourceNeed[] {
  const nodes = [...new Set(sources.flatMap((source) => (source.kind === 'node' ? source.node : [])))]
  const hasOwnDisk = sources.some(({ kind }) => kind === 'disk')
  const all = nodes.length + Number(hasOwnDisk)
  // A timer or a client that supplies an answer takes the place of a node.
  const otherCount = sources.filter(({ kind }) => kind !== 'node' && kind !== 'disk').length
  const needed = count === null ? all : Math.min(all, count.needs - count.has - otherCount)
  return [{ nodes, count: needed, ...(hasOwnDisk && { hasOwnDisk }) }]
}

/** The needs of a wait that any one of these nodes can end. */
export function anyOneOf(nodes: readonly NodeId[]): SourceNeed[] {
  return [{ nodes, count: Math.min(1, nodes.length) }]
}

/** A replicated group answers only while a majority of its members works. */
export function majorityAmong(members: readonly NodeId[]): SourceNeed {
  return { nodes: members, count: Math.floor(members.length / 2) + 1 }
}

/** The wait of a node that refuses or redirects requests meanwhile. */
export function refusing(text: CatalogueText, sources: readonly WaitSource[], details: Details = {}): Wait {
  return { ...waiting(text, sources, details), refuses: true }
}

/** The wait of a node that redirects the request to the node `to`, from which it expects these messages, if any. */
export function redirecting(
  text: CatalogueText,
  { to, request, messages = [] }: { to: NodeId; request: WaitSubject; messages?: readonly string[] },
  details: Details = {},
): Wait {
  return {
    ...refusing(text, fromNodes([to], messages, request), { reason: 'client', ...details }),
    refersTo: to,
  }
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
