/** Up to 0.9.0, the observation of r-plus-w asked for the first hinted replica that a write counted, but its key was the first that was sent. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { factsOf } from '../../../src/core/lab/run/facts.ts'
import { forStudent } from '../../../src/host/labs/for-student.ts'
import type { Lab } from '../../../src/core/lab/lab.ts'
import {
  answerOf,
  expectedFigures,
  figureKey,
  observedQuantities,
} from '../../../src/core/lab/checks/observation.ts'
import { findRevision } from '../../../src/core/lab/revision.ts'
import type { DynamoNote } from '../../../src/core/protocol/dynamo/messages.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { earlierRevisions } from '../../../src/host/labs/files/lab-revisions.ts'
import { gradeSubmission } from '../../../src/host/labs/grading/submission-grading.ts'
import { readLab, stepOf } from '../../../src/host/labs/labs.ts'
import { simulateAttempt } from '../../../src/host/labs/verification/lab-attempt.ts'
import { solutionsOf } from '../../../src/host/labs/verification/lab-solutions.ts'
import { measureRun } from '../../../src/host/recording/remeasure.ts'
import { temporaryFolder } from '../../../src/platform/node/folders.ts'
import { breadth } from '../../soak.ts'
import { submissionText } from './small-lab.ts'

const current = readLab('resources/labs/r-plus-w/lab.json')
const solution = solutionsOf(readFileSync('resources/labs/r-plus-w/lab.json', 'utf8'), current).get(
  'stand-ins',
)!.solution!
const observationOf = ({ steps }: Lab) => steps.find((step) => step.kind === 'observation')!

function runOf(lab: Lab, student: string) {
  const step = stepOf(forStudent(lab, student), observationOf(lab).about, ['experiment'])
  // In the current lab, the student makes the cut.
  const byHand = lab === current ? solution : { faults: [], finishAtMs: null }
  const { experiment, events, moveRows } = simulateAttempt({ ...byHand, experiment: step.experiment })
  return { experiment, events, moveRows, verdicts: [], measures: measureRun(experiment, events) }
}

/** In seconds: the first hint, the one for the first quorum with a node outside its preference list, and the last handoff. */
function hintsIn(events: readonly TraceEvent[]): { sent: number; counted: number; handedOff: number } {
  const notes = <K extends DynamoNote['kind']>(kind: K) =>
    events.flatMap((event) =>
      event.kind === 'noted' && event.note.kind === kind
        ? [{ ...event, note: event.note as Extract<DynamoNote, { kind: K }> }]
        : [],
    )
  const replicas = new Map(notes('began').map(({ note }) => [note.key, note.list]))
  const quorum = notes('stored').find(({ note }) =>
    note.by.some((node) => !replicas.get(note.key)!.includes(node)),
  )!
  // A later write of the key may send its hints before this one has its quorum.
  const began = notes('began').find(({ node, note }) => node === quorum.node && note.id === quorum.note.id)!
  const counted = notes('hinted').find(
    ({ seq, node, note }) =>
      seq > began.seq &&
      node === quorum.node &&
      note.key === quorum.note.key &&
      quorum.note.by.includes(note.at),
  )!
  const [sent, handedOff] = [notes('hinted')[0]!, notes('handedOff').at(-1)!]
  return { sent: sent.timeUs / 1e6, counted: counted.timeUs / 1e6, handedOff: handedOff.timeUs / 1e6 }
}

const students = Array.from({ length: breadth(6, 200) }, (_, index) => `student-${index}`)

const emptyData = temporaryFolder()
const labs = [current, ...earlierRevisions(emptyData.path)]
emptyData.remove()
const released = findRevision(labs, current.id, 'ad745586')!

test('the current key is the first hinted replica that stays on its side of the cut', () => {
  const step = observationOf(current)
  const isInMinority = (node: unknown): boolean => node === 'n1' || node === 'n2'
  for (const student of students) {
    const run = runOf(current, student)
    const first = run.events.find(
      (event) =>
        event.kind === 'noted' &&
        event.note.kind === 'hinted' &&
        isInMinority(event.node) === isInMinority((event.note as DynamoNote & { kind: 'hinted' }).at),
    )!
    expect(expectedFigures(step, factsOf(run, observedQuantities(step))), student).toEqual([
      first.timeUs / 1e6,
    ])
  }
})

test('after a first cut that was wrong, the key lies in the partition that met the goals', () => {
  const step = stepOf(current, 'stand-ins', ['experiment'])
  const wrong = {
    kind: 'partition',
    shape: 'isolate',
    target: 'n1',
    clients: 'home',
    atMs: 200,
    untilMs: 1200,
  } as const
  const { experiment, events, moveRows } = simulateAttempt({
    ...solution,
    experiment: step.experiment,
    faults: [wrong, ...solution.faults],
  })
  const run = { experiment, events, moveRows, verdicts: [], measures: measureRun(experiment, events) }
  const observation = observationOf(current)
  const [seconds] = expectedFigures(observation, factsOf(run, observedQuantities(observation), step))!
  expect(hintsIn(events).sent).toBeLessThan(1.2)
  expect(seconds).toBeGreaterThan(2)
})

test('the corrected key of release 0.9.0 is the hinted replica of the first quorum with a substitute', () => {
  const step = { ...observationOf(released), figures: observationOf(released).correctedFigures! }
  const hints = students.map((student) => {
    const run = runOf(released, student)
    const found = hintsIn(run.events)
    expect(expectedFigures(step, factsOf(run, observedQuantities(step)))![0], student).toBe(found.counted)
    return found
  })
  expect(hints.some(({ sent, counted }) => sent < counted)).toBe(true)
})

test('work for release 0.9.0 earns its points under either key, and not with another event', async () => {
  const step = observationOf(released)
  const isMisled = ({ sent, counted }: ReturnType<typeof hintsIn>): boolean => sent < counted
  const student = students.find((name) => isMisled(hintsIn(runOf(released, name).events)))!
  const { experiment, events } = runOf(released, student)
  const { sent, counted, handedOff } = hintsIn(events)
  const run = {
    id: 'run',
    appVersion: '0.9.0',
    protocolVersion: '9',
    fingerprint: '0',
    experiment,
    file: null,
  }

  /** The attempts are those that the release counted, for which only `sent` was right. */
  async function pointsFor(...times: number[]): Promise<number> {
    const [first, last] = [times[0]!, times.at(-1)!].map((time) => answerOf([time, handedOff]))
    const tries = { count: times.length, passedAt: times.indexOf(sent) + 1 || null }
    const attempts = {
      [step.id]: tries,
      [figureKey(step, 0)]: tries,
      [figureKey(step, 1)]: { count: 1, passedAt: 1 },
    }
    const work = { student, runs: { [step.about]: run }, answers: { [step.id]: { first, last } }, attempts }
    const { steps } = await gradeSubmission('file', submissionText(released, work), labs)
    return steps.find((graded) => graded.step === step.id)!.points
  }

  // Each of the two figures has one point.
  expect(await pointsFor(sent)).toBe(2)
  expect(await pointsFor(counted)).toBe(2)
  expect(await pointsFor(counted, sent)).toBe(2)
  expect(await pointsFor(counted, 0.001)).toBe(2)
  expect(await pointsFor(0.001)).toBe(1)
})
