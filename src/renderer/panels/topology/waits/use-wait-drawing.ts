/**
 * The arrows that show whom the heading's request is waiting for, and a note such as "needs 1 more". They are computed
 * again when the waiting nodes or the layout change, but not as time passes.
 */
import { computed, type ComputedRef } from 'vue'
import { contains, intersects, type Box } from '../../../../core/diagram/geometry.ts'
import type { WaitChain } from '../../../../core/model/results/wait-chain.ts'
import { smallBold, textWidth } from '../../../../core/text/text-width.ts'
import { stable } from '../../../kit/stable.ts'
import { t } from '../../../kit/text/text.ts'
import { useWaits } from '../../../stores/run/cluster/waits.ts'
import type { StageParts } from '../layout/use-stage-parts.ts'
import type { Topology } from '../graph/use-topology.ts'
import { noteBox, waitArrows, waitLegs, type WaitArrow } from './wait-arrows.ts'

export interface WaitDrawing {
  readonly arrows: ComputedRef<readonly WaitArrow[]>
  /** The number of answers that the last node lacks, beside its arrows. */
  readonly note: ComputedRef<{ readonly text: string; readonly box: Box } | null>
}

const linePx = 15
const notePaddingPx = 4
/** The width of the note on two lines, as a fraction of its width on one. */
const wrappedWidthFraction = 0.65
/** The strip around a partition's wall that the note keeps clear of. */
const wallWidthPx = 8

/** `doubt` is the wait of a node that is in doubt about a transaction. It is drawn instead of a request's wait. */
export function useWaitDrawing(
  { layout, isMoving }: Topology,
  parts: StageParts,
  doubt: () => WaitChain | null,
): WaitDrawing {
  const waits = useWaits()
  /** The nodes that wait for each other, up to the obstacle. */
  const chain = computed(() => doubt() ?? waits.highlighted?.chain ?? null)
  /** Who waits for whom. `stable` keeps the old value while the new one is equal, so that the arrows are not routed again. */
  const legs = stable(() =>
    chain.value === null ? [] : waitLegs(waits.highlighted?.client ?? null, chain.value),
  )
  /** The last waiting node, and how many more answers it needs. Null if it is not counting answers. */
  const lack = stable(() => {
    const last = chain.value?.at(-1)
    const count = last?.count ? last.count.needs - last.count.has : 0
    return last !== undefined && count > 0 ? { node: last.node, count } : null
  })
  const arrows = computed(() =>
    isMoving.value || legs.value.length === 0
      ? []
      : waitArrows(legs.value, layout.value, parts.avoided.value),
  )
  const note = computed(() => {
    if (lack.value === null) return null
    const { bounds, walls } = layout.value
    const text = t('topology.needsMore', { count: lack.value.count })
    const width = Math.ceil(textWidth(text, smallBold)) + notePaddingPx
    const sizes = [
      { width, height: linePx },
      { width: Math.ceil(wrappedWidthFraction * width), height: 2 * linePx },
    ]
    const taken = [
      ...parts.covered.value,
      ...walls.map((wall) => ({ ...wall, left: wall.left - wallWidthPx / 2, width: wallWidthPx })),
    ]
    const isFree = (box: Box): boolean =>
      contains(bounds, box) && !taken.some((other) => intersects(box, other))
    const box = noteBox(lack.value.node, arrows.value, sizes, isFree)
    return box && { text, box }
  })
  return { arrows, note }
}
