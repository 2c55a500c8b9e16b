/** The notes by which the run of a real system records what its faults did. Light recordings keep them. */
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Note } from '../effect.ts'
import type { ClientId, NodeId } from '../identity.ts'

export type SystemNote =
  /** The signal was sent to that many processes of the node, or its folder was emptied. */
  | { readonly kind: 'signalled'; readonly signal: 'kill' | 'pause' | 'wipe'; readonly processes: number }
  /** An action of the adapter has returned or thrown. */
  | { readonly kind: 'action'; readonly name: string; readonly error: string | null }
  /** The network fault with this id held or delayed traffic between two nodes. */
  | { readonly kind: 'acted'; readonly fault: string }
  /** A connection between two nodes around the proxy. `portName` is null for a port that the system has not declared. */
  | {
      readonly kind: 'bypass'
      readonly from: NodeId
      readonly to: NodeId
      readonly port: number
      readonly portName: string | null
    }
  /** A partition held a caller that is no node's process, so it may have been wider than intended. */
  | { readonly kind: 'unidentified'; readonly to: NodeId; readonly portName: string }
  /** The node has a UDP socket, to which no network fault applies. */
  | { readonly kind: 'udp'; readonly owner: NodeId }
  /** The platform cannot show whether a fault reached all processes, or all connections. */
  | { readonly kind: 'unobserved'; readonly what: 'processes' | 'connections' }
  /** The power loss with this id dropped that many bytes from the node's files. */
  | { readonly kind: 'powerLost'; readonly fault: string; readonly bytes: number }
  /** A power loss killed the node, but could not drop all of its unsynced data. */
  | { readonly kind: 'powerFailed'; readonly reason: CatalogueText }
  /** A client asked for a lock while its holder stalled. Only the first time is noted. */
  | { readonly kind: 'lockContended' }
  /** A lock's holder overwrote what another holder had written since its read. Only the first time is noted. */
  | { readonly kind: 'lockShared'; readonly key: string; readonly holder: ClientId; readonly other: ClientId }
  /** Every operation that is invoked after this note is a final read. */
  | { readonly kind: 'settled' }
  /** No final reads follow. `unready` lists the nodes that did not answer. Release 0.4.0 gave no `reason`. */
  | {
      readonly kind: 'unsettled'
      readonly leaders: number
      readonly unready: string
      readonly reason?: CatalogueText
    }
  /** The node and `other` still had different acknowledged writes of the key, that long after the last fault. */
  | { readonly kind: 'diverged'; readonly other: NodeId; readonly key: string; readonly seconds: number }
  /** A process of the node exited by itself, after the cluster had been healthy. `log` has the node's last lines. */
  | { readonly kind: 'died'; readonly reason: CatalogueText; readonly log: string }
  /** An episode of `test --system` begins. They are numbered from 1. */
  | { readonly kind: 'episode'; readonly number: number; readonly name: string }
  /** The node claims to lead, that long after an episode's fault hit the leader. */
  | { readonly kind: 'failover'; readonly from: NodeId; readonly afterMs: number }
  /** The episodes have waited a few seconds for the system, and go on waiting. */
  | { readonly kind: 'waiting'; readonly text: CatalogueText }
  /** The episode's faults have healed, and the cluster serves again. */
  | { readonly kind: 'episodeEnded' }
  /** The node should serve, but answered no read at the start or at the end. */
  | { readonly kind: 'silent' }
  /** A reason why the run is no pass, such as episodes that were given up. */
  | { readonly kind: 'gap'; readonly reason: CatalogueText }
  /** A problem that does not end the run, with the end of the node's log. */
  | { readonly kind: 'nodeProblem'; readonly text: CatalogueText }

const requiredFields: ReadonlyMap<string, { readonly [field: string]: 'string' | 'number' | 'object' }> =
  new Map(
    Object.entries({
      signalled: { signal: 'string', processes: 'number' },
      action: { name: 'string' },
      acted: { fault: 'string' },
      bypass: { from: 'string', to: 'string', port: 'number' },
      unidentified: { to: 'string', portName: 'string' },
      udp: { owner: 'string' },
      unobserved: { what: 'string' },
      powerLost: { fault: 'string', bytes: 'number' },
      powerFailed: { reason: 'object' },
      lockContended: {},
      lockShared: { key: 'string', holder: 'string', other: 'string' },
      settled: {},
      nodeProblem: { text: 'object' },
      unsettled: { leaders: 'number', unready: 'string' },
      diverged: { other: 'string', key: 'string', seconds: 'number' },
      died: { reason: 'object', log: 'string' },
      episode: { number: 'number', name: 'string' },
      failover: { from: 'string', afterMs: 'number' },
      waiting: { text: 'object' },
      episodeEnded: {},
      silent: {},
      gap: { reason: 'object' },
    } as const satisfies Record<SystemNote['kind'], object>),
  )

/** Validates the shape, because the members of a note in a run file are not validated when it is opened. */
export function systemNoteOf(note: Note): SystemNote | null {
  const fields = requiredFields.get(note.kind)
  if (fields === undefined) return null
  const members = note as unknown as { readonly [field: string]: unknown }
  // Primary-backup has a note of this name, about one request.
  if (note.kind === 'settled' && 'client' in note) return null
  if (note.kind === 'action' && members['error'] !== null && typeof members['error'] !== 'string') return null
  return Object.entries(fields).every(([name, type]) => typeof members[name] === type)
    ? (note as SystemNote)
    : null
}

/** The steps of `test --system`, for its progress and for the feed. Null for other notes. */
export function episodeProgress(note: SystemNote, node: NodeId): CatalogueText | null {
  if (note.kind === 'episode')
    return textFor('episode.began', { number: note.number, name: textFor(`episode.name.${note.name}`) })
  if (note.kind === 'waiting') return note.text
  return note.kind === 'failover'
    ? textFor('episode.failover', { node, from: note.from, seconds: (note.afterMs / 1000).toFixed(1) })
    : null
}
