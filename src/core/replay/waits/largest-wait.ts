/**
 * Finds the kind of wait in which the late requests of a period spent most of their time. Programs read it as `why.wait`,
 * whose meaning a release has fixed. The drawings and sentences of a run with reasons do not use it.
 */
import { totalClientUs } from '../../measure/account/lost-parts.ts'
import type { Span } from '../../measure/availability/spans.ts'
import {
  blockedSources,
  chainKind,
  isClientWait,
  type LargestWait,
  type WaitChain,
} from '../../model/results/wait-chain.ts'
import { nodesKeyOf, rankedGroups } from './sample-groups.ts'
import type { LateRequest } from './wait-profile.ts'

/** A wait that took less of the late time than this does not explain it. */
const shareMin = 1 / 5
/**
 * A wait that only the client sees, such as asking a dead node, and a wait without an obstacle, such as a backoff, often
 * only interrupt the real one. They win only if they took this many times as long as another.
 */
const sideWaitFactor = 2
/** A request counts from this share of its deadline on, or from its failure. */
const countedAgeShare = 1 / 4

export function largestWait(
  late: readonly LateRequest[],
  period: Span,
  deadlineUs: number,
): LargestWait | null {
  const all = late.flatMap(({ request: { client, seq }, fromUs, samples }) =>
    samples
      .filter(({ atUs }) => period.fromUs <= atUs && atUs < period.untilUs)
      .filter((sample) => sample.atUs - fromUs > countedAgeShare * deadlineUs || sample === samples.at(-1))
      .map(({ atUs, ownChain: chain, clientUs }) => ({ client, seq, atUs, chain, clientUs })),
  )
  const stated = all.flatMap(({ chain, ...rest }) => (chain === null ? [] : { ...rest, chain }))
  const totalUs = totalClientUs(all)
  const kinds = rankedGroups(stated, ({ chain }) => chainKind(chain))
    .map((samples) => ({ samples, share: totalClientUs(samples) / totalUs }))
    .filter(({ share }) => share >= shareMin)
  const largest = kinds.sort((a, b) => weightOf(b) - weightOf(a))[0]
  if (largest === undefined) return null
  // The example is one of the nodes at which the wait took longest. A later sample has seen more, such as a round trip.
  const alike = rankedGroups(largest.samples, ({ chain }) => nodesKeyOf(chain))[0]!
  const { client, seq, atUs, chain } = alike.findLast(
    (one) => one.client === alike[0]!.client && one.seq === alike[0]!.seq,
  )!
  return { client, seq, atUs, chain, share: Math.min(1, largest.share) }
}

function weightOf({ share, samples }: { share: number; samples: readonly { chain: WaitChain }[] }): number {
  const { chain } = samples[0]!
  return isClientWait(chain) || blockedSources(chain).length === 0 ? share / sideWaitFactor : share
}
