import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import SavedList from '../../../src/renderer/screens/comparisons/SavedComparisons.vue'
import { fakeApp } from '../fake-app.ts'
import { installApp, mounted } from '../mounted.ts'
import { experiment } from '../samples.ts'

test('A comparison leaves the list when its deletion begins, and returns if that fails', async () => {
  const plan = { experiment: experiment(), grid: [], seeds: { from: 1, upTo: 2 } }
  const deletion = Promise.withResolvers<void>()
  installApp(
    fakeApp({
      'campaigns.get': async () => null,
      'campaigns.list': async () => [{ id: 'first', plan, runs: 2, of: 2, savedAtMs: 0, headline: '' }],
      'campaigns.delete': () => deletion.promise,
    }),
  )
  const page = mounted(SavedList)
  await flushPromises()
  const rows = () => page.findAll('[data-testid=saved-comparison]')
  await rows()[0]!.findAll('button')[1]!.trigger('click')
  expect(rows()).toHaveLength(0)
  deletion.reject(new Error('The disk is full.'))
  await flushPromises()
  expect(rows()).toHaveLength(1)
})
