/**
 * Injects one anomaly in a correct history, and checks every English sentence of the explanation against the history. A
 * sentence that no claim below matches fails the test.
 */
import { expect, test } from 'vitest'
import type { Json } from '../../../src/core/base/json.ts'
import { prng, type Prng } from '../../../src/core/base/prng.ts'
import { checkRecordedHistory } from '../../../src/core/check/history/check-history.ts'
import type { HistoryModel } from '../../../src/core/check/history/history-check.ts'
import { registerModel } from '../../../src/tools/histories/core/check/linearizable/register/register-history.ts'
import { rwRegisterModel } from '../../../src/core/check/transactions/transaction-models.ts'
import type { RecordedHistory, RecordedOperation } from '../../../src/core/history/recorded-history.ts'
import { breadth } from '../../soak.ts'
import { english } from './history-script.ts'
import { transactionHistory } from './transactions/transaction-history.ts'

/** A sentence with `#` for each number or null, and a test of what it says. */
type Claim = readonly [template: string, isTrue: (...values: number[]) => boolean]

/** Stands for null, the initial value. */
const none = 0

/** Returns the cited operations and the sentences, after checking each sentence. */
function explained(history: RecordedHistory, model: HistoryModel, claims: readonly Claim[], label: string) {
  const { answer, sentence, witness } = checkRecordedHistory(history, model)[0]!
  expect(answer, label).toBe('illegal')
  const sentences = [sentence, ...witness.reasons].map(english)
  for (const text of sentences) {
    const results = claims.flatMap(([template, isTrue]) => {
      const found = new RegExp(`^${template.replaceAll('#', '(\\d+|null)')}\\.$`).exec(text)
      return found === null ? [] : isTrue(...found.slice(1).map((value) => Number(value) || none))
    })
    expect(results, `${label}: ${text}`).toEqual([true])
  }
  return { cited: witness.operations, sentences }
}

/** Each operation has its own process, named after its index. It takes effect at the instant `at`. */
interface RegisterOperation {
  readonly f: 'read' | 'write' | 'cas'
  readonly at: number
  readonly call: number
  readonly end: number
  readonly node: number
  reads: number | null
  readonly writes: number | null
}

function registerOperations(random: Prng, valueCount: number): RegisterOperation[] {
  let value = none
  const width = random.pick([4, 15, 40])
  return Array.from({ length: random.integer(8, 30) }, (_, i): RegisterOperation => {
    const f = random.pick(['read', 'read', 'write', 'cas'] as const)
    const [at, reads] = [100 + 10 * i, f === 'write' ? null : value]
    const writes = f === 'read' ? null : (value = 1 + (i % valueCount))
    const end = f !== 'read' && random.chance(0.1) ? Infinity : at + random.integer(1, width)
    return { f, at, call: at - random.integer(1, width), end, node: random.integer(1, 3), reads, writes }
  }).sort((a, b) => a.call - b.call)
}

const [cutFrom, cutUntil] = [150, 280]

function registerHistory(operations: readonly RegisterOperation[]): RecordedHistory {
  const recorded = operations.map(({ f, call, end, node, reads, writes }, index): RecordedOperation => {
    const isOk = end < Infinity
    const input = f === 'cas' ? [reads || null, writes] : writes
    const output = f === 'read' ? reads || null : f === 'cas' && isOk ? true : null
    const result = { output, outputKnown: isOk, outcome: isOk ? 'ok' : 'info' } as const
    return { index, process: `p${index}`, node: `n${node}`, f, key: 'x', input, call, return: end, ...result }
  })
  const grudge: Json = ['isolated', { n1: ['n2'], n2: ['n1'] }]
  const faults = [
    { f: 'start', value: grudge, call: cutFrom, return: cutFrom },
    { f: 'stop', value: null, call: cutUntil, return: cutUntil },
  ]
  return { operations: recorded, clock: 'index', order: 'realtime', initial: null, model: null, faults }
}

/** Whether the read missed an acknowledged write that began after every possible write of its value had ended. */
function isStale(read: RegisterOperation, all: readonly RegisterOperation[]): boolean {
  const own = all.filter(({ writes, call }) => writes === read.reads && call <= read.end)
  if (read.f !== 'read' || (own.length === 0 && read.reads !== none)) return false
  return all.some((op) => op.writes !== null && op.end < read.call && own.every(({ end }) => end < op.call))
}

function registerClaims(all: readonly RegisterOperation[], injected: RegisterOperation): Claim[] {
  const writers = (value: number) => all.filter(({ writes }) => writes === value)
  const isInjected = (p: number, value: number) => all[p] === injected && injected.reads === value
  const isOlder = (old: number, value: number) =>
    writers(old).every((a) => writers(value).some((b) => a.at < b.at)) && old !== value
  const missed = (newer: number, end: number, p: number, old: number, call: number) =>
    isInjected(p, old) &&
    injected.call === call &&
    end < call &&
    writers(newer).some((op) => op.end === end && writers(old).every(({ at }) => at < op.at))
  const isReadLater = (value: number) =>
    all.some((op) => op.reads === value && op.end >= injected.call && op.end < Infinity)
  const ran = (p: number, call: number, end: number) => all[p]!.call === call && all[p]!.end === end
  const stale = all.filter((op) => isStale(op, all))
  const periods: readonly (readonly [string, (op: RegisterOperation) => boolean])[] = [
    [`before the nemesis’s first record, “start.*” at entry ${cutFrom}`, ({ end }) => end < cutFrom],
    [`after the nemesis’s last record, “stop” at entry ${cutUntil}`, ({ end }) => end >= cutUntil],
    [
      `between the nemesis’s “start.*” at entry ${cutFrom} and its “stop” at entry ${cutUntil}`,
      ({ end }) => end >= cutFrom && end < cutUntil,
    ],
    ...[1, 2].map(
      (n) =>
        [
          `while n${n} was partitioned from n${3 - n} \\(entry ${cutFrom} to entry ${cutUntil}\\)`,
          ({ end, node }: RegisterOperation) => node === n && end >= cutFrom && end < cutUntil,
        ] as const,
    ),
  ]
  const acknowledged =
    'the write of # to x was acknowledged at entry #, but p# (?:still read|got) # (?:in|from) a read invoked at entry #'
  return [
    [
      `Stale read: ${acknowledged}`,
      (...values) => missed(...(values as Parameters<typeof missed>)) && isReadLater(values[0]!),
    ],
    [
      `Stale read or lost write: ${acknowledged}. No read that is marked as final tells which`,
      (...values) => missed(...(values as Parameters<typeof missed>)) && !isReadLater(values[0]!),
    ],
    [
      'Non-monotonic read: p# read # from x at entry #, after p# had read the newer # by entry #',
      (p, old, call, q, newer, end) =>
        isInjected(p, old) &&
        injected.call === call &&
        all[q]!.reads === newer &&
        all[q]!.end === end &&
        end < call &&
        isOlder(old, newer),
    ],
    [
      'p# observed # in x at entry # or later, although p# had (?:read|written) # by entry # and no write of # can have taken effect in between',
      (p, old, call, q, other, end) =>
        isInjected(p, old) &&
        injected.call === call &&
        (all[q]!.writes ?? all[q]!.reads) === other &&
        all[q]!.end === end &&
        writers(old).every(({ at }) => at < all[q]!.at || at > injected.end),
    ],
    [
      'p# observed # in x at entry #, but that value was never written',
      (p, value, end) => isInjected(p, value) && injected.end === end && writers(value).length === 0,
    ],
    [
      'p# observed # in x at entry #, before p# invoked its write at entry #',
      (p, value, end, q, call) =>
        isInjected(p, value) &&
        injected.end === end &&
        all[q]!.writes === value &&
        all[q]!.call === call &&
        end < call,
    ],
    [
      'No write of # to x can have taken effect earlier',
      (value) => writers(value).every(({ call }) => call > injected.end),
    ],
    [
      'This result is impossible regardless of the other operations',
      () => writers(injected.reads!).length === 0,
    ],
    [
      'Once x held #, only another write could restore #, and it was written only once',
      (newer, old) => writers(old).length === 1 && isOlder(old, newer),
    ],
    ['Without its reads of null the history is linearizable. .*', () => injected.reads === none],
    ['Once x held #, # was never written again', (_, old) => old === none],
    [
      'p# read #: invoked at entry #, returned at entry #',
      (p, value, call, end) => all[p]!.reads === value && ran(p, call, end),
    ],
    [
      'p# wrote #: invoked at entry #, acknowledged at entry #',
      (p, value, call, end) => all[p]!.writes === value && ran(p, call, end),
    ],
    [
      'p# changed # to # by compare-and-set: invoked at entry #, acknowledged at entry #',
      (p, from, to, call, end) => all[p]!.reads === from && all[p]!.writes === to && ran(p, call, end),
    ],
    [
      'p# invoked a (?:write of|compare-and-set from \\w+ to) # at entry #; the outcome is unknown',
      (p, value, call) => all[p]!.writes === value && ran(p, call, Infinity),
    ],
    // test/unit/check/linearizable/shrink.test.ts compares these claims about orders with a brute-force search.
    [
      '(?:No order of these|Whichever other|Whatever x held|Regardless of the other|After that order,) .*',
      () => true,
    ],
    [
      'No order lets p# observe # in x, as it did by entry #. Until then a valid order exists: .*',
      (p, value, end) => isInjected(p, value) && injected.end === end,
    ],
    ...periods.flatMap(([period, isWithin]): Claim[] => [
      [
        `Found 1 stale read, answered by n# at entry #, ${period}`,
        (node, end) =>
          stale.length === 1 &&
          stale[0] === injected &&
          injected.node === node &&
          injected.end === end &&
          isWithin(injected),
      ],
      [
        `The last operation of the counterexample returned at entry #, ${period}`,
        (end) => all.some((op) => op.end === end && isWithin(op)),
      ],
    ]),
  ]
}

type Fits = (read: RegisterOperation, all: readonly RegisterOperation[], value: number) => boolean

/** Whether the read may return the value to show the anomaly, and the headline that must then appear. */
const registerAnomalies: readonly (readonly [
  name: string,
  valueCount: number,
  fits: Fits,
  headline: RegExp,
])[] = [
  ['a stale read', 99, (read, all, value) => isStale({ ...read, reads: value }, all), /^Stale read/],
  ['a stale read of a repeated value', 4, (read, all, value) => isStale({ ...read, reads: value }, all), /./],
  [
    'a read that goes back while the newer write is pending',
    99,
    (read, all, value) =>
      !isStale({ ...read, reads: value }, all) &&
      all.some((seen) => {
        const [old, newer] = [value, seen.reads].map((wanted) => all.find(({ writes }) => writes === wanted))
        return seen.f === 'read' && seen.end < read.call && old && newer && old.end < newer.call
      }),
    /^(Non-monotonic|Stale) read/,
  ],
  [
    'a read from the future',
    99,
    (read, all, value) => all.some(({ writes, call }) => writes === value && call > read.end),
    /before p\d+ invoked its write/,
  ],
  ['a read of garbage', 4, (_, __, value) => value === 30, /never written/],
]

test.each(registerAnomalies)('every sentence about %s is true', (name, valueCount, fits, headline) => {
  let count = 0
  for (let seed = 1; count < breadth(120, 600); seed++) {
    const random = prng(seed, name)
    const all = registerOperations(random, valueCount)
    const values = Array.from({ length: 31 }, (_, value) => value)
    const choices = all
      .filter(({ f }) => f === 'read')
      .flatMap((read) => values.filter((value) => fits(read, all, value)).map((value) => ({ read, value })))
    if (choices.length === 0) continue
    count++
    const { read, value } = random.pick(choices)
    read.reads = value
    const { cited, sentences } = explained(
      registerHistory(all),
      registerModel,
      registerClaims(all, read),
      `seed ${seed}`,
    )
    expect(sentences[0], `seed ${seed}`).toMatch(headline)
    expect(cited, `seed ${seed}`).toContain(all.indexOf(read))
    for (const { f, reads, end } of cited.map((index) => all[index]!))
      if (f === 'read' && all.some(({ writes, call }) => writes === reads && call <= end))
        expect(
          cited.map((index) => all[index]!.writes),
          `seed ${seed}`,
        ).toContain(reads)
  }
})

/** The lines of an anomaly on the keys 1 and 2, which hold `a` and `b`, and its name. 901 and 902 are new values. */
const transactionAnomalies: readonly (readonly [string, (a: string, b: string) => string[]])[] = [
  ['Lost update', (a) => [`r k1 ${a} w k1 901`, `r k1 ${a} w k1 902`]],
  ['G2-item (write skew)', (a, b) => [`r k1 ${a} r k2 ${b} w k1 901`, `r k1 ${a} r k2 ${b} w k2 902`]],
  ['G-single (read skew)', (a, b) => [`r k1 ${a} r k2 902`, `r k1 ${a} r k2 ${b} w k1 901 w k2 902`]],
  ['Non-repeatable read', (a) => [`r k1 ${a} r k1 901`, 'w k1 901']],
  ['Own write missed', (a) => [`w k1 901 r k1 ${a}`]],
  ['G1a (dirty read of an aborted write)', () => ['fail w k1 901', 'r k1 901']],
  ['G1b (dirty read of an intermediate write)', () => ['w k1 901 w k1 902', 'r k1 901']],
]

/** Serial transactions, and then the concurrent ones of the anomaly. */
function transactionLines(random: Prng, anomaly: (a: string, b: string) => string[]): string[] {
  const state = new Map<number, number>()
  const serial = Array.from({ length: random.integer(0, 12) }, (_, t) =>
    Array.from({ length: random.integer(1, 4) }, (__, s) => {
      const key = random.integer(1, 3)
      if (random.chance(0.5)) return `r k${key} ${state.get(key) ?? null}`
      state.set(key, 10 * t + s + 1)
      return `w k${key} ${state.get(key)!}`
    }).join(' '),
  )
  const injected = random.shuffle(anomaly(String(state.get(1) ?? null), String(state.get(2) ?? null)))
  return [...serial, ...injected.map((line) => `${line} @ 100 101`)].map((line, t) =>
    line.replace(/^(fail )?/, `$1p${t} `),
  )
}

function transactionClaims({ operations }: RecordedHistory, injectedCount: number): Claim[] {
  const steps = (t: number) =>
    (operations[t]!.input as [string, string, number | null][]).map(
      ([f, key, value]) => `${f} ${key} ${value ?? none}`,
    )
  const did = (t: number, ...wanted: string[]) =>
    new RegExp(wanted.map((step) => `\\b${step}\\b`).join('.*')).test(steps(t).join(', '))
  const isInjected = (...members: number[]) => members.every((t) => t >= operations.length - injectedCount)
  const T = 'T# \\(p\\d+\\)'
  const so = ', so T\\d+ \\(p\\d+\\) precedes T\\d+ \\(p\\d+\\)'
  return [
    [
      `Lost update: ${T} and ${T} both read k# as # and both overwrote it, so one missed the update of the other`,
      (a, b, k, value) =>
        a !== b && isInjected(a, b) && [a, b].every((t) => did(t, `r k${k} ${value}`, `w k${k}`)),
    ],
    [
      `G(?:2-item \\(write|-single \\(read) skew\\): 2 transactions .*: ${T} → ${T} → ${T}`,
      (a, b, c) => a === c && isInjected(a, b),
    ],
    [
      `Non-repeatable read: ${T} read k# as # and later as #, a change that it did not make itself`,
      (t, k, first, second) =>
        first !== second && did(t, `r k${k} ${first}`, `r k${k} ${second}`) && !did(t, `w k${k} ${second}`),
    ],
    [
      `Own write missed: ${T} wrote # to k#, but then read it as #`,
      (t, value, k, seen) => value !== seen && did(t, `w k${k} ${value}`, `r k${k} ${seen}`),
    ],
    [
      `G1a .*: ${T} read k# as #, but ${T}, which wrote #, aborted`,
      (t, k, seen, u, value) =>
        seen === value &&
        did(t, `r k${k} ${seen}`) &&
        did(u, `w k${k} ${value}`) &&
        operations[u]!.outcome === 'fail',
    ],
    [
      `G1b .*: ${T} read k# as #, but ${T} wrote k\\d again after #`,
      (t, k, seen, u, value) =>
        seen === value && did(t, `r k${k} ${seen}`) && did(u, `w k${k} ${value}`, `w k${k}`),
    ],
    [
      `${T} wrote # to k#, and ${T} read it${so}`,
      (t, value, k, u) => did(t, `w k${k} ${value}`) && did(u, `r k${k} ${value}`),
    ],
    [
      `${T} read the initial value null of k#, and ${T} wrote #${so}`,
      (t, k, u, value) => did(t, `r k${k} ${none}`) && did(u, `w k${k} ${value}`),
    ],
    [
      `${T} read k# as #; ${T} read the same version and overwrote it with #${so}`,
      (t, k, old, u, value) => did(t, `r k${k} ${old}`) && did(u, `r k${k} ${old}`, `w k${k} ${value}`),
    ],
    [
      `${T} read k# as #, and ${T} wrote #; ${T} completed with the former before ${T} began with the latter${so}`,
      (t, k, old, u, value, first, second) =>
        did(t, `r k${k} ${old}`) &&
        did(u, `w k${k} ${value}`) &&
        did(first, `k${k} ${old}`) &&
        did(second, `k${k} ${value}`) &&
        operations[first]!.return < operations[second]!.call,
    ],
    // test/unit/check/transactions/brute-force.test.ts compares the levels with their definitions.
    [
      '(?:So strict-serializable does not hold|Of SQL’s levels|Here repeatable-read is Adya’s level|Also found:).*',
      () => true,
    ],
  ]
}

test.each(transactionAnomalies)(
  'every sentence about “%s” is true, and its transactions are cited',
  (name, anomaly) => {
    for (let seed = 1; seed <= breadth(60, 300); seed++) {
      const lines = transactionLines(prng(seed, name), anomaly)
      const history = transactionHistory('rw-register', lines)
      const label = lines.join('; ')
      const claims = transactionClaims(history, anomaly('', '').length)
      const { cited, sentences } = explained(history, rwRegisterModel, claims, label)
      expect(sentences[0]!.split(':')[0], label).toBe(name)
      const mentioned = [...sentences.join().matchAll(/\bT(\d+)/g)].map(([, t]) => Number(t))
      expect(cited, label).toEqual(expect.arrayContaining(mentioned))
    }
  },
)
