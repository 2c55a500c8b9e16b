/**
 * Words what was recorded in a period, in this order: what the cluster lacked during the longest wait, what its leaders did,
 * and that wait in its node's own words. A `Reason` chooses a colour, and never one of these sentences.
 */
import { greatest } from 'd3-array'
import { totalClientUs } from '../../measure/account/lost-parts.ts'
import { common, overlapping, overlapUs, type Span } from '../../measure/availability/spans.ts'
import type { FaultReport, Measures } from '../../measure/measures.ts'
import { blockedSources, type WaitChain } from '../../model/results/wait-chain.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { inSeconds } from '../../text/seconds.ts'
import { chainText } from '../wait-text.ts'
import { lackFact, isStopped, type Fact, type RecordedRun, type Situation } from './lack-text.ts'
import { leaderFacts } from './leader-text.ts'
import type { StatedWait } from './result.ts'

export interface PeriodSentences {
  /** About the cluster and its leaders. Each is one short sentence. */
  readonly facts: readonly Fact[]
  readonly wait: StatedWait | null
  /** The wait's sentence, if there is one. */
  readonly quoted: readonly CatalogueText[]
}

type Example = Situation & Pick<StatedWait, 'client' | 'seq' | 'share'>

/** A wait with more kinds of obstacle takes three lines, and is left out. */
const obstacleKindsMax = 2

/**
 * A request can wait through several periods, and be sampled in only one. If this has no wait, one from `around` is quoted.
 * What the leaders did repeatedly is counted in `whole`.
 */
export function periodSentences(
  period: Span,
  run: RecordedRun,
  { around = period, whole = period } = {},
): PeriodSentences {
  const examples = examplesIn(period, run.measures)
  const situations = run.measures.lostTime && examples.length > 0 ? examples : disruptedIn(period, run)
  const lack = situations[0] && lackFact(situations[0], run)
  const stated = [...examples, ...examplesIn(around, run.measures)].find(({ chain }) => chain !== null)
  const obstacles = stated?.chain ? blockedSources(stated.chain).map(({ obstacle }) => obstacle) : []
  const isShown = stated?.chain && new Set(obstacles).size <= obstacleKindsMax
  const wait = isShown ? statedWait(stated, stated.chain) : null
  return {
    facts: [...(lack ? [lack] : []), ...leaderFacts(whole, situations, run)],
    wait,
    quoted: wait === null ? [] : [textFor('why.wait', { text: wait.text, time: inSeconds(wait.atUs, 2) })],
  }
}

/** The sampled waits, the longest first. A run of 0.9.0 has stored only one. */
function examplesIn({ fromUs, untilUs }: Span, { lostTime, largestWait }: Measures): Example[] {
  const isWithin = ({ atUs }: { atUs: number }): boolean => fromUs <= atUs && atUs < untilUs
  if (lostTime === undefined) return largestWait && isWithin(largestWait) ? [largestWait] : []
  const examples = lostTime.examples.filter(isWithin).sort((a, b) => b.clientUs - a.clientUs)
  return examples.map((example) => ({
    ...example,
    seq: example.seq ?? null,
    share: example.clientUs / totalClientUs(examples),
  }))
}

/**
 * Where no wait was sampled, as in a light recording, the longest disruption says what the cluster lacked. One that reaches
 * beyond the period may have had that lack at another time, so its faults and its stopped nodes must be the period's.
 */
function disruptedIn(period: Span, { measures, events }: RecordedRun): Situation[] {
  const lack = greatest(overlapping(measures.disruptions, period), (one) => overlapUs(one, period))
  if (lack === undefined) return []
  const { fromUs, untilUs } = common(lack, period)
  const isJoined = lack.fromUs < period.fromUs || lack.untilUs > period.untilUs
  const isElsewhere = (report: FaultReport): boolean =>
    lack.faults.includes(report.fault) &&
    (report.fromUs >= period.untilUs ||
      (report.fromUs < period.fromUs && (report.untilUs ?? Infinity) <= period.fromUs))
  if (isJoined && lack.cause !== 'failover' && measures.faults.some(isElsewhere)) return []
  const { nodes, leaderWas, isCutOff } = lack.evidence
  const namesStopped =
    leaderWas === 'down' || (!isCutOff && ['no-quorum', 'node-down', 'in-doubt'].includes(lack.cause))
  const timesUs = [
    fromUs,
    ...events.flatMap(({ kind, timeUs }) =>
      (kind === 'crashed' || kind === 'paused') && fromUs < timeUs && timeUs < untilUs ? timeUs : [],
    ),
  ]
  const atUs = namesStopped
    ? timesUs.find((us) => nodes.every((node) => isStopped(node, us, events)))
    : (fromUs + untilUs) / 2
  return atUs === undefined ? [] : [{ atUs, chain: null, lack }]
}

function statedWait({ client, seq, atUs, share }: Example, chain: WaitChain): StatedWait {
  const { kind, rule } = chain.at(-1)!
  const sources = blockedSources(chain).map(({ node, obstacle }) => ({ node, obstacle }))
  return { node: chain[0]!.node, text: chainText(chain), sources, kind, rule, client, seq, atUs, share }
}
