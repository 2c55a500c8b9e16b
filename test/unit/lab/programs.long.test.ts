/** The programming steps of the built-in labs, on the native engine. `labs.long.test.ts` soaks them in the sandbox. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { testResult } from '../../../src/core/campaign/code-test.ts'
import type { ProgrammingStep } from '../../../src/core/lab/lab.ts'
import { seedCountOf, type SeedRange } from '../../../src/core/lab/program.ts'
import { readLab, stepOf } from '../../../src/host/labs/labs.ts'
import { wrongSource } from '../../../src/host/labs/verification/program-verification.ts'
import { breadth, everyNth, isSoak } from '../../soak.ts'
import { correctMutants } from './correct-mutants.ts'
import { programmingStages, testStage } from './programming-stages.ts'
import { mutantsOf } from './source-mutants.ts'

const read = (path: string) => readFileSync(path, 'utf8')
const stages = programmingStages()
const stage = (name: string) => stages.find((candidate) => candidate.name === name)!

async function grade(step: ProgrammingStep, source: string, seeds = step.seeds, mutant?: string) {
  return testResult(await testStage(step, source, seeds, mutant), 'en').first
}

/** The step's own seeds, and those that a teacher might give to another student. */
function rangesOf({ seeds }: ProgrammingStep): SeedRange[] {
  const firstSeeds = Array.from({ length: breadth(0, 1) }, (_, i) => 101 * (i + 1))
  return [seeds, ...firstSeeds.map((first) => [first, first + seedCountOf(seeds) - 1] as const)]
}

describe.each(everyNth(3, stages))('$name', ({ step, solution, wrongAttempts }) => {
  test('the model solution passes, and the skeleton does not', async () => {
    for (const seeds of rangesOf(step)) expect(await grade(step, solution, seeds)).toBeNull()
    expect(await grade(step, step.skeleton.source)).not.toBeNull()
  })

  test('every wrong attempt fails its known seed', async () => {
    for (const attempt of wrongAttempts) {
      const source = wrongSource(attempt, '', { file: '', source: solution })
      const failure = await grade(step, source, [attempt.seed!, attempt.seed!])
      expect.soft(failure?.check, attempt.name).toBe(attempt.feedback)
    }
  })

  test('requires service from a majority if it has faults', () => {
    expect(step.requirements.majorityServes === true).toBe(step.requirements.faults.length > 0)
  })
})

describe.each([...new Set(stages.map(({ lab }) => lab))])('the mutated solution of %s', (lab) => {
  // The last stage has the most faults, so it ends the search soonest.
  const own = stages.filter((candidate) => candidate.lab === lab).toReversed()
  const mutants = mutantsOf(own[0]!.solution)
  const correct = Object.keys(correctMutants[lab] ?? {})

  test('has wrong mutants, and every mutant that is listed as correct', () => {
    const names = mutants.map(({ name }) => name)
    expect(names).toEqual(expect.arrayContaining(correct))
    expect(names.length).toBeGreaterThan(correct.length)
  })

  const wrong = mutants.filter(({ name }) => !correct.includes(name))
  test.each(wrong.filter((_, index) => index % breadth(12, 1) === breadth(1, 0)))(
    'loses points with $name',
    async ({ source }) => {
      for (const { step } of own) if ((await grade(step, source)) !== null) return
      expect.fail('It passes every stage: strengthen the lab, or give the reason why it is correct.')
    },
  )

  test.runIf(isSoak).each(mutants.filter(({ name }) => correct.includes(name)))(
    'passes the last stage with $name',
    async ({ source }) => expect(await grade(own[0]!.step, source)).toBeNull(),
  )
})

// ABD has one condition for the quorums of both phases of both operations, which the rules weaken only together.
test.each(['read', 'write'].flatMap((f) => ['Have', 'Stored'].map((type) => [f, type])))(
  'ABD loses points if a %s awaits one %s too few',
  async (f, type) => {
    const { step, solution } = stage('write-abd/quorums')
    const isPhase = `operation.request.f === '${f}' && message.type === '${type}'`
    expect(
      await grade(step, solution.replace('ctx.nodes.length / 2', `($& - Number(${isPhase}))`)),
    ).not.toBeNull()
  },
)

describe('a Raft that answers retries wrongly', () => {
  const { step, solution, wrongAttempts } = stage('write-raft/crashes')
  const alwaysTrue = wrongSource(wrongAttempts.at(-1)!, '', { file: '', source: solution })

  test.each([
    ['false', alwaysTrue.replace("'cas' ? true : stored", "'cas' ? false : stored")],
    [
      'a second execution',
      alwaysTrue.replace("'cas' ? true : stored", "'cas' ? execute(state, request) : stored"),
    ],
  ])('with %s fails when responses are lost', async (_name, source) => {
    expect(await grade(step, source, [1, 1])).toMatchObject({ strategy: 'lost-responses' })
  })

  test('is not tested for that in the released revision of the lab', async () => {
    const released = readLab('resources/lab-revisions/79d9bcb0/labs/write-raft/lab.json')
    expect(await grade(stepOf(released, 'crashes', ['programming']), alwaysTrue, [1, 1])).toBeNull()
  })
})

describe('the first stage of Raft', () => {
  const { step, solution } = stage('write-raft/replicate')

  test('does not blame the heartbeats if the leader itself starts an election', async () => {
    const source = solution.replace("name !== 'election' || state.role === 'leader'", "name !== 'election'")
    expect((await grade(step, source))?.message).toMatch(
      /^n\d started an election .* although it was the leader/,
    )
  })

  test('fails a leader without heartbeats, which the released revision of the lab passes', async () => {
    const source = solution.replace("ctx.setTimer('heartbeat', 40)", '')
    const failure = await grade(step, source)
    expect(failure).toMatchObject({ check: 'raft-rules', strategy: 'idle' })
    expect(failure?.message).toMatch(/^n\d started an election .* must keep sending heartbeats/)
    expect(await grade(step, solution)).toBeNull()
    const released = readLab('resources/lab-revisions/14b05486/labs/write-raft/lab.json')
    expect(await grade(stepOf(released, 'replicate', ['programming']), source)).toBeNull()
  })

  test('tells the untouched skeleton where to begin', async () => {
    expect((await grade(step, step.skeleton.source))?.message).toMatch(
      /^No fault was injected, yet no node became the leader .* Begin with the election/,
    )
  })
})

test.each(['write-raft/partitions', 'write-abd/quorums'])('%s needs no persistence', async (name) => {
  const { step, solution } = stage(name)
  const source = solution.replaceAll('ctx.persist(', 'void (')
  expect(await grade(step, source, breadth([1, 1], step.seeds))).toBeNull()
})

describe('a Raft with other messages, empty heartbeats and no no-op', () => {
  const original = read('test/inputs/real-bugs/raft.ts')
  const source = original.replace(
    'view: (s) => ({',
    `$& votedFor: s.votedFor, lastLogIndex: last(s), lastLogTerm: s.log.at(-1)!.term,
    commitIndex: s.commit, commitTerm: at(s, s.commit)?.term ?? 0,`,
  )
  const { step: partitions } = stage('write-raft/partitions')

  test.each(breadth(['crashes'], ['replicate', 'partitions', 'crashes']))(
    'passes the stage %s',
    async (id) => {
      const { step } = stage(`write-raft/${id}`)
      // These seeds have each kind of schedule.
      for (const seeds of isSoak ? rangesOf(step) : [[1, 4] as const, [9, 9] as const])
        expect(await grade(step, source, seeds)).toBeNull()
    },
  )

  test('is told which field its view lacks', async () => {
    expect((await grade(partitions, original))?.message).toMatch(/has no valid votedFor/)
  })

  test.each([
    ['counts-duplicate-votes', 10],
    ['counts-old-votes', 4],
    ['step-down-clears-vote', 1],
    ['longer-log-wins', 2],
    ['commits-old-term', 1],
    ['commits-past-new-entries', 2],
    ['heartbeat-skips-check', 1],
    ['always-truncates', 1],
    ['accepts-old-replies', 3],
    ['match-is-log-length', 1],
    ['replies-by-index', 14],
  ])('with the bug %s fails seed %i', async (mutant, seed) => {
    const failure = await grade(partitions, source, [seed, seed], mutant)
    expect(['raft-rules', 'agree', 'linearizable', 'liveness']).toContain(failure?.check)
  })
})
