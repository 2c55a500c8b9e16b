/** A real system whose leader alone serves: the clients of the other nodes are idle while some node leads. */
import { expect, test } from 'vitest'
import { unknownSystem } from '../../../src/core/measure/disruption/system-model.ts'
import { measure } from '../../../src/core/measure/measures.ts'
import { TraceScript } from './trace-script.ts'

const homes = new Map([
  ['c1', 'n1'],
  ['c2', 'n2'],
  ['c3', 'n1'],
])
const system = {
  ...unknownSystem,
  nodes: ['n1', 'n2'],
  homes,
  isOpaque: true,
  isPinned: true,
  idlesClients: true,
}
const measured = (script: TraceScript) =>
  measure(script.trace(), { system, deadlineMs: 500, startupMsMax: null, workUntilUs: 5_000_000 })

/** n1 crashes at 1 s and stays down. Both clients are refused until n2 leads at 3 s, and c2 is answered from 3.1 s. */
function failover(): TraceScript {
  const script = new TraceScript().leads('n1', 0, 1).steady('c1', 0, 1_000, 100).fault('f1', 1_000, null)
  for (let atMs = 1_000; atMs < 3_000; atMs += 100)
    for (const client of ['c1', 'c2']) script.operation(client, atMs, atMs + 10, 'fail', 'refused')
  return script.leads('n2', 3_000, 2).steady('c2', 3_000, 5_000, 100)
}

test('the time without any answer is an outage, although the new leader idles a client just before it answers', () => {
  // An answer that was in flight at the crash arrives after both clients have begun to fail.
  const { outages } = measured(failover().operation('c3', 900, 1_050).operation('c3', 1_060, 1_070, 'fail'))
  expect(outages).toMatchObject([{ untilUs: 3_000_000, isOpen: false }])
})

test('the idle clients of a dead node are not disrupted after the failover', () => {
  const { disruptions } = measured(failover())
  expect(disruptions.length).toBeGreaterThan(0)
  expect(Math.max(...disruptions.map(({ untilUs }) => untilUs))).toBeLessThanOrEqual(3_100_000)
})
