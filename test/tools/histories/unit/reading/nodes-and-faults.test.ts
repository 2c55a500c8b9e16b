import { describe, expect, test } from 'vitest'
import { collectionHistory } from '../../../../../src/tools/histories/core/report/collection-history.ts'
import { ednHistory } from '../../../../../src/core/report/edn-history.ts'
import { parseHistory } from './read.ts'

const read = (text: string, map = {}) => parseHistory(text, { map }).history
const nodes = (text: string, map = {}) => read(text, map).operations.map(({ node }) => node)

const jepsen = `
{:process 0 :type :invoke :f :write :value 1 :time 1000 :node "n1"}
{:process :nemesis :type :info :f :start-partition :value [:isolated {"n1" #{"n2"}}] :time 2000}
{:process 0 :type :ok :f :write :value 1 :time 3000}
{:process 1 :type :invoke :f :read :value nil :time 4000 :final? true}
{:process 1 :type :ok :f :read :value 1 :time 5000 :node "n2"}
{:process :nemesis :type :info :f :stop-partition :value :network-healed :time 6000}`
const faults = [
  { f: 'start-partition', value: ['isolated', { n1: ['n2'] }], call: 2, return: 2 },
  { f: 'stop-partition', value: 'network-healed', call: 6, return: 6 },
]

describe("an operation's node", () => {
  test('comes from its invocation or its completion', () => {
    expect(nodes(jepsen)).toEqual(['n1', 'n2'])
  })

  test('comes from a column named node, else from a synonym or the mapping, as written', () => {
    const table = (names: string) =>
      `process,f,value,call,return,${names}\n0,write,1,0,1,007,b\n0,write,2,2,3,,b`
    expect(nodes(table('node,host'))).toEqual(['007', undefined])
    expect(nodes(table('note,host'))).toEqual(['b', 'b'])
    expect(nodes(table('host,via'), { via: 'node' })).toEqual(['b', 'b'])
  })
})

describe('the records of the nemesis', () => {
  test('are kept on the clock of the operations', () => {
    expect(read(jepsen).faults).toEqual(faults)
    expect(read(jepsen.replace(/ :time \d+/g, '')).faults?.map(({ call }) => call)).toEqual([1, 5])
  })

  test('keep their free text in an older log', () => {
    const log = '0 :invoke :write 1\n:nemesis :info :start Cut off {:n1\n0 :ok :write 1'
    expect(read(log).faults).toEqual([{ f: 'start', value: 'Cut off {:n1', call: 1, return: 1 }])
  })

  test('move with the operations when dates are counted from the first call', () => {
    const at = (second: number) => `2026-01-01T00:00:0${second}Z`
    const history = read(
      `process,f,value,call,return\nnemesis,pause,n1,${at(3)},${at(5)}\n0,write,1,${at(1)},${at(2)}`,
    )
    expect(history.operations.map(({ call }) => call)).toEqual([0])
    expect(history.faults).toEqual([{ f: 'pause', value: 'n1', call: 2e6, return: 4e6 }])
  })
})

test.each([
  ['history/1', collectionHistory],
  ['EDN', ednHistory],
])('an export as %s keeps nodes, faults and final reads', (_, write) => {
  const text = [...write(read(jepsen))].join('')
  expect(nodes(text)).toEqual(['n1', 'n2'])
  expect(read(text).faults).toEqual(faults)
  expect(read(text).operations.map(({ isFinal }) => isFinal)).toEqual([undefined, true])
})
