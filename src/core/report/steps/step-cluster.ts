/**
 * The Cluster column of the table of steps. A step is the period from one move (a fault, a heal or an intervention) to the
 * next. For each, the column states whether the quorum or the leader was lacking, who took over, which nodes were in doubt
 * about a transaction, which outages there were, and which clients were cut off.
 */
import { common, lengthUs, overlapUs, type Span } from '../../measure/availability/spans.ts'
import { couldServeIn, timesOf } from '../../measure/disruption/quorum-track.ts'
import { nodeIdsOf } from '../../model/identity.ts'
import { isQuorumKnown } from '../../moves/known-quorum.ts'
import { takeoversOf } from '../../narrative/key-moments.ts'
import { nameList } from '../../narrative/name-list.ts'
import { seconds } from '../../narrative/result/service-answer.ts'
import { instantUs } from '../../narrative/step-moves.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { nodeStates } from '../result/node-states.ts'
import { clientList } from '../../narrative/own-client-name.ts'
import type { RequestedRun } from './step-requests.ts'

/** A state holds throughout a step if it begins and ends this close to the step's own start and end. */
const throughoutSlackUs = { start: 2 * instantUs, end: 2_000 }

interface TimedFact {
  readonly atUs: number
  readonly text: CatalogueText
}

/** `onsetUs` is the outage's start, moved to a nearby move if there is one. It decides which step reports the outage. */
type StepOutage = Span & { readonly onsetUs: number; readonly name: 'outage' | 'noSuccess' }

/** What a cluster can lack: a quorum (`lost`), a quorum for some of its requests (`partial`), or a leader. */
const lacks = ['lost', 'partial', 'no-leader'] as const
type Lack = (typeof lacks)[number]

/** For each of the consecutive steps, the last of which ends with the run. */
export function clusterFacts(run: RequestedRun, steps: readonly Span[]): CatalogueText[][] {
  const endUs = steps.at(-1)!.untilUs
  const { experiment, measures } = run
  const takeovers = takeoversOf(protocolInfoOf(experiment), measures)
  const deadlineUs = 1000 * measures.deadlineMs
  const events = run.events.filter(({ timeUs }) => timeUs < endUs)
  // Of the nodes' states, only `inDoubt` is read here, so it does not matter whether one leader deposes another.
  const hasOneLeader = false
  const states = nodeStates(nodeIdsOf(experiment), events, hasOneLeader, deadlineUs)
  const outages = measures.outages.map((outage): StepOutage => ({
    ...outage,
    name: couldServeIn(outage, measures.quorum) ? 'noSuccess' : 'outage',
    onsetUs: onsetUsOf(outage, steps, deadlineUs),
  }))
  return steps.map((step) => {
    const timed = [...lacks.flatMap((lack) => lackIn(step, lack, run)), ...lastLeaderIn(step, takeovers)]
    return [
      ...timed.sort((a, b) => a.atUs - b.atUs).map(({ text }) => text),
      ...inDoubtAtEndOf(step, states),
      ...earlierOutageIn(step, outages),
      ...outagesBeginningIn(step, outages, endUs),
      ...cutOffIn(step, run),
    ]
  })
}

/** An outage that begins near a move begins with that move's step. */
function onsetUsOf(outage: Span, steps: readonly Span[], deadlineUs: number): number {
  const simultaneous = steps.find(({ fromUs }) => Math.abs(fromUs - outage.fromUs) <= instantUs)
  if (simultaneous !== undefined) return simultaneous.fromUs
  // An outage is measured from the first request that waits, which may have been sent a little before the move. It is then
  // put in that move's step, if at least half of it lies after the move. It may lead the move by half a deadline, or by a
  // whole one if it began in the first step.
  const beginsInFirstStep = outage.fromUs < steps[0]!.untilUs
  const allowedLeadUs = beginsInFirstStep ? deadlineUs : deadlineUs / 2
  const leadUsMax = Math.min(allowedLeadUs, lengthUs(outage) / 2)
  const following = steps.find(({ fromUs }) => fromUs > outage.fromUs && fromUs - outage.fromUs <= leadUsMax)
  return following?.fromUs ?? outage.fromUs
}

function lastLeaderIn(step: Span, takeovers: ReturnType<typeof takeoversOf>): TimedFact[] {
  const inStep = takeovers.filter(({ timeUs }) => step.fromUs <= timeUs && timeUs < step.untilUs)
  const last = inStep.at(-1)
  if (last === undefined) return []
  return [
    { atUs: last.timeUs, text: textFor('steps.cluster.leads', { node: last.node, count: inStep.length }) },
  ]
}

function inDoubtAtEndOf(step: Span, states: ReturnType<typeof nodeStates>): CatalogueText[] {
  const nodes = [...states]
    .filter(([, spans]) => spans.findLast(({ fromUs }) => fromUs < step.untilUs)?.state === 'inDoubt')
    .map(([node]) => node)
  return nodes.length > 0 ? [textFor('steps.cluster.inDoubt', { nodes: nameList(nodes) })] : []
}

/** The fact that the cluster had this lack in the step, throughout or for a time. Empty if it had not. */
function lackIn(step: Span, lack: Lack, run: RequestedRun): TimedFact[] {
  const isMisleading = (span: Span): boolean =>
    isStartup(span, step, run) || (lack === 'lost' && servesWithAnotherQuorum(span, step, run))
  const spans = spansOf(lack, run)
    .filter((span) => overlapUs(span, step) > 0 && !isMisleading(span))
    .map((span) => common(span, step))
    .filter((span) => lengthUs(span) >= instantUs)
  const [first] = spans
  if (first === undefined) return []
  // The measures assume the protocol's declared quorum. With a rule off or a lease, requests may succeed without it.
  const hasServedAnyway = lack !== 'partial' && spans.some((span) => hasSuccessWithin(span, run))
  if (hasServedAnyway) return []
  const isOfShard = lack === 'no-leader' && protocolInfoOf(run.experiment).shardLeaders !== undefined
  const text = textFor(`steps.cluster.${isOfShard ? 'noShardLeader' : lack}`)
  const isThroughout =
    first.fromUs - step.fromUs < throughoutSlackUs.start &&
    step.untilUs - first.untilUs < throughoutSlackUs.end
  return [{ atUs: first.fromUs, text: isThroughout ? text : textFor('steps.cluster.forATime', { text }) }]
}

function spansOf(lack: Lack, { measures }: RequestedRun): readonly Span[] {
  // A run without requests has no record of the quorum's states, but its curves have the times without a quorum.
  if (measures.quorum === null && lack === 'lost') return measures.curves?.noQuorum ?? []
  return timesOf(measures.quorum, lack)
}

/** Every cluster begins without a leader. That is a fact about this run only if it outlasts start-up or the step. */
function isStartup(span: Span, step: Span, { measures }: RequestedRun): boolean {
  const isFirstStep = step.fromUs === 0
  // Start-up gets one deadline of grace. If its end was not measured, only the step's end counts.
  const graceEndUs = 1000 * ((measures.startupMs ?? Infinity) + measures.deadlineMs)
  return isFirstStep && span.untilUs < Math.min(graceEndUs, step.untilUs)
}

/**
 * Whether the measures' "no quorum" is wrong here: the nodes may have used another definition of the quorum in this step,
 * and a request has succeeded somewhere in the span.
 */
function servesWithAnotherQuorum(span: Span, step: Span, run: RequestedRun): boolean {
  const { experiment } = run
  const isKnown = isQuorumKnown({ experiment, info: protocolInfoOf(experiment) }, [common(span, step)])
  return !isKnown && hasSuccessWithin(span, run)
}

function hasSuccessWithin({ fromUs, untilUs }: Span, { history }: RequestedRun): boolean {
  return history.some(
    ({ outcome, callUs, returnUs }) => outcome === 'ok' && callUs > fromUs && returnUs! < untilUs,
  )
}

function earlierOutageIn(step: Span, outages: readonly StepOutage[]): CatalogueText[] {
  const earlier = outages.find(({ onsetUs, untilUs }) => onsetUs < step.fromUs && untilUs >= step.fromUs)
  if (earlier === undefined) return []
  return [textFor(`steps.${earlier.name}.${earlier.untilUs < step.untilUs ? 'ends' : 'continues'}`)]
}

/** Reports the outages that begin in this step, with their whole length. Later steps only say that one continues or ends. */
function outagesBeginningIn(step: Span, outages: readonly StepOutage[], endUs: number): CatalogueText[] {
  const inStep = outages.filter(({ onsetUs }) => step.fromUs <= onsetUs && onsetUs < step.untilUs)
  const [longest] = inStep.toSorted((a, b) => lengthUs(b) - lengthUs(a))
  if (longest === undefined) return []
  const form = inStep.length > 1 ? 'several' : outageForm(longest, step, endUs)
  const name = inStep.every((outage) => outage.name === 'outage') ? 'outage' : 'noSuccess'
  return [textFor(`steps.${name}.${form}`, { time: seconds(lengthUs(longest)), count: inStep.length })]
}

/**
 * Whether the outage lasts to the run's end (`open`), goes on into the next step (`begins`), or ends in this one
 * (`whole`).
 */
function outageForm(outage: Span, step: Span, endUs: number): 'open' | 'begins' | 'whole' {
  if (outage.untilUs === endUs) return 'open'
  return outage.untilUs >= step.untilUs ? 'begins' : 'whole'
}

/** Names the clients that a partition kept from the cluster for longer than the deadline in this step. */
function cutOffIn(step: Span, { measures, history }: RequestedRun): CatalogueText[] {
  // A disruption is a period of missed requests with its cause. For this cause, its `subjects` are the clients, and its
  // `evidence.nodes` the only nodes that they could still reach.
  const found = measures.disruptions.findLast(
    (one) =>
      one.cause === 'partition' &&
      one.affects === 'clients' &&
      one.evidence.nodes.length > 0 &&
      overlapUs(one, step) > 1000 * measures.deadlineMs,
  )
  // A client of the user's does not exist before its request.
  const clients = found?.subjects.filter((id) =>
    history.some(({ client, callUs }) => client === id && callUs < step.untilUs),
  )
  return clients?.length ? [textFor('steps.cluster.cutOff', { clients: clientList(clients) })] : []
}
