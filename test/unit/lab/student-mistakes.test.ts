import { describe, expect, test } from 'vitest'
import { ChecksSoFar } from '../../../src/core/lab/checks/checks-so-far.ts'
import { crashesOf } from '../../../src/core/lab/run/crashes.ts'
import { evaluateChecks } from '../../../src/core/lab/checks/evaluate.ts'
import { evidenceText, stepEvidence } from '../../../src/core/lab/checks/evidence.ts'
import type { ExperimentStep, LabCheck } from '../../../src/core/lab/lab.ts'
import { stepGoals, type StepGoal } from '../../../src/core/lab/display/step-goals.ts'
import type { Operation } from '../../../src/core/model/operation.ts'
import { eventHeading } from '../../../src/core/narrative/heading.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { stepView, type StepView } from '../../../src/core/report/lab/step-view.ts'
import type { ChartFault } from '../../../src/core/report/result/chart-faults.ts'
import { faultRows } from '../../../src/core/report/result/fault-rows.ts'
import { element, markupText } from '../../../src/core/report/result/markup.ts'
import { textFor, type CatalogueText } from '../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { liveStepView } from '../../../src/host/labs/live-run-watch.ts'
import { RunBuilder } from './run-builder.ts'
import { crashStep, labOf } from './small-lab.ts'

const base = labOf(crashStep).steps[0] as ExperimentStep
const stepWith = (checks: LabCheck[], change: object = {}): ExperimentStep => ({
  ...base,
  checks,
  experiment: { ...base.experiment, protocol: 'raft', faults: [], ...change },
})
const cutStep = stepWith([
  { kind: 'fault', fault: 'partition', target: 'leader' },
  { kind: 'majority-served' },
])
const focus = { isAboutData: true, isAboutService: true, figures: [] }

/** n1 leads, and the follower n3 is cut off from 100 to 400 ms. */
function wrongCut(): RunBuilder {
  return new RunBuilder()
    .addElection(10, 'n1', 1)
    .injectFault(100, 'wrong', 'partition', [], [['n3'], ['n1', 'n2']])
    .addServedOperation(300, 305, 'n1')
    .healFault(400, 'wrong', 'partition', {})
}

/** The leader is cut off from 500 ms on. */
function withCut(builder: RunBuilder): RunBuilder {
  return builder
    .injectFault(500, 'cut', 'partition', [], [['n1'], ['n2', 'n3']])
    .addServedOperation(700, 705, 'n2')
    .addElection(800, 'n2', 2)
}

function goalsSoFar(step: ExperimentStep, builder: RunBuilder): StepGoal[] {
  return stepGoals(
    step,
    new ChecksSoFar(step).items(builder.run(), () => builder.events),
  )
}

describe('a step that accepted the second of two cuts', () => {
  const bar = { ids: [], label: '', kind: 'partition', remark: null }
  const wrongBar: ChartFault = { ...bar, id: 'wrong', fromUs: 100_000, untilUs: 400_000, state: 'blamed' }
  const cutBar: ChartFault = { ...bar, id: 'cut', fromUs: 500_000, untilUs: 705_000, state: 'unblamed' }
  function narrowed(faults: ChartFault[], step = cutStep): ReturnType<StepView['narrowed']> {
    const evidence = stepEvidence(step.checks, evaluateChecks(step.checks, withCut(wrongCut()).run()).items)
    const page = { faults, periods: [], verdicts: [], result: { data: { state: 'safe' } } }
    return stepView(step, focus, evidence).narrowed(page as never)
  }

  test('marks that cut, and leaves out the answers that may explain the other', () => {
    const { page, questions } = narrowed([wrongBar, cutBar])
    expect(page.faults.map(({ state }) => state)).toEqual(['unblamed', 'blamed'])
    expect(questions).toEqual(['data'])
  })

  test('names each cut by itself, and so calls neither harmless', () => {
    const named = [wrongBar, cutBar].map((fault) => ({ ...fault, label: 'Cut' }))
    const frame = { left: 0, right: 800, x: (us: number) => us / 1000, shows: () => true, title: () => '' }
    const text = (key: string, values: CatalogueText['values']): string =>
      formatText(textFor(key, values), 'en')
    const namesOf = (faults: readonly ChartFault[]): string[] => {
      const drawn = faultRows(faults, { ...frame, text } as never, 0).draw({ top: 0 } as never)
      const texts = markupText(element('g', {}, drawn)).matchAll(/<text[^>]*class="(\w+)[^>]*>([^<]*)/g)
      return [...texts].map(([, weight, name]) => `${weight}: ${name}`)
    }
    expect(namesOf(narrowed(named).page.faults)).toEqual(['soft: Cut', 'strong: Cut'])
    expect(namesOf(named)).toEqual(['strong: Cut ×2, 1 of which caused harm'])
  })

  test('keeps the blame and the answers if the other cut is the lab’s own', () => {
    const step = stepWith([...cutStep.checks], { faults: [{ kind: 'partition', atMs: 100, untilMs: 400 }] })
    const { page, questions } = narrowed([wrongBar, cutBar], step)
    expect([page.faults, questions]).toEqual([
      [wrongBar, cutBar],
      ['data', 'service', 'why'],
    ])
  })

  test('keeps the answers if the other fault was active at the same time', () => {
    expect(narrowed([{ ...wrongBar, untilUs: 600_000 }, cutBar]).questions).toHaveLength(3)
  })
})

describe('a goal about the fault', () => {
  test('stays open after a cut of the wrong node, which the first goal names', () => {
    const goals = goalsSoFar(cutStep, wrongCut())
    expect(goals.map(({ state }) => state)).toEqual(['open', 'open'])
    expect(formatText(goals[0]!.detail!, 'en')).toContain('hit n3, but n1 was the leader')
    expect(goals[1]!.detail).toBeNull()
  })

  test('is not shown as met at the end of that run, although its check passes', () => {
    const { items } = evaluateChecks(cutStep.checks, wrongCut().run())
    expect(items.map(({ passed }) => passed)).toEqual([false, true])
    expect(stepGoals(cutStep, items).map(({ state }) => state)).toEqual(['failed', 'open'])
  })

  test('is met once the right node is cut off', () => {
    expect(goalsSoFar(cutStep, withCut(wrongCut())).map(({ state }) => state)).toEqual(['met', 'met'])
  })
})

test('a goal of ten stale reads shows their count so far', () => {
  const builder = new RunBuilder().injectFault(5, 'cut', 'partition', [], [['n1'], ['n2', 'n3']])
  const read: Operation = { f: 'read', key: 'x' }
  for (const [op, operation] of [{ f: 'write', key: 'x', value: 1 } as const, read, read].entries()) {
    const id = { client: 'c1', process: 0, op }
    builder.addEvent(200 + 10 * op, { kind: 'invoked', ...id, operation })
    builder.addEvent(201 + 10 * op, { kind: 'completed', ...id, outcome: 'ok', value: null, reason: null })
  }
  const step = stepWith([{ kind: 'measure', measure: 'staleReads', during: 'partition', min: 10 }])
  const [goal] = goalsSoFar(step, builder)
  expect([goal!.state, formatText(goal!.detail!, 'en')]).toEqual([
    'open',
    'Stale reads during the fault: 2 in your run.',
  ])
})

describe('a node that the end of the run restarted', () => {
  const { experiment, events } = new RunBuilder()
    .addEvent(100, { kind: 'crashed', node: 'n1' } as TraceEvent)
    .addEvent(1000, { kind: 'started', node: 'n1', incarnation: 2 })
    .run()

  test('still counts as crashed, but not as restarted', () => {
    const step = stepWith([{ kind: 'restarted', target: 'n1', tables: [] }])
    const crashes = crashesOf(experiment, events).map((crash) => ({ ...crash, memory: null }))
    expect(liveStepView(step, experiment, crashes).tasks).toEqual([{ node: 'n1', isRestarted: false }])
  })

  test.each([
    [1_000_000, 'The end of the run restarts n1'],
    [1_000_001, 'n1 restarts with only what is on its disk'],
  ])('has, if the workload ends at %i µs, the heading “%s”', (workUntilUs, expected) => {
    const playhead = {
      info: protocolInfoOf(experiment),
      config: {},
      nowUs: 1_000_000,
      nodes: [],
      workUntilUs,
    }
    expect(formatText(eventHeading([...events][1]!, playhead), 'en')).toContain(expected)
  })
})

test('a step’s scripted move is left out of the events, and the student’s same move is not', () => {
  const deed = { kind: 'fire', node: 'n1', timer: 'election' } as const
  const { events } = new RunBuilder()
    .addEvent(100, { kind: 'intervened', deed })
    .addEvent(352, { kind: 'intervened', deed })
    .addEvent(900, { kind: 'intervened', deed })
  const view = stepView(stepWith([], { deeds: [{ ...deed, atMs: 350 }] }), focus)
  expect(view.unscripted(events).map(({ timeUs }) => timeUs)).toEqual([100_000, 900_000])
})

test.each([
  ['u1', 'Your request “read x” returned null.'],
  ['c1', undefined],
])('an answer to %s during the fault is quoted as %j', (client, expected) => {
  const run = new RunBuilder()
    .injectFault(100, 'f', 'crash', ['n2'])
    .addServedOperation(200, 205, 'n3', client)
  const { evidence } = evaluateChecks([{ kind: 'served-after-fault' }], run.addElection(300, 'n3', 1).run())
    .items[0]!
  const answer = evidence?.kind === 'moment' ? evidence.answer : undefined
  expect(answer && formatText(answer, 'en')).toBe(expected)
})

test.each([
  ['d2', undefined],
  ['d1', 'Your request “propose d1 "B"” returned "A".'],
])('after an answer for %s, the student’s answer for d1 is quoted as %j', (firstKey, expected) => {
  const builder = new RunBuilder().injectFault(100, 'f', 'crash', ['n2'])
  for (const [op, key] of [firstKey, 'd1'].entries()) {
    const id = { client: `u${op + 1}`, process: op, op }
    const value = key === 'd1' ? 'A' : 'B'
    const message = { type: 'Response', seq: op, reply: { kind: 'done', value } }
    builder
      .addEvent(200 + 10 * op, { kind: 'invoked', ...id, operation: { f: 'propose', key, value: 'B' } })
      .addEvent(205 + 10 * op, { kind: 'sent', id: op, from: 'n3', to: id.client, message })
      .addEvent(205 + 10 * op, { kind: 'completed', ...id, outcome: 'ok', value, reason: null })
  }
  const [item] = evaluateChecks(
    [{ kind: 'served-after-fault' }],
    builder.addElection(300, 'n3', 1).run(),
  ).items
  const answer = evidenceText(item!.evidence)
  expect([item!.sentence.values['count'], answer ? formatText(answer, 'en') : undefined]).toEqual([
    2,
    expected,
  ])
})
