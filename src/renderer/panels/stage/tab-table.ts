import type { Component } from 'vue'
import { lazyComponent } from '../../kit/lazy-component.ts'
import type { StageView } from '../../stores/ui/place.ts'

interface Tab {
  /** It has no props, and fills its box. */
  readonly component: Component
  /** The items of Export, if the tab does not export the workbench's run. */
  readonly exportItems?: Component
}

export const loadCluster = (): Promise<Component> => import('../cluster/ClusterTab.vue')

/** The title bar reads this table too, so the components are loaded on demand. */
export const tabs: Readonly<Record<StageView, Tab>> = {
  board: { component: lazyComponent(() => import('../code-board/BoardTab.vue')) },
  cluster: { component: lazyComponent(loadCluster) },
  summary: { component: lazyComponent(() => import('../summary/SummaryView.vue')) },
  timeline: { component: lazyComponent(() => import('../timeline/TimelineTab.vue')) },
  experiment: {
    component: lazyComponent(() => import('../experiment-tab/ExperimentTab.vue')),
    exportItems: lazyComponent(() => import('./ExperimentExportItems.vue')),
  },
}
