/** Pointer and wheel handling for the time axis. */
import type { Ref } from 'vue'
import { zoomOf } from '../../kit/drawing/stage-scale.ts'
import { axisEdgesPx, handleAxisWheel, type TimeAxis } from '../../kit/drawing/time-axis.ts'
import { useTimeView } from '../../stores/run/time-view.ts'
import { usePlayhead } from '../../stores/actions/use-playhead.ts'

export interface AxisGestures {
  readonly onPointerDown: (event: PointerEvent) => void
  readonly onPointerMove: (event: PointerEvent) => void
  readonly onPointerUp: (event: PointerEvent) => void
  readonly onWheel: (event: WheelEvent) => void
}

export interface AxisLayout {
  /** The distance from the area's edges to the ends of the axis. */
  readonly edgesPx: { readonly left: number; readonly right: number }
  readonly scroller: () => HTMLElement | null
}

/** A pointer that moves less than this still clicks. */
const clickTolerancePx = 4

/**
 * A click moves the playhead, a drag pans, and the wheel or a pinch zooms. `onClick` sees a click first, and returns
 * true if it handled it.
 */
export function useAxisGestures(
  area: Ref<HTMLElement | null>,
  onClick: (event: PointerEvent) => boolean = () => false,
  { edgesPx, scroller }: AxisLayout = { edgesPx: axisEdgesPx, scroller: () => area.value!.parentElement },
  view: TimeAxis = useTimeView(),
): AxisGestures {
  const seek = usePlayhead()
  /** The positions of the active pointers. */
  const pointers = new Map<number, number>()
  let drag: { readonly x: number; lastX: number; isDrag: boolean } | null = null

  function fractionAt({ clientX }: Pick<MouseEvent, 'clientX'>): number {
    const { left, right } = area.value!.getBoundingClientRect()
    const zoom = zoomOf(area.value!)
    const from = left + zoom * edgesPx.left
    return (clientX - from) / (right - zoom * edgesPx.right - from)
  }

  function pinch({ pointerId, clientX }: PointerEvent): void {
    const [other] = [...pointers].flatMap(([id, x]) => (id === pointerId ? [] : x))
    const spread = (x: number): number => Math.max(1, Math.abs(x - other!))
    view.zoom(
      spread(pointers.get(pointerId)!) / spread(clientX),
      view.timeAt(fractionAt({ clientX: other! })),
    )
    pointers.set(pointerId, clientX)
  }

  function onPointerMove(event: PointerEvent): void {
    if (pointers.size === 2 && pointers.has(event.pointerId)) return pinch(event)
    if (drag === null) return
    drag.isDrag ||= Math.abs(event.clientX - drag.x) > clickTolerancePx
    if (!drag.isDrag) return
    const width = area.value!.clientWidth - edgesPx.left - edgesPx.right
    view.move((drag.lastX - event.clientX) / zoomOf(area.value!) / width)
    drag.lastX = event.clientX
  }

  return {
    onPointerMove,
    onPointerDown(event) {
      if (event.button !== 0 || !isOnAxis(fractionAt(event))) return
      // A primary pointer starts a new gesture, so any remaining ones are stale.
      if (event.isPrimary) pointers.clear()
      pointers.set(event.pointerId, event.clientX)
      drag = { x: event.clientX, lastX: event.clientX, isDrag: pointers.size > 1 }
    },
    onPointerUp(event) {
      pointers.delete(event.pointerId)
      const isClick = drag !== null && !drag.isDrag
      drag = null
      if (isClick && !onClick(event)) void seek(view.timeAt(fractionAt(event)))
    },
    onWheel(event) {
      // If the tracks overflow, the wheel scrolls them and Ctrl+wheel zooms.
      const { scrollHeight, clientHeight } = scroller()!
      if (scrollHeight > clientHeight && !event.ctrlKey) return
      handleAxisWheel(view, event, view.timeAt(fractionAt(event)))
    },
  }
}

function isOnAxis(fraction: number): boolean {
  return fraction >= 0 && fraction <= 1
}
