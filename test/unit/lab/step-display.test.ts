import { describe, expect, test } from 'vitest'
import { evaluateChecks } from '../../../src/core/lab/checks/evaluate.ts'
import { stepEvidence } from '../../../src/core/lab/checks/evidence.ts'
import type { ExperimentStep, Lab } from '../../../src/core/lab/lab.ts'
import { hasSameGrading } from '../../../src/core/lab/revision.ts'
import { stagedAmong, stagingOf } from '../../../src/core/lab/display/staging.ts'
import { momentUs, openingOf } from '../../../src/core/lab/display/step-display.ts'
import { stepFocus } from '../../../src/core/lab/display/step-focus.ts'
import { stepGoals } from '../../../src/core/lab/display/step-goals.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { parseLab } from '../../../src/host/labs/files/lab-file.ts'
import { simulateAttempt } from '../../../src/host/labs/verification/lab-attempt.ts'
import { solutionsOf } from '../../../src/host/labs/verification/lab-solutions.ts'
import { verifyExperiments } from '../../../src/host/labs/verification/lab-verification.ts'
import { RunBuilder } from './run-builder.ts'
import { crashStep, labText, text } from './small-lab.ts'

const textIn = (format: number, ...steps: object[]): string =>
  JSON.stringify({ ...(JSON.parse(labText(...steps)) as object), format })
const labIn = (format: number, ...steps: object[]): Lab =>
  parseLab(textIn(format, ...steps), { presets: [], folder: null })
const stepIn = (format: number, change: object): ExperimentStep =>
  labIn(format, { ...crashStep, ...change }).steps[0] as ExperimentStep

const [crash] = crashStep.checks
const slow = { kind: 'measure', measure: 'latencyP50Ms', min: 900 }
const why = { kind: 'explanation', id: 'why', about: 'run', text }

describe('a step that declares its display wrongly is refused, with the step and the field', () => {
  test.each([
    [{ shows: { view: 'chart' } }, /^steps\[0\]\.shows\.view: "chart" .*cluster, summary, timeline/],
    [{ shows: { moment: 'start' } }, /^steps\[0\]\.shows\.moment: "start" is no moment/],
    [{ shows: { moment: { atMs: 1000 } } }, /^steps\[0\]\.shows\.moment\.atMs: .*1000/],
    [{ shows: { moment: { check: 1 } } }, /^steps\[0\]\.shows\.moment\.check: .*no such check/],
    [
      { checks: [slow], shows: { moment: { check: 0 } } },
      /^steps\[0\]\.shows\.moment\.check: no single event/,
    ],
    [{ shows: { timestamps: 'vector' } }, /^steps\[0\]\.shows\.timestamps: .*timeline/],
    [{ shows: { view: 'timeline', spanMs: [500, 500] } }, /^steps\[0\]\.shows\.spanMs: the period/],
    [{ shows: { figures: ['speed'] } }, /^steps\[0\]\.shows\.figures\[0\]: "speed"/],
    [{ shows: { panel: 'crash' } }, /^steps\[0\]\.shows\.panel: .*restarted/],
    [{ checks: [] }, /^steps\[0\]\.checks: the step has no goal/],
    [{ checks: [{ ...crash, guard: true }] }, /^steps\[0\]\.checks: the step has no goal/],
    [{ staging: ['delay'] }, /^steps\[0\]\.staging\[0\]: "delay" .*crash/],
    [{ advice: { retryAfterMs: 5 } }, /^steps\[0\]\.advice: advice is only for/],
    [
      { advice: { request: { operation: { f: 'read', key: 'x' }, node: 'n9' } } },
      /^steps\[0\]\.advice\.request\.node: "n9"/,
    ],
  ])('%j', (change, message) => expect(() => stepIn(9, change)).toThrow(message))

  test.each([
    [{ shows: {} }, 'shows'],
    [{ staging: ['crash'] }, 'staging'],
    [{ checks: [crash, { ...crash, guard: true }] }, 'checks[1].guard'],
  ])('%j in format 8', (change, field) =>
    expect(() => stepIn(8, change)).toThrow(`steps[0].${field}: this needs "format": 9`),
  )

  test('a question that follows no experiment', () => {
    const question = { kind: 'free-text', id: 'first', question: text, shows: { view: 'summary' } }
    expect(() => labIn(9, question, crashStep)).toThrow(/^steps\[0\]\.shows: this step asks about no run/)
  })

  test.each([
    [900, ['steps[1].shows.moment: this moment never comes in the solution’s run with seed 3']],
    [700, []],
  ])('a moment at %i ms, if the solution finishes at 800', (atMs, expected) => {
    const steps = [
      { ...crashStep, solution: { finishAtMs: 800 } },
      { ...why, shows: { moment: { atMs } } },
    ]
    const lab = labIn(9, ...steps)
    const [result] = verifyExperiments(lab, solutionsOf(textIn(9, ...steps), lab), {
      solution: 1,
      wrongAttempt: 0,
    })
    expect(result!.problems.map((problem) => formatText(problem, 'en'))).toEqual(expected)
  })
})

describe('a check of a latency', () => {
  const run = (latencyP50Ms: number) =>
    [{ passed: true }, { passed: latencyP50Ms >= 900 }].map((item) => ({
      ...item,
      sentence: { key: 'goals.value', values: {} },
    }))
  const drawn = (step: ExperimentStep, latencyP50Ms = 902) => ({
    goals: stepGoals(step, run(latencyP50Ms)).map(({ kind }) => kind),
    limits: stepFocus([step], step).figures.map(({ checks }) => checks.length),
  })

  test('is a goal with a bar in format 8', () => {
    expect(drawn(stepIn(8, { checks: [crash, slow] }))).toEqual({ goals: ['fault', 'measure'], limits: [1] })
  })

  test('has a bar in format 9 only if the step shows that figure', () => {
    expect(drawn(stepIn(9, { checks: [crash, slow] }))).toEqual({ goals: ['fault', 'measure'], limits: [] })
    expect(drawn(stepIn(9, { checks: [crash, slow], shows: { figures: ['latencyP50Ms'] } })).limits).toEqual([
      1,
    ])
  })

  test('is drawn as a guard only once it has failed, and sets no limit on a bar', () => {
    const step = stepIn(9, {
      checks: [crash, { ...slow, guard: true }],
      shows: { figures: ['latencyP50Ms'] },
    })
    expect(drawn(step)).toEqual({ goals: ['fault'], limits: [0] })
    expect(drawn(step, 5).goals).toEqual(['fault', 'measure'])
  })
})

test('declaring a display does not change how work is graded', () => {
  const declared = {
    ...crashStep,
    checks: [crash, { ...slow, guard: true }],
    shows: { view: 'summary' },
    staging: ['crash'],
  }
  expect(hasSameGrading(labIn(8, { ...crashStep, checks: [crash, slow] }), labIn(9, declared))).toBe(true)
})

test('a later step opens the run where its experiment does, but for what it declares itself', () => {
  const step = { ...crashStep, shows: { view: 'timeline', moment: { check: 0 }, timestamps: 'lamport' } }
  const { steps } = labIn(9, step, { ...why, shows: { timestamps: 'vector' } })
  expect(openingOf(steps, 1)).toMatchObject({ view: 'timeline', moment: { check: 0 }, timestamps: 'vector' })
  expect(openingOf(labIn(8, crashStep, why).steps, 1)).toBeNull()
})

test('a moment is the event that met its check, and the end lies before the run heals its faults', () => {
  const checks = [{ kind: 'fault', fault: 'crash', target: 'any' }, { kind: 'fail-over' }] as const
  const crashed = new RunBuilder().addElection(10, 'n1', 1).injectFault(100, 'f', 'crash', ['n1'])
  const timeIn = (builder: RunBuilder, moment: Parameters<typeof momentUs>[0]) =>
    momentUs(moment, stepEvidence(checks, evaluateChecks(checks, builder.run()).items), 1)
  expect(timeIn(crashed, { check: 1 })).toBeNull()
  expect(timeIn(crashed.addElection(400, 'n2', 2), { check: 1 })).toBe(400_000)
  const late = new RunBuilder().addElection(10, 'n1', 1).injectFault(100, 'f', 'crash', ['n1'])
  expect(timeIn(late.addElection(1000, 'n2', 2), { check: 1 })).toBeNull()
  expect(timeIn(crashed, 'end')).toBe(999_999)
})

test('the staging is the scheduled faults of its kinds, and not the student’s same fault', () => {
  const delay = { kind: 'delay', links: 'n1-n2', meanMs: 50, jitterMs: 0, atMs: 0, untilMs: 100 } as const
  const experiment = { ...crashStep.experiment, faults: [delay, ...crashStep.experiment.faults] }
  const step = stepIn(9, { experiment, staging: ['delay'] })
  const again = { ...step.experiment.faults[0]!, atMs: 600, untilMs: 700 }
  const { events } = simulateAttempt({ experiment: step.experiment, faults: [again], finishAtMs: null })
  expect(stagedAmong(stagingOf(step), events).map(({ kind, timeUs }) => [kind, timeUs])).toEqual([
    ['injected', 0],
    ['healed', 100_000],
  ])
})

describe('one node down for 200 ms', () => {
  const passes = (format: number, secondCrashMs: number): boolean => {
    const { checks } = stepIn(format, { checks: [{ kind: 'down', count: 1, minMs: 200 }] })
    const builder = new RunBuilder()
      .injectFault(100, 'a', 'crash', ['n1'])
      .injectFault(secondCrashMs, 'b', 'crash', ['n2'])
    return evaluateChecks(checks, builder.addElection(900, 'n3', 2).run()).passed
  }

  test('stays met after a second crash in format 9, and not in format 8', () => {
    expect([passes(9, 400), passes(8, 400)]).toEqual([true, false])
  })

  test('is not met if the second crash comes sooner', () => {
    expect(passes(9, 250)).toBe(false)
  })
})
