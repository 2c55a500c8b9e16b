import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { Lab } from '../../../src/core/lab/lab.ts'
import LabFormerControls from '../../../src/renderer/screens/course/steps/LabFormerControls.vue'
import { installApp, mounted } from '../mounted.ts'

function mappedSteps(path: string): string[] {
  installApp()
  const { steps } = JSON.parse(readFileSync(`resources/lab-revisions/${path}/lab.json`, 'utf8')) as Lab
  return steps.filter((step) => mounted(LabFormerControls, { step }).text() !== '').map(({ id }) => id)
}

test('a begun lab maps the former controls in the steps that name them, and not where "set up" is a verb', () => {
  expect(mappedSteps('ad745586/labs/design-a-store')).toEqual(['story', 'sizes'])
  expect(mappedSteps('001e295a/labs/automatic-restart')).toEqual([])
})
