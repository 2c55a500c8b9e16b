import { expect, test } from 'vitest'
import { overloadTickMs, OverloadWatch } from '../../../../src/tools/systems/drivers/overload-watch.ts'

/**
 * Ticks the watch for one second. Each tick is `lateMs` late, and one thread of n1 waits for a CPU for `waitFraction`
 * of the time.
 */
function reportsOf(lateMs: number, waitFraction: number): Map<string, number> {
  const reports = new Map<string, number>()
  let nowUs = 0
  const watch = new OverloadWatch({
    nodes: ['n0', 'n1'],
    nowUs: () => nowUs,
    waitsOf: (node) =>
      new Map([
        ['busy', node === 'n1' ? 5e6 + waitFraction * nowUs : 0],
        ['idle', 7e6],
      ]),
    onStarved: (node, waitedUs) => reports.set(node, (reports.get(node) ?? 0) + waitedUs),
  })
  while (nowUs < 1_000_000) {
    nowUs += (overloadTickMs + lateMs) * 1000
    watch.tick()
  }
  watch.end()
  return reports
}

test('ordinary lateness, short waits and waits before the run are not overload', () => {
  expect(reportsOf(15, 0.1).size).toBe(0)
})

test('a node that mostly waits for a CPU is reported with its total wait time', () => {
  expect(reportsOf(0, 0.8)).toEqual(new Map([['n1', 800_000]]))
})

test('late ticks are reported as overload of Faultline itself, minus 20 ms of slack per tick', () => {
  expect(reportsOf(450, 0)).toEqual(new Map([['Faultline', 860_000]]))
})
