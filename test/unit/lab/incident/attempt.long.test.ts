import { describe, expect, test } from 'vitest'
import { forStudent } from '../../../../src/host/labs/for-student.ts'
import { isAttemptEvent } from '../../../../src/core/lab/incident/attempt-fold.ts'
import type { ScriptMove } from '../../../../src/core/model/meaning.ts'
import { isIncidentStep } from '../../../../src/core/lab/incident/incident.ts'
import { attemptOf, resultOfAttempt } from '../../../../src/core/lab/incident/recorded-attempt.ts'
import { withShuffle } from '../../../../src/core/lab/incident/shuffle.ts'
import { SimulatedAttempt, simulateWay } from '../../../../src/core/lab/incident/simulate-way.ts'
import { wayOf } from '../../../../src/core/lab/incident/ways.ts'
import { hasSameGrading } from '../../../../src/core/lab/revision.ts'
import type { InterventionAction } from '../../../../src/core/model/intervention.ts'
import type { Operation } from '../../../../src/core/model/operation.ts'
import type { OperatorAction } from '../../../../src/core/model/operator-action.ts'
import { english, incidentOf, labOf } from './incidents.ts'

const step = incidentOf('full-disk')
const repair = { kind: 'replace-copied', node: 'n2' } as const
const act = (intervention: InterventionAction): ScriptMove => ({ ...intervention, atMs: 0 })
const send = (operation: Operation, client = 'u1'): ScriptMove =>
  act({ kind: 'ask', client, operation, byUser: true })

test.each<[string, OperatorAction, string]>([
  [
    'full-disk',
    { kind: 'replace-copied', node: 'n1' },
    'No effect. The machine of n1 is destroyed, and so is its file.',
  ],
  ['full-disk', { kind: 'restart', node: 'n2' }, 'n2 started, and then stopped by itself.'],
  ['full-disk', { kind: 'restart', node: 'n9' }, 'No effect. The cluster has no node n9.'],
  ['full-disk', { kind: 'add-node' }, 'No effect. Only a leader can change the members, and there was none.'],
  ['frozen-account', { kind: 'restart', node: 'n1' }, 'No effect. The machine of n1 does not power on.'],
  ['which-backup', { kind: 'promote', node: 'n1' }, 'No effect. The view service cannot become primary.'],
  ['slow-leader', { kind: 'make-leader', node: 'n1' }, 'No effect. n1 was already the leader.'],
  ['election-storm', { kind: 'drill' }, 'No effect. The other goals must hold first.'],
])('in %s, the action %j has the result "%s"', (id, action, result) => {
  const attempt = new SimulatedAttempt(incidentOf(id))
  attempt.take(action)
  attempt.wait(4000)
  expect(attempt.fold.state.actions.map((taken) => english(taken.result))).toEqual([result])
})

describe('the recording of an attempt', () => {
  const run = simulateWay(step, [{ kind: 'add-node' }, repair])

  test('gives the state that the attempt ended in, also without its messages', () => {
    expect(attemptOf(step, { ...run, events: run.events.filter(isAttemptEvent) })).toEqual(run.state)
    expect(resultOfAttempt(attemptOf(step, run)).passed).toBe(true)
    expect(wayOf(step.incident, run.state)?.actions).toEqual([repair])
  })

  test('does not pass if it ends before the service has lasted for 4 s', () => {
    const durationSeconds = run.state.actions[1]!.atUs / 1e6 + 4
    const experiment = { ...run.experiment, durationSeconds }
    expect(attemptOf(step, { ...run, experiment }).outcome.kind).toBe('unrepaired')
  })

  test.each([
    ['a classmate’s nodes', withShuffle(step, step.incident, ['n3', 'n2', 'n1'])],
    ['a shorter partition', incidentOf('full-disk', { 'steps.0.experiment.faults.1.untilMs': 3001 })],
    ['no scheduled election', incidentOf('full-disk', { 'steps.0.experiment.deeds': [] })],
    [
      'more nodes',
      incidentOf('full-disk', {
        'steps.0.experiment.nodes': 4,
        'steps.0.experiment.config.initialVoters': 3,
      }),
    ],
    ['a longer deadline', incidentOf('full-disk', { 'steps.0.experiment.deadlineMs': 900 })],
  ])('is void with %s', (_, other) => {
    expect(attemptOf(step, simulateWay(other, [repair])).outcome.kind).toBe('void')
  })

  test.each<ScriptMove>([
    { kind: 'heal', fault: 'f4', atMs: 0 },
    { kind: 'crash', target: 'n3', atMs: 0, untilMs: null },
    act({ kind: 'traffic', ratePerSecond: 0 }),
    act({ kind: 'administer', node: 'n3', command: { kind: 'snapshot' } }),
    act({ kind: 'operate', action: { kind: 'stop', node: 'n3' } }),
  ])('is void with the move %j', (move) => {
    const attempt = new SimulatedAttempt(step)
    attempt.wait(1000)
    attempt.make(move)
    const { events } = attempt.finish()
    const { passed, items } = resultOfAttempt(attemptOf(step, { experiment: step.experiment, events }))
    expect([passed, english(items[0]!.sentence)]).toEqual([false, expect.stringContaining('At 9.0 s')])
    expect(attempt.fold.outcome?.kind).toBe('void')
  })
})

describe('the student’s own requests', () => {
  test('do not cost a pass, even one that repeats an old write', () => {
    const attempt = new SimulatedAttempt(step)
    attempt.take(repair)
    for (const element of [1, 5000]) attempt.make(send({ f: 'add', key: 's1', element }))
    attempt.wait(15_000)
    expect(attempt.fold.outcome?.kind).toBe('repaired')
  })

  test('do not count as service', () => {
    const idle = { kind: 'traffic', ratePerSecond: 0, atMs: 5000 }
    const attempt = new SimulatedAttempt(incidentOf('full-disk', { 'steps.0.experiment.deeds.1': idle }))
    attempt.take(repair)
    for (let element = 1000; element < 1050; element++) {
      attempt.make(send({ f: 'add', key: 's1', element }))
      attempt.wait(200)
    }
    expect(attempt.fold.state.goals.map(({ status }) => status)).toEqual(['open', 'met'])
  })

  test('cannot hide a loss by writing the lost orders again', () => {
    const attempt = new SimulatedAttempt(step)
    // With this timing, the student's writes precede the first read.
    attempt.wait(1)
    attempt.take({ kind: 'replace-empty', node: 'n2' })
    for (let element = 1; element <= 90; element++)
      for (const client of ['c1', `u${element}`]) attempt.make(send({ f: 'add', key: 's1', element }, client))
    attempt.wait(30_000)
    expect(english(attempt.fold.outcome!.sentence)).toContain('repeated a confirmed write')
  })
})

test('a drill can be neither helped nor repeated', () => {
  const drill = { kind: 'drill' } as const
  const { state } = simulateWay(incidentOf('dead-member'), [drill, { kind: 'restart', node: 'n1' }, drill], {
    actAtMs: 12_000,
  })
  expect(state.actions.map(({ status }) => status)).toEqual(['done', 'refused', 'refused'])
  expect(state.outcome.kind).toBe('fragile')
})

test('each student’s texts name that student’s nodes, whoever had the lab before', () => {
  const lab = labOf('full-disk')
  const orders = Array.from({ length: 40 }, (_, index) => {
    const own = forStudent(lab, `Student ${index}`)
    const { incident, experiment, text } = own.steps.find(isIncidentStep)!
    const [gone, full, behind] = incident.shuffled
    expect(experiment.faults.slice(1)).toMatchObject([{ target: behind }, { target: gone }, { target: full }])
    expect(text['zh-CN']).toContain(`${gone} 的机器`)
    expect(JSON.stringify(own.steps[1])).toContain(`${full} could no longer tell that ${behind} was behind`)
    expect(forStudent(forStudent(lab, 'Other'), `Student ${index}`)).toEqual(own)
    return incident.shuffled.join()
  })
  expect(new Set(orders).size).toBe(6)
})

test('another goal changes the grading of an incident, and another wording does not', () => {
  const isSame = (path: string, value: unknown): boolean =>
    hasSameGrading(labOf('full-disk'), labOf('full-disk', { [`steps.0.incident.goals.0.${path}`]: value }))
  expect([isSame('percent', 90), isSame('label.en', 'Open again')]).toEqual([false, true])
})
