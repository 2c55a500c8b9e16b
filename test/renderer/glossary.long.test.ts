import { globSync, readFileSync } from 'node:fs'
import { flushPromises, type VueWrapper } from '@vue/test-utils'
import { expect, test } from 'vitest'
import type { Language } from '../../src/core/text/language.ts'
import { usePresets } from '../../src/renderer/stores/library/presets.ts'
import GlossaryView from '../../src/renderer/screens/glossary/GlossaryView.vue'
import { relatedPresets } from '../../src/renderer/screens/glossary/related-presets.ts'
import { messagesOf } from '../catalogue.ts'
import { fakeApp } from './fake-app.ts'
import { mounted, installApp } from './mounted.ts'
import { shippedPresets } from './shipped-presets.ts'

const idsIn = (area: string) => Object.keys(messagesOf('en', area)).map((key) => key.slice(area.length + 1))

async function searched(query: string, language: Language = 'en'): Promise<VueWrapper> {
  usePresets().presets = shippedPresets
  const page = mounted(GlossaryView, {}, language)
  await page.find('input[type=search]').setValue(query)
  return page
}

test('every term has a label and a definition, and its related presets exist', () => {
  expect(idsIn('glossary')).toEqual(idsIn('terms'))
  expect(idsIn('terms')).toEqual(expect.arrayContaining(Object.keys(relatedPresets)))
  const ids = shippedPresets.map(({ id }) => id)
  expect(ids).toEqual(expect.arrayContaining(Object.values(relatedPresets).flat()))
})

test('every tooltip term is in the glossary', () => {
  const names = globSync('src/**/*.vue').flatMap((path) =>
    [...readFileSync(path, 'utf8').matchAll(/<Term\s[^>]*?(?<!:)name="(\w+)"/g)].map((match) => match[1]!),
  )
  expect(names).toContain('mutant')
  expect(idsIn('terms')).toEqual(expect.arrayContaining(names))
})

test.each([
  ['en', 'split-brain', 'Split brain'],
  ['en', '脑裂', 'Split brain'],
  ['zh-CN', '脑裂', '脑裂 Split brain'],
  ['zh-CN', 'quorum', '法定人数 Quorum'],
  ['zh-CN', 'paxos', 'Paxos'],
] as const)('in %s, “%s” lists “%s” first', async (language, query, label) => {
  installApp()
  expect((await searched(query, language)).find('dt').text()).toBe(label)
})

test('a related preset is simulated with one click', async () => {
  const app = installApp(fakeApp({ 'runs.preview': () => new Promise(() => undefined) }))
  await (await searched('consistent hashing')).find('[data-term=consistentHashing] button').trigger('click')
  await flushPromises()
  expect(app.calls.find(({ channel }) => channel === 'runs.preview')?.parameters[0]).toMatchObject({
    protocol: 'sharding',
    config: { placement: 'ring' },
  })
})
