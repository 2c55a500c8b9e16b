import { expect, test } from 'vitest'
import { progressLine } from '../../../../../src/cli/run/run-command.ts'
import type { MaelstromWorkload } from '../../../../../src/core/model/external/maelstrom-settings.ts'
import { maelstromRows } from '../../../../../src/core/report/maelstrom-figures.ts'
import {
  isHistoryEvent,
  maelstromHistory,
} from '../../../../../src/tools/systems/core/report/maelstrom-history.ts'
import { nodesReplyingWith, done, correctProgram, virtualRun } from './virtual-run.ts'

const shortRun = { timeLimit: 1, rate: 30, recoveryTime: 1 }

function linesOf(workload: MaelstromWorkload, { history, events }: ReturnType<typeof virtualRun>): string[] {
  return [...maelstromHistory(workload, history, events.filter(isHistoryEvent))]
}

test.each([
  ['echo', 'echo', /:value "Please echo \d+"/],
  ['unique-ids', 'generate', /:value \d+/],
  ['broadcast', 'broadcast read', /:f :read, :value \[\d+ \d+/],
  ['g-set', 'add read', /:f :read, :value \[\d+ \d+/],
  ['g-counter', 'add read', /:f :read, :value \d+/],
  ['pn-counter', 'add read', /:f :add, :value -\d/],
  ['lin-kv', 'cas read write', /:f :cas, :value \[\d+ \[\d \d\]\]/],
  ['kafka', 'assign poll send', /\[\[:poll \{"\d+" \[\[\d+ \d+\]/],
  ['txn-list-append', 'txn', /\[:append \d+ \d+\]/],
  ['txn-rw-register', 'txn', /\[:w \d+ \d+\]/],
] as const)(
  'history.edn of %s has the operations %s, with the keys of Maelstrom',
  (workload, names, value) => {
    const text = linesOf(
      workload,
      virtualRun({ workload, ...shortRun }, nodesReplyingWith(correctProgram())),
    ).join('')
    expect([...new Set(text.match(/(?<=:f :)[\w-]+/g))].sort().join(' ')).toBe(names)
    expect(text).toMatch(value)
  },
)

test('history.edn has two nemesis entries for the start and the end of each fault, in order of time', () => {
  const faults = [
    { kind: 'partition', shape: 'isolate', target: 'n0', atMs: 200, untilMs: 400 },
    { kind: 'crash', target: 'n1', atMs: 500, untilMs: 600 },
  ]
  const lines = linesOf(
    'g-set',
    virtualRun({ workload: 'g-set', ...shortRun }, nodesReplyingWith(correctProgram()), { faults }),
  )
  const entries = lines.flatMap((line) => /:type :info, :process :nemesis, (.*)\}/.exec(line)?.[1] ?? [])
  expect(entries).toEqual(
    [
      ':f :start-partition, :value "n0 | n1 n2", :time 200000000',
      ':f :stop-partition, :value nil, :time 400000000',
      ':f :kill, :value ["n1"], :time 500000000',
      ':f :start, :value ["n1"], :time 600000000',
    ].flatMap((entry) => [entry, entry]),
  )
  const times = lines.map((line) => Number(/:time (\d+)/.exec(line)![1]))
  expect(times).toEqual(times.toSorted((a, b) => a - b))
  expect(lines.map((line) => Number(/:index (\d+)/.exec(line)![1]))).toEqual([...lines.keys()])
})

test('a timed-out echo is stamped with the time of its timeout, in the verdict and in history.edn', () => {
  const run = virtualRun({ workload: 'echo', nodeCount: 1, ...shortRun }, () => [])
  const timeoutUs = run.history[0]!.callUs + 5_000_000
  expect(run.checked().verdicts.find(({ check }) => check === 'echo')!.atUs).toBe(timeoutUs)
  expect(linesOf('echo', run)[1]).toMatch(new RegExp(`:type :info.*:time ${timeoutUs}000,`))
})

test('the results table explains that the totals include the final reads', () => {
  const run = virtualRun({ workload: 'g-counter', ...shortRun }, nodesReplyingWith(correctProgram()))
  const all = run.history.length
  expect(new Map(maelstromRows(run.checked(), 'en')).get('Final reads')).toMatch(
    new RegExp(`^3, after the ${all - 3} operations of the workload\\..* all ${all}\\.$`),
  )
})

test('when nodes lack different values, lost writes are also counted across all nodes', () => {
  const sets = new Map<string, unknown[]>(['n0', 'n1', 'n2'].map((node) => [node, []]))
  const run = virtualRun(
    { workload: 'broadcast', ...shortRun },
    nodesReplyingWith((operation, node) => {
      if (operation.f !== 'add') return done([...sets.get(node)!] as number[])
      sets.get(node)!.push(operation.element)
      return done()
    }),
  )
  const added = [...sets.values()].flat().length
  expect(run.checked().text('set')).toContain(
    `${added} acknowledged additions are missing from at least one node`,
  )
})

test('the progress line does not count past the length of the workload', () => {
  const lineAt = (nowUs: number): string => {
    let text = ''
    const terminal = { isInteractive: false, err: (line: string) => (text += line) }
    progressLine(terminal as never, 5, 'en')({ phase: 'running', nowUs, eventCount: 9, check: null })
    return text
  }
  expect(lineAt(4_100_000)).toBe('running 4.1 of 5 s, 9 events\n')
  expect(lineAt(14_200_000)).toBe('finishing, 9.2 s after the workload of 5 s, 9 events\n')
})
