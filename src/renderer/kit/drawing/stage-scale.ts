/** The Cluster view is laid out for a window of 1366 by 768 pixels, and grows as a whole with a larger one. */
import { useWindowSize } from '@vueuse/core'
import { computed, type ComputedRef } from 'vue'
import type { Box } from '../../../core/diagram/geometry.ts'

export function useStageScale(): ComputedRef<number> {
  const { width, height } = useWindowSize()
  return computed(() => Math.max(1, Math.floor(20 * Math.min(width.value / 1366, height.value / 768)) / 20))
}

/** The panels beside the cluster grow only once the window is tall enough to show them all. */
export function useSideScale(): ComputedRef<number> {
  const [scale, { height }] = [useStageScale(), useWindowSize()]
  return computed(() => Math.max(1, Math.min(scale.value, Math.floor((20 * height.value) / 900) / 20)))
}

/** The CSS `zoom` of an element. It is 1 in a browser that cannot tell, so nothing that is pointed at is zoomed there. */
export function zoomOf(element: Element): number {
  return element.currentCSSZoom || 1
}

/** A length of the layout in CSS. The view sets `--px` to one scaled pixel. */
export function scaled(px: number): string {
  return `calc(${Math.round(10 * px) / 10} * var(--px))`
}

export function boxStyle({ left, top, width, height }: Box): Record<keyof Box, string> {
  return { left: scaled(left), top: scaled(top), width: scaled(width), height: scaled(height) }
}
