import { computed, onBeforeUnmount, ref, watch, type ComputedRef, type Ref } from 'vue'
import { useShownHistory } from './shown-history.ts'
import { useSettings } from '../../stores/ui/settings.ts'
import { drawHistory } from './draw-history.ts'
import { useElementSize } from '../../kit/element-size.ts'
import { drawOn } from '../../kit/drawing/drawing.ts'
import { barAt } from './history-lanes.ts'
import { bandRowPx, flagsPx, historyScale, type HistoryScale } from './history-scale.ts'
import { colourOf } from '../../kit/drawing/theme-colours.ts'
import { useHistoryRenderModel } from './use-history-render-model.ts'

/** The height of the time axis above the canvas. */
export const rulerPx = 22
/** The maximum distance at which the pointer still hits a bar. */
const hitTolerancePx = 4

export interface HistoryCanvas {
  readonly hovered: Ref<number | null>
  /** The height of the markers and the fault row above the lanes. */
  readonly headerPx: Ref<number>
  /** The operation under a point of the canvas, or null. */
  readonly operationAt: (x: number, y: number) => number | null
  readonly timeAt: (x: number) => number
  /** Converts pixels to a duration. */
  readonly durationOf: (px: number) => number
}

/** Draws the history on a canvas that fills its container. Redraws on any change, at most once per animation frame. */
export function useHistoryCanvas(
  canvas: Ref<HTMLCanvasElement | null>,
  frame: Ref<HTMLElement | null>,
): HistoryCanvas {
  const { history, view } = useShownHistory()
  const settings = useSettings()
  const hovered = ref<number | null>(null)
  const model = useHistoryRenderModel(hovered)
  const headerPx = computed(() => flagsPx + (model.value.bands.length > 0 ? bandRowPx : 0))
  const { width, height } = useElementSize(frame)
  const size = computed(() => ({ width: width.value, height: Math.max(0, height.value - rulerPx) }))
  const scale = computed(() =>
    historyScale(view.lanes, view.window, view.top, view.lanePx, size.value, headerPx.value),
  )
  let frameRequest = 0

  function draw(): void {
    frameRequest = 0
    const { width, height } = size.value
    const [currentModel, currentScale] = [model.value, scale.value]
    drawOn(canvas.value, width, height, (context) =>
      drawHistory(context, currentModel, currentScale, colourOf, fontFamilies()),
    )
  }

  watch([model, scale, () => settings.theme], () => (frameRequest ||= requestAnimationFrame(draw)), {
    flush: 'post',
  })
  watch([size, headerPx], () => (view.height = size.value.height - headerPx.value))
  watch(
    () => history.operations,
    () => (hovered.value = null),
    { flush: 'sync' },
  )
  onBeforeUnmount(() => cancelAnimationFrame(frameRequest))
  return { hovered, headerPx, ...useHitTesting(scale) }
}

/** Hit testing for the pointer. */
function useHitTesting(scale: ComputedRef<HistoryScale>): Omit<HistoryCanvas, 'hovered' | 'headerPx'> {
  const { view } = useShownHistory()
  const timeAt = (x: number): number => scale.value.time(x)
  const durationOf = (px: number): number => timeAt(px) - timeAt(0)
  return {
    timeAt,
    durationOf,
    operationAt(x, y) {
      const lane = view.lanes.lanes[scale.value.row(y)]
      const position = lane === undefined ? -1 : barAt(lane, timeAt(x), durationOf(hitTolerancePx))
      return lane?.operations[position] ?? null
    },
  }
}

function fontFamilies(): { readonly text: string; readonly mono: string } {
  const style = getComputedStyle(document.documentElement)
  return { text: style.getPropertyValue('--text-family'), mono: style.getPropertyValue('--mono-family') }
}
