import { lazyComponent } from '../../../renderer/kit/lazy-component.ts'
import type { SystemsTool } from '../../../renderer/stores/tools.ts'

export const systemsTool: SystemsTool = {
  launchFields: lazyComponent(() => import('./panels/ExternalFields.vue')),
  repeatedFaults: lazyComponent(() => import('./panels/RepeatedFaults.vue')),
  loadAdapter: async () => (await import('./stores/adapter.ts')).useAdapter().load(),
  editProgram: async () => (await import('./stores/use-maelstrom-draft.ts')).useMaelstromDraft()(),
  prepareLaunch: async (...parameters) =>
    (await import('./stores/prepare-launch.ts')).prepareLaunch(...parameters),
}
