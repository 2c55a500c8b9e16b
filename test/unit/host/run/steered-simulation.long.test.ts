import { expect, test } from 'vitest'
import type { Experiment } from '../../../../src/core/experiment/experiment.ts'
import { checkRun } from '../../../../src/core/experiment/run-checker.ts'
import { runSetup } from '../../../../src/core/experiment/run-setup.ts'
import { textbookCluster } from '../../../../src/core/experiment/sandbox.ts'
import type { Config } from '../../../../src/core/protocol/contract.ts'
import { stepEndUs } from '../../../../src/core/replay/recorded-step.ts'
import { Replayer } from '../../../../src/core/replay/replayer.ts'
import { Simulation } from '../../../../src/core/simulator/simulation.ts'
import type { EventKind, EventOf, TraceEvent } from '../../../../src/core/trace/event.ts'
import { createFingerprint } from '../../../../src/core/trace/fingerprint.ts'
import { checkIntervention } from '../../../../src/drivers/check-intervention.ts'
import { PacedSimulation } from '../../../../src/drivers/simulated/paced-simulation.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import { replaySetup } from '../../../../src/host/run/driver-of.ts'

/** A simulation on the workbench, with its trace. */
class Steered {
  readonly trace: TraceEvent[] = []
  readonly run: PacedSimulation

  constructor(cluster: object) {
    const experiment = validExperiment({
      ...cluster,
      name: 'steered',
      driver: 'simulated',
      durationSeconds: 60,
    })
    this.run = new PacedSimulation(experiment, (event) => this.trace.push(event))
  }

  advance(ms: number): void {
    this.run.advance(ms, () => false)
  }

  all<K extends EventKind>(kind: K, fromUs = 0): EventOf<K>[] {
    return this.trace.filter((event): event is EventOf<K> => event.kind === kind && event.timeUs >= fromUs)
  }

  /** Finishes the run, and expects that its stored experiment and its replay both repeat it. */
  finish(): Experiment {
    this.run.finish()
    this.advance(10_000)
    const experiment = validExperiment(JSON.parse(JSON.stringify(this.run.end().experiment)))
    const again = new Simulation(runSetup(experiment), () => undefined)
    again.run()
    const [seen, replayer] = [createFingerprint(), new Replayer(replaySetup(experiment))]
    for (const event of this.trace) for (const fold of [seen, replayer]) fold.observe(event)
    expect(again.fingerprint).toBe(seen.digest())
    expect(replayer.difference).toBeNull()
    return experiment
  }
}

const raft = textbookCluster('raft')
const write = { f: 'write', key: 'x', value: 4242 } as const

test('a slowed simulation passes its start-up in real time', () => {
  const { run } = new Steered({ protocol: 'raft', workload: { ratePerSecond: 200 } })
  run.startAt(0.1)
  run.advance(1_400, () => false)
  expect(run.frame().nowUs / 1_000).toBeCloseTo(500, -2)
})

test.each(['raft', 'two-phase-commit'])(
  'a step of %s has at most one input, which it has not sent, and is the same in the past',
  (protocol) => {
    const steered = new Steered(textbookCluster(protocol))
    const pausesUs = [0]
    steered.run.pause()
    for (let step = 1; step <= 30; step++) {
      const fromUs = pausesUs.at(-1)! + 1
      steered.run.step()
      const [sent, delivered] = [steered.all('sent', fromUs), steered.all('delivered', fromUs)]
      const inputCount = delivered.length + steered.all('fired', fromUs).length
      expect(sent.length > 0 ? [0, 1] : [1]).toContain(inputCount)
      expect(sent.map(({ id }) => id)).not.toContain(delivered[0]?.id)
      pausesUs.push(
        steered.trace.findLast(({ kind }) => ['sent', 'delivered', 'fired'].includes(kind))!.timeUs,
      )
    }
    steered.run.step()
    const stepFrom = (atUs: number) =>
      stepEndUs(
        steered.trace.filter(({ timeUs }) => timeUs > atUs),
        () => false,
      )
    expect(pausesUs.slice(0, -1).map(stepFrom)).toEqual(pausesUs.slice(1))
  },
)

test('a coordinator that crashes when its decision is on disk leaves its participants in doubt', () => {
  const steered = new Steered(textbookCluster('two-phase-commit'))
  steered.run.pauseWhen('decisionOnDisk')
  steered.advance(2_000)
  expect(steered.run.frame()).toMatchObject({ phase: 'paused', pace: { pausedAt: { node: 'n1' } } })
  const file = { node: 'n1', table: 'commits', offset: 0 }
  const [decision] = steered.run.disks({ width: 1, upTo: null, stops: [], requests: [], file }).listing!.rows
  steered.run.inject({ kind: 'crash', target: 'n1', atMs: 0, untilMs: null })
  steered.run.resume()
  steered.advance(1_500)
  const notes = steered.all('noted').map(({ note }) => note)
  expect(notes).toContainEqual(expect.objectContaining({ kind: 'blocked', about: decision!.key }))
  expect(notes).not.toContainEqual(
    expect.objectContaining({ kind: 'decided', at: 'participant', txid: decision!.key }),
  )
  steered.finish()
})

test('with the traffic off, clients send only the requests of the user, which are no faults and cause no outage', () => {
  const steered = new Steered(raft)
  steered.advance(1_500)
  steered.run.act({ kind: 'traffic', ratePerSecond: 0 })
  const offUs = steered.run.frame().nowUs
  // The second request finds its client busy.
  for (const operation of [write, { f: 'read', key: 'x' } as const])
    steered.run.act({ kind: 'ask', client: 'c1', operation, byUser: true })
  steered.advance(2_000)
  expect(steered.all('invoked', offUs).map(({ operation }) => operation.f)).toEqual(['write', 'read'])
  expect(steered.all('completed').at(-1)).toMatchObject({ outcome: 'ok', value: 4242 })
  steered.run.act({ kind: 'traffic', ratePerSecond: 20 })
  const onUs = steered.run.frame().nowUs
  steered.advance(500)
  expect(new Set(steered.all('invoked', onUs).map(({ client }) => client)).size).toBe(raft.workload.clients)
  const experiment = steered.finish()
  const { measures } = checkRun(experiment, steered.trace)
  expect(measures.interventions!.map(({ action }) => action.kind)).toEqual(['traffic', 'traffic'])
  expect(measures.outages.filter(({ untilUs }) => untilUs > offUs)).toEqual([])
})

test('a change of settings must fit the changes before it', () => {
  const { run } = new Steered(raft)
  run.act({ kind: 'configure', config: { read: 'lease', checkQuorum: true } })
  expect(() => run.act({ kind: 'configure', config: { checkQuorum: false } })).toThrow(/[Ll]ease/)
})

test.each<[string, Config]>([
  ['membership', { detector: 'phi' }],
  ['erasure-coded', { m: 1 }],
  ['consensus-lock', { sessionMs: 3000 }],
])('a fixed setting of %s can be changed in a simulation, but not in a live run', (protocol, config) => {
  const steered = new Steered({ protocol })
  const change = { kind: 'configure', config } as const
  steered.advance(200)
  steered.run.act(change)
  steered.advance(200)
  expect(steered.finish().deeds).toMatchObject([change])
  const live = validExperiment({ name: 'live', protocol, driver: 'live' })
  expect(() => checkIntervention(change, live, 0)).toThrow('cannot be changed while the nodes are running')
})

test('a switch to asynchronous replication does not violate the invariants of synchronous replication', () => {
  const steered = new Steered({ protocol: 'primary-backup', config: { mode: 'synchronous' } })
  steered.advance(500)
  steered.run.act({ kind: 'configure', config: { mode: 'asynchronous' } })
  steered.advance(1_000)
  const { verdicts } = checkRun(steered.finish(), steered.trace)
  expect(verdicts.filter(({ answer, promised }) => answer === 'illegal' && promised !== false)).toEqual([])
})

test.each([
  ['Raft', raft, 'raft.role.follower'],
  ['sharding', { protocol: 'sharding', faults: raft.faults }, 'sharding.role.owner'],
])('a node that is added to %s becomes a member, and has the delay of all links', (_, cluster, role) => {
  const steered = new Steered(cluster)
  steered.advance(1_000)
  steered.run.act({ kind: 'addNode', node: 'n6' })
  steered.advance(1_000)
  expect(steered.run.frame().nodes[5]).toMatchObject({ node: 'n6', up: true, view: { role } })
  const sent = steered.all('sent').find(({ to }) => to === 'n6')!
  expect(steered.all('delivered').find(({ id }) => id === sent.id)!.timeUs - sent.timeUs).toBeGreaterThan(
    10_000,
  )
  const { verdicts, measures } = checkRun(steered.finish(), steered.trace)
  expect(verdicts.filter(({ answer }) => answer !== 'ok')).toEqual([])
  expect(measures.interventions).toMatchObject([{ matches: 1 }])
})

test('once a sixth Raft node is a member, three crashes leave no quorum', () => {
  const steered = new Steered(raft)
  steered.advance(1_000)
  steered.run.act({ kind: 'addNode', node: 'n6' })
  steered.advance(500)
  for (const target of ['n1', 'n2', 'n6'])
    steered.run.inject({ kind: 'crash', target, atMs: 0, untilMs: null })
  steered.advance(1_500)
  const { measures } = checkRun(steered.finish(), steered.trace)
  expect(measures.disruptions.at(-1)).toMatchObject({ cause: 'no-quorum' })
})

test.each([
  [{ protocol: 'raft', nodes: 9 }, 'n10', 'This cluster can have at most 9 nodes.'],
  [{ protocol: 'raft' }, 'n21', /the added nodes are n21, expected the last of the 6 nodes/],
  [{ protocol: 'paxos' }, 'n6', /cannot change its members/],
  [{ protocol: 'raft', supervisor: {} }, 'n6', /a supervisor/],
])('the cluster %j refuses to add %s, and keeps its experiment', (cluster, node, message) => {
  const { run } = new Steered(cluster)
  const { experiment } = run.frame()
  expect(() => run.act({ kind: 'addNode', node })).toThrow(message)
  expect(run.frame().experiment).toBe(experiment)
})

test('an experiment file must not count an added node among the initial members', () => {
  const file = {
    name: 'grows',
    protocol: 'raft',
    nodes: 4,
    deeds: [{ kind: 'addNode', node: 'n4', atMs: 500 }],
  }
  expect(() => validExperiment(file)).toThrow(
    'config.initialVoters: an added node cannot be an initial member, expected 1 to 3',
  )
  expect(validExperiment({ ...file, config: { initialVoters: 3 } }).nodes).toBe(4)
})
