/** Attempts on a hand-made cluster that follows every order at once. */
import { describe, expect, test } from 'vitest'
import { AttemptFold } from '../../../../src/core/lab/incident/attempt-fold.ts'
import { incidentProblem } from '../../../../src/core/lab/incident/incident-problem.ts'
import { Opening } from '../../../../src/core/lab/incident/opening.ts'
import { resultOfAttempt } from '../../../../src/core/lab/incident/recorded-attempt.ts'
import { withShuffle } from '../../../../src/core/lab/incident/shuffle.ts'
import { wayOf, wayText } from '../../../../src/core/lab/incident/ways.ts'
import { crashed, elected, healed, injected, intervened, started } from '../../moves/hand-made.ts'
import { incidentOf } from './incidents.ts'

const step = incidentOf('dead-member')
const causes = [
  { kind: 'slow-disk', target: 'n2' },
  { kind: 'partition', shape: 'isolate', target: 'n2' },
  { kind: 'slow-disk', target: 'n3' },
]
const set = (value: number) => ({ setting: 'heartbeatMs', value })

/** At the call, at 1 s, n1 leads and the element 1 is confirmed. */
function onCall(goals = ['served', 'kept', 'drill']) {
  const fold = new AttemptFold({
    experiment: {
      ...step.experiment,
      deeds: [],
      faults: causes.map((cause) => ({ ...cause, atMs: 100, untilMs: null })),
    },
    incident: {
      ...step.incident,
      calledAtMs: 1_000,
      gone: [],
      causes: [{ fault: 2 }, { fault: 0 }],
      goals: goals.map((kind) => ({ kind, percent: 90 })),
      actions: ['restart', 'stop', 'replace-empty', 'replace-copied', 'make-leader', 'remove', 'add-node'],
      settings: [{ setting: 'heartbeatMs', values: [-1, 50, 100] }],
    },
  } as never)
  let [seq, timeUs, faultCount] = [0, 100_000, causes.length]
  const orders: string[] = []
  const data = { elements: [1], readCount: 0, refuses: false }
  function emit(body: object): void {
    fold.observe({ ...body, seq: ++seq, timeUs } as never)
    for (const { atMs: _, ...move } of fold.takeMoves())
      if (move.kind === 'heal') {
        orders.push(`heal ${move.fault}`)
        emit(healed(move.fault))
      } else if ('target' in move) {
        orders.push(`${move.kind} ${move.target}`)
        emit(injected(`f${++faultCount}`, move))
      } else {
        emit({ ...intervened(move), ...(data.refuses && { isVain: true }) })
        if (move.kind !== 'ask') continue
        data.readCount++
        request(move.operation, 'ok')
      }
  }
  function request(operation: object, outcome: string): void {
    emit({ kind: 'invoked', client: 'c1', operation })
    emit({ kind: 'completed', reason: null, client: 'c1', outcome, value: data.elements })
  }
  /** A request ends every 100 ms. */
  function wait(ms: number, outcome = 'ok'): void {
    for (let i = 0; i < ms; i += 100) {
      timeUs += 100_000
      request({ f: 'add', key: 's1', element: 1 }, outcome)
    }
  }
  for (const body of [
    ...['n1', 'n2', 'n3'].map(started),
    elected('n1'),
    ...causes.map((cause, i) => injected(`f${i + 1}`, cause)),
  ])
    emit(body)
  wait(900)
  const take = (kind: string, rest = {}) => emit(intervened({ kind: 'operate', action: { kind, ...rest } }))
  const results = () =>
    fold.state.actions.map(({ status, result }) => `${status} ${result.key.split('.').at(-1)}`)
  return { fold, orders, data, emit, wait, take, results }
}

test.each([
  ['restart', ['crash n2', 'heal f4'], null],
  ['replace-copied', ['crash n2', 'heal f4', 'heal f1'], 1e6],
  ['replace-empty', ['wipe n2', 'heal f4', 'heal f1'], 1e6],
])('%s of a stopped node orders %j, and starts it after 0.5 s', (kind, expected, untilUs) => {
  const { fold, take, wait, emit, orders, results } = onCall()
  for (const action of ['stop', 'stop', kind]) take(action, { node: 'n2' })
  wait(400)
  expect(orders.splice(0)).toEqual(['crash n2', ...expected])
  wait(100)
  emit(started('n3'))
  expect([orders, results()[2]]).toEqual([['heal f5'], 'pending pending'])
  emit(started('n2'))
  take('stop', { node: 'n2' })
  emit(crashed('n2'))
  expect(results()).toEqual(['done stop', 'refused down', `done ${kind}`, 'done stop'])
  expect(fold.state.causes).toEqual([
    { fromUs: 100_000, untilUs: null },
    { fromUs: 100_000, untilUs },
  ])
})

test.each([
  ['set', set(50), 'done set'],
  ['add-node', {}, 'done asked'],
])('%s says at once that the cluster refused it, and can be taken again', (kind, rest, result) => {
  const { fold, take, wait, data, results } = onCall()
  data.refuses = true
  take(kind, rest)
  expect(results()).toEqual(['refused byCluster'])
  data.refuses = false
  take(kind, rest)
  wait(5_000)
  expect(results()).toEqual(['refused byCluster', result])
  take('stop', { node: 'n5' })
  expect([results()[2], fold.outcome]).toEqual(['refused unknownNode', null])
})

const refusal = (node: string) => ({
  kind: 'noted',
  node: 'n1',
  note: { kind: 'changeRefused', node, reason: 'busy' },
})
const configured = (node: string) => ({ kind: 'noted', node, note: { kind: 'configured' } })
test.each<[string, string, object[], object[]]>([
  ['make-leader', 'done leads', [], [elected('n2', 2)]],
  ['make-leader', 'done notLeading', [], [elected('n3', 2), refusal('n3')]],
  ['make-leader', 'refused rejected', [], [refusal('n2')]],
  ['make-leader', 'refused down', [crashed('n2')], []],
  ['make-leader', 'refused noLeader', [crashed('n1')], []],
  ['stop', 'refused down', [crashed('n2')], []],
  ['restart', 'done notStarted', [], []],
  ['remove', 'done remove', [], [configured('n1')]],
  ['remove', 'done asked', [], [configured('n3')]],
  ['add-node', 'refused notAdmitted', [], [refusal('n4')]],
])('%s can end as "%s"', (kind, result, before, after) => {
  const { take, wait, emit, results } = onCall()
  before.forEach(emit)
  take(kind, kind === 'add-node' ? {} : { node: 'n2' })
  wait(4_900)
  after.forEach(emit)
  wait(600)
  expect(results()).toEqual([result])
})

test('the service returns after the last action that had an effect', () => {
  const { fold, take, wait, results } = onCall()
  expect(fold.state.facts.servedAfterMs).toBeNull()
  for (const value of [100, 50, 100, 100, -1]) {
    take('set', set(value))
    wait(200, 'fail')
  }
  expect(results()).toEqual([
    'refused sameValue',
    'done set',
    'done set',
    'refused sameValue',
    'refused rejected',
  ])
  expect(fold.state.facts.servedAfterMs).toBeNull()
  wait(500)
  expect(fold.state.facts).toMatchObject({ servedAfterMs: 700, leader: 'n1', lost: 0 })
})

test('actions take turns, and an attempt with unfinished ones does not pass', () => {
  const { fold, take, wait, results, orders, data } = onCall(['served'])
  take('set', set(50))
  for (const kind of ['make-leader', 'stop']) take(kind, { node: 'n2' })
  wait(4_500)
  const outcome = fold.end(5_500_000)
  expect([orders, data.readCount, outcome.kind]).toEqual([['transfer-leadership n2'], 1, 'unrepaired'])
  expect(results()).toEqual(['done set', 'pending unfinished', 'pending unfinished'])
  expect(resultOfAttempt({ ...fold.state, outcome })).toEqual({
    passed: false,
    items: [{ passed: false, sentence: outcome.sentence }],
  })
})

describe('A drill at 6 s, after one that came too early,', () => {
  function drilled(isRepaired = true) {
    const attempt = onCall()
    attempt.take('drill')
    if (isRepaired) attempt.take('set', set(50))
    attempt.wait(5_000)
    attempt.take('drill')
    expect(attempt.orders).toEqual(['crash n1'])
    return attempt
  }

  test.each([
    [true, 'repaired'],
    [false, 'void'],
  ])('ends after 4 s of service; with a repair: %s', (isRepaired, kind) => {
    const { fold, wait } = drilled(isRepaired)
    wait(5_000)
    expect(fold.outcome).toMatchObject({ kind, atUs: 10_100_000 })
  })

  test.each([
    ['fail', 0, 14],
    ['fail', 0.5, 14.5],
    ['fail', 3, 15],
    ['ok', 0, 26],
  ])('fails in time: first answers %s, starved for %d s, at %d s', (outcome, starved, seconds) => {
    const { fold, wait, emit } = drilled()
    wait(1_000, outcome)
    emit({ kind: 'starved', waitedUs: starved * 1e6 })
    wait(20_000, 'fail')
    expect([fold.outcome, fold.state.goals[2]!.status]).toMatchObject([
      { kind: 'fragile', atUs: seconds * 1e6 },
      'unmet',
    ])
  })
})

test.each([
  ['ok', 10_000, 5e6],
  ['fail', 10_000, 7.1e6],
  ['ok', 100, 99e6],
])(
  'a new leader’s loss ends the attempt with the service, 6 s later, or when given up: %s for %i ms',
  (outcome, ms, atUs) => {
    const { fold, wait, emit, data } = onCall()
    data.elements = []
    emit(elected('n2', 2))
    wait(100)
    wait(ms, outcome)
    expect(fold.end(99e6)).toMatchObject({ kind: 'harmed', atUs })
  },
)

const administered = { kind: 'administered', node: 'n1' }
test.each<[string, object[], string | undefined]>([
  ['a viewer’s lock', [injected('f9', causes[0]!, { outside: 'locked' }), healed('f9')], undefined],
  ['an edited file', [injected('f9', causes[0]!, { outside: 'edited' })], 'incident.void.file'],
  ['a slow disk', [injected('f9', causes[0]!)], 'incident.void.move'],
  ['the action’s command', [administered], undefined],
  ['a second command', [administered, administered], 'incident.void.move'],
  ['a request that nobody ordered', [intervened({ kind: 'ask', client: 'c1' })], 'incident.void.move'],
])('only a forbidden move voids an attempt: %s', (_, events, key) => {
  const { fold, emit, take } = onCall()
  take('make-leader', { node: 'n2' })
  events.forEach(emit)
  expect(fold.outcome?.sentence.key).toBe(key)
})

test('an opening needs each fault and its end, once and on time', () => {
  const opening = new Opening({ faults: [{ ...causes[0], atMs: 1, untilMs: 2 }] } as never)
  const events = [
    ...[999, 1_000, 1_000].map((timeUs) => injected('f1', causes[0]!, { timeUs })),
    healed('f1', { timeUs: 2_000 }),
  ]
  expect(events.map((event) => `${opening.take(event as never)} ${opening.isComplete}`)).toEqual([
    'false false',
    'true false',
    'false false',
    'true true',
  ])
})

test('a way needs its outcome, and its text needs its facts', () => {
  const way = {
    actions: [{ kind: 'add-node' }],
    outcome: 'harmed',
    text: { en: '{lost}', 'zh-CN': '{lost}' },
  }
  const actions = [{ action: way.actions[0], status: 'refused' }]
  expect(
    ['harmed', 'repaired'].map((kind) =>
      wayOf({ ways: [way] } as never, { actions, outcome: { kind } } as never),
    ),
  ).toEqual([way, null])
  expect([0, null].map((lost) => wayText(way as never, { lost } as never)?.en)).toEqual(['0', undefined])
})

test('a shuffle renames whole names, and no id or code', () => {
  const fixed = { id: 'n1', correct: 'n1', whatHappened: 'n1', plays: ['n1'], code: 'n1' }
  expect(
    withShuffle({ ...fixed, text: 'n1 n2 n3 n12 in1' }, { ...step.incident, shuffled: ['n1', 'n2'] }, [
      'n2',
      'n1',
    ]),
  ).toEqual({ ...fixed, text: 'n2 n1 n3 n12 in1' })
})

const wayWith = (change: object) => ({ ways: [{ ...step.incident.ways[0], outcome: 'repaired', ...change }] })
test.each<[string, object, object?]>([
  ['needsDeadline', {}, { deadlineMs: undefined }],
  ['unsupported', {}, { recording: 'light' }],
  ['unsupported', {}, { supervisor: {} }],
  ['afterCall', { calledAtMs: 3_000 }],
  ['afterCall', {}, { faults: [{ kind: 'crash', atMs: 0, untilMs: 6_000 }] }],
  ['afterCall', {}, { deeds: [{ kind: 'fire', atMs: 6_000 }] }],
  ['unknownFault', { causes: [{ fault: 2 }] }],
  ['twice', { shuffled: ['n1', 'n1'] }],
  ['twice', { actions: ['stop', 'stop'] }],
  ['goneWithoutCrash', { gone: ['n1'] }],
  [
    'goneWithoutCrash',
    { gone: ['n3'] },
    { faults: step.experiment.faults.map((fault) => ({ ...fault, untilMs: 4_000 })) },
  ],
  ['impossibleAction', { actions: ['promote'] }],
  ['settings[0]', { settings: [{ setting: 'heartbeatMs', values: [50, -1] }] }],
  ['needsServed', { goals: [{ kind: 'kept' }] }],
  ['keptNeedsSet', {}, { workload: { ...step.experiment.workload, kind: 'kv' } }],
  ['inapplicableCheck', { goals: [{ kind: 'served' }, { kind: 'guarantee', check: 'bank' }] }],
  ['needsRepair', wayWith({ outcome: 'harmed' })],
  ['notOffered', wayWith({ actions: [{ kind: 'drill' }] })],
  ['unknownNode', wayWith({ actions: [{ kind: 'restart', node: 'n4' }] })],
  ['unknownFact', wayWith({ text: { en: '{orders}' } })],
])('an incident is refused as %s, case %#', (key, incident, experiment = {}) => {
  expect(
    JSON.stringify(
      incidentProblem({
        ...step,
        incident: { ...step.incident, ...incident },
        experiment: { ...step.experiment, ...experiment },
      }),
    ),
  ).toContain(key)
})
