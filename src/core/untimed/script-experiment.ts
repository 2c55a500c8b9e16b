/** Turns an untimed run into an ordinary experiment, in which the simulator takes the same steps at the same times. */
import type { Experiment } from '../experiment/experiment.ts'
import { withSitesResized } from '../experiment/site-edits.ts'
import type { Fault } from '../model/fault.ts'
import type { Intervention } from '../model/intervention.ts'
import {
  lastDirectedClient,
  scriptClosing,
  scriptOpening,
  type ScriptEnd,
} from '../model/settings/script-end.ts'
import { idleRatePerSecond } from '../workload/client-timing.ts'
import { siteClientTimeouts } from '../workload/policy/client-policy.ts'
import { probesOf } from '../workload/probes.ts'
import { workloadDefaults } from '../workload/workload.ts'
import { precedes, type UntimedRun } from './play-script.ts'
import { heldMessagesEnding } from './script.ts'
import type { SentMessage } from './untimed-cluster.ts'

/** In a calm ending, each probe is repeated this often. */
const probesPerSecond = 10

/** The same for a user's protocol, with only the ending that the run's violation needs. */
export function endedExperiment(run: UntimedRun): Experiment {
  const { setup, rules, endUs: atUs } = run
  const { manifest } = setup.experiment.code!
  const experiment = scriptExperiment({ ...run, rules: { ...rules, ending: rules.ending && 'deliver' } })
  const closed = (how: ScriptEnd['how']): Experiment => ({
    ...experiment,
    deeds: [...experiment.deeds!, scriptClosing({ atUs, how })],
  })
  if (rules.ending === null && rules.calm === undefined) return closed('hold')
  const ended = closed(heldMessagesEnding(manifest) === 'lose' ? 'drop' : 'deliver')
  if (rules.calm !== 'service') return rules.calm === undefined ? ended : { ...ended, liveness: true }
  const clients = Math.max(
    ended.workload.clients,
    lastDirectedClient(ended.deeds) + probesOf(setup.workload).length,
  )
  return {
    ...ended,
    liveness: true,
    // The metrics cover only the duration, and must see the requests that are not served.
    durationSeconds: Math.ceil(10 * ended.durationSeconds + manifest.recoveryMs! / 100) / 10,
    workload: { ...ended.workload, clients, ratePerSecond: probesPerSecond * clients },
  }
}

/** After the script, the held messages are released and the clients make their final reads. */
export function scriptExperiment(run: UntimedRun): Experiment {
  const { setup, rules, steps, messages, endUs } = run
  const { nodes } = setup
  const { liveness: _, ...base } = setup.experiment
  const faults: Fault[] = []
  const interventions = [...scriptOpening]
  // The nodes start before the rules apply.
  if (messages[0]?.cause === 0)
    interventions.push({ kind: 'handle', message: { count: null }, how: { kind: 'hold' }, atMs: 0 })
  let clients = rules.ending === null ? 1 : nodes.length
  for (const [index, { action, atUs, client, leapUs }] of steps.entries()) {
    const node = nodes[action.node]!
    const atMs = atUs / 1000
    const instant = { target: node, atMs, untilMs: (atUs + 1) / 1000 }
    if (action.kind === 'deliver') interventions.push(deliveryOf(run, action.message as SentMessage, index))
    else if (action.kind === 'request') {
      interventions.push({ kind: 'ask', client: client!, operation: action.operation, node, atMs })
      clients = Math.max(clients, Number(client!.slice(1)))
    } else if (action.kind === 'restart')
      faults.push({ kind: 'crash', ...instant, ...(action.losesWrite && { sync: 'lost' }) })
    else if (leapUs > 0)
      faults.push({ kind: 'clock', ...instant, offsetMs: 0, driftPercent: 0, leapMs: leapUs / 1000 })
    else if (action.kind === 'fire' && action.isEarly)
      interventions.push({ kind: 'fire', node, timer: action.timer, atMs })
  }
  if (rules.ending === 'lose' && messages.some(({ deliveredIn }) => deliveredIn === -1))
    interventions.push(scriptClosing({ atUs: endUs, how: 'drop' }))
  const policy = { ...workloadDefaults.policy, ...siteClientTimeouts(base) }
  const { targeting } = workloadDefaults
  return withSitesResized({
    ...base,
    workload: { ...base.workload, policy, targeting, ratePerSecond: idleRatePerSecond, clients },
    faults,
    deeds: interventions,
    durationSeconds: (Math.floor(endUs / 100_000) + 1) / 10,
  })
}

/** Selects the message by its position among those of its type that are held on its link. */
function deliveryOf(
  { setup: { nodes }, steps, messages }: UntimedRun,
  sent: SentMessage,
  index: number,
): Intervention {
  const { type, from, to } = sent
  const skip = messages.filter(
    (other) =>
      precedes(other, sent) && other.type === type && (other.deliveredIn === -1 || other.deliveredIn > index),
  ).length
  const message = { type, from: nodes[from]!, to: nodes[to]!, ...(skip > 0 && { skip }) }
  const { atUs } = steps[index]!
  // A message that is delivered again later stays held, and a copy arrives now.
  return sent.deliveredIn > index
    ? { kind: 'handle', message, how: { kind: 'double', afterMs: 0.001 }, atMs: (atUs - 1) / 1000 }
    : { kind: 'handle', message, how: { kind: 'deliver' }, atMs: atUs / 1000 }
}
