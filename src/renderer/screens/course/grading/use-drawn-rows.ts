/** The rows of a long table or list that the page needs: those in or near the view, and all of them on paper. */
import { useVirtualizer } from '@tanstack/vue-virtual'
import { useEventListener } from '@vueuse/core'
import { computed, ref, type ComputedRef, type Ref } from 'vue'

export interface DrawnRows<Row> {
  /** `gapPx` is the room for the rows that are left out before this one. */
  readonly list: readonly { readonly row: Row; readonly index: number; readonly gapPx: number }[]
  readonly endGapPx: number
}

/** Up to this many rows are all drawn, so that the browser's search and a screen reader find each. */
const wholeCountMax = 60

/** Each row must be `rowPx` high. The one at `keptIndex` is drawn wherever it is, so that scrolling does not take its focus. */
export function useDrawnRows<Row>(
  scroller: Readonly<Ref<HTMLElement | null>>,
  rows: Readonly<Ref<readonly Row[]>>,
  rowPx: number,
  keptIndex: () => number,
): ComputedRef<DrawnRows<Row>> {
  const isPrinting = ref(false)
  useEventListener(['beforeprint', 'afterprint'], ({ type }) => (isPrinting.value = type === 'beforeprint'))
  const virtualizer = useVirtualizer(
    computed(() => ({
      count: rows.value.length,
      getScrollElement: () => scroller.value,
      estimateSize: () => rowPx,
      overscan: 8,
      useAnimationFrameWithResizeObserver: true,
    })),
  )
  return computed(() => {
    const { length } = rows.value
    const isWhole = isPrinting.value || length <= wholeCountMax
    const near = new Set(
      isWhole ? rows.value.keys() : [keptIndex(), ...virtualizer.value.getVirtualIndexes()],
    )
    const indexes = [...rows.value.keys()].filter((index) => near.has(index))
    const gapPx = (before = -1, after = length): number => (after - before - 1) * rowPx
    return {
      list: indexes.map((index, at) => ({
        row: rows.value[index]!,
        index,
        gapPx: gapPx(indexes[at - 1], index),
      })),
      endGapPx: gapPx(indexes.at(-1)),
    }
  })
}
