import { describe, expect, test } from 'vitest'
import { missedMoves } from '../../../src/core/comparison/row-setup.ts'
import { adaptedExperiment } from '../../../src/core/experiment/adapted-experiment.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { experimentByMeaning } from '../../../src/core/experiment/run-experiment.ts'
import { experimentProblem } from '../../../src/core/experiment/validation/experiment-problem.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import type { Simulation } from '../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { createFingerprint } from '../../../src/core/trace/fingerprint.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { isSoak } from '../../soak.ts'
import { randomSandbox, Sandbox, simulate } from './played-sandbox.ts'

/** The soak run has 1,008 sandboxes. */
const seedCount = isSoak ? 63 : 2
const seeds = Array.from({ length: seedCount }, (_, i) => i + 1)

const injections = (events: readonly TraceEvent[]) =>
  events.filter((event) => event.kind === 'injected').slice(1)

/** A partition's sides in any order. */
const hitsOf = (events: readonly TraceEvent[]) =>
  injections(events).map((event) => ({
    kind: event.faultKind,
    targets: event.targets,
    links: 'action' in event && 'links' in event.action ? event.action.links : null,
    sides: 'sides' in event ? event.sides.map((side) => side.toSorted().join()).sort() : [],
  }))

function fingerprintOf(events: readonly TraceEvent[]): string {
  const fingerprint = createFingerprint()
  for (const event of events) fingerprint.observe(event)
  return fingerprint.digest()
}

/** For each fault, which of the nodes that it singles out lead, read from the nodes' own views. */
function leadersHit(experiment: Experiment) {
  const hit = new Map<string, { leader: string | undefined; roles: Map<string, string | undefined> }>()
  const run = simulate(experiment, (event, simulation: Simulation) => {
    const nodes = simulation.view()
    const claims = nodes
      .filter(({ up, view }) => up && view?.leads)
      .sort((a, b) => b.view!.epoch - a.view!.epoch)
    hit.set(event.fault, {
      leader: claims[0]?.node,
      roles: new Map(nodes.map(({ node, view }) => [node, view?.role])),
    })
  })
  return { ...run, hit }
}

const namesOf = (fault: object): string[] =>
  JSON.stringify({ ...fault, roles: 0, momentNode: 0 }).match(/\bn\d+/g) ?? []

describe.each(protocolInfos.map(({ id }) => id))('random sandboxes of %s', (protocol) => {
  const runs = new Map<number, ReturnType<typeof randomSandbox>>()
  const runOf = (seed: number) => runs.get(seed) ?? runs.set(seed, randomSandbox(protocol, seed)).get(seed)!

  test('the exact experiment is valid and repeats the trace, and the one by meaning hits the same nodes', () => {
    for (const seed of seeds) {
      const run = runOf(seed)
      expect(simulate(validExperiment(run.experiment)).fingerprint, `seed ${seed}`).toBe(
        fingerprintOf(run.events),
      )
      const meant = validExperiment(experimentByMeaning(run))
      expect(hitsOf(simulate(meant).events), `seed ${seed}`).toEqual(hitsOf(run.events))
    }
  })

  test('another seed, size or system hits the recorded roles or says that it could not, and isolates no other node', () => {
    for (const seed of seeds) {
      const meant = { ...experimentByMeaning(runOf(seed)), seed: seed + 1000 }
      const other = protocolInfos[(seed * 7 + protocol.length) % protocolInfos.length]!.id
      const larger = adaptedExperiment(meant, { nodes: meant.nodes + 2 })
      const canGrow = experimentProblem(larger.experiment, protocolInfoOf(meant)) === null
      const repeats = [
        adaptedExperiment(meant, {}),
        adaptedExperiment(meant, { protocol: other }),
        ...(canGrow ? [larger] : []),
      ]
      for (const { experiment, notes, exclusion } of repeats) {
        const place = `seed ${seed}, ${experiment.protocol} with ${experiment.nodes} nodes`
        const {
          experiment: made,
          moveRows,
          events,
          fingerprint,
          hit,
        } = leadersHit(validExperiment(experiment))
        const exact = validExperiment(made)
        expect(simulate(exact).fingerprint, place).toBe(fingerprint)
        const rolesOf = ({ faults }: Experiment) =>
          faults.flatMap(({ roles = {} }) => Object.keys(roles)).length
        const isExplained = notes.length > 0 || exclusion !== null || experiment.protocol !== protocol
        if (!isExplained) expect(rolesOf(experiment), place).toBe(rolesOf(meant))
        if (exclusion === null) expect(experiment.faults, place).toHaveLength(meant.faults.length)
        const isDue = ({ atMs }: { atMs: number }) => atMs < 1000 * experiment.durationSeconds
        expect(injections(events).length + missedMoves(exact, moveRows).length, place).toBe(
          experiment.faults.filter(isDue).length - 1,
        )
        for (const row of moveRows) {
          if (row.kind !== 'fault' || row.planned === undefined) continue
          const { leader, roles } = hit.get(row.fault)!
          const nodes = namesOf(row.action)
          namesOf(row.planned).forEach((name, i) => {
            const role = row.planned!.roles?.[name]
            // The moves of one pause get their nodes before the first has its effect.
            if (role === undefined || role === 'same' || row.planned!.atMoment !== undefined) return
            expect(nodes[i] === leader && protocolInfoOf(experiment).leadsBriefly !== true, place).toBe(
              role === 'leader',
            )
            expect(roles.get(nodes[i]!), place).toBeDefined()
          })
        }
        const sideSizes = (some: readonly TraceEvent[]) =>
          hitsOf(some)
            .filter(({ kind }) => kind === 'partition')
            .map(({ sides }) => sides.length)
        expect(Math.max(2, ...sideSizes(events)), place).toBe(2)
      }
    }
  })
})

test('names and times alone break both laws: another seed misses the leader, and further nodes are isolated', () => {
  const sandbox = new Sandbox('raft').wait(1500)
  sandbox.partition([sandbox.leader, sandbox.followers[0]!])
  const { experiment } = sandbox.wait(100).finish()
  const missesLeader = [1, 2, 3, 4, 5, 6].map((seed) => {
    const { events, hit } = leadersHit({ ...experiment, seed })
    return !hitsOf(events)[0]!
      .sides.find((side) => side.split(',').length === 2)!
      .includes(hit.get('f2')!.leader!)
  })
  expect(missesLeader).toContain(true)
  expect(hitsOf(simulate({ ...experiment, nodes: 7 }).events)[0]!.sides).toHaveLength(4)
})
