import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import { validateWith } from '../../../../src/contract/guard/validate.ts'
import { moveRowsGuard } from '../../../../src/contract/guard/move-guard.ts'
import { measuresGuard } from '../../../../src/contract/guard/run-guard.ts'
import { faultKinds, isFaultSupported } from '../../../../src/core/fault/kinds/index.ts'
import { protocols } from '../../../../src/core/protocol/registry.ts'
import { EventGuard, recordedRun } from '../../../../src/host/recording/recording-guard.ts'
import { injected } from '../../../injected.ts'
import { breadth } from '../../../soak.ts'
import { sampleRun } from '../sample-run.ts'

/** Runs two seconds with every fault kind that the protocol supports. */
function runWithAllFaults(
  { id, administers, workloads, nodeCount }: (typeof protocols)[number],
  mutant: string | null,
) {
  const kinds = faultKinds.filter((kind) => isFaultSupported(kind, administers))
  const experiment = {
    protocol: id,
    mutant,
    nodes: nodeCount.default,
    faults: [],
    storm: { kinds, meanIntervalMs: 100, meanDurationMs: 200 },
    workload: { kind: workloads.at(-1), clients: 4 },
    detector: id === 'membership' ? null : { kind: 'swim' },
    supervisor: {},
  }
  // Blaming so many faults takes many re-runs, and its result has the same shape for every protocol.
  return sampleRun(experiment, { skipsBlame: breadth(id !== 'raft', false) })
}

test.each(protocols)('a recording of $id passes validation', async (protocol) => {
  const bug = protocol.mutants[0]!.name
  for (const mutant of breadth<(string | null)[]>([bug], [bug, null])) {
    const { events, ...record } = await runWithAllFaults(protocol, mutant)
    expect(events.length).toBeGreaterThan(100)
    const guard = new EventGuard()
    for (const event of events) {
      const validated = guard.validate(JSON.parse(JSON.stringify(event)))
      // Node's comparison is stricter, and many times faster.
      if (!isDeepStrictEqual(validated, event)) expect(validated).toEqual(event)
    }
    const { measures, moveRows, ...written } = JSON.parse(JSON.stringify(record)) as typeof record
    expect(recordedRun(written)).toEqual(written)
    expect(validateWith(measuresGuard, measures)).toEqual(measures)
    expect(validateWith(moveRowsGuard, moveRows)).toEqual(moveRows)
  }
})

test('an injected event is valid only with a fault action or the legacy text form', () => {
  const position = { seq: 1, timeUs: 5 }
  const crash = { ...injected({ kind: 'crash', target: 'leader' }, ['n1']), ...position }
  const bare = { ...position, kind: 'injected', fault: 'f1', faultKind: 'crash', targets: ['n1'] }
  const legacy = { ...bare, text: 'n1' }
  for (const event of [crash, legacy]) expect(new EventGuard().validate(event)).toEqual(event)
  const observe = (event: unknown) => () => new EventGuard().validate(event)
  expect(observe(bare)).toThrow(/action: missing/)
  expect(observe({ ...crash, action: { kind: 'earthquake' } })).toThrow(/"earthquake" is not a kind of fault/)
  expect(observe({ ...crash, action: 'n1' })).toThrow(/"n1" is not a fault/)
  expect(observe({ ...legacy, text: 7 })).toThrow(/text/)
})
