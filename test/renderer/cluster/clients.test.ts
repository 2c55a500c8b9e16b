import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { clientSides } from '../../../src/core/fault/link-faults.ts'
import { useClientLinks } from '../../../src/renderer/panels/topology/messages/use-client-links.ts'
import { useMessagesInFlight } from '../../../src/renderer/panels/topology/messages/use-messages-in-flight.ts'
import { useSelection } from '../../../src/renderer/stores/run/selection.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { mountedClients } from '../client-list.ts'
import { fakeApp } from '../fake-app.ts'
import { inSetup, installApp } from '../mounted.ts'
import { experiment, frame, state, trace } from '../samples.ts'

const read = { f: 'read', key: 'x' } as const
const workload = { ...experiment().workload, clients: 3 }
const invoked = (client: string, atMs: number, operation: object = read, op = 1) =>
  ({ kind: 'invoked', client, process: 1, op, operation: operation as typeof read, atMs }) as const
const completed = (client: string, atMs: number, value: number, op = 1) =>
  ({ kind: 'completed', client, process: 1, op, outcome: 'ok', value, reason: null, atMs }) as const

test('Each client row shows its last operation and its latency or waiting time', () => {
  installApp()
  const events = trace(invoked('c1', 100), invoked('c2', 500), completed('c1', 112, 7))
  useSession().handleFrames(frame({ state: state({ experiment: experiment({ workload }) }), events }))
  const list = mountedClients(3)
  const rows = list.findAll('.client').map((row) =>
    row
      .findAll('.id, .what, .when')
      .map((part) => part.text())
      .join(' ')
      .trim(),
  )
  expect(rows).toEqual(['c1 read x → 7 12 ms', 'c2 read x waiting 0.50 s', 'c3'])
})

test('A waiting client has the colour of its request: slow if it is answered later, else unanswered', () => {
  installApp()
  const events = trace(
    ...['c1', 'c2', 'c3'].map((client) => invoked(client, 100)),
    completed('c1', 1_500, 7),
    { ...completed('c2', 1_500, 0), outcome: 'info', value: null },
    invoked('c2', 1_600, read, 2),
    completed('c2', 1_900, 7, 2),
  )
  useSession().handleFrames(frame({ state: state({ experiment: experiment({ workload }) }), events }))
  const places = mountedClients(3).findAll('.place.waiting')
  expect(places.map((place) => place.classes().includes('slow'))).toEqual([true, false, false])
})

test.for([
  ['linearizable', [true, false]],
  ['R9', [true, true]],
] as const)('A read keeps its tick unless it may be behind the violation of %s', ([check, expected]) => {
  installApp()
  const events = trace(
    invoked('c1', 100),
    completed('c1', 112, 7),
    invoked('c2', 200),
    completed('c2', 212, 6),
  )
  const verdicts = [{ check, answer: 'illegal', kind: 'non-monotonic-read', atUs: 212_000 }] as never
  useSession().handleFrames(
    frame({ state: state({ experiment: experiment({ workload }) }), verdicts, events }),
  )
  expect(
    mountedClients(2)
      .findAll('.client')
      .map((row) => row.find('svg').exists()),
  ).toEqual(expected)
})

test('A proposal that has lost names the chosen value', () => {
  installApp()
  const proposals = [71, 72].map((value, i) => invoked(`c${i + 1}`, 100, { f: 'propose', key: 'p9', value }))
  const events = trace(...proposals, completed('c1', 112, 71), completed('c2', 112, 71))
  useSession().handleFrames(frame({ state: state({ experiment: experiment({ workload }) }), events }))
  expect(
    mountedClients(2)
      .findAll('.when')
      .map((part) => part.text()),
  ).toEqual(['12 ms', 'chosen: 71'])
})

test('A proposal after the workload is labelled as a final read', () => {
  installApp()
  const proposal = { f: 'propose', key: 'd1', value: 1 }
  const events = trace(invoked('c1', 100, proposal), invoked('c2', 600, proposal), completed('c2', 612, 7))
  const shortened = experiment({ workload, durationSeconds: 0.5 })
  useSession().handleFrames(frame({ state: state({ experiment: shortened }), events }))
  expect(
    mountedClients(2)
      .findAll('.what')
      .map((part) => part.text()),
  ).toEqual(['d1 1', 'final read d1'])
})

test('A counter is not mistaken for the client of the same name', () => {
  installApp()
  const counters = experiment({ workload: { ...workload, kind: 'counter' } })
  const events = trace(invoked('c2', 100, { f: 'read', key: 'c1' }), completed('c2', 112, 7))
  useSession().handleFrames(frame({ state: state({ experiment: counters }), events }))
  const list = mountedClients(3)
  expect(list.findAll('.what')[1]!.text()).toBe('read counter c1 → 7')
})

test('Clients that do not fit are summarised in one row with the number that are waiting', () => {
  installApp()
  const many = experiment({ workload: { ...workload, clients: 64 } })
  const events = trace(invoked('c9', 100), invoked('c10', 400), invoked('c11', 950))
  useSession().handleFrames(frame({ state: state({ experiment: many }), events }))
  const list = mountedClients(64)
  expect(list.text()).toContain('64 clients')
  expect(list.get('.when').attributes('title')).toContain('2 past the deadline, waiting up to 0.90 s')
})

test.each([
  [{ shape: 'groups', clients: 'everywhere' }, [['n1'], ['n2', 'n3']], {}],
  [{ shape: 'halves', clients: 'home' }, [['n1'], ['n2', 'n3']], { c1: ['n1'], c2: ['n2', 'n3'] }],
  [{ shape: 'bridge', clients: 'home' }, [['n1'], ['n2'], ['n3']], { c1: ['n1', 'n2'] }],
  [{ shape: 'isolate', target: 'site:east' }, [['n1'], ['n2', 'n3']], { c1: ['n2', 'n3'], c2: ['n1'] }],
] as const)('The partition %j leaves each client with the nodes of its side', (settings, sides, expected) => {
  const action = { kind: 'partition', ...settings } as const
  const placement = {
    nodes: ['n1', 'n2', 'n3'],
    homes: new Map([
      ['c1', 'n1'],
      ['c2', 'n2'],
    ]),
    sites: [
      { name: 'east', nodes: ['n1'], clients: ['c2'] },
      { name: 'west', nodes: ['n2', 'n3'], clients: ['c1'] },
    ],
  }
  const found = clientSides([{ kind: 'partition', action, sides, targets: [] }], placement)
  expect(Object.fromEntries(found)).toEqual(expected)
})

test('A client that a partition takes along is labelled with its side', () => {
  installApp()
  const fault = { kind: 'partition', shape: 'isolate', target: 'n2', clients: 'home' } as const
  const active = { id: 'f1', fault, sinceUs: 0, targets: ['n2'], sides: [['n2'], ['n1', 'n3']] }
  const run = state({ experiment: experiment({ workload, nodes: 3 }), activeFaults: [active] })
  useSession().handleFrames(frame({ state: run }))
  const list = mountedClients(3)
  expect(list.findAll('.reach').map((label) => label.text())).toEqual([
    'Reaches only n1 n3',
    'Reaches only n2',
    'Reaches only n1 n3',
  ])
  expect(inSetup(() => useClientLinks(useMessagesInFlight())).value).toEqual([])
})

test.each([
  ['any', []],
  ['home', ['c1 n1', 'c2 n2', 'c3 n3']],
] as const)(
  'While a run plays, a sample of the messages links no client that asks %s node',
  (targeting, expected) => {
    installApp()
    const run = state({ experiment: experiment({ nodes: 3, workload: { ...workload, targeting } }) })
    // The client's later messages are among those that the sample omits.
    const messages = { sample: [{ from: 'c1', to: 'n2', sentUs: 900_000 } as never], of: 50 }
    useSession().handleFrames(frame({ state: run, messages }))
    const links = inSetup(() => useClientLinks(useMessagesInFlight()))
    expect(links.value.map(({ from, to }) => `${from} ${to}`)).toEqual(expected)
  },
)

test('In the past, a client is linked to the node that it last asked, whichever replied last', async () => {
  const reply = { from: 'n3', to: 'c1', sentUs: 300_000 } as never
  const request = { from: 'c1', to: 'n2', sentUs: 250_000 } as never
  const older = { from: 'c1', to: 'n3', sentUs: 200_000 } as never
  installApp(
    fakeApp({
      // A sample of all messages has only an older one.
      'runs.messages': async (_, { fromUs, node, countMax }) => ({
        sample:
          fromUs > 300_000
            ? []
            : node === 'c1'
              ? [reply, request, older].slice(0, countMax)
              : node === null
                ? [older]
                : [],
        of: 2,
      }),
    }),
  )
  useSession().handleFrames(frame({ state: state({ experiment: experiment({ workload }) }) }))
  const links = inSetup(() => useClientLinks(useMessagesInFlight()))
  useSelection().pinnedUs = 500_000
  await flushPromises()
  expect(links.value).toEqual([{ from: 'c1', to: 'n2' }])
})

test('A compare-and-set that did not match has no tick', () => {
  installApp()
  const cas = { f: 'cas', key: 'x', from: 1, to: 2 }
  const events = trace(
    invoked('c1', 100, cas),
    invoked('c2', 100, cas),
    { ...completed('c1', 112, 0), value: true },
    { ...completed('c2', 112, 0), value: false },
  )
  useSession().handleFrames(frame({ state: state({ experiment: experiment({ workload }) }), events }))
  const [matched, unmatched] = mountedClients(2).findAll('.when')
  expect([matched!.find('.icon').exists(), unmatched!.find('.icon').exists()]).toEqual([true, false])
  expect(unmatched!.text()).toBe('no match')
})
