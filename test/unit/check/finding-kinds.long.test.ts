import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { checkRecordedHistory } from '../../../src/core/check/history/check-history.ts'
import { historyModels } from '../../../src/tools/histories/core/check/history/history-models.ts'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { codeExperiment } from '../../../src/core/experiment/code-experiment.ts'
import { withKinds } from '../../../src/host/recording/earlier-verdicts.ts'
import { violationKinds } from '../../../src/core/model/results/finding.ts'
import type { Verdict } from '../../../src/core/model/verdict.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { hasMessage } from '../../../src/core/text/catalogue.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { loadProtocolCode } from '../code/sources.ts'

type Call = readonly [f: string, input: unknown, output?: unknown, outcome?: 'fail']

/** Checks operations that run one after another, each in its own process. */
function verdictOf(modelId: string, calls: readonly Call[], settings: object = {}): Verdict {
  const model = historyModels.find(({ id }) => id === modelId)!
  const operations = calls.map(([f, input, output = null, outcome = 'ok'], index) => ({
    ...{ index, process: `p${index}`, f, key: null, input, output, outputKnown: true, outcome },
    ...{ call: 2 * index, return: 2 * index + 1 },
  }))
  const history = { operations, clock: 'index', order: 'realtime', initial: null, model: null, ...settings }
  const verdicts = checkRecordedHistory(history as never, model)
  return verdicts.find(({ answer }) => answer !== 'ok') ?? verdicts[0]!
}

/** The verdict as a release without kinds stored it. */
function withoutKinds({ kind: _, ...verdict }: Verdict) {
  const reasons = verdict.witness.reasons.map(({ key, values }) => ({ key, values }))
  return { ...verdict, witness: { ...verdict.witness, reasons } }
}

const write = (value: number): Call => ['write', value]
const read = (value: unknown): Call => ['read', null, value]
const txn = (...steps: unknown[][]): Call => ['txn', steps, steps]
const accounts = { initial: { a: 5, b: 5 } }

const cases: [kind: string, model: string, calls: Call[], settings?: object][] = [
  ['lost-write', 'set-full', [['add', 1], read([])], { hasFinalReads: true }],
  ['stale-read', 'register', [write(1), read(null), read(1)]],
  ['future-read', 'register', [read(1), write(1)]],
  ['unwritten-value', 'register', [write(1), read(2)]],
  [
    'lost-update',
    'register',
    [
      ['cas', [null, 1], true],
      ['cas', [null, 2], true],
    ],
  ],
  ['dirty-read', 'list-append', [['txn', [['append', 'x', 1]], null, 'fail'], txn(['r', 'x', [1]])]],
  ['duplicate-element', 'list-append', [txn(['append', 'x', 1]), txn(['r', 'x', [1, 1]])]],
  ['dependency-cycle', 'list-append', [txn(['r', 'x', [1]]), txn(['append', 'x', 1])]],
  [
    'mutual-exclusion',
    'mutex',
    [
      ['acquire', null],
      ['acquire', null],
    ],
  ],
  [
    'duplicate-id',
    'unique-ids',
    [
      ['generate', null, 7],
      ['generate', null, 7],
    ],
  ],
  ['wrong-balance', 'bank', [read({ a: 5, b: 4 })], accounts],
  ['wrong-reply', 'bank', [read({ a: 10 })], accounts],
  ['incomplete-history', 'bank', [], accounts],
  ['no-real-time', 'register', [write(1), read(1)], { order: 'session' }],
  ['unknown-initial-value', 'register', [read(0)], { isInitialGuessed: true }],
  ['ambiguous', 'list-append', [txn(['append', 'x', 1]), txn(['append', 'x', 1]), txn(['r', 'x', [1]])]],
]

describe.each(cases)('a history built to give %s', (kind, model, calls, settings) => {
  test('gets that kind, also from the stored verdict of an earlier release', () => {
    const verdict = verdictOf(model, calls, settings)
    expect(verdict.kind).toBe(kind)
    expect(withKinds(withoutKinds(verdict))).toEqual(verdict)
  })
})

test.each([
  ['abort-without-undo', { policy: { retries: 0 } }, 'dirty-read', 'A dirty read saw uncommitted data'],
  [
    'delayed-cas',
    { ratePerSecond: 200, keys: 1, mix: { read: 50, write: 1, cas: 50 } },
    'lost-update',
    'Two updates replaced the same version',
  ],
])('the protocol %s gets the headline of its anomaly', async (name, workload, kind, headline) => {
  const source = readFileSync(new URL(`../../inputs/protocols/${name}.ts`, import.meta.url), 'utf8')
  const base = codeExperiment(await loadProtocolCode(source))
  const experiment = validExperiment({
    ...base,
    durationSeconds: 2,
    workload: { kind: base.workload.kind, ...workload },
  })
  const violations = checkExperiment(experiment).verdicts.filter(({ answer }) => answer === 'illegal')
  expect(violations.map((verdict) => verdict.kind)).toEqual([kind])
  expect(formatText(textFor(`violation.${violations[0]!.kind}`), 'en')).toBe(headline)
})

test('every kind of violation has a headline', () => {
  expect(violationKinds.filter((kind) => !hasMessage(`violation.${kind}`))).toEqual([])
})

test("a failed assertion's message is shown as written, even if it is a key of the catalogue", () => {
  const experiment = validExperiment({ name: 'x', protocol: 'raft', driver: 'simulated', durationSeconds: 1 })
  const drive = (): never => {
    throw new Error('check.light')
  }
  const [verdict] = checkExperiment(experiment, { drive }).verdicts
  expect([verdict!.kind, formatText(verdict!.sentence, 'zh-CN')]).toEqual(['assertion', 'check.light'])
})
