import { flushPromises } from '@vue/test-utils'
import { beforeEach, expect, test, vi } from 'vitest'
import type { ExploreResult } from '../../src/contract/run.ts'
import { measure } from '../../src/core/measure/measures.ts'
import { textFor } from '../../src/core/text/catalogue-text.ts'
import { useNavigation } from '../../src/renderer/stores/ui/navigation.ts'
import DebugResults from '../../src/renderer/panels/debug/DebugResults.vue'
import { useReplay } from '../../src/renderer/stores/run/replay.ts'
import { openDebugMenu } from './debug-menu.ts'
import { fakeApp, type FakeApp } from './fake-app.ts'
import { mounted, installApp } from './mounted.ts'
import { experiment, summary, trace } from './samples.ts'

const events = trace({ kind: 'started', node: 'n1', incarnation: 1, atMs: 0 })
const change = { timers: [{ node: 'n2', timer: 'election' }] }
const withViolation: ExploreResult = {
  states: 36_088,
  depth: 8,
  isWhole: false,
  violation: {
    check: 'R4',
    rule: 'RAFT-9',
    sentence: textFor('raft.broken.R4', { node: 'n2', term: 7, index: 23 }),
    steps: [
      { event: textFor('trace.fired', { node: 'n2', timer: 'election' }), then: [] },
      {
        event: textFor('trace.delivered', { type: 'VoteResponse', from: 'n4', to: 'n2' }),
        then: [textFor('trace.leads', { node: 'n2', role: 'raft.role.leader' })],
      },
    ],
    change,
  },
}

function appWithExploration(result: ExploreResult, driver: 'simulated' | 'live' = 'simulated'): FakeApp {
  const detail = {
    summary: summary({ durationUs: 5_000_000 }),
    experiment: experiment({ driver }),
    fingerprint: '',
    appVersion: '',
    verdicts: [],
    notes: '',
    moveRows: [],
    measures: measure(events),
  }
  const window = { before: { nodes: [], faults: [] }, events, of: events.length }
  return installApp(
    fakeApp({
      'runs.open': () => Promise.resolve(detail),
      'runs.window': () => Promise.resolve(window),
      'runs.explore': () => Promise.resolve(result),
      'runs.branch': () => Promise.resolve(summary({ id: 'branch' })),
    }),
  )
}

beforeEach(() => void vi.spyOn(Element.prototype, 'scrollIntoView').mockReturnValue())

async function mountDebugResults() {
  await useReplay().open('run-1')
  useNavigation().go({ view: 'workbench' })
  const page = mounted(DebugResults)
  const button = (name: string) => page.findAll('button').find((element) => element.text() === name)!
  return { page, button, item: await openDebugMenu() }
}

test('exploring a simulated run lists the steps to a violation, and opens them as a branch', async () => {
  const app = appWithExploration(withViolation)
  const { page, button, item } = await mountDebugResults()
  const exploreButton = item('explore')
  expect(exploreButton.attributes('aria-disabled')).toBe('true')
  useReplay().seek(2_440_000)
  await flushPromises()
  await exploreButton.trigger('click')
  await flushPromises()
  expect(app.calls).toContainEqual({ channel: 'runs.explore', parameters: ['run-1', 2_440_000, 8] })
  expect(page.findAll('.steps li').map((element) => element.text())).toEqual([
    expect.stringContaining('The election timer of n2 fires'),
    expect.stringContaining('n2 receives VoteResponse from n4'),
  ])
  await button('Open as a branch').trigger('click')
  await flushPromises()
  expect(app.calls).toContainEqual({ channel: 'runs.branch', parameters: ['run-1', 2_440_000, change] })
})

test('an exploration without a violation reports that it stopped at its limit', async () => {
  appWithExploration({ states: 500_000, depth: 7, isWhole: false, violation: null })
  const { page, item } = await mountDebugResults()
  useReplay().seek(1_000_000)
  await flushPromises()
  await item('explore').trigger('click')
  await flushPromises()
  expect(page.find('[data-testid=exploration]').text()).toContain('the search stopped at its limit')
})

test('a live run offers a re-run in the simulator in place of exploration', async () => {
  const app = appWithExploration({ states: 0, depth: 0, isWhole: true, violation: null }, 'live')
  const { item } = await mountDebugResults()
  expect(item('explore').attributes('aria-disabled')).toBe('true')
  expect(item('explore').text()).toContain('Needs a simulated run.')
  await item('rerun').trigger('click')
  await flushPromises()
  expect(app.calls).toContainEqual({ channel: 'runs.branch', parameters: ['run-1', 0, {}] })
})
