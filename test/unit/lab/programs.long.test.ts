/** The programming steps of the built-in labs, on the native engine. `labs.long.test.ts` soaks them in the sandbox. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import type { ProgrammingStepSpec } from '../../../src/contract/guard/lab-guard.ts'
import { checkSeed } from '../../../src/core/campaign/code-seed.ts'
import { testResult, testSeeds } from '../../../src/core/campaign/code-test.ts'
import type { ProgrammingStep } from '../../../src/core/lab/lab.ts'
import { generatorOf, seedCountOf, withRequirements, type SeedRange } from '../../../src/core/lab/program.ts'
import { readLabs } from '../../../src/host/labs/labs.ts'
import { wrongSource } from '../../../src/host/labs/program-verification.ts'
import { breadth, isSoak } from '../../soak.ts'
import { enginesOf, loadProtocolCode } from '../code/sources.ts'

const read = (path: string) => readFileSync(path, 'utf8')
const stages = readLabs((problem) => expect.fail(problem)).flatMap(({ id, steps }) =>
  steps.flatMap((step, index) => {
    if (step.kind !== 'programming') return []
    const file = JSON.parse(read(`resources/labs/${id}/lab.json`)) as {
      steps: Required<ProgrammingStepSpec>[]
    }
    const { solution, wrongAttempts } = file.steps[index]!
    return {
      name: `${id}/${step.id}`,
      step,
      solution: read(`resources/labs/${id}/${solution}`),
      wrongAttempts,
    }
  }),
)
const stage = (name: string) => stages.find((candidate) => candidate.name === name)!

async function grade(step: ProgrammingStep, source: string, seeds = step.seeds, mutant?: string) {
  const code = withRequirements(await loadProtocolCode(source), step.requirements)
  const engines = enginesOf(code, 'native')
  // As many short runs as grading makes.
  const options = { seeds, mutant, generator: generatorOf(step), engine: 'sandbox' } as const
  return testResult(await testSeeds(code, options, (schedule) => checkSeed(schedule, engines, 'never')), 'en')
    .first
}

/** The step's own seeds, and those that a teacher might give to another student. */
function rangesOf({ seeds }: ProgrammingStep): SeedRange[] {
  const firstSeeds = Array.from({ length: breadth(0, 1) }, (_, i) => 101 * (i + 1))
  return [seeds, ...firstSeeds.map((first) => [first, first + seedCountOf(seeds) - 1] as const)]
}

describe.each(stages)('$name', ({ step, solution, wrongAttempts }) => {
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

describe('a mechanically mutated solution loses points', () => {
  const half = 'ctx.nodes.length / 2'
  /** One mutant for each occurrence of a text. */
  const mutantsOf = (name: string, text: string, replacement: string) =>
    stage(name)
      .solution.split(text)
      .slice(1)
      .map((_, index) => {
        let count = 0
        const source = stage(name).solution.replaceAll(text, () => (count++ === index ? replacement : text))
        return { name, change: `${replacement} (occurrence ${index + 1})`, source }
      })
  // ABD has one test for the quorums of both phases of both operations, so each is also weakened by itself.
  const phases = ['read', 'write'].flatMap((f) =>
    ['Have', 'Stored'].map((type) => `operation.request.f === '${f}' && message.type === '${type}'`),
  )
  const groups = [
    ...['true', ...phases].map((phase) =>
      mutantsOf('write-abd/quorums', half, `(${half} - Number(${phase}))`),
    ),
    mutantsOf('write-raft/partitions', half, `(${half} - 1)`),
    mutantsOf(
      'write-raft/partitions',
      'if (log[index]!.term === term) commitUpTo(ctx, state, index)',
      'commitUpTo(ctx, state, log.length - 1)',
    ),
    mutantsOf('broadcast-order/fifo', 'state.waiting.find(isReady);', 'state.waiting[0];'),
    mutantsOf('broadcast-order/causal', 'after[node]! <= clock[node]!', 'true'),
  ]

  test('and every mutation applies', () => {
    expect(groups.filter(({ length }) => length === 0)).toEqual([])
  })

  test.each(groups.flat())('$name with $change', async ({ name, source }) => {
    expect(await grade(stage(name).step, source)).not.toBeNull()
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

  test.each(['replicate', 'partitions', 'crashes'])('passes the stage %s', async (id) => {
    const { step } = stage(`write-raft/${id}`)
    // These seeds have each kind of schedule.
    for (const seeds of isSoak ? rangesOf(step) : [[1, 4] as const, [9, 9] as const])
      expect(await grade(step, source, seeds)).toBeNull()
  })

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
