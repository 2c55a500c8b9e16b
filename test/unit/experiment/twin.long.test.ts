/** A simulated run stands in for the live one: `isResumed` says that its experiment does not repeat it. */
import { describe, expect, test } from 'vitest'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { resultText } from '../../../src/core/narrative/result/result-text.ts'
import { resultOf } from '../../../src/core/narrative/run-summary.ts'
import { summaryEvents } from '../../../src/core/narrative/summary-events.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { withBlame } from '../../../src/host/run/run-blame.ts'
import { Sandbox } from '../moves/played-sandbox.ts'

/** `claimed` is the experiment from which twins and re-runs are made. */
async function explained(actual: Experiment, claimed = actual, isResumed = true) {
  const events: TraceEvent[] = []
  const checked = checkExperiment(actual, { onEvent: (event) => void events.push(event) })
  const run = await withBlame({ ...checked, experiment: claimed }, { isResumed })
  const narratedEvents = summaryEvents(protocolInfoOf(actual), events)
  const result = resultOf({ ...run, narratedEvents, endUs: events.at(-1)!.timeUs })
  return { ...resultText(result, 'en'), blame: run.measures.dataBlame }
}

const base = { name: 'twin', driver: 'simulated', seed: 100, durationSeconds: 3, workload: { kind: 'set' } }
const bystander = { kind: 'duplicate', links: 'all', probability: 0.1, atMs: 800, untilMs: 2_000 }
const isolation = {
  kind: 'partition',
  shape: 'isolate',
  target: 'leader',
  clients: 'home',
  atMs: 1_000,
  untilMs: 2_200,
}
const splitBrain = (change: object = {}): Experiment =>
  validExperiment({
    ...base,
    protocol: 'primary-backup',
    config: { mode: 'asynchronous' },
    faults: [bystander, isolation],
    ...change,
  })

describe('the damaged data of a run that cannot be repeated', () => {
  test('takes its faults from a twin, says so, and takes no figures from it', async () => {
    const { why } = await explained(splitBrain())
    expect(why).toMatchObject({ state: 'inferred', faults: ['f2'], effects: [] })
    expect(why.text).toMatch(
      /^Two primaries: .* A simulation with the same kind of damage \(seed \d\) blames the partition/,
    )
  })

  test.each([
    ['has no such damage', { config: { mode: 'synchronous' } }],
    [
      'has it at another time',
      {
        faults: [
          { ...bystander, atMs: 100 },
          { ...isolation, atMs: 2_300, untilMs: 3_000 },
        ],
      },
    ],
  ])('blames no fault if every simulation %s', async (_, change) => {
    const { why, blame } = await explained(splitBrain(), splitBrain(change))
    expect(blame).toEqual({ method: 'inferred', sets: [], reason: 'no-twin' })
    expect(why).toMatchObject({ state: 'unknown', faults: [] })
    expect(why.text).toMatch(/^Two primaries: .*No simulation showed the same damage\.$/)
  })
})

test('a twin repeats the moves by hand on the roles that their rows have recorded', async () => {
  const sandbox = new Sandbox('raft', { mutant: 'answers-reads-locally' }).wait(1500)
  const old = sandbox.leader
  sandbox.partition([old])
  sandbox.wait(1500).send({ f: 'write', key: 'x', value: 100 }, sandbox.leader)
  sandbox.wait(300).send({ f: 'read', key: 'x' }, old)
  const { experiment, moveRows } = sandbox.wait(300).finish()
  const { measures } = await withBlame({ ...checkExperiment(experiment), moveRows }, { isResumed: true })
  expect(measures.dataBlame).toMatchObject({ sets: [['f2']], twinSeed: expect.any(Number) })
})

describe('an injected bug', () => {
  const faults = [{ kind: 'crash', target: 'all', atMs: 1_500, untilMs: 1_700 }]
  const forgetful = validExperiment({ ...base, protocol: 'raft', mutant: 'keeps-log-in-memory', faults })

  test.each([true, false])(
    'is named if the run without it loses nothing (by a twin: %s)',
    async (isResumed) => {
      const { why } = await explained(forgetful, forgetful, isResumed)
      expect(why).toMatchObject({ cause: 'injected-bug', faults: ['f1'] })
      expect(why.text).toMatch(/^Injected bug: Acknowledged entries are kept only in memory/)
    },
  )

  test('is not named if the settings lose data without it', async () => {
    const experiment = splitBrain({ mutant: 'takes-a-torn-tail-for-the-end' })
    expect((await explained(experiment, experiment, false)).why.text).not.toMatch(/bug/)
  })

  test('is not named while a lab keeps it secret', async () => {
    const { why } = await explained(forgetful, { ...forgetful, secret: 'bug' }, false)
    expect(why.cause).toBe('missed-write')
    expect(why.text).not.toMatch(/bug|memory/)
  })
})

describe('a rule that is switched off in a run without a twin', () => {
  const bug = { kind: 'configure', mutant: 'answers-reads-locally', atMs: 1_200 }
  const workload = { kind: 'register', keys: 1, clients: 5, policy: { timeoutMs: 50, giveUpMs: 150 } }
  const stale = validExperiment({ ...base, protocol: 'raft', workload, faults: [isolation], deeds: [bug] })
  // Without reads, no simulation has the same damage.
  const claimed = { ...stale, workload: { ...stale.workload, mix: { read: 0, write: 100, cas: 0 } } }

  test('is stated, but not blamed', async () => {
    const { why } = await explained(stale, claimed)
    expect(why).toMatchObject({ state: 'unknown', cause: null })
    expect(why.text).toMatch(
      /^Rule 11, “Check before a read”, was off\. Whether that is the cause was not tested\./,
    )
  })

  test.each([{ deeds: [{ ...bug, atMs: 2_990 }] }, { secret: 'bug' }])(
    'is not stated with %j',
    async (change) => {
      expect((await explained(stale, { ...claimed, ...change })).why.text).not.toMatch(/Rule 11/)
    },
  )
})
