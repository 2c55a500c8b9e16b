import { lazyComponent } from '../../../renderer/kit/lazy-component.ts'
import type { HistoriesTool } from '../../../renderer/stores/tools.ts'

const analysis = async () => (await import('./stores/analysis.ts')).useAnalysis()

export const historiesTool: HistoriesTool = {
  screen: lazyComponent(() => import('./screens/HistoriesView.vue')),
  openFiles: async (files) => (await analysis()).openFiles(...files),
  openRun: async (id, title) => (await analysis()).openStored({ kind: 'run', id }, title),
}
