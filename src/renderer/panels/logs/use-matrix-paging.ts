import { computed, ref, watch, type ComputedRef, type Ref } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import type { LogKind } from '../../../core/model/display/node-view.ts'
import { logMatrix, type Column } from './log-matrix.ts'

interface MatrixPaging {
  readonly matrix: ComputedRef<ReturnType<typeof logMatrix>>
  /** The last visible column; null follows the newest. */
  readonly last: Ref<Column | null>
  /** Scrolls by a number of columns. */
  readonly scrollBy: (count: number) => void
  readonly onWheel: (event: WheelEvent) => void
}

/**
 * The visible columns of the log matrix, scrolled by buttons or the wheel. `columnCount` is the number of columns that
 * fit.
 */
export function useMatrixPaging(
  kind: () => LogKind,
  frames: () => readonly NodeFrame[],
  columnCount: Readonly<Ref<number>>,
  columnPx: Readonly<Ref<number>>,
): MatrixPaging {
  const last = ref<Column | null>(null)
  const matrix = computed(() => logMatrix(kind(), frames(), columnCount.value, last.value))

  function scrollBy(count: number): void {
    const { allColumns, end } = matrix.value
    const next = Math.max(Math.min(columnCount.value, allColumns.length), end + count)
    last.value = next >= allColumns.length ? null : allColumns[next - 1]!
  }

  /** Horizontal wheel movement that does not yet add up to a column. */
  let pendingPx = 0
  function onWheel(event: WheelEvent): void {
    const byPx = event.shiftKey ? event.deltaX || event.deltaY : event.deltaX
    if (byPx === 0) return
    event.preventDefault()
    pendingPx += byPx
    const columns = Math.trunc(pendingPx / columnPx.value)
    pendingPx -= columns * columnPx.value
    if (columns !== 0) scrollBy(columns)
  }

  watch(kind, () => (last.value = null))

  return { matrix, last, scrollBy, onWheel }
}
