import { expect, test } from 'vitest'
import { nextTick } from 'vue'
import DetectorField from '../../src/renderer/experiment/DetectorField.vue'
import { detectorDefaults } from '../../src/core/detect/settings.ts'
import { useDraft } from '../../src/renderer/experiment/draft.ts'
import { mounted, onLab } from './mounted.ts'

test('The editor shows the settings of the chosen detector, and says which rule they break', async () => {
  onLab()
  const draft = useDraft()
  const page = mounted(DetectorField)
  expect(page.text()).toContain('Failure detector')
  expect(page.text()).not.toContain('Suspicion timeout')
  draft.set({ detector: { ...detectorDefaults, timeoutMs: 80 } })
  await nextTick()
  expect(page.text()).toContain('Suspicion timeout')
  expect(page.text()).toContain('must be longer than the heartbeat interval of 100 ms')
  page.unmount()
})

test('A protocol that is a detector itself has no second one', () => {
  onLab()
  useDraft().setProtocol('membership')
  const page = mounted(DetectorField)
  expect(page.text()).toBe('')
  page.unmount()
})
