import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { checkLog } from './check-log.ts'

interface Row {
  process: number
  f: 'read' | 'write'
  value: number
  call: number
  end: number
}

const csvOf = (rows: readonly Row[]): string =>
  ['process,f,value,call_ms,return_ms,outcome', ...rows.map((row) => `${Object.values(row).join()},ok`)].join(
    '\n',
  )

/** By the definition: some order explains every read, and keeps each process's order and every gap above the skew. */
function hasOrder(rows: readonly Row[], skewMs: number, state = 0): boolean {
  const precedes = (a: Row, b: Row): boolean => a.end + (a.process === b.process ? 0 : skewMs) < b.call
  return (
    rows.length === 0 ||
    rows.some(
      (next) =>
        !rows.some((other) => precedes(other, next)) &&
        (next.f === 'write' || next.value === state) &&
        hasOrder(
          rows.filter((row) => row !== next),
          skewMs,
          next.value,
        ),
    )
  )
}

test('a read that misses the second of two writes by more than the skew is a violation', async () => {
  const log = (readAtMs: number): string =>
    csvOf([
      { process: 0, f: 'write', value: 1, call: 0, end: 20 },
      { process: 0, f: 'write', value: 2, call: 30, end: 50 },
      { process: 1, f: 'read', value: 1, call: readAtMs, end: 100 },
    ])
  expect((await checkLog(log(90), { clockSkewMs: 20 })).answer).toBe('illegal')
  expect((await checkLog(log(65), { clockSkewMs: 20 })).answer).toBe('ok')
})

test('with clock skew, the verdict is that of a search over all orders', async () => {
  const step = fc.record({
    isWrite: fc.boolean(),
    value: fc.integer({ min: 1, max: 2 }),
    gapMs: fc.integer({ min: 1, max: 12 }),
    lengthMs: fc.integer({ min: 1, max: 6 }),
  })
  const answers = new Set<string>()
  await fc.assert(
    fc.property(
      fc.array(fc.array(step, { minLength: 1, maxLength: 3 }), { minLength: 2, maxLength: 3 }),
      async (processes) => {
        const rows = processes.flatMap((steps, process) => {
          let end = 20
          return steps.map(({ isWrite, value, gapMs, lengthMs }): Row => {
            const call = end + gapMs
            return { process, f: isWrite ? 'write' : 'read', value, call, end: (end = call + lengthMs) }
          })
        })
        rows.push(
          { process: 8, f: 'write', value: 1, call: 0, end: 1 },
          { process: 8, f: 'read', value: 1, call: 2, end: 3 },
        )
        const { answer } = await checkLog(csvOf(rows), { clockSkewMs: 8, model: 'register', initial: '0' })
        answers.add(answer)
        expect(answer).toBe(hasOrder(rows, 8) ? 'ok' : 'illegal')
      },
    ),
    { numRuns: 300 },
  )
  expect(answers.size).toBe(2)
})
