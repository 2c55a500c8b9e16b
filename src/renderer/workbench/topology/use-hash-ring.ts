/** Tracks the nodes' positions on the hash ring. */
import { computed, type ComputedRef, type Ref } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import type { Stand } from './ring-arcs.ts'

/** The number of owner colours in the style sheets. */
const coloursMax = 8

/**
 * Empty if the protocol has no ring. A node that is down reports nothing, but keeps its last tokens, because its keys
 * do not move.
 */
export function useHashRing(
  ids: Ref<readonly string[]>,
  frames: Ref<readonly NodeFrame[]>,
): ComputedRef<readonly Stand[]> {
  const known = new Map<string, Stand>()
  let shown: readonly Stand[] = []
  let key = ''
  return computed(() => {
    const byNode = new Map(frames.value.map((frame) => [frame.node, frame]))
    if (frames.value.length === 0 || [...known.keys()].some((node) => !ids.value.includes(node)))
      known.clear()
    ids.value.forEach((node, i) => {
      const stand = standOf(byNode.get(node), known.get(node), (i % coloursMax) + 1)
      if (stand === undefined) known.delete(node)
      else known.set(node, stand)
    })
    const stands = ids.value.flatMap((node) => known.get(node) ?? [])
    // Frames arrive many times a second and rarely change the ring.
    const next = stands.map(({ node, up, points }) => `${node} ${up} ${points.join()}`).join('|')
    if (next !== key) [key, shown] = [next, stands]
    return shown
  })
}

function standOf(frame: NodeFrame | undefined, before: Stand | undefined, colour: number): Stand | undefined {
  if (frame === undefined) return undefined
  if (!frame.up || frame.view === null) return before === undefined ? undefined : { ...before, up: false }
  const { ring } = frame.view
  return ring === undefined ? undefined : { node: frame.node, ...ring, colour, up: true }
}
