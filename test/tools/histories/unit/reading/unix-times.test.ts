import { expect, test } from 'vitest'
import { checkLog } from './check-log.ts'

/** Two writes, and a read that misses the second, with the given times. */
function events(name: string, times: readonly number[]): string {
  const records = [
    { process: 0, type: 'invoke', f: 'write', value: 1 },
    { process: 0, type: 'ok', f: 'write', value: 1 },
    { process: 0, type: 'invoke', f: 'write', value: 2 },
    { process: 0, type: 'ok', f: 'write', value: 2 },
    { process: 1, type: 'invoke', f: 'read', value: null },
    { process: 1, type: 'ok', f: 'read', value: 1 },
  ]
  return records.map((record, i) => JSON.stringify({ ...record, [name]: times[i] })).join('\n')
}

function table(times: readonly number[]): string {
  const rows = ['0,write,1,', '0,write,2,', '1,read,,1'].map(
    (row, i) => `${row},${times[2 * i]},${times[2 * i + 1]}`,
  )
  return ['process,f,value,output,start,end', ...rows].join('\n')
}

const after = (start: number, step: number): number[] => [0, 1, 2, 3, 4, 5].map((i) => start + i * step)

test.each([
  ['seconds', table(after(1766770000.125, 0.25))],
  ['milliseconds', table(after(1766770000125, 250))],
])('a counterexample gives the Unix %s of a table as seconds', async (_, log) => {
  expect((await checkLog(log)).text).toContain('p0 wrote 2: invoked at 1766770000.625 s')
})

test.each([
  ['Unix milliseconds under ts', events('ts', after(1766770000123, 250))],
  ['Unix milliseconds under time', events('time', after(1766770000123, 250))],
  ['Unix microseconds under timestamp', events('timestamp', after(1766770000123000, 250_000))],
])('a counterexample gives %s as seconds since the first record', async (_, log) => {
  expect((await checkLog(log)).text).toContain('p0 wrote 2: invoked at 0.500 s, acknowledged at 0.750 s.')
})

test("Jepsen's nanoseconds are not taken for Unix seconds", async () => {
  const { text } = await checkLog(events('time', after(1_500_000_000, 250_000_000)))
  expect(text).toContain('p0 wrote 2: invoked at 2.000 s, acknowledged at 2.250 s.')
})

test('a fraction without a unit is not called an entry', async () => {
  expect((await checkLog(table(after(0.1, 0.1)))).text).toContain(
    'p0 wrote 2: invoked at 0.3, acknowledged at 0.4.',
  )
})
