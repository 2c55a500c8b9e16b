import { computed, type ComputedRef, type Ref } from 'vue'
import { t } from '../../kit/text/text.ts'
import { useShownHistory } from './shown-history.ts'
import type { HistoryRenderModel } from './draw-history.ts'
import { operationText } from '../../../core/history/recorded-text.ts'
import { useFaultText } from '../../stores/run/use-fault-text.ts'

/** Returns the render model of the open history. */
export function useHistoryRenderModel(hovered: Ref<number | null>): ComputedRef<HistoryRenderModel> {
  const faultText = useFaultText()
  const { history, view } = useShownHistory()
  /** Labels are cached per operation, because a bar is redrawn many times while panning. */
  const labelCache = computed<(string | undefined)[]>(() => Array.from({ length: history.operations.length }))
  return computed(() => ({
    operations: history.operations,
    lanes: view.lanes,
    clock: history.opened?.clock ?? 'index',
    bands: history.opened?.bands ?? [],
    marks: view.marks,
    isViolation: view.verdict?.answer === 'illegal',
    focused: view.focused,
    hovered: hovered.value,
    highlighted: view.highlighted,
    text: (index) => (labelCache.value[index] ??= operationText(history.operations[index]!)),
    edgeText: (kind) => t(`analysis.edge-${kind}`),
    bandText: ({ kind, text }) => `${t(`fault.kind.${kind}`)} ${faultText(text)}`,
  }))
}
