/** A task that the editor calls working passes `check-file`, and its solution earns full points from the grader. */
import { describe, expect, test } from 'vitest'
import type { AttemptSpec } from '../../../../src/contract/guard/lab-guard.ts'
import { prng } from '../../../../src/core/base/prng.ts'
import { textbookSandbox } from '../../../../src/core/experiment/sandbox.ts'
import { defaultAction } from '../../../../src/core/fault/default-action.ts'
import { betterGoals, goalKey } from '../../../../src/core/lab/editing/goals.ts'
import {
  stepFromRun,
  withSetting,
  withMode,
  type RunStep,
} from '../../../../src/core/lab/editing/run-task.ts'
import { tasksOf } from '../../../../src/core/lab/grading/tasks.ts'
import type { ExperimentStep } from '../../../../src/core/lab/lab.ts'
import type { Fault } from '../../../../src/core/model/fault.ts'
import { nodeIdsOf } from '../../../../src/core/model/identity.ts'
import { protocolInfos } from '../../../../src/core/protocol/protocol-infos.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import { forStudent } from '../../../../src/host/labs/for-student.ts'
import { gradeSubmission } from '../../../../src/host/labs/grading/submission-grading.ts'
import { simulateAttempt } from '../../../../src/host/labs/verification/lab-attempt.ts'
import { resolveAttempt } from '../../../../src/host/labs/verification/lab-solutions.ts'
import { runOfAttempt } from '../../../../src/host/labs/verification/task-trial.ts'
import { breadth, everyNth } from '../../../soak.ts'
import { runExperiment } from '../../host/traced-run.ts'
import { submissionText, text } from '../small-lab.ts'
import { checked, trialOf } from './edited-labs.ts'
import { withGuards } from '../../../../src/core/lab/editing/editor-guards.ts'

/** A sandbox in which one to all nodes get a fault by hand. */
function randomRun(protocol: string, seed: number) {
  const random = prng(seed, protocol)
  const experiment = { ...textbookSandbox(protocol), name: 'Run', driver: 'simulated', seed } as const
  const nodes = random.shuffle(nodeIdsOf(experiment))
  const faults = nodes.slice(0, random.integer(1, nodes.length)).map((node, index): Fault => {
    const atMs = 2_000 + 100 * index + random.integer(0, 90)
    const action = defaultAction(random.pick(['crash', 'pause', 'partition'] as const), node)
    const isolating =
      action.kind === 'partition' ? { ...action, shape: 'isolate' as const, target: node } : action
    return { ...isolating, atMs, untilMs: random.pick([null, atMs + 3_000]) }
  })
  return simulateAttempt({ experiment, faults, finishAtMs: 7_000 })
}

/** Two seeds keep the test short. The editor's way to fewer seeds is the same field. */
const withSeeds = (step: RunStep): RunStep =>
  breadth(true, false) ? { ...step, seeds: [step.experiment.seed, 77] } : step

async function expectFullPoints(step: RunStep) {
  const { lab, problems } = await checked(step)
  expect(problems).toEqual([])
  const [own] = forStudent(lab, 'Ada').steps as [ExperimentStep]
  const { experiment } = runOfAttempt(
    own,
    resolveAttempt('solution', step.solution as AttemptSpec, own),
    own.experiment.seed,
  )
  const { fingerprint } = await runExperiment(experiment, { skipsBlame: true })
  const run = { id: 'run', appVersion: '0.12.0', protocolVersion: '', fingerprint, experiment, file: null }
  const submission = submissionText(lab, { format: 8, tasks: tasksOf(lab), runs: { [step.id]: run } })
  expect((await gradeSubmission('a.handin', submission, [lab])).steps).toMatchObject([
    { points: 3, pointsMax: 3 },
  ])
}

// A run of which no figure differs from doing nothing, or one only by luck, still has its fault as a goal.
describe.each(everyNth(4, protocolInfos).map(({ id }) => id))('%s', (protocol) => {
  test('two in three random runs yield a task that works, by a goal at the top of a list or by the suggested one', async () => {
    const count = breadth(4, 12)
    const working: RunStep[] = []
    for (let seed = 1; seed <= count; seed++) {
      const made = withSeeds(stepFromRun(randomRun(protocol, seed), 'task', text))
      const { goals, events } = (await trialOf(made, true)).run!
      const event = events.find(({ isMain }) => isMain)?.goal
      const first = goals[0]!.isChanged || event === undefined ? goals[0]!.goal : { ...event, label: text }
      let step = { ...made, checks: [first] } as RunStep
      let trial = await trialOf(step)
      const better = trial.works ? null : betterGoals(step.checks, trial.run!.missedGoals, trial.run!.goals)
      if (better !== null) trial = await trialOf((step = { ...step, checks: better.checks }))
      if (trial.works !== true && goals[0]!.isChanged && event !== undefined)
        trial = await trialOf((step = { ...made, checks: [{ ...event, label: text }] } as RunStep))
      if (trial.works === true) working.push(withGuards(step, trial.run!.guards))
    }
    expect(working.length).toBeGreaterThanOrEqual((2 * count) / 3)
    for (const step of working.slice(0, breadth(1, 3))) await expectFullPoints(step)
  })
})

const crashed = validExperiment({
  name: 'A secret name',
  protocol: 'raft',
  driver: 'simulated',
  nodes: 5,
  durationSeconds: 5,
  workload: { clients: 2, ratePerSecond: 20 },
  faults: ['n1', 'n2'].map((target) => ({ kind: 'crash', target, atMs: 1_500 })),
})
const scheduledRun = () => simulateAttempt({ experiment: crashed, faults: [], finishAtMs: null })

test('a task of settings works, and the bound that it proposes lies between the two runs', async () => {
  const made = withSetting(withMode(stepFromRun(scheduledRun(), 'task', text), 'settings')!, 'nodes', 3, 5)
  const { goals } = (await trialOf(made, true)).run!
  const choice = goals.find(({ goal }) => goal.kind === 'measure' && goal.measure === 'availabilityPercent')!
  expect(choice).toMatchObject({ isChanged: true, isReliable: true })
  const { min } = choice.goal as { min: number }
  expect(min).toBeGreaterThan(choice.without as number)
  expect(min).toBeLessThan(choice.own as number)
  const step: RunStep = { ...made, checks: [choice.goal] }
  expect((await trialOf(step)).works).toBe(true)
  await expectFullPoints(step)
})

test('a goal that doing nothing meets fails the trial and `check-file`, and the suggestion mends it', async () => {
  const run = simulateAttempt({
    experiment: { ...crashed, nodes: 3, faults: [] },
    faults: crashed.faults,
    finishAtMs: 4_000,
  })
  const step = withSeeds({
    ...stepFromRun(run, 'task', text),
    checks: [{ kind: 'verdict', check: 'linearizable', answer: 'ok' }],
  })
  const trial = await trialOf(step, true)
  expect(trial.works).toBe(false)
  expect(trial.rows.find(({ isWrong }) => isWrong)).toMatchObject({
    kind: 'nothing',
    passedCount: step.seeds?.length ?? 10,
  })
  expect((await checked(step)).problems).not.toEqual([])
  const { checks } = betterGoals(step.checks, trial.run!.missedGoals, trial.run!.goals)!
  expect(checks).toContainEqual(step.checks[0])
  expect((await trialOf({ ...step, checks })).works).toBe(true)
})

test('settings that buy safety with latency get safety as their first goal, and a limit on the latency', async () => {
  const experiment = validExperiment({
    name: 'Run',
    protocol: 'primary-backup',
    driver: 'simulated',
    nodes: 4,
    durationSeconds: 6,
    config: { mode: 'semi-synchronous' },
    workload: { kind: 'set', clients: 4, ratePerSecond: 12, targeting: 'any' },
    faults: [
      { kind: 'delay', links: 'all', meanMs: 10, jitterMs: 0, atMs: 0 },
      { kind: 'partition', shape: 'isolate', target: 'leader', atMs: 2_000 },
    ],
  })
  const scheduled = withMode(stepFromRun({ experiment, moveRows: [] }, 'task', text), 'settings')!
  const made = withSetting(scheduled, 'config.mode', 'asynchronous', 'semi-synchronous')
  const { goals } = (await trialOf(made, true)).run!
  const latency = goals.find(({ goal }) => goalKey(goal) === 'latencyP50Ms')!
  expect(goals[0]!.goal).toEqual({ kind: 'measure', measure: 'lostWrites', max: 0 })
  // A write waits for one round trip of 20 ms.
  expect(latency.goal).toMatchObject({ max: expect.toSatisfy((max: number) => max > 20 && max < 40) })
  const { run } = await trialOf({ ...made, checks: [latency.goal] }, true)
  expect(betterGoals([latency.goal], run!.missedGoals, run!.goals)!.checks).toEqual([
    goals[0]!.goal,
    latency.goal,
  ])
})
