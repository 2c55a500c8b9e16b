import { describe, expect, test } from 'vitest'
import type { RecordedOperation } from '../../../../src/core/history/recorded-history.ts'
import type { CatalogueText } from '../../../../src/core/text/catalogue-text.ts'
import { noWitness } from '../../../../src/core/model/verdict.ts'
import { barAt, barsWithin, historyLanes } from '../../../../src/renderer/panels/history/history-lanes.ts'
import { marksOf } from '../../../../src/renderer/panels/history/history-marks.ts'
import {
  nearestInAdjacentLane,
  neighbourInLane,
  endOfLane,
} from '../../../../src/renderer/panels/history/lane-navigation.ts'
import {
  counterexampleDetails,
  furtherReasons,
} from '../../../../src/tools/histories/renderer/screens/counterexample-details.ts'
import { historyScale, gutterPx } from '../../../../src/renderer/panels/history/history-scale.ts'
import { formatHistoryTime, operationText, valueText } from '../../../../src/core/history/recorded-text.ts'
import { keyCounts, keysOf } from '../../../../src/renderer/panels/history/operation-keys.ts'
import {
  windowAround,
  paddedWindow,
  minSpan,
  scrollToInclude,
} from '../../../../src/renderer/panels/history/time-window.ts'
import {
  axisEdgesPx,
  createTimeAxis,
  ticksOf,
  tickText,
} from '../../../../src/renderer/kit/drawing/time-axis.ts'

function operation(index: number, change: Partial<RecordedOperation>): RecordedOperation {
  return {
    index,
    process: 'p0',
    f: 'read',
    key: null,
    input: null,
    output: null,
    outputKnown: true,
    call: index * 10,
    return: index * 10 + 5,
    outcome: 'ok',
    ...change,
  }
}

const showAll = (): boolean => true
const noProcesses: ReadonlySet<string> = new Set()

describe('History lanes', () => {
  const operations = [
    operation(0, { process: 'p10' }),
    operation(1, { process: 'p2', outcome: 'info', return: Infinity }),
    operation(2, { process: 'p10' }),
    operation(3, { process: 'p2', key: 'x' }),
    operation(4, { process: 'p1', outcome: 'info', return: Infinity }),
  ]
  const { lanes, laneOf, positionOf, from, to } = historyLanes(operations, noProcesses, showAll)

  test('are sorted by process number, and map each operation to its lane and position', () => {
    expect(lanes.map(({ process }) => process)).toEqual(['p1', 'p2', 'p10'])
    expect([...laneOf]).toEqual([2, 1, 2, 1, 0])
    expect([...positionOf]).toEqual([0, 0, 1, 1, 0])
    expect([from, to]).toEqual([0, 40])
  })

  test("put the counterexample's processes first", () => {
    const first = historyLanes(operations, new Set(['p10']), showAll)
    expect(first.lanes.map(({ process }) => process)).toEqual(['p10', 'p1', 'p2'])
  })

  test("extend an operation of unknown outcome to its process's next operation, or to the end", () => {
    expect([...lanes[1]!.ends]).toEqual([30, 35])
    expect([...lanes[0]!.ends]).toEqual([to])
  })

  test('omit processes whose operations are all filtered out', () => {
    const filtered = historyLanes(operations, noProcesses, ({ key }) => key === 'x')
    expect(filtered.lanes.map(({ process }) => process)).toEqual(['p2'])
    expect([...filtered.laneOf]).toEqual([-1, -1, -1, 0, -1])
    expect(historyLanes([], noProcesses, showAll).lanes).toEqual([])
  })
})

describe('The bars in view', () => {
  const operations = Array.from({ length: 1000 }, (_, i) => operation(i, {}))
  const [lane] = historyLanes(operations, noProcesses, showAll).lanes

  test('are exactly those that overlap the time span', () => {
    expect(barsWithin(lane!, 100, 120)).toEqual([10, 13])
    expect(barsWithin(lane!, 105.5, 109)).toEqual([11, 11])
    expect(barsWithin(lane!, -50, -1)).toEqual([0, 0])
    expect(barsWithin(lane!, 1e9, 2e9)).toEqual([1000, 1000])
  })

  test('include a long bar that began before the span', () => {
    const long = [operation(0, { return: 5000 }), operation(1, {}), operation(2, {})]
    const [longLane] = historyLanes(long, noProcesses, showAll).lanes
    expect(barsWithin(longLane!, 1000, 2000)).toEqual([0, 3])
    expect(barAt(longLane!, 1000, 1)).toBe(0)
    expect(barAt(longLane!, 22, 1)).toBe(2)
  })

  test('are hit-tested with a tolerance, nearest first, and not in a gap', () => {
    expect(barAt(lane!, 12, 1)).toBe(1)
    expect(barAt(lane!, 16, 2)).toBe(1)
    expect(barAt(lane!, 19, 2)).toBe(2)
    expect(barAt(lane!, 17.5, 1)).toBe(-1)
  })
})

describe('The visible time window', () => {
  const whole = { from: 0, to: 1000 }

  const axisOf = () =>
    createTimeAxis(
      () => paddedWindow(whole),
      () => minSpan(whole),
    )

  test('keeps the time under the pointer fixed while zooming in', () => {
    const axis = axisOf()
    const before = axis.fractionOf(300)
    axis.zoom(0.5, 300)
    expect(axis.fractionOf(300)).toBeCloseTo(before)
    expect(axis.window.value.to - axis.window.value.from).toBeCloseTo(520)
  })

  test('is clamped to the whole history and to a minimum span', () => {
    const axis = axisOf()
    axis.show({ from: 100, to: 200 })
    axis.zoom(1000, 150)
    expect(axis.isWhole.value).toBe(true)
    for (let i = 0; i < 200; i++) axis.zoom(0.5, 500)
    expect(axis.window.value.to - axis.window.value.from).toBeCloseTo(0.01)
    expect(axis.fractionOf(500), 'also at the maximum zoom').toBeCloseTo(0.5)
    axis.move(1e9)
    expect(axis.window.value.to).toBe(paddedWindow(whole).to)
  })

  test('frames the counterexample with a margin, and moves only for a bar that is out of view', () => {
    const near = windowAround(400, 440, whole)
    expect(near.from).toBeCloseTo(390)
    expect(near.to).toBeCloseTo(450)
    expect(scrollToInclude(near, 410, 420, whole)).toBe(near)
    const moved = scrollToInclude(near, 500, 510, whole)
    expect(moved.to - moved.from).toBeCloseTo(60)
    expect(moved.from <= 500 && moved.to >= 510).toBe(true)
  })

  test('has round ticks, which are integers for an index clock', () => {
    expect(ticksOf({ from: 3, to: 48 }, 9, false)).toEqual([10, 20, 30, 40])
    expect(ticksOf({ from: 0.2, to: 3.1 }, 0.01, true)).toEqual([1, 2, 3])
    expect([tickText(2_000_000, 1_000_000), tickText(1_250_000, 50_000)]).toEqual(['2 s', '1.25 s'])
  })
})

test('The scale turns times and lanes into pixels and back', () => {
  const { lanes } = historyLanes([operation(0, {}), operation(1, { process: 'p1' })], noProcesses, showAll)
  const scale = historyScale(
    { lanes },
    { from: 0, to: 100 },
    10,
    26,
    { width: gutterPx + 200 + axisEdgesPx.right, height: 300 },
    24,
  )
  expect(scale.x(50)).toBe(gutterPx + 100)
  expect(scale.time(scale.x(33))).toBeCloseTo(33)
  expect(scale.row(scale.y(1) + 3)).toBe(1)
  expect(scale.row(5)).toBe(-1)
  expect(scale.row(299)).toBe(-1)
})

describe('The timeline highlights of a verdict', () => {
  test('contain its counterexample, the blocked operation, and its order', () => {
    const operations = [operation(0, { return: 100 }), operation(1, {}), operation(2, {})]
    const witness = { ...noWitness, operations: [2], order: [1, 0, 2, 9], blocked: 1 }
    const sentence = { key: 'x', values: {} }
    const marks = marksOf({ check: 'linearizable', answer: 'illegal', sentence, witness }, operations)
    expect(marks.counterexample).toEqual([1, 2])
    expect(marks.blocked).toBe(1)
    expect([...marks.order]).toEqual([1, 0, 2])
    expect(marksOf(null, operations).counterexample).toEqual([])
  })

  const marksFor = (order: number[], operations: RecordedOperation[]) =>
    marksOf(
      { check: 'any', answer: 'ok', sentence: { key: 'x', values: {} }, witness: { ...noWitness, order } },
      operations,
    )

  test('put the points of concurrent operations inside their bars, each after the one before', () => {
    const operations = [
      operation(0, { return: Infinity }),
      operation(1, { return: 60 }),
      operation(2, { return: 70 }),
    ]
    const order = [2, 0, 1]
    const { pointTimes } = marksFor(order, operations)
    for (const [i, index] of order.entries()) {
      expect(pointTimes[i]).toBeGreaterThan(Math.max(operations[index]!.call, pointTimes[i - 1] ?? 0))
      expect(pointTimes[i]).toBeLessThan(operations[index]!.return)
    }
  })

  test('have no linearization points for an order that ignores real time', () => {
    const marks = marksFor([1, 0], [operation(0, {}), operation(1, {})])
    expect([...marks.order, ...marks.pointTimes]).toEqual([])
  })
})

describe('An operation', () => {
  test.each<[Partial<RecordedOperation>, string]>([
    [{ f: 'write', input: 3 }, 'write 3'],
    [{ f: 'write', input: null, key: 'x' }, 'x write null'],
    [{ f: 'read', output: null }, 'read → null'],
    [{ f: 'read', output: 5, outcome: 'info' }, 'read'],
    [{ f: 'read', outputKnown: false }, 'read → ?'],
    [{ f: 'cas', input: [1, 2], output: true }, 'cas 1→2 → true'],
    [{ f: 'enqueue', input: 'a b' }, 'enqueue "a b"'],
    [
      {
        f: 'txn',
        input: [['r', 'x', null]],
        output: [
          ['r', 'x', [1, 2]],
          ['append', 'y', 3],
        ],
      },
      'T0: r x → [1,2] · append y 3',
    ],
  ])('%j is formatted as “%s”', (change, text) => {
    expect(operationText(operation(0, change))).toBe(text)
  })

  test('has long values truncated, and times formatted to the needed precision', () => {
    expect(valueText('x'.repeat(100), 10)).toBe(`${'x'.repeat(9)}…`)
    expect(formatHistoryTime(1_204_567, 'us')).toBe('1.205')
    expect(formatHistoryTime(1_204_567, 'us', 1)).toBe('1.204567')
    expect(formatHistoryTime(3_000_000, 'us', 2_000_000)).toBe('3')
    expect(formatHistoryTime(12, 'index')).toBe('12')
  })

  test('has its own key, or the keys of all its transaction steps', () => {
    const txn = operation(1, {
      f: 'txn',
      input: [
        ['r', 'x', null],
        ['append', 7, 3],
        ['r', 'x', null],
      ],
    })
    expect(keysOf(operation(0, { key: 'k' }))).toEqual(['k'])
    expect(keysOf(txn)).toEqual(['x', '7'])
    expect([...keyCounts([txn, operation(0, { key: 'x' })], 9)]).toEqual([
      ['x', 2],
      ['7', 1],
    ])
  })
})

describe('The details of a verdict', () => {
  test('include keys, anomaly counts and levels, and omit other data', () => {
    const data = {
      keysRefuted: ['x', 'y'],
      anomalies: { G1c: 3, internal: 1 },
      refuted: [],
      possible: ['causal'],
      count: 9,
    }
    expect(counterexampleDetails({ ...noWitness, data })).toEqual({
      keys: ['x', 'y'],
      lists: [
        { name: 'anomalies', values: ['G1c × 3', 'internal'] },
        { name: 'possible', values: ['causal'] },
      ],
    })
    expect(counterexampleDetails(noWitness)).toEqual({ keys: [], lists: [] })
  })

  test("do not repeat the reasons that the cycle's edges already show", () => {
    const text = (key: string): CatalogueText => ({ key, values: {} })
    const cycle = [{ from: 0, to: 1, kind: 'rw', sentence: text('edge') } as const]
    const reasons = [text('levels'), text('edge')]
    expect(furtherReasons({ ...noWitness, cycle, reasons })).toEqual([text('levels')])
  })
})

test('Keyboard navigation stops at the end of a lane, and moves across lanes to the bar nearest in time', () => {
  const operations = [0, 1, 2, 3].map((i) => operation(i, { process: i % 2 === 0 ? 'p0' : 'p1' }))
  const lanes = historyLanes(operations, noProcesses, showAll)
  expect(neighbourInLane(lanes, 0, 1)).toBe(2)
  expect(neighbourInLane(lanes, 0, -1)).toBeNull()
  expect(neighbourInLane(lanes, 3, 1)).toBeNull()
  expect(nearestInAdjacentLane(lanes, 2, 1)).toBe(1)
  expect(nearestInAdjacentLane(lanes, 2, -1)).toBeNull()
  expect([endOfLane(lanes, 1, 'first'), endOfLane(lanes, 1, 'last')]).toEqual([1, 3])
})
