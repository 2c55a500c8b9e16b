import { canonicalJson } from '../../base/canonical-json.ts'
import { unreachable } from '../../base/unreachable.ts'
import { hashOf } from '../../base/hash.ts'
import type { Json } from '../../base/json.ts'
import type { Authenticator } from '../../model/algorithms/authenticator.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import { repairNotes, roleNotes, type NoteTableOf, type RepairNote, type RoleNote } from '../../model/note.ts'
import type { Operation } from '../../model/operation.ts'

/** A client's request; `seq` is the paper's timestamp. */
export interface ClientRequest {
  readonly client: ClientId
  readonly seq: number
  readonly operation: Operation
}

/** The content of a sequence number: a request, or null for the null request, whose execution does nothing. */
export type RequestOrNull = ClientRequest | null

/** The sender and its signature, which covers everything but itself and the request attached to a pre-prepare. */
interface Signed {
  readonly from: NodeId
  readonly signature: string
}

export interface Forward extends Signed {
  readonly type: 'Forward'
  readonly request: ClientRequest
}

/** The request is attached but not signed: the signature covers only its digest, as in the paper. */
export interface PrePrepare extends Signed {
  readonly type: 'PrePrepare'
  readonly view: number
  readonly seq: number
  readonly digest: string
  readonly request: RequestOrNull
}

/** A vote for a digest at one sequence number of a view. */
export interface Prepare extends Signed {
  readonly type: 'Prepare'
  readonly view: number
  readonly seq: number
  readonly digest: string
}

export interface Commit extends Signed {
  readonly type: 'Commit'
  readonly view: number
  readonly seq: number
  readonly digest: string
}

/** The sender has executed everything up to `seq` and its state has this digest. */
export interface Checkpoint extends Signed {
  readonly type: 'Checkpoint'
  readonly seq: number
  readonly digest: string
}

/** A prepared certificate: the pre-prepare and quorum − 1 prepares of different backups that match it. */
export interface Certificate {
  readonly prePrepare: PrePrepare
  readonly prepares: readonly Prepare[]
}

/**
 * Requests a view change. `stable` is the last stable checkpoint and `proof` its certificate (the paper's C).
 * `prepared` (P) holds the requests prepared above that checkpoint, each in its highest view.
 */
export interface ViewChange extends Signed {
  readonly type: 'ViewChange'
  readonly view: number
  readonly stable: number
  readonly proof: readonly Checkpoint[]
  readonly prepared: readonly Certificate[]
}

/**
 * Starts a view. It carries a quorum of view-change messages (the paper's V) and the pre-prepares that follow from them
 * (O).
 */
export interface NewView extends Signed {
  readonly type: 'NewView'
  readonly view: number
  readonly viewChanges: readonly ViewChange[]
  readonly prePrepares: readonly PrePrepare[]
}

/** The sender's progress. Peers retransmit the messages that it lacks. */
export interface Status extends Signed {
  readonly type: 'Status'
  readonly view: number
  readonly active: boolean
  readonly stable: number
  readonly executed: number
}

/** The whole state at a stable checkpoint. The proof authenticates it, regardless of the sender. */
export interface State extends Signed {
  readonly type: 'State'
  readonly seq: number
  readonly proof: readonly Checkpoint[]
  readonly store: Json
  readonly sessions: Json
}

/** The sequence numbers whose rows the sender's disk has lost. */
export interface RepairRequest extends Signed {
  readonly type: 'RepairRequest'
  readonly stable: number
  readonly log: readonly number[]
  readonly snapshots: readonly number[]
  /** Whether an earlier request went unanswered, which suggests that no peer has the rows. */
  readonly isRepeated: boolean
}

/** The sender's copies of the requested rows. The receiver verifies all of them. */
export interface RepairResponse extends Signed {
  readonly type: 'RepairResponse'
  readonly accepted: readonly PrePrepare[]
  readonly prepared: readonly Certificate[]
  readonly snapshots: readonly Pick<State, 'seq' | 'store' | 'sessions'>[]
}

export type PbftMessage =
  | Forward
  | PrePrepare
  | Prepare
  | Commit
  | Checkpoint
  | ViewChange
  | NewView
  | Status
  | State
  | RepairRequest
  | RepairResponse

/** A message without its sender and signature. */
export type Unsigned<M extends PbftMessage = PbftMessage> = M extends PbftMessage
  ? Omit<M, 'from' | 'signature'>
  : never

/**
 * The reason for rejecting a message. A correct sender never causes the first four. `orders`: a new-view has the wrong
 * pre-prepares.
 */
export type RejectionReason =
  | 'signature'
  | 'sender'
  | 'digest'
  | 'conflict'
  | 'proof'
  | 'orders'
  | 'window'
  | 'view'
  | 'unasked'

/** The notes recorded in the trace. */
export type PbftNote =
  | RoleNote
  | RepairNote
  /** The replica restarted. `held` is the number of entries in its log. */
  | { readonly kind: 'restored'; readonly view: number; readonly executed: number; readonly held: number }
  | {
      readonly kind: 'refused'
      readonly from: NodeId
      readonly type: PbftMessage['type']
      readonly reason: RejectionReason
    }
  | {
      readonly kind: 'accepted'
      readonly view: number
      readonly seq: number
      readonly from: NodeId
      readonly request: RequestOrNull
      /** Part of a new-view, so its sequence number may lie outside the watermarks. */
      readonly inNewView: boolean
    }
  | { readonly kind: 'prepared'; readonly view: number; readonly seq: number; readonly digest: string }
  | { readonly kind: 'committed'; readonly view: number; readonly seq: number; readonly digest: string }
  | {
      readonly kind: 'executed'
      readonly seq: number
      readonly digest: string
      readonly request: RequestOrNull
      /** The request took effect, because its client's last timestamp was lower. */
      readonly fresh: boolean
    }
  | {
      readonly kind: 'stable'
      readonly seq: number
      readonly digest: string
      readonly proof: readonly NodeId[]
    }
  /** The replica's state at checkpoint `seq` diverges from the state that a quorum signed. */
  | { readonly kind: 'astray'; readonly seq: number }
  /** The replica installed a checkpoint by state transfer. */
  | { readonly kind: 'transferred'; readonly seq: number; readonly from: NodeId }
  | {
      readonly kind: 'viewChangeBegun'
      readonly view: number
      readonly reason: 'request' | 'newView' | 'joined'
    }
  | { readonly kind: 'viewEntered'; readonly view: number; readonly fromSeq: number; readonly toSeq: number }
  /** The replica rejected an operator command. */
  | { readonly kind: 'declined'; readonly command: string }

/** The tag of the write of a prepared certificate. The node's own commit counts only once it is durable. */
export interface DoneTag {
  readonly kind: 'prepared'
  readonly view: number
  readonly seq: number
  readonly digest: string
}

/** The digest of a new view's null request. A primary may append a tag, which is ignored. */
export const nullDigest = 'null'
const taggedNullPrefix = `${nullDigest}/`

/** Whether the digest belongs to this request. The null request has many digests, because of its tags. */
export function matchesDigest(digest: string, request: RequestOrNull): boolean {
  if (request === null) return digest === nullDigest || digest.startsWith(taggedNullPrefix)
  return digest === digestOf(request)
}

const digests = new WeakMap<ClientRequest, string>()

export function digestOf(request: RequestOrNull): string {
  if (request === null) return nullDigest
  let digest = digests.get(request)
  if (digest === undefined) {
    const { client, seq, operation } = request
    digests.set(request, (digest = hashOf(canonicalJson({ client, seq, operation }))))
  }
  return digest
}

export function stateDigest(seq: number, store: Json, sessions: Json): string {
  return hashOf(canonicalJson({ seq, store, sessions }))
}

/** The text that a signature covers. */
function signedText(message: Unsigned & { readonly from: NodeId }): string {
  const { signature: _signature, ...content } = message as PbftMessage
  if (content.type !== 'PrePrepare') return canonicalJson(content as unknown as Json)
  const { request: _request, ...header } = content
  return canonicalJson(header)
}

export function signed<M extends PbftMessage>(
  self: NodeId,
  authenticator: Authenticator,
  message: Unsigned<M>,
): M {
  const content = { ...message, from: self } as Unsigned & { readonly from: NodeId }
  return { ...content, signature: authenticator.sign(signedText(content)) } as unknown as M
}

/** In the simulator, all receivers of a broadcast verify the same object. */
const verifiedTexts = new WeakMap<PbftMessage, string>()

export function isSigned(message: PbftMessage, authenticator: Authenticator): boolean {
  if (typeof message.from !== 'string' || typeof message.signature !== 'string') return false
  const text = verifiedTexts.getOrInsertComputed(message, () => signedText(message))
  return authenticator.verify(message.from, text, message.signature)
}

/** Falsifies a message for a Byzantine node. It signs with its own key, so it can alter only its own statements. */
export function falsify(
  message: PbftMessage,
  lie: 'equivocate' | 'lie' | 'corrupt',
  { self, authenticator }: { readonly self: NodeId; readonly authenticator: Authenticator },
): PbftMessage | null {
  if (message.from !== self) return null
  const falsified =
    lie === 'equivocate' ? equivocate(message) : lie === 'lie' ? misreport(message) : corrupt(message)
  if (falsified === null) return null
  const { from: _from, signature: _signature, ...content } = falsified
  return signed(self, authenticator, content as Unsigned<PrePrepare>)
}

/**
 * A plausible conflicting message: a null request instead of the client's, tagged with the digest that it replaces,
 * so that a second Byzantine node can support either. Requests cannot be invented, because clients sign them.
 */
function equivocate(message: PbftMessage): PbftMessage | null {
  switch (message.type) {
    case 'PrePrepare':
      return message.request === null
        ? null
        : { ...message, digest: taggedNullPrefix + message.digest, request: null }
    case 'Prepare':
    case 'Commit':
      return { ...message, digest: otherDigest(message.digest) }
    case 'Checkpoint':
      return { ...message, digest: hashOf(message.digest) }
    case 'ViewChange':
      return { ...message, prepared: [] }
    case 'Status':
      return { ...message, executed: 0 }
    default:
      return null
  }
}

function otherDigest(digest: string): string {
  return digest.startsWith(taggedNullPrefix)
    ? digest.slice(taggedNullPrefix.length)
    : taggedNullPrefix + digest
}

/** Misreports its own log and votes: distant numbers, votes that it never cast, and omitted certificates. */
function misreport(message: PbftMessage): PbftMessage | null {
  switch (message.type) {
    case 'PrePrepare':
      return { ...message, seq: message.seq + 10_000 }
    case 'Prepare':
    case 'Commit':
      return { ...message, digest: hashOf(message.digest) }
    case 'Checkpoint':
      return { ...message, digest: hashOf(message.digest) }
    case 'ViewChange':
      return { ...message, stable: 0, proof: [], prepared: message.prepared.slice(1) }
    case 'NewView':
      return { ...message, prePrepares: [] }
    case 'Status':
      return { ...message, view: message.view + 1, executed: message.executed + 1000 }
    case 'State':
      return { ...message, store: {} }
    case 'RepairResponse':
      return { ...message, snapshots: message.snapshots.map((snapshot) => ({ ...snapshot, store: {} })) }
    case 'RepairRequest':
    case 'Forward':
      return null
    default:
      return unreachable(message)
  }
}

/** Corrupts the content. The caller signs it again, so the signature is valid. */
function corrupt(message: PbftMessage): PbftMessage | null {
  switch (message.type) {
    case 'PrePrepare':
      return { ...message, digest: hashOf(message.digest) }
    case 'Prepare':
    case 'Commit':
    case 'Checkpoint':
      return { ...message, digest: hashOf(message.digest) }
    case 'ViewChange':
      return { ...message, stable: message.stable + 1 }
    case 'NewView':
      return { ...message, viewChanges: message.viewChanges.slice(1) }
    case 'Status':
      return { ...message, stable: message.stable + 1000 }
    case 'State':
      return { ...message, seq: message.seq + 1 }
    case 'RepairResponse':
      return {
        ...message,
        prepared: message.prepared.map((certificate) => ({ ...certificate, prepares: [] })),
      }
    case 'RepairRequest':
    case 'Forward':
      return null
    default:
      return unreachable(message)
  }
}

/** The types of each note's scalar fields. */
export const notes = {
  ...roleNotes,
  ...repairNotes,
  restored: { view: 'number', executed: 'number', held: 'number' },
  refused: { from: 'text', type: 'text', reason: 'text' },
  accepted: { view: 'number', seq: 'number', from: 'text', inNewView: 'flag' },
  prepared: { view: 'number', seq: 'number', digest: 'text' },
  committed: { view: 'number', seq: 'number', digest: 'text' },
  executed: { seq: 'number', digest: 'text', fresh: 'flag' },
  stable: { seq: 'number', digest: 'text' },
  astray: { seq: 'number' },
  transferred: { seq: 'number', from: 'text' },
  viewChangeBegun: { view: 'number', reason: 'text' },
  viewEntered: { view: 'number', fromSeq: 'number', toSeq: 'number' },
  declined: { command: 'text' },
} satisfies NoteTableOf<PbftNote>
