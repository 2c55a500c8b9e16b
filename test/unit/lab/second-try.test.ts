import { expect, test } from 'vitest'
import { ChecksSoFar } from '../../../src/core/lab/checks/checks-so-far.ts'
import { evaluateChecks } from '../../../src/core/lab/checks/evaluate.ts'
import { factsOf } from '../../../src/core/lab/run/facts.ts'
import type { LabCheck } from '../../../src/core/lab/lab.ts'
import type { LabRun } from '../../../src/core/lab/run/run-data.ts'
import type { Operation } from '../../../src/core/model/operation.ts'
import { RunBuilder } from './run-builder.ts'

const nodes = ['n1', 'n2', 'n3']
const checks: LabCheck[] = [
  { kind: 'fault', fault: 'partition', target: 'leader' },
  { kind: 'minority-silent' },
  { kind: 'majority-served' },
]
const task = { checks, experiment: { faults: [] } }

/** n1 leads. A cut begins each second, and its majority acknowledges that many operations. */
function runWith(...cuts: [isolated: string, served: number][]): LabRun {
  const builder = new RunBuilder().addElection(10, 'n1', 1)
  for (const [index, [isolated, served]] of cuts.entries()) {
    const [atMs, rest] = [1000 * (index + 1), nodes.filter((node) => node !== isolated)]
    builder.injectFault(atMs, `f${index}`, 'partition', [], [[isolated], rest])
    for (let op = 0; op < served; op++) builder.addServedOperation(atMs + 200 + op, atMs + 201 + op, rest[0]!)
    builder.healFault(atMs + 500, `f${index}`, 'partition', { messagesCut: 1 })
  }
  return builder.run()
}

test('of several cuts, the goals and the facts describe the one that meets them', () => {
  const run = runWith(['n2', 5], ['n1', 0], ['n1', 3], ['n3', 7])
  const { passed, items } = evaluateChecks(checks, run)
  expect(passed).toBe(true)
  expect(items.map(({ sentence }) => sentence.values)).toMatchObject([
    { at: '3.000' },
    { side: 'n1' },
    { side: 'n2 n3', count: 3 },
  ])
  expect(factsOf(run, {}, task)).toMatchObject({ faultAtSeconds: 3, smallSide: ['n1'], largeSideServed: 3 })
  expect(new ChecksSoFar(task).items(run, () => run.events)).toEqual([items[0], null, items[2]])
})

test('two cuts that each meet some of the goals pass only if release 0.7.0 had accepted them', () => {
  const run = runWith(['n2', 5], ['n1', 0])
  expect(evaluateChecks(checks, run).items.map(({ passed }) => passed)).toEqual([true, true, false])
  expect(evaluateChecks(checks, { ...run, appVersion: '0.7.0' }).passed).toBe(true)
})

test('a fault that the step schedules cannot be replaced by an easier one', () => {
  const run = runWith(['n1', 0], ['n1', 3])
  const cut = { kind: 'partition', shape: 'isolate', target: 'n1', atMs: 1000, untilMs: 1500 } as const
  expect(evaluateChecks(checks, run, null, { faults: [cut] }).passed).toBe(false)
  expect(evaluateChecks(checks, run).passed).toBe(true)
})

test('only the stale reads during the cut count, and their goal ticks before the run ends', () => {
  const builder = new RunBuilder()
  const perform = (op: number, operation: Operation): void => {
    const id = { client: 'c1', process: 0, op }
    builder.addEvent(op, { kind: 'invoked', ...id, operation })
    builder.addEvent(op + 1, { kind: 'completed', ...id, outcome: 'ok', value: null, reason: null })
  }
  const missWrite = (atMs: number): void => perform(atMs, { f: 'read', key: 'x' })
  perform(10, { f: 'write', key: 'x', value: 1 })
  missWrite(20)
  builder.injectFault(100, 'f', 'partition', [], [['n1'], ['n2', 'n3']])
  missWrite(110)
  missWrite(120)
  builder.healFault(200, 'f', 'partition', { messagesCut: 1 })
  missWrite(210)
  const stale = { kind: 'measure', measure: 'staleReads', during: 'partition' } as const
  const soFar = new ChecksSoFar({ ...task, checks: [2, 3].map((min) => ({ ...stale, min })) })
  expect(soFar.items(builder.run(), () => builder.events)).toMatchObject([{ passed: true }, { isOpen: true }])
})

test.for([
  ['the second crash', 2200, true],
  ['neither crash', 1700, null],
] as const)(
  'if only a check of the finished run asks for a crash, its goal follows a note during %s',
  ([, atMs, passed]) => {
    const builder = new RunBuilder().addElection(10, 'n1', 1)
    for (const fromMs of [1000, 2000]) {
      builder.injectFault(fromMs, `f${fromMs}`, 'crash', ['n1'])
      if (atMs > fromMs && atMs < fromMs + 500) builder.addNote(atMs, 'n2', { kind: 'blocked' })
      builder.healFault(fromMs + 500, `f${fromMs}`, 'crash', { nodeDownUs: 500_000 })
      if (atMs > fromMs + 500 && atMs < fromMs + 1000) builder.addNote(atMs, 'n2', { kind: 'blocked' })
    }
    const blocks: LabCheck[] = [
      { kind: 'restarted', target: 'coordinator', tables: ['commits'] },
      { kind: 'noted', note: 'blocked', during: 'crash', min: 1 },
    ]
    const items = new ChecksSoFar({ ...task, checks: blocks }).items(builder.run(), () => builder.events)
    expect(items.map((item) => item?.passed ?? null)).toEqual([null, passed])
  },
)
