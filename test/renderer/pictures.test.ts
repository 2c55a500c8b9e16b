import { describe, expect, test } from 'vitest'
import { faultBands, plannedBands } from '../../src/renderer/stores/run/fault-bands.ts'
import { partitionFromStroke } from '../../src/renderer/panels/topology/network/stroke-partition.ts'
import { clockText } from '../../src/renderer/kit/text/time-text.ts'
import { toneOfRun, verdictState } from '../../src/renderer/kit/verdict-state.ts'
import { noEffect } from '../../src/core/trace/fault-effect.ts'
import { experiment, trace, verdict } from './samples.ts'
import { injected } from '../injected.ts'

const square = new Map([
  ['n1', { x: 0, y: 0 }],
  ['n2', { x: 100, y: 0 }],
  ['n3', { x: 100, y: 100 }],
  ['n4', { x: 0, y: 100 }],
])

describe('A stroke across the topology', () => {
  test('within one side of a partition isolates the node that it cuts off there', () => {
    const stroke = [
      { x: 50, y: -20 },
      { x: 50, y: 20 },
    ]
    const groups = [['n1'], ['n2', 'n3', 'n4']]
    expect(
      partitionFromStroke(stroke, square, [
        ['n1', 'n2'],
        ['n3', 'n4'],
      ]),
    ).toEqual({ kind: 'groups', groups })
  })

  test('between two groups of nodes partitions them', () => {
    const cut = partitionFromStroke(
      [
        { x: 50, y: -20 },
        { x: 50, y: 120 },
      ],
      square,
    )
    expect(cut).toEqual({
      kind: 'groups',
      groups: [
        ['n1', 'n4'],
        ['n2', 'n3'],
      ],
    })
  })

  test('that crosses one link only cuts that link', () => {
    expect(
      partitionFromStroke(
        [
          { x: 50, y: -20 },
          { x: 50, y: 20 },
        ],
        square,
      ),
    ).toEqual({ kind: 'links', links: [['n1', 'n2']] })
  })

  test.each([
    ['begins inside the ring', [15, 120]],
    ['ends inside the ring', [-20, 85]],
  ])('that %s and crosses three of four links between two groups partitions them', (_, ends) => {
    const stroke = ends.map((y) => ({ x: 45, y }))
    expect(partitionFromStroke(stroke, square)).toEqual({
      kind: 'groups',
      groups: [
        ['n1', 'n4'],
        ['n2', 'n3'],
      ],
    })
  })

  test('around one node isolates it', () => {
    const around = [
      { x: 130, y: -30 },
      { x: 60, y: -30 },
      { x: 60, y: 45 },
      { x: 130, y: 45 },
    ]
    expect(partitionFromStroke(around, square)).toEqual({
      kind: 'groups',
      groups: [['n1', 'n3', 'n4'], ['n2']],
    })
  })

  test('that crosses the same link twice cuts nothing', () => {
    const back = [
      { x: 50, y: -20 },
      { x: 50, y: 20 },
      { x: 51, y: -20 },
    ]
    expect(partitionFromStroke(back, square)).toEqual({ kind: 'nothing' })
  })
})

describe('Faults on the time axis', () => {
  const crash = injected({ kind: 'crash', target: 'n2' }, ['n2'])

  test('last until they are healed', () => {
    expect(faultBands(trace({ ...crash, atMs: 5 }))[0]).toMatchObject({
      fromUs: 5_000,
      toUs: null,
    })
    const healed = { kind: 'healed', fault: 'f1', faultKind: 'crash', effect: noEffect, atMs: 9 } as const
    expect(faultBands(trace({ ...crash, atMs: 5 }, healed))[0]).toMatchObject({
      toUs: 9_000,
    })
  })

  test('end with the supervisor’s restart of a crashed node, if that comes before the healing', () => {
    const healed = { kind: 'healed', fault: 'f1', faultKind: 'crash', effect: noEffect, atMs: 9 } as const
    const restart = (node: string, atMs: number) =>
      ({ kind: 'supervised', node, decision: 'restart', waitedUs: 0, atMs }) as const
    const endOf = (...later: Parameters<typeof trace>) =>
      faultBands(trace({ ...crash, atMs: 5 }, ...later))[0]!.toUs
    expect(endOf(restart('n2', 7))).toBe(7_000)
    expect(endOf(restart('n2', 7), healed)).toBe(7_000)
    expect(endOf(restart('n1', 7), healed)).toBe(9_000)
    expect(endOf(healed, restart('n2', 12))).toBe(9_000)
  })

  test('have zero length if they are admin commands', () => {
    const adminCommand = { ...crash, faultKind: 'add-member', atMs: 5 }
    expect(faultBands(trace(adminCommand))[0]).toMatchObject({ fromUs: 5_000, toUs: 5_000 })
  })

  test('are shown as planned only before they begin', () => {
    const schedule = [
      { kind: 'crash', target: 'leader', atMs: 1000, untilMs: 2000 },
      { kind: 'pause', target: 'n1', atMs: 5000, untilMs: null },
    ] as const
    expect(plannedBands(experiment(), schedule, 3_000_000, 9_000_000)).toMatchObject([
      { kind: 'pause', toUs: 9_000_000 },
    ])
  })
})

describe('The verdict chip', () => {
  test('is waiting until the first verdict arrives', () => {
    expect(verdictState(null, 'running').tone).toBe('waiting')
  })

  test("shows the worst verdict, or the workload's check if all pass", () => {
    const passed = [verdict('R1', 'ok'), verdict('linearizable', 'ok')]
    expect(verdictState(passed, 'running')).toEqual({ tone: 'ok', check: 'linearizable', isFinal: false })
    expect(verdictState([...passed, verdict('R2', 'unknown')], 'running').tone).toBe('waiting')
    expect(verdictState([...passed, verdict('R2', 'unknown')], 'done')).toMatchObject({
      tone: 'unknown',
      check: 'R2',
    })
    const withViolation = [...passed, verdict('R2', 'unknown'), verdict('R4', 'illegal')]
    expect(verdictState(withViolation, 'done')).toEqual({ tone: 'illegal', check: 'R4', isFinal: true })
  })

  test("names the protocol's first invariant if the workload has no check", () => {
    const passed = [verdict('durable-before-send', 'ok'), verdict('F1', 'ok'), verdict('F2', 'ok')]
    expect(verdictState(passed, 'done')).toEqual({ tone: 'ok', check: 'F1', isFinal: true })
  })
})

test('A listed run whose checks held is green only if its data is safe', () => {
  expect(toneOfRun({ answer: 'ok', data: 'lost' })).toBe('lost')
  expect(toneOfRun({ answer: 'ok', data: 'unknown' })).toBe('unknown')
  expect(toneOfRun({ answer: 'ok', data: 'safe' })).toBe('ok')
  expect(toneOfRun({ answer: 'illegal', promised: false, data: 'lost' })).toBe('lost')
})

test('The clock shows milliseconds', () => {
  expect(clockText(62_345_678)).toBe('01:02.346')
})
