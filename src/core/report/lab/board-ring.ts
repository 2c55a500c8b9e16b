/** The hash ring of a position in words and marks, for the screen and for lab reports. */
import { addressToken } from '../../diagram/address-token.ts'
import type { RingKey } from '../../diagram/ring-arcs.ts'
import type { BoardRules, Move, Position } from '../../lab/board/board.ts'
import {
  movedKeys,
  type KeyState,
  type PicturedKey,
  type RingPicture,
} from '../../model/display/ring-picture.ts'
import type { NodeId } from '../../model/identity.ts'
import { isReadOnly } from '../../model/operation.ts'
import type { DrawnRing, RingLesson } from '../result/ring-markup.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'

/** The states in which no node serves a key, the gravest first. */
const outages: readonly KeyState[] = ['ownerless', 'lost', 'unavailable']

export function ringDrawing(ring: RingPicture): Pick<DrawnRing, 'members' | 'keys'> & { lesson: RingLesson } {
  const members = ring.servers
    .filter(({ points }) => points.length > 0)
    .map(({ node, points, share, up }) => ({ node, points, share, up, colour: addressToken(node) }))
  const keys = ring.keys.map(({ name, at, owner, from, state, reads }): RingKey => {
    const drawn = { name, at, ...(reads > 1 && { suffix: ` ×${reads}` }) }
    if (owner === null || outages.includes(state)) return { ...drawn, colour: 'text-soft', look: 'out' }
    return {
      ...drawn,
      colour: addressToken(owner),
      ...((from !== null || state === 'transit') && { look: state === 'transit' ? 'transit' : 'moved' }),
      ...(from !== null && ring.taken.length === 0 && { way: [from, owner] as const }),
    }
  })
  return { members, keys, lesson: { ...countOf(ring), taken: ring.taken, wraps: ring.wraps } }
}

/** The keys that are out of service, or else those that move, or else all. */
function countOf(ring: RingPicture): Omit<RingLesson, 'taken' | 'wraps'> {
  const { keys, servers, changes } = ring
  const total = keys.length
  const counted = (kind: string, count: number, colour: string, detail: CatalogueText) => ({
    count,
    total: kind === 'stored' ? null : total,
    colour,
    title: textFor(`ring.count.${kind}`, { count }),
    detail,
  })
  for (const outage of outages) {
    const { length } = keys.filter(({ state }) => state === outage)
    const nodes = servers.flatMap(({ node, up }) => (up ? [] : node)).sort()
    const detail = textFor(`ring.detail.${outage}`, { nodes: nodes.join(' '), count: nodes.length })
    if (length > 0) return counted(outage, length, outage === 'unavailable' ? 'fault' : 'violation', detail)
  }
  const owners = servers.filter(({ isOwner }) => isOwner).length
  if (changes.length === 0) return counted('stored', total, 'text', textFor('ring.detail.stored', { owners }))
  const moved = movedKeys(ring)
  const needed = moved.filter(({ from, owner }) =>
    changes.some(({ node }) => node === from || node === owner),
  )
  return counted(
    'moved',
    moved.length,
    needed.length < moved.length ? 'fault' : 'text',
    changeText(ring, needed),
  )
}

function changeText(ring: RingPicture, needed: readonly PicturedKey[]): CatalogueText {
  const { changes } = ring
  if (changes.length > 1) return textFor('ring.detail.changes', { count: changes.length })
  const { node, isJoin } = changes[0]!
  const { length } = movedKeys(ring)
  const extent = length === 0 ? 'none' : needed.length === length ? 'all' : 'some'
  return textFor(isJoin ? 'ring.detail.join' : 'ring.detail.leave', { node, extent, count: needed.length })
}

/** The clients without the opening's undirected writes, which only put the keys on the ring. */
export function ringClients(
  { requests, opening }: BoardRules,
  { clients, ring }: Position,
): Position['clients'] {
  if (ring === undefined) return clients
  const writers = Object.entries(requests).flatMap(([name, { client, node, operation }]) =>
    node === undefined && !isReadOnly(operation) && opening.includes(`request ${name}`) ? client : [],
  )
  return clients.map(({ client, operations }) => ({
    client,
    operations: operations.slice(writers.filter((writer) => writer === client).length),
  }))
}

/** The moves that have a button beside the ring. A timer has one only once a message is lost, and a key's name reads it. */
export function ringMoves(
  { requests, opening }: BoardRules,
  { ring, messages }: Position,
  moves: readonly Move[],
): readonly Move[] {
  if (ring === undefined) return moves
  const isStuck = (node: NodeId): boolean =>
    ring.servers.some((server) => server.node === node && server.hasRetry) &&
    !messages.some(({ from, to }) => from === node || to === node)
  return moves.filter((move) => {
    if (move.kind === 'fire') return isStuck(move.node)
    if (move.kind !== 'request') return move.kind !== 'isolate' && move.kind !== 'wait'
    if (requests[move.name]!.node !== undefined || move.isRetry === true) return true
    return !isReadOnly(move.operation) && !opening.includes(`request ${move.name}`)
  })
}

/** The read that a click on the key makes. A client that still waits for the key asks again. */
export function readOf({ name, server }: PicturedKey, moves: readonly Move[]): Move | undefined {
  const reads = moves
    .filter((move) => move.kind === 'request')
    .filter(({ operation, node }) => operation.f === 'read' && operation.key === name && node === server)
  return reads.find(({ isRetry }) => isRetry) ?? reads[0]
}
