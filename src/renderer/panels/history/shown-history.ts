/** The history that the timeline components draw, which an ancestor provides. */
import { inject, provide, reactive, type InjectionKey } from 'vue'
import { createHistoryView, type HistoryContent } from './history-view.ts'

type HistoryView = ReturnType<typeof reactive<ReturnType<typeof createHistoryView>>>

interface ShownHistory {
  readonly history: HistoryContent
  readonly view: HistoryView
}

const key: InjectionKey<ShownHistory> = Symbol('history')

/** `history` must be reactive. By default, the lanes and the zoom stay as they are when a verdict arrives. */
export function provideHistory(
  history: HistoryContent,
  view: HistoryView = reactive(createHistoryView(history, { followsCounterexample: false })),
): HistoryView {
  provide(key, { history, view })
  return view
}

export function useShownHistory(): ShownHistory {
  return inject(key)!
}
