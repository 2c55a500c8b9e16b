import { describe, expect, test } from 'vitest'
import type { FaultReport } from '../../../src/core/measure/measures.ts'
import type { FaultAction } from '../../../src/core/model/fault.ts'
import {
  faultName,
  faultTitle,
  formatFaultLabel,
  plannedFault,
} from '../../../src/core/narrative/fault-name.ts'
import { faultPeriods } from '../../../src/core/narrative/fault-periods.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../src/core/text/format.ts'

const experiment = { protocol: 'raft', nodes: 5, workload: {}, faults: [], durationSeconds: 10 }

/** A fault's action, its period in milliseconds, and other fields of its report. */
type Given = readonly [action: FaultAction, fromMs: number, untilMs: number, rest?: object]

function reportsOf(...faults: readonly Given[]): FaultReport[] {
  return faults.map(([action, fromMs, untilMs, rest], i) => ({
    ...plannedFault(action),
    ...{ fault: `f${i + 1}`, fromUs: fromMs * 1000, untilUs: untilMs * 1000, effect: null, inert: false },
    ...rest,
  }))
}

function listed(faults: readonly Given[], rest = {}) {
  return faultPeriods({ experiment, faults: reportsOf(...faults), narratedEvents: [], ...rest }).map(
    ({ title, fromUs, untilUs, remark }) =>
      `${formatFaultLabel(title, 'en')}: ${fromUs / 1000}-${untilUs! / 1000}${remark ? `, ${formatText(remark, 'en')}` : ''}`,
  )
}

const crash = (target: string) => ({ kind: 'crash', target })
const loss = (links: string) => ({ kind: 'loss', links, probability: 1 })

describe('A fault ends', () => {
  test.each(['crash', 'wipe'])("with the supervisor's restart of its node, if it is a %s", (kind) => {
    const restart = { kind: 'supervised', node: 'n1', decision: 'restart', waitedUs: 0, timeUs: 2_050_000 }
    expect(listed([[{ kind, target: 'n1' }, 2000, 6000]], { narratedEvents: [restart] })[0]).toMatch(
      /: 2000-2050$/,
    )
  })

  test.each(['crash', 'full-disk'])(
    'when the node that a %s stopped is back, unless another fault kept it down',
    (kind) => {
      const narratedEvents = [
        { kind: 'crashed', node: 'n1', timeUs: 2_080_000 },
        { kind: 'started', node: 'n1', incarnation: 2, timeUs: 4_900_000 },
      ]
      const fault = [{ kind, target: 'n1' }, 2000, 3000] as const
      expect(listed([fault], { narratedEvents })[0]).toMatch(/: 2000-4900$/)
      expect(listed([fault, [crash('n1'), 2500, 4000]], { narratedEvents })[0]).toMatch(/: 2000-3000$/)
    },
  )

  test.each(['add-member', 'bit-rot'])('at once, if it is %s', (kind) => {
    expect(listed([[{ kind, target: 'n1' }, 2000, 6000]])[0]).toMatch(/: 2000-2000$/)
  })

  test('with its last node, if it is a rolling restart', () => {
    const action = { kind: 'rolling-restart', target: 'all', downMs: 400, gapMs: 600 }
    expect(listed([[action, 1000, 9000, { targets: ['n1', 'n2', 'n3'] }]])).toEqual([
      'Rolling restart of n1, n2 and n3: 1000-3400',
    ])
  })
})

describe('Faults share a period', () => {
  test('only if both their ends agree', () => {
    expect(
      listed([
        [crash('n1'), 4000, 5000],
        [crash('n2'), 4000, 8000],
        [crash('n3'), 4000, 5000],
      ]),
    ).toEqual(['Crash of n1 and n3: 4000-5000', 'Crash of n2: 4000-8000'])
  })

  test('if they are of links and milliseconds apart, as in a live run, but not if they are crashes', () => {
    const faults = [
      [loss('n1-n2'), 0, 900],
      [loss('n1>n3'), 3, 904],
      [crash('n1'), 5, 900],
      [crash('n2'), 8, 900],
    ]
    expect(listed(faults)).toEqual([
      '100 % message loss on n1↔n2, n1→n3: 0-900',
      'Crash of n1: 5-900',
      'Crash of n2: 8-900',
    ])
  })

  test('unless one is blamed, and only that one says what happens without it', () => {
    const effects = ['f1', 'f2'].map((fault) => ({ fault, text: textFor('why.effect.outage.none') }))
    expect(
      listed(
        [
          [crash('n1'), 1, 2],
          [crash('n2'), 1, 2],
        ],
        { why: { faults: ['f2'], effects } },
      ),
    ).toEqual(['Crash of n1: 1-2', 'Crash of n2: 1-2, without it: no outage'])
  })
})

test.each([
  [
    { shape: 'groups' },
    [
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ],
    'Partition isolating n1 and n2',
  ],
  [
    { shape: 'groups' },
    [
      ['n1', 'n2'],
      ['n3', 'n4'],
    ],
    'Partition n1 n2 | n3 n4',
  ],
  [{ shape: 'bridge' }, [['n1'], ['n2'], ['n3']], 'Partition bridged by n2'],
  [{ shape: 'isolate', target: 'site:east' }, [['n1'], ['n2', 'n3']], 'Partition isolating site east'],
  [{ shape: 'isolate', target: 'leader' }, [], 'Partition isolating the leader'],
  [{ shape: 'halves' }, [], 'Partition'],
])('The partition %j with the sides %j is named "%s"', (settings, sides, name) => {
  const fault = { ...plannedFault({ kind: 'partition', ...settings }), sides }
  expect(formatFaultLabel(faultTitle([fault]), 'en')).toBe(name)
})

test('In a sentence, faults of the same name are told apart by their time', () => {
  const reports = reportsOf([crash('n1'), 1000, 2000], [crash('n1'), 3000, 4000], [crash('n2'), 5000, 6000])
  expect(reports.map((report) => formatText(faultName(report, reports), 'en'))).toEqual([
    'the crash of n1 at 1.0 s',
    'the crash of n1 at 3.0 s',
    'the crash of n2',
  ])
})
