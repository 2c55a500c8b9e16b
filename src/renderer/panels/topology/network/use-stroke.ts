/** A line that the user drags across the topology. */
import { useEventListener } from '@vueuse/core'
import { computed, shallowRef, type Ref } from 'vue'
import { distance, boxAround, intersects, type Point } from '../../../../core/diagram/geometry.ts'

export interface Stroke {
  /** Empty unless the pointer is being dragged. */
  readonly points: Readonly<Ref<readonly Point[]>>
  readonly begin: (event: PointerEvent) => void
}

/** Cytoscape takes a shorter movement for a click on a link. */
const stepPx = 4
/** A press that stays within this distance is a click. */
const clickRadiusPx = 12

/**
 * Follows the pointer in the whole window, because a line often ends outside the topology. `onEnd` gets no points for
 * a click, and whether the pointer has moved at all.
 */
export function useStroke(
  pointOf: (event: PointerEvent) => Point,
  onEnd: (points: readonly Point[], hasMoved: boolean) => unknown,
): Stroke {
  const path = shallowRef<readonly Point[]>([])
  const points = computed(() =>
    path.value.some((point) => distance(point, path.value[0]!) >= clickRadiusPx) ? path.value : [],
  )

  function extend(event: PointerEvent): void {
    const last = path.value.at(-1)
    if (last === undefined) return
    const point = pointOf(event)
    if (distance(point, last) >= stepPx) path.value = [...path.value, point]
  }

  function end(event: PointerEvent): void {
    if (path.value.length === 0) return
    extend(event)
    const [drawn, hasMoved] = [points.value, path.value.length > 1]
    path.value = []
    onEnd(drawn, hasMoved)
  }

  useEventListener('pointermove', extend, { capture: true })
  useEventListener('pointerup', end, { capture: true })
  useEventListener('pointercancel', () => (path.value = []), { capture: true })
  useEventListener('selectstart', (event) => path.value.length > 0 && event.preventDefault())
  return { points, begin: (event) => void (path.value = [pointOf(event)]) }
}

/** Whether the pointer is neither on a control nor on text. */
export function isOnBlank({ target, clientX: x, clientY: y }: PointerEvent): boolean {
  const element = target as Element
  if (element.closest('button, a, input, select, label, summary') !== null) return false
  const range = document.createRange()
  return [...element.childNodes].every((child) => {
    if (child.nodeType !== Node.TEXT_NODE) return true
    range.selectNode(child)
    return ![...range.getClientRects()].some((box) => intersects(box, boxAround({ x, y }, 1)))
  })
}
