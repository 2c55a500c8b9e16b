/** Computes the log matrix's cell size and the number of columns that fit. */
import { useElementSize } from '@vueuse/core'
import { computed, type ComputedRef, type Ref } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import type { LogKind } from '../../../core/model/display/node-view.ts'

const namesPx = 112
const headPx = 29
export const matrixRowPxMin = 26

export function useMatrixSize(
  box: Ref<HTMLElement | null>,
  shown: () => { readonly kind: LogKind; readonly frames: readonly NodeFrame[] },
): {
  readonly columnPx: ComputedRef<number>
  readonly columnCount: ComputedRef<number>
  /** A cell has room for only one line. */
  readonly isLow: ComputedRef<boolean>
  readonly sizes: ComputedRef<Record<string, string>>
} {
  const { width, height } = useElementSize(box)
  const freePx = computed(() => width.value - namesPx - 12)
  const rowPx = computed(() =>
    Math.max(matrixRowPxMin, Math.min(60, Math.floor((height.value - headPx) / shown().frames.length))),
  )
  const isLow = computed(() => rowPx.value < 34)
  /** Wide enough for the longest column name. Columns of keys show values, so they take all available room. */
  const columnPx = computed(() => {
    const { kind, frames } = shown()
    if (kind.holds === 'keys') {
      const keys = new Set(frames.flatMap(({ view }) => view?.log.map(({ index }) => index) ?? []))
      return Math.max(88, Math.min(200, Math.floor(freePx.value / Math.max(1, keys.size))))
    }
    const names = frames.flatMap(({ view }) => view?.log.at(-1)?.index ?? [])
    const longest = Math.max(0, ...names.map((name) => String(name).length))
    return Math.min(120, Math.max(isLow.value ? 92 : 68, 4 * Math.ceil((longest * 7 + 10) / 4)))
  })
  const columnCount = computed(() => Math.max(1, Math.floor(freePx.value / columnPx.value)))
  const sizes = computed(() => {
    const row = rowPx.value
    const cell = Math.min(36, row - 2)
    return { '--column': `${columnPx.value}px`, '--line-height': `${row}px`, '--cell': `${cell}px` }
  })
  return { columnPx, columnCount, isLow, sizes }
}
