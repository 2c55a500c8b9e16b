/** Moves the nodes to their places in a new layout, so that the eye can follow them. */
import { onScopeDispose, ref, shallowRef, type Ref, type ShallowRef } from 'vue'
import { interpolate } from '../../../../core/diagram/geometry.ts'
import type { NodePlace } from '../../../../core/diagram/ring-layout.ts'

type Positions = ReadonlyMap<string, NodePlace>

export interface NodeMotion {
  readonly positions: ShallowRef<Positions>
  readonly isMoving: Ref<boolean>
  readonly jumpTo: (target: Positions) => void
  readonly moveTo: (target: Positions) => void
}

const durationMs = 300

export function useNodeMotion(): NodeMotion {
  const positions = shallowRef<Positions>(new Map())
  const isMoving = ref(false)
  let frameRequest = 0

  function jumpTo(target: Positions): void {
    cancelAnimationFrame(frameRequest)
    positions.value = target
    isMoving.value = false
  }

  function moveTo(target: Positions): void {
    const [origin, startMs] = [positions.value, performance.now()]
    if ([...target].every(([id, { x, y }]) => origin.get(id)?.x === x && origin.get(id)?.y === y))
      return jumpTo(target)
    const step = (): void => {
      const elapsed = (performance.now() - startMs) / durationMs
      if (elapsed >= 1) return jumpTo(target)
      const fraction = 1 - (1 - elapsed) ** 3
      positions.value = new Map(
        [...target].map(([id, to]) => [id, { ...to, ...interpolate(origin.get(id) ?? to, to, fraction) }]),
      )
      frameRequest = requestAnimationFrame(step)
    }
    cancelAnimationFrame(frameRequest)
    isMoving.value = true
    step()
  }

  onScopeDispose(() => cancelAnimationFrame(frameRequest))
  return { positions, isMoving, jumpTo, moveTo }
}
