/** Tracks the nodes' positions on the hash ring, and the keys that they store. */
import { watch, type ComputedRef, type Ref } from 'vue'
import type { NodeFrame } from '../../../../contract/session.ts'
import { addressToken } from '../../../../core/diagram/address-token.ts'
import { ownerAt, ringArcs, type RingKey, type RingMember } from '../../../../core/diagram/ring-arcs.ts'
import { ringPositionOf, ringSize } from '../../../../core/model/algorithms/hash-ring.ts'
import type { NodeView } from '../../../../core/model/display/node-view.ts'
import { stable } from '../../../kit/stable.ts'

export interface ShownRing {
  /** Empty if the protocol has no ring. */
  readonly members: readonly RingMember[]
  readonly keys: readonly RingKey[]
  readonly keyCount: number
}

const keysMax = 48
/** A view lists at most this many of a node's points, so arcs between as many may have gaps. */
const pointsMax = 64

/**
 * A node that is down reports nothing, but keeps its last tokens and keys, because those do not move. So does a node of
 * a recording until it is replayed. `run` identifies the run, and `own` are the keys of the user's requests.
 */
export function useHashRing(
  run: () => unknown,
  frames: Readonly<Ref<readonly NodeFrame[]>>,
  own: () => readonly string[] = () => [],
): ComputedRef<ShownRing> {
  const views = new Map<string, NodeView>()
  watch(run, () => views.clear(), { flush: 'sync' })
  return stable(() => {
    for (const { node, view } of frames.value)
      if (view?.ring !== undefined) views.set(node, view)
      else if (view?.face !== undefined) views.delete(node)
    const members = frames.value.flatMap(({ node, up }): RingMember[] => {
      const ring = views.get(node)?.ring
      return ring === undefined ? [] : [{ node, ...ring, colour: addressToken(node), up }]
    })
    if (members.length === 0) return { members, keys: [], keyCount: 0 }
    const stored = new Set(members.flatMap(({ node }) => Object.keys(views.get(node)!.store)))
    const isWhole =
      members.every(({ points }) => points.length < pointsMax) &&
      Math.abs(members.reduce((sum, { share }) => sum + share, 0) - 1) < 0.001
    const arcs = isWhole ? ringArcs(members) : []
    const names = [
      ...new Set([...own(), ...[...stored].sort((a, b) => a.length - b.length || (a < b ? -1 : 1))]),
    ]
    const keys = names.slice(0, keysMax).map((name): RingKey => {
      const at = ringPositionOf(name) / ringSize
      const owner = ownerAt(arcs, at)
      return {
        name,
        at,
        colour: own().includes(name) ? 'own-request' : owner?.up ? owner.colour : 'text-faint',
      }
    })
    return { members, keys, keyCount: names.length }
  })
}
