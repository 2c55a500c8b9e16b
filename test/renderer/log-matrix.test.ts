import { expect, test } from 'vitest'
import type { NodeFrame } from '../../src/contract/session.ts'
import type { LogRow, NodeView } from '../../src/core/model/display/node-view.ts'
import { logMatrix, type Matrix } from '../../src/renderer/panels/logs/log-matrix.ts'
import { nodeFrame } from './samples.ts'

const entries = { holds: 'entries', epoch: 't' } as const

function entry(index: number, term: number, text: string, status: LogRow['status'] = 'applied'): LogRow {
  return { index, epoch: String(term), text, status }
}

function nodeWithLog(node: string, log: readonly LogRow[], change: Partial<NodeView> = {}): NodeFrame {
  return { ...nodeFrame(node), view: { ...nodeFrame(node).view!, log, ...change } }
}

/**
 * Returns one line per node, of each cell's label and then `=` committed, `-` on disk, `~` in memory, `x` aborted, `!` to be
 * overwritten, `.` nothing.
 */
function renderRows({ rows }: Matrix): string[] {
  const symbols = { committed: '=', durable: '-', volatile: '~', aborted: 'x', released: 'o' }
  return rows.map(({ cells }) =>
    cells
      .map((cell) => (cell === null ? '.' : cell.label + (cell.isSuperseded ? '!' : symbols[cell.status])))
      .join(' '),
  )
}

test("An old leader's entry is struck out if the majority has another entry at its index", () => {
  const commonPrefix = [entry(1, 1, 'a')]
  const majorityLog = [...commonPrefix, entry(2, 2, 'b'), entry(3, 2, 'c', 'tentative')]
  const oldLeaderLog = [...commonPrefix, entry(2, 1, 'write x 44', 'tentative')]
  const matrix = logMatrix(
    entries,
    [nodeWithLog('n1', majorityLog), nodeWithLog('n2', oldLeaderLog), nodeWithLog('n3', majorityLog)],
    10,
  )
  expect(renderRows(matrix)).toEqual(['a= b= c-', 'a= write x 44! .', 'a= b= c-'])
})

test("An entry that conflicts with the newest leader's uncommitted entry is struck out", () => {
  const leader = nodeWithLog('n1', [entry(1, 2, 'b', 'tentative')], { leads: true, epoch: 2 })
  const old = nodeWithLog('n2', [entry(1, 1, 'a', 'tentative')], { leads: true, epoch: 1 })
  expect(renderRows(logMatrix(entries, [old, leader], 10))).toEqual(['a!', 'b-'])
})

test("A former primary's committed entry is struck out if its successor has another one", () => {
  const dead = nodeWithLog('n1', [entry(1, 1, 'a'), entry(2, 1, 'lost')])
  const successor = nodeWithLog('n2', [entry(1, 1, 'a'), entry(2, 2, 'b')], { leads: true, epoch: 2 })
  expect(renderRows(logMatrix(entries, [dead, successor], 10))).toEqual(['a= lost!', 'a= b='])
})

test('Without a leader, conflicting uncommitted entries are not struck out', () => {
  const nodes = [
    nodeWithLog('n1', [entry(1, 1, 'a', 'tentative')]),
    nodeWithLog('n2', [entry(1, 2, 'b', 'tentative')]),
  ]
  expect(renderRows(logMatrix(entries, nodes, 10))).toEqual(['a-', 'b-'])
})

test('A node that lags behind the visible columns gets a column for its last entry', () => {
  const many = Array.from({ length: 50 }, (_, i) => entry(101 + i, 1, `${i}`))
  const ahead = nodeWithLog('n1', many, { progress: { decided: 150, length: 150 } })
  const behind = nodeWithLog('n2', [entry(34, 1, 'x'), entry(35, 1, 'y', 'tentative')])
  const matrix = logMatrix(entries, [ahead, behind], 4)
  expect(matrix.columns).toEqual([35, 148, 149, 150])
  expect(renderRows(matrix)).toEqual(['= 47= 48= 49=', 'y- . . .'])
  expect(logMatrix(entries, [ahead, behind], 4, 120).columns).toEqual([117, 118, 119, 120])
})

test('Transactions are ordered by id, and aborted ones are drawn differently from open ones', () => {
  const row = (index: string, status: LogRow['status']): LogRow => ({ index, epoch: '', text: index, status })
  const coordinator = nodeWithLog('n1', [
    row('1.9', 'applied'),
    row('1.10', 'decided'),
    row('2.1', 'tentative'),
  ])
  const participant = nodeWithLog('n2', [{ ...row('2.1', 'tentative'), isVolatile: true }])
  const matrix = logMatrix({ holds: 'transactions' }, [participant, coordinator], 10)
  expect(matrix.columns).toEqual(['1.9', '1.10', '2.1'])
  expect(renderRows(matrix)).toEqual(['. . ~', '= x -'])
})

test('A transaction that only released its locks is drawn as neither committed nor aborted', () => {
  const read = {
    index: '1.1',
    epoch: 'READ ENDED',
    text: 'read',
    status: 'decided',
    isReleased: true,
  } as const
  expect(renderRows(logMatrix({ holds: 'transactions' }, [nodeWithLog('n1', [read])], 10))).toEqual(['o'])
})

test('A key counts as committed when all replicas that have it hold the same version', () => {
  const row = (index: string, epoch: string, text: string): LogRow => ({
    index,
    epoch,
    text,
    status: 'applied',
  })
  const nodes = [
    nodeWithLog('n1', [row('x', 'n1:2', '5'), row('y', 'n1:1', '1')]),
    nodeWithLog('n2', [row('x', 'n1:1', '4'), row('y', 'n1:1', '1')]),
    nodeWithLog('n3', [row('x', 'n1:1', '4'), row('y', 'n1:1', '1')]),
    nodeWithLog('n4', [row('y', 'n1:1', '1')]),
  ]
  expect(renderRows(logMatrix({ holds: 'keys' }, nodes, 10))).toEqual(['5- 1=', '4- 1=', '4- 1=', '. 1='])
})
