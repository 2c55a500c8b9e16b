import { flushPromises } from '@vue/test-utils'
import { expect, onTestFinished, test, vi } from 'vitest'
import { manifestOf } from '../../../src/contract/guard/code-guard.ts'
import { codeExperiment } from '../../../src/core/experiment/code-experiment.ts'
import MessageFilter from '../../../src/renderer/panels/topology/messages/MessageFilter.vue'
import { useSettings } from '../../../src/renderer/stores/ui/settings.ts'
import { fakeApp } from '../fake-app.ts'
import { mounted, installApp } from '../mounted.ts'

const props = {
  view: 'cluster',
  experiment: { protocol: 'raft' },
}

/** Opens the filter's menu and returns its switches. */
async function switchesOf(change = {}): Promise<Element[]> {
  const filter = mounted(MessageFilter, { ...props, ...change })
  await filter.find('button').trigger('keydown', { key: 'Enter' })
  await flushPromises()
  return [
    ...[...document.querySelectorAll('[role=menu]')].at(-1)!.querySelectorAll('[role=menuitemcheckbox]'),
  ]
}
const labelOf = (item: Element): string => item.textContent.trim()
const isAnimation = (item: Element): boolean => labelOf(item) === 'Animate messages'

/** The switches for the kinds of messages. */
const itemsOf = async (change = {}) => (await switchesOf(change)).filter((item) => !isAnimation(item))

test.each([true, false])(
  'The animation follows the system (reduced motion: %s) until it is switched',
  async (matches) => {
    const query = Object.assign(new EventTarget(), { matches })
    const system = vi.spyOn(window, 'matchMedia').mockReturnValue(query as MediaQueryList)
    onTestFinished(() => system.mockRestore())
    installApp(fakeApp({ 'settings.set': async () => useSettings().settings }))
    const animation = (await switchesOf()).find(isAnimation) as HTMLElement
    expect(animation.getAttribute('aria-checked')).toBe(String(!matches))
    animation.click()
    await flushPromises()
    expect(animation.getAttribute('aria-checked')).toBe(String(matches))
    expect((await switchesOf({ view: 'timeline' })).some(isAnimation)).toBe(false)
  },
)

test('The filter names the protocol’s messages, and hides heartbeats by default', async () => {
  installApp()
  expect((await itemsOf()).map((item) => [labelOf(item), item.getAttribute('aria-checked')])).toEqual([
    ['Request', 'true'],
    ['RequestVote…', 'true'],
    ['AppendEntries…', 'true'],
    ['InstallSnapshot…', 'true'],
    ['Heartbeat…', 'false'],
  ])
})

test('Timeline does not filter heartbeats by default, since Raft confirms its reads with them', async () => {
  installApp()
  expect((await itemsOf({ view: 'timeline' })).at(-1)!.getAttribute('aria-checked')).toBe('true')
})

test.each([
  ['paxos', ['Request', 'Prepare, Promise', 'Accept, Accepted…', 'Chosen', 'Pull']],
  [
    'pbft',
    [
      'Request',
      'VIEW-CHANGE…',
      'PRE-PREPARE, PREPARE',
      'COMMIT, CHECKPOINT',
      'State, RepairRequest…',
      'Status',
    ],
  ],
])('The filter of %s uses the names of its paper', async (protocol, labels) => {
  installApp()
  expect((await itemsOf({ experiment: { protocol } })).map(labelOf)).toEqual(labels)
})

test('The filter does not call the messages of a user’s protocol or program requests', async () => {
  installApp()
  const handlers = { init: { function: true }, onRequest: { function: true } }
  const manifest = manifestOf({ name: 'mine', workload: 'register', ...handlers })
  const labelsOf = async (experiment: { protocol: string }) => (await itemsOf({ experiment })).map(labelOf)
  expect(await labelsOf(codeExperiment({ file: 'mine.ts', source: '', manifest }))).toEqual([
    'Request',
    'Protocol message',
  ])
  expect(await labelsOf({ protocol: 'maelstrom' })).toEqual(['Request', 'Protocol message'])
  expect(await labelsOf({ protocol: 'etcd' })).toEqual(['Request'])
})

test('A filter entry’s tooltip explains every message that it covers', async () => {
  installApp()
  const accept = (await itemsOf({ experiment: { protocol: 'paxos' } }))[2]!
  expect(accept.getAttribute('title')).toMatch(
    /\nAccept – Phase 2a.*\nAccepted – Phase 2b.*\nNack – A refusal/,
  )
})
