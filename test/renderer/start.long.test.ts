import { flushPromises } from '@vue/test-utils'
import { describe, expect, test, vi } from 'vitest'
import type { About } from '../../src/contract/api.ts'
import type { Preset, PresetTopic } from '../../src/contract/preset.ts'
import { knownProtocolIds } from '../../src/core/protocol/protocol-info-of.ts'
import PresetTopics from '../../src/renderer/screens/home/PresetTopics.vue'
import SystemButtons from '../../src/renderer/screens/home/SystemButtons.vue'
import { usePresets } from '../../src/renderer/stores/library/presets.ts'
import { useSettings } from '../../src/renderer/stores/ui/settings.ts'
import { fakeApp } from './fake-app.ts'
import { mounted, installApp } from './mounted.ts'
import { experiment, state } from './samples.ts'
import { shippedPresets } from './shipped-presets.ts'

function preset(id: string, protocol: string, topic: PresetTopic, position?: number): Preset {
  const title = { en: `The ${id}`, 'zh-CN': `场景 ${id}` }
  return {
    id,
    title,
    story: title,
    topic,
    position,
    expected: 'ok',
    experiment: experiment({ protocol, name: id }),
  }
}

const samplePresets = [
  preset('stale-read', 'raft', 'consistency'),
  preset('paxos-duel', 'paxos', 'slow'),
  preset('leader-dies', 'raft', 'crashes'),
  preset('pbft-slow-primary', 'pbft', 'slow', 10),
]

test('Every shipped preset has a topic', () => {
  expect(shippedPresets.filter(({ topic }) => topic === undefined).map(({ id }) => id)).toEqual([])
})

test.each([
  ['page', []],
  ['window', ['external']],
] as const)('In the %s shell, a click on an etcd preset starts %j', async (shell, drivers) => {
  const started: string[] = []
  installApp(
    fakeApp({
      'session.start': (requested) => {
        started.push(requested.driver)
        return Promise.resolve(state({ experiment: requested }))
      },
    }),
  )
  useSettings().about = { shell, drivers: ['simulated'] } as unknown as About
  usePresets().presets = shippedPresets
  const page = mounted(PresetTopics)
  const { topic } = shippedPresets.find(({ id }) => id === 'etcd-leader-dies')!
  await page.find(`[data-question=${topic}]`).trigger('click')
  const row = page.find('[data-preset=etcd-leader-dies]')
  expect(row.text().includes('the web edition cannot start processes')).toBe(shell === 'page')
  await row.trigger('click')
  await vi.dynamicImportSettled()
  await flushPromises()
  expect(started).toEqual(drivers)
})

describe('The topics', () => {
  function mountTopics() {
    installApp()
    usePresets().presets = samplePresets
    return { page: mounted(PresetTopics) }
  }
  const listedPresets = (page: ReturnType<typeof mountTopics>['page']): (string | undefined)[] =>
    page.findAll('[data-preset]').map((row) => row.attributes('data-preset'))

  test('show their number of presets, open their list in place, and close it again', async () => {
    const { page } = mountTopics()
    expect(listedPresets(page)).toEqual([])
    const slow = page.find('[data-question=slow]')
    expect(slow.text()).toBe('Delays, retries and livelock2')
    await slow.trigger('click')
    expect(listedPresets(page)).toEqual(['pbft-slow-primary', 'paxos-duel'])
    await page.find('[aria-label="Back to all topics"]').trigger('click')
    expect(page.findAll('[data-question]')).toHaveLength(10)
  })
})

test.each([
  ['electron', 'live', 'it runs live'],
  ['page', 'simulated', 'it is simulated'],
])('In the shell %s, one click starts the %s sandbox of any protocol', async (shell, driver, promise) => {
  const started: string[] = []
  for (const id of knownProtocolIds()) {
    installApp(
      fakeApp({
        'session.start': (requested) => {
          started.push(`${requested.protocol} ${requested.driver}`)
          return Promise.resolve(state({ experiment: requested }))
        },
      }),
    )
    useSettings().about = { shell, drivers: [driver] } as unknown as About
    const page = mounted(SystemButtons)
    expect(page.text()).toContain(promise)
    await page.get(`[data-sandbox=${id}]`).trigger('click')
    await flushPromises()
  }
  expect(started).toEqual(knownProtocolIds().map((id) => `${id} ${driver}`))
})
