/** A seeded user who watches a simulated textbook cluster, and makes two to six of the moves that its screen offers. */
import { prng, type Prng } from '../../../src/core/base/prng.ts'
import { growthProblem, sizeProblem, withAnotherNode } from '../../../src/core/experiment/added-nodes.ts'
import { experimentFormatOf } from '../../../src/core/experiment/experiment-format.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { sandboxOf, textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import type { FaultAction } from '../../../src/core/model/fault.ts'
import type { NodeId } from '../../../src/core/model/identity.ts'
import { isOwnRequest, type InterventionAction } from '../../../src/core/model/intervention.ts'
import { settingsAt } from '../../../src/core/moves/in-force.ts'
import { ruleSwitches } from '../../../src/core/narrative/rule-switches.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'

const mainProtocols = ['raft', 'raft', 'paxos', 'two-phase-commit']
const otherProtocols = protocolInfos.map(({ id }) => id).filter((id) => !mainProtocols.includes(id))
const menu = [
  ...(['crash', 'crash', 'crash', 'isolate', 'split', 'pause', 'heal', 'heal', 'heal'] as const),
  ...(['rule', 'rule', 'send', 'send', 'timeOut', 'drop', 'add', 'traffic'] as const),
]

/** The experiment that the user leaves behind. By default, even seeds have Raft, Paxos or two-phase commit. */
export function randomSandbox(seed: number, protocol?: string): Experiment {
  const random = prng(seed, 'user')
  const drawn = random.pick(seed % 2 === 0 ? mainProtocols : otherProtocols)
  const sandbox = sandboxOf(textbookCluster(protocol ?? drawn))
  let run: Experiment = { ...sandbox, name: `Sandbox ${seed}`, driver: 'simulated' }
  let atMs = 800
  for (let left = random.integer(2, 6); left > 0; left--) {
    atMs += random.integer(200, 1500)
    const offered = offeredMoves(run, atMs, random)
    let next: Experiment | null = null
    while (next === null) next = offered[random.pick(menu)]()
    run = next
  }
  run = { ...run, durationSeconds: (atMs + random.integer(1000, 2500)) / 1000 }
  return validExperiment({ ...run, format: experimentFormatOf(run) })
}

/** Each returns the experiment with that move, or null if the screen does not offer it then. */
function offeredMoves(
  run: Experiment,
  atMs: number,
  random: Prng,
): Record<(typeof menu)[number], () => Experiment | null> {
  const info = protocolInfoOf(run)
  const { deeds = [] } = run
  const past: TraceEvent[] = []
  const simulation = new Simulation(
    { ...runSetup(run), fingerprinted: false },
    (event) => void past.push(event),
  )
  simulation.advance(atMs * 1000)
  const nodes = simulation.view().map(({ node }) => node)
  const running = simulation.view().filter(({ up, paused }) => up && !paused)
  const leader = running.find(({ view }) => view?.leads)?.node
  const targets = leader !== undefined && random.chance(0.45) ? [leader] : running.map(({ node }) => node)
  const withOneOf = <T>(items: readonly T[], move: (item: T) => Experiment): Experiment | null =>
    items.length === 0 ? null : move(random.pick(items))
  const inject = (action: FaultAction): Experiment => ({
    ...run,
    faults: [...run.faults, { ...action, atMs, untilMs: null }],
  })
  const intervene = (action: InterventionAction, base = run): Experiment => ({
    ...base,
    deeds: [...deeds, { ...action, atMs }],
  })
  const clientsFor = (side: readonly NodeId[]): 'home' | 'everywhere' =>
    new Set(nodes.slice(0, run.workload.clients).map((node) => side.includes(node))).size === 2
      ? 'home'
      : 'everywhere'
  return {
    crash: () => withOneOf(targets, (target) => inject({ kind: 'crash', target })),
    pause: () => withOneOf(targets, (target) => inject({ kind: 'pause', target })),
    isolate: () =>
      withOneOf(targets, (target) =>
        inject({ kind: 'partition', shape: 'isolate', target, clients: clientsFor([target]) }),
      ),
    split() {
      const order = random.shuffle([...nodes])
      const groups = [order.slice(0, 2).sort(), order.slice(2).sort()]
      return nodes.length < 3
        ? null
        : inject({ kind: 'partition', shape: 'groups', groups, clients: clientsFor(groups[0]!) })
    },
    heal: () =>
      withOneOf(
        run.faults.slice(1).filter(({ untilMs }) => untilMs === null),
        (open) => ({
          ...run,
          faults: run.faults.map((fault) => (fault === open ? { ...fault, untilMs: atMs } : fault)),
        }),
      ),
    rule: () =>
      withOneOf(
        ruleSwitches(info, run).flatMap(({ flip }) => flip ?? []),
        intervene,
      ),
    send: () =>
      withOneOf(
        past.filter((event) => event.kind === 'invoked'),
        (like) => {
          const number = deeds.filter(isOwnRequest).length + 1
          const operation = { ...like.operation, ...('value' in like.operation && { value: 900 + number }) }
          return intervene({
            kind: 'ask',
            client: `u${number}`,
            home: random.pick(nodes),
            operation,
            byUser: true,
          })
        },
      ),
    timeOut: () =>
      withOneOf(
        running
          .flatMap(({ node }) => (simulation.timers.get(node) ?? []).map((timer) => ({ node, timer })))
          .filter(({ timer }) => /election|suspect/.test(timer)),
        (timer) => intervene({ kind: 'fire', ...timer }),
      ),
    drop: () =>
      withOneOf(
        past
          .filter((event) => event.kind === 'sent')
          .filter(({ from, to }) => nodes.includes(from) && nodes.includes(to))
          .slice(-20),
        ({ message, from, to }) =>
          intervene({ kind: 'intercept', next: { type: message.type, from, to }, how: { kind: 'drop' } }),
      ),
    add: () =>
      leader === undefined || (growthProblem(run, info) ?? sizeProblem(run, info)) !== null
        ? null
        : intervene(
            { kind: 'addNode', node: `n${run.nodes + 1}`, beside: leader },
            withAnotherNode(run, info),
          ),
    traffic() {
      const isOff = settingsAt(run, atMs * 1000).ratePerSecond === 0
      return intervene({ kind: 'traffic', ratePerSecond: isOff ? run.workload.ratePerSecond : 0 })
    },
  }
}
