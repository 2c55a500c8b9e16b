import { expect, test } from 'vitest'
import { useDraft } from '../../../src/renderer/stores/experiment/draft.ts'
import { useNavigation } from '../../../src/renderer/stores/ui/navigation.ts'
import { installApp } from '../mounted.ts'

test('An edit in a lab leaves the user’s draft as it was', () => {
  installApp()
  const draft = useDraft()
  draft.set({ nodes: 7 })
  useNavigation().go({ view: 'lab', id: 'any' })
  draft.set({ nodes: 4 })
  expect(draft.experiment.nodes).toBe(4)
  useNavigation().go({ view: 'workbench' })
  expect(draft.experiment.nodes).toBe(7)
})
