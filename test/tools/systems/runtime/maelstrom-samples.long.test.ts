import { spawnSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { checkRun } from '../../../../src/core/experiment/run-checker.ts'
import { formatText } from '../../../../src/core/text/format.ts'
import type { MaelstromWorkload } from '../../../../src/core/model/external/maelstrom-settings.ts'
import { isStaleReadNote } from '../../../../src/core/model/external/process-note.ts'
import { maelstromFigures } from '../../../../src/core/report/maelstrom-figures.ts'
import { historyOf } from '../../../../src/core/trace/history.ts'
import { scaledTimeout } from '../../../patience.ts'
import { sample, runMaelstromTrial } from './maelstrom-trial.ts'
import { isSoak } from '../../../soak.ts'

const hasPython = spawnSync('python3', ['--version']).status === 0
/** The partition lasts until the quiet period, so the replicas diverge however slowly the machine runs. */
const partition = { kind: 'partition', shape: 'isolate', target: 'n1', atMs: 0, untilMs: null }
const replicated = { faults: [partition], recoveryTime: scaledTimeout(3_000) / 1000 }

interface Case {
  readonly workload: MaelstromWorkload
  readonly programs: readonly string[]
  readonly check: string
  readonly explanation: RegExp
  /** The only kind of operation that the bug affects, which every counterexample must contain. */
  readonly culprit?: string
  readonly operations?: number
  readonly faults?: object[]
  readonly recoveryTime?: number
}

const cases: readonly Case[] = [
  {
    workload: 'echo',
    programs: ['js/echo.mjs', 'python/echo.py'],
    check: 'echo',
    explanation: /sent "Please echo (1\d)\d" and received "Please echo \1"/,
  },
  {
    workload: 'unique-ids',
    programs: ['js/unique-ids.mjs'],
    check: 'unique-ids',
    explanation: /\b[12]\d\d\b.*\bc\d/,
    operations: 1_000,
  },
  {
    workload: 'broadcast',
    programs: ['js/broadcast.mjs', 'python/broadcast.py'],
    check: 'converged',
    explanation: /^The replicas did not converge: n\d lacks/,
    operations: 60,
    ...replicated,
  },
  {
    workload: 'g-set',
    programs: ['js/g-set.mjs'],
    check: 'set',
    explanation: /^Lost write: the addition of \d+/,
    ...replicated,
  },
  {
    workload: 'g-counter',
    programs: ['js/g-counter.mjs', 'python/g_counter.py'],
    check: 'counter',
    explanation: /^Lost write: .* is missing/,
  },
  {
    workload: 'pn-counter',
    programs: ['js/pn-counter.mjs'],
    check: 'counter',
    explanation: /above the possible range .*: a decrement is missing/,
    operations: 1_000,
    ...replicated,
  },
  {
    workload: 'lin-kv',
    programs: ['js/lin-kv.mjs'],
    check: 'linearizable',
    // The interleaving decides whether the first wrong read fits a named anomaly.
    explanation: /^(Stale read|Lost write|No order of these \d+ operations)|\bread\b/,
    culprit: 'read',
  },
  {
    workload: 'kafka',
    programs: ['js/kafka.mjs'],
    check: 'log',
    explanation: /acknowledged to c\d at offset \d+ but never polled/,
  },
  {
    workload: 'txn-list-append',
    programs: ['js/txn.mjs'],
    check: 'strict-serializable',
    explanation: /G-single|G-nonadjacent|G2-item/,
  },
  {
    workload: 'txn-rw-register',
    programs: ['js/txn.mjs'],
    check: 'strict-serializable',
    explanation: /G-single|G-nonadjacent|G2-item|cyclic|order/,
  },
]

/** On an overloaded machine, a correct program may also be left undecided. */
function expectPassed({ answers, record }: Awaited<ReturnType<typeof runMaelstromTrial>>): void {
  const allowed = record.measures.processorWaitMs === undefined ? ['ok'] : ['ok', 'unknown']
  expect(Object.entries(answers).filter(([, answer]) => !allowed.includes(answer))).toEqual([])
}

const trials = cases.flatMap(({ programs, ...testCase }) =>
  programs.map((program) => ({ ...testCase, program })),
)

describe.concurrent.each(trials)(
  '$workload with $program',
  ({ workload, program, check, explanation, culprit, recoveryTime = 0, ...change }) => {
    const skip = program.endsWith('.py') && !hasPython

    test('the correct program passes, and its bug is explained', { skip }, async () => {
      const [correct, buggy] = await Promise.all([
        runMaelstromTrial({ workload, recoveryTime }, sample(program), change),
        runMaelstromTrial({ workload, recoveryTime }, sample(program, '--bug'), change),
      ])
      expectPassed(correct)
      expect(buggy.answers[check]).not.toBe('ok')
      // The bug does not depend on timing, so check its trace without the `starved` events that machine load causes.
      const withoutStarvation = buggy.events.filter(({ kind }) => kind !== 'starved')
      const { verdicts } = checkRun(buggy.record.experiment, withoutStarvation)
      const { answer, sentence, witness } = verdicts.find((verdict) => verdict.check === check)!
      expect(answer).toBe('illegal')
      expect(formatText(sentence, 'en')).toMatch(explanation)
      expect(witness.events).not.toEqual([])
      if (culprit === undefined) return
      const cited = historyOf(buggy.events).filter(({ index }) => witness.operations.includes(index))
      expect(cited.map(({ operation }) => operation.f)).toContain(culprit)
    })
  },
)

test.runIf(isSoak)(
  'one committed offset for all logs skips messages, although every poll is right',
  async () => {
    const { answers, record } = await runMaelstromTrial(
      { workload: 'kafka' },
      sample('js/kafka.mjs', '--commit-bug'),
      {
        operations: 1_200,
      },
    )
    expect(answers).toEqual({ log: 'ok', 'committed-offsets': 'illegal', 'ok-fraction': 'ok' })
    expect(formatText(record.verdicts[1]!.sentence, 'en')).toMatch(
      /is committed up to offset \d+, but no client had/,
    )
  },
)

test.runIf(isSoak)('stale read-only transactions are serializable, but not strictly', async () => {
  const consistencyModels = ['read-committed', 'serializable', 'strict-serializable']
  const { answers } = await runMaelstromTrial(
    { workload: 'txn-list-append', consistencyModels },
    sample('js/txn.mjs', '--bug'),
  )
  expect(answers).toEqual({
    'read-committed': 'ok',
    serializable: 'ok',
    'strict-serializable': 'illegal',
    'ok-fraction': 'ok',
  })
})

test.runIf(isSoak)('stale seq-kv reads are noted and counted, but fail no check', async () => {
  const { answers, events, record } = await runMaelstromTrial(
    { workload: 'g-counter' },
    sample('js/g-counter.mjs'),
  )
  const staleReadNotes = events.flatMap((event) =>
    event.kind === 'noted' && isStaleReadNote(event.note) ? event.note : [],
  )
  expect(answers['counter']).toBe('ok')
  expect(staleReadNotes.length).toBeGreaterThan(0)
  for (const { value, latest } of staleReadNotes)
    expect(value === 'absent' ? -1 : Number(value)).toBeLessThan(Number(latest))
  expect(maelstromFigures(record)?.staleSeqKvReads).toBe(staleReadNotes.length)
})

test.runIf(isSoak)(
  'a proxy for lin-kv sends two server messages per operation, each after the latency',
  async () => {
    const { record } = await runMaelstromTrial({ workload: 'lin-kv', latency: 5 }, sample('js/lin-kv.mjs'), {
      operations: 30,
    })
    const { messages, messagesPerOperation } = maelstromFigures(record)!
    expect(messagesPerOperation?.servers).toBe(2)
    // A request and a reply for each operation, and for the `init` of each of three nodes.
    expect(messages.clients).toBe(messages.servers + 6)
    expect(record.measures.latencyMs!.p50).toBeGreaterThanOrEqual(10)
  },
)

test.runIf(isSoak && process.platform !== 'win32')(
  'broadcast survives loss, duplication, a one-way partition, a pause, and a held and a dropped message',
  async () => {
    const always = { atMs: 0, untilMs: null }
    const faults = [
      { kind: 'loss', links: 'all', probability: 0.3, ...always },
      { kind: 'duplicate', links: 'all', probability: 0.5, ...always },
      { kind: 'partition', shape: 'one-way', target: 'n1', ...always },
      { kind: 'pause', target: 'n2', atMs: 20, untilMs: 60 },
    ]
    const interventions = ['drop', 'hold'].map((kind, skip) => ({
      kind: 'intercept',
      next: { type: 'broadcast', skip },
      how: { kind },
      atMs: 0,
    }))
    const options = { workload: 'broadcast', recoveryTime: replicated.recoveryTime } as const
    const run = await runMaelstromTrial(options, sample('js/broadcast.mjs'), { faults, deeds: interventions })
    const { events, record } = run
    expectPassed(run)
    const reasons = new Set(events.flatMap((event) => (event.kind === 'dropped' ? event.reason : [])))
    expect(reasons).toEqual(new Set(['cut', 'loss', 'hand']))
    expect(maelstromFigures(record)?.stableLatencyMs?.max).toBeGreaterThan(0)
  },
)
