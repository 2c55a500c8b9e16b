import { describe, expect, it } from 'vitest'
import { ShadowDisk } from '../../../src/core/check/run/shadow-disk.ts'
import { detectorDefaults, type DetectorKind } from '../../../src/core/detect/settings.ts'
import { experimentOf } from '../../../src/core/experiment/experiment-of.ts'
import { checkSetup, runSetup } from '../../../src/core/experiment/run-setup.ts'
import { checkTrace } from '../../../src/core/check/run/check-trace.ts'
import { multiPaxos } from '../../../src/core/protocol/multi-paxos/machine.ts'
import type { Protocol } from '../../../src/core/protocol/contract.ts'
import { raft } from '../../../src/core/protocol/raft/machine.ts'
import { twoPhaseCommit } from '../../../src/core/protocol/two-phase-commit/machine.ts'
import { withDetector } from '../../../src/core/protocol/_parts/with-detector.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { runStorm, stormSetup } from '../../storm/storm.ts'
import { twinProtocol } from '../twin-protocol.ts'
import { rejectionText } from '../../refusal-text.ts'
import { breadth } from '../../soak.ts'

const hosts: readonly Protocol[] = [raft, multiPaxos, twoPhaseCommit]
const kinds: readonly DetectorKind[] = ['heartbeat', 'phi', 'swim']
const pairs = hosts.flatMap((host) => kinds.map((kind) => ({ host, kind, id: host.id })))

const file = {
  name: 'a leader crashes',
  protocol: 'raft',
  faults: [{ kind: 'crash', target: 'leader', atMs: 2_000, untilMs: 4_000 }],
  durationSeconds: 6,
  driver: 'simulated',
} as const

describe('a failure detector layered on another protocol', () => {
  it.each(pairs)('$kind on $id steps purely and has no violation under random faults', ({ host, kind }) => {
    const layered = withDetector(host, { ...detectorDefaults, kind })
    for (let seed = 1; seed <= breadth(1, 6); seed++) {
      const setup = stormSetup(layered, seed)
      expect(runStorm({ ...setup, protocol: twinProtocol(layered) }).findings, `seed ${seed}`).toEqual([])
    }
  })

  it.each(kinds)('%s reports a crashed leader as suspected in views and notes', (kind) => {
    const reading = experimentOf({ ...file, detector: { kind } })
    if (reading.kind === 'refused') expect.fail(rejectionText(reading)!)
    const trace: TraceEvent[] = []
    const setup = runSetup(reading.experiment)
    const simulation = new Simulation(setup, (event) => trace.push(event))
    simulation.advance(3_900_000)
    const views = simulation.view()
    const down = views.find(({ up }) => !up)!.node
    for (const { view } of views.filter(({ up }) => up))
      expect(view?.suspects?.map(({ node }) => node)).toEqual([down])
    simulation.run()
    for (const { view } of simulation.view()) expect(view?.suspects).toEqual([])
    const noteKeys = trace.flatMap((event) =>
      event.kind === 'noted' ? [setup.protocol.explain(event.note, event.node)?.key] : [],
    )
    expect(noteKeys.some((key) => key?.startsWith('detector.note.'))).toBe(true)
    const illegal = checkTrace(checkSetup(reading.experiment), trace).filter(({ answer }) => answer !== 'ok')
    expect(illegal).toEqual([])
  })

  it('barely changes the number of successful operations', () => {
    const okCounts = [null, { kind: 'heartbeat' } as const].map((detector) => {
      const reading = experimentOf({ ...file, faults: [], detector })
      if (reading.kind === 'refused') expect.fail(rejectionText(reading)!)
      const operations: string[] = []
      new Simulation(runSetup(reading.experiment), (event) => {
        if (event.kind === 'completed') operations.push(event.outcome)
      }).run()
      return operations.filter((outcome) => outcome === 'ok').length
    })
    expect(okCounts[0]).toBeGreaterThan(50)
    expect(Math.abs(okCounts[0]! - okCounts[1]!)).toBeLessThan(okCounts[0]! / 5)
  })

  it('keeps the incarnation in a table of its own', () => {
    const layered = withDetector(raft, { ...detectorDefaults, kind: 'swim' })
    const disk = new ShadowDisk(layered.tables)
    const simulation = new Simulation(stormSetup(layered, 1), (event) => {
      if ('node' in event && event.node === 'n1') disk.observe(event)
    })
    simulation.run()
    expect(disk.image.get('detector')?.get('incarnation')).toBeGreaterThan(0)
  })

  it.each([
    [{ kind: 'heartbeat', timeoutMs: 100, intervalMs: 100 }, 'must be longer than the heartbeat interval'],
    [{ kind: 'swim', intervalMs: 50 }, 'three times the probe timeout'],
    [{ kind: 'phi', threshold: 99 }, 'detector.threshold: 99 is out of range, expected 1 to 20'],
  ] as const)('rejects %j and states the constraint', (detector, message) => {
    expect(rejectionText(experimentOf({ ...file, detector }))).toContain(message)
  })

  it('HB-002: rejects a timeout below the interval, layered or standalone, unless the experiment is marked unsafe', () => {
    const layeredFile = { ...file, detector: { kind: 'heartbeat', timeoutMs: 80 } } as const
    const standaloneFile = { name: 'alone', protocol: 'membership', config: { timeoutMs: 80 } }
    for (const candidate of [layeredFile, standaloneFile]) {
      expect(rejectionText(experimentOf(candidate))).toContain(
        'must be longer than the heartbeat interval of 100 ms',
      )
      expect(experimentOf({ ...candidate, unsafe: true }).kind).toBe('experiment')
    }
  })

  it('accepts 60 membership nodes in a simulated run, but not in a live one', () => {
    const many = (driver: 'live' | 'simulated') =>
      experimentOf({ name: 'many', protocol: 'membership', nodes: 60, driver })
    expect(many('simulated').kind).toBe('experiment')
    expect(rejectionText(many('live'))).toBe(
      'nodes: 60 is too many for a live run (one thread per node), expected 2 to 20; the simulated driver supports up to 100',
    )
  })

  it('is rejected on the membership protocol, which is itself a detector', () => {
    const reading = experimentOf({ name: 'twice', protocol: 'membership', detector: { kind: 'phi' } })
    expect(rejectionText(reading)).toBe(
      'detector: the membership protocol is itself a failure detector, expected null',
    )
  })
})
