/**
 * Finds what was recorded in a period: one fact about the cluster or its leaders, and the longest wait in its node's own words.
 * A `Reason` chooses a colour, and never one of these sentences.
 */
import { greatest } from 'd3-array'
import { requestParts, timeByReason, totalClientUs } from '../../measure/account/lost-parts.ts'
import { common, lengthUs, overlapping, overlapUs, type Span } from '../../measure/availability/spans.ts'
import type { FaultReport, Measures } from '../../measure/measures.ts'
import { blockedSources, type Obstacle } from '../../model/results/wait-chain.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { inSeconds } from '../../text/seconds.ts'
import { moveGroups, type MoveGroup, type RunWithMoves } from '../period-moves.ts'
import { chainText } from '../wait-text.ts'
import { isDuring, isStopped, lackFact, type Fact, type RecordedRun, type Situation } from './lack-text.ts'
import { leaderFact } from './leader-text.ts'
import type { StatedWait } from './result.ts'

/** From one move to the next. Its `number` is 0 for the time before the first. */
export type MovePeriod = Span & MoveGroup & { readonly number: number }

type Example = Situation & Pick<StatedWait, 'client' | 'seq' | 'share'>

const slowObstacles: readonly Obstacle[] = ['slow-link', 'slow-disk', 'slow-node']

/** The last one includes the workload's last instant. */
export function periodsBetweenMoves(run: RunWithMoves, runEndUs: number): MovePeriod[] {
  const endUs = Math.min(runEndUs, Math.round(1_000_000 * run.experiment.durationSeconds))
  return moveGroups(run, endUs).map((group, number, all) => ({
    ...group,
    number,
    untilUs: all[number + 1]?.fromUs ?? endUs + 1,
  }))
}

/**
 * The period in which the first quarter of the harm ended, and the `span` of the harm in it. Later faults only keep the harm
 * going, and its very start may be a mere moment before a second crash.
 */
export function explainedPeriod(
  run: RunWithMoves,
  harm: Span,
  runEndUs: number,
): { period: MovePeriod; span: Span } {
  const all = overlapping(periodsBetweenMoves(run, runEndUs), harm)
  // A request that a crash fails has lost its time before the crash, but counts as a whole deadline at it.
  const parts = requestParts(run.measures)
  const felt = all.filter(
    (one) => 2 * totalClientUs(timeByReason(parts, common(one, harm))) >= 1000 * run.measures.deadlineMs,
  )
  const periods = felt.length > 0 ? felt : all
  const early = periods.findLast(({ fromUs }) => fromUs <= harm.fromUs + lengthUs(harm) / 4)
  const period = early ?? periods[0] ?? { ...harm, moves: [], number: 0 }
  return { period, span: common(period, harm) }
}

/** `span` is the part of the period to explain. What the leaders did repeatedly is counted in the whole period. */
export function periodReason(
  span: Span,
  period: Span,
  run: RecordedRun,
): { fact: Fact | null; wait: StatedWait | null } {
  const { measures } = run
  // Under a shorter deadline, requests are late that were never sampled.
  const isMostlyUnsampled =
    measures.deadlineMs < (measures.lostTime?.deadlineMs ?? 0) &&
    timeByReason(requestParts(measures), span)[0]?.reason === 'unknown'
  const examples = isMostlyUnsampled ? [] : examplesIn(span, measures)
  // The deadline may have changed since the run was sampled. What the cluster lacked in an outage does not depend on it.
  const felt = examples.filter((one) => isLate(one, measures) || isDuring(measures.outages, one.atUs))
  const late = felt.filter((one) => isLate(one, measures))
  const situations = measures.lostTime && felt.length > 0 ? felt : disruptedIn(span, run)
  const lack = situations[0] && lackFact(situations[0], run)
  return { fact: lack ?? leaderFact(period, situations, run), wait: firstWait(late) }
}

export function waitSentence({ text, atUs }: StatedWait): CatalogueText {
  return textFor('why.wait', { text, time: inSeconds(atUs, 2) })
}

function isLate({ client, atUs }: Pick<Example, 'client' | 'atUs'>, { series }: Measures): boolean {
  const { misses } = series.requests
  return misses?.some((one) => one.client === client && one.fromUs <= atUs && atUs <= one.untilUs) ?? true
}

/** The span's sampled waits, the longest first. A run of 0.9.0 has stored only one. */
function examplesIn(span: Span, measures: Measures): Example[] {
  const { lostTime, largestWait, processorWaitMs = 0 } = measures
  // A node that waits for a CPU looks slow, and so do its disk and its links.
  const isDoubtful = ({ chain }: Situation): boolean =>
    processorWaitMs > 0 &&
    chain !== null &&
    blockedSources(chain).some(({ obstacle }) => slowObstacles.includes(obstacle))
  const counts = (one: Omit<Example, 'seq' | 'share'>): boolean =>
    span.fromUs <= one.atUs && one.atUs < span.untilUs && !isDoubtful(one)
  if (lostTime === undefined) return largestWait && counts(largestWait) ? [largestWait] : []
  const examples = lostTime.examples.filter(counts)
  const lateUs = totalClientUs(examples.filter((one) => isLate(one, measures)))
  return examples
    .toSorted((a, b) => b.clientUs - a.clientUs)
    .map((one) => ({ ...one, seq: one.seq ?? null, share: one.clientUs / lateUs }))
}

/**
 * Where no wait was sampled, as in a light recording, the longest disruption says what the cluster lacked. It may have had that
 * lack at another time, so its faults must be the span's, and its stopped nodes must be stopped in the middle of it.
 */
function disruptedIn(span: Span, { measures, events }: RecordedRun): Situation[] {
  const lack = greatest(overlapping(measures.disruptions, span), (one) => overlapUs(one, span))
  if (lack === undefined) return []
  const { fromUs, untilUs } = common(lack, span)
  const isJoined = lack.fromUs < span.fromUs || lack.untilUs > span.untilUs
  const isElsewhere = (report: FaultReport): boolean =>
    lack.faults.includes(report.fault) &&
    (report.fromUs >= span.untilUs ||
      (report.fromUs < span.fromUs && (report.untilUs ?? Infinity) <= span.fromUs))
  if (isJoined && lack.cause !== 'failover' && measures.faults.some(isElsewhere)) return []
  const { nodes, leaderWas, isCutOff } = lack.evidence
  const namesStopped =
    leaderWas === 'down' ||
    (!isCutOff && ['no-quorum', 'node-down', 'owner-down', 'in-doubt'].includes(lack.cause))
  const atUs = (fromUs + untilUs) / 2
  return namesStopped && !nodes.every((node) => isStopped(node, atUs, events))
    ? []
    : [{ atUs, chain: null, lack }]
}

function firstWait(examples: readonly Example[]): StatedWait | null {
  const example = examples.find(({ chain }) => chain !== null)
  if (!example?.chain) return null
  const { client, seq, atUs, share, chain } = example
  const { kind, rule } = chain.at(-1)!
  const sources = blockedSources(chain).map(({ node, obstacle }) => ({ node, obstacle }))
  return { node: chain[0]!.node, text: chainText(chain), sources, kind, rule, client, seq, atUs, share }
}
