/** The timeline that defines the terms in docs/metrics.md must show what Faultline measures for its requests. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { measure } from '../../../src/core/measure/measures.ts'
import { TraceScript } from './trace-script.ts'

const picture = readFileSync(new URL('../../../resources/pictures/lost-service.svg', import.meta.url), 'utf8')
const msPerUnit = 5
const endMs = 3_000
const clients = ['c1', 'c2', 'c3']

/** The periods of the bars of one class in the given rows, in milliseconds. */
function bars(kind: string, ...rows: string[]) {
  return rows.flatMap((row) => {
    const group = new RegExp(`<g id="${row}">[^]*?</g>`).exec(picture)![0]
    const rectangles = group.matchAll(new RegExp(`class="${kind}" x="(\\d+)" y="\\d+" width="(\\d+)"`, 'g'))
    return Array.from(rectangles, ([, x, width]) => [msPerUnit * +x!, msPerUnit * (+x! + +width!)] as const)
  })
}

const periods = (spans: readonly { fromUs: number; untilUs: number }[]) =>
  spans.map(({ fromUs, untilUs }) => [fromUs / 1000, untilUs / 1000])

test('the drawn requests have the drawn states, disruptions, outage and availability', () => {
  const script = new TraceScript().at(endMs, { kind: 'resumed', node: 'n1' })
  for (const [i, [from, until]] of bars('fault', 'faults').entries()) script.fault(`f${i + 1}`, from, until)
  for (const client of clients)
    for (const kind of ['onTime', 'slow', 'unanswered'])
      for (const [from, until] of bars(kind, client))
        script.operation(client, from, until, kind === 'unanswered' ? 'info' : 'ok')
  const measures = measure(script.trace(), { deadlineMs: 200, workUntilUs: endMs * 1000 })

  expect(measures.requests).toMatchObject({
    onTime: bars('onTime', ...clients).length,
    slow: bars('slow', ...clients).length,
    unanswered: bars('unanswered', ...clients).length,
  })
  expect(periods(measures.disruptions)).toEqual(bars('disruption', 'disruptions'))
  expect(periods(measures.outages)).toEqual(bars('outage', 'outages'))
  const notServedMs = bars('notServed', ...clients).reduce((sum, [from, until]) => sum + until - from, 0)
  expect(measures.availability).toBeCloseTo(1 - notServedMs / (clients.length * endMs))
  expect(picture).toContain(`>${Math.round(100 * measures.availability!)} % overall<`)
  expect(measures.recoveries.map(({ recoveryMs }) => recoveryMs)).toEqual([600, 700])
})
