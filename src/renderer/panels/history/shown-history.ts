/** The history that the timeline components draw: that of the Analysis screen, unless an ancestor provides another. */
import { inject, provide, reactive, type InjectionKey } from 'vue'
import { useAnalysis } from '../../../tools/histories/renderer/stores/analysis.ts'
import { createHistoryView, useHistoryView, type HistoryContent } from './history-view.ts'

type HistoryView = ReturnType<typeof reactive<ReturnType<typeof createHistoryView>>>

interface ShownHistory {
  readonly history: HistoryContent
  readonly view: HistoryView
}

const key: InjectionKey<ShownHistory> = Symbol('history')

/** `history` must be reactive. The lanes and the zoom stay as they are when a verdict arrives. */
export function provideHistory(history: HistoryContent): HistoryView {
  const view = reactive(createHistoryView(history, { followsCounterexample: false }))
  provide(key, { history, view })
  return view
}

export function useShownHistory(): ShownHistory {
  return inject(key, null) ?? { history: useAnalysis(), view: useHistoryView() }
}
