/** Follows the states of a user's nodes in a replay, to show each with its last changes. */
import type { SnapshotNode } from '../../contract/run.ts'
import { stateChanges, stateTree } from '../../core/code/node-state.ts'
import type { Replayer } from '../../core/replay/replayer.ts'
import type { ReplayedNode } from '../../core/replay/replayed-node.ts'
import type { NodeId } from '../../core/model/identity.ts'
import type { CodeNodeSnapshot } from '../../core/protocol/_user-code/code-machine.ts'
import type { ReplayOptions } from './replayed-run.ts'

/** Saving a state after each step is slow, so earlier changes are not marked. */
const followedUs = 300_000

export class CodeStates {
  /** Each node's saved state, and the one before its last change. */
  readonly #states = new Map<NodeId, { readonly now: string | null; readonly before: string | null }>()
  #atUs = 0

  /** The observer for a replay that goes on to that time. */
  until(atUs: number): NonNullable<ReplayOptions['observer']> {
    const fromUs = Math.max(0, atUs - followedUs)
    if (atUs < this.#atUs || fromUs > this.#atUs) this.#states.clear()
    this.#atUs = atUs
    return { fromUs, observe: (_, replayer) => this.#observe(replayer) }
  }

  /** Undefined while the node is down, and after it has thrown. */
  of(node: NodeId, replayed: ReplayedNode): SnapshotNode['state'] {
    const saved = savedStateOf(replayed)
    if (saved === null) return undefined
    const before = this.#states.get(node)?.before ?? null
    return { tree: stateTree(saved), changes: before === null ? [] : stateChanges(before, saved) }
  }

  #observe({ nodes }: Replayer): void {
    for (const [node, replayed] of nodes) {
      const [now, before = null] = [savedStateOf(replayed), this.#states.get(node)?.now]
      if (now !== before) this.#states.set(node, { now, before })
    }
  }
}

function savedStateOf({ memory }: ReplayedNode): string | null {
  return (memory as CodeNodeSnapshot | null)?.saved?.state ?? null
}
