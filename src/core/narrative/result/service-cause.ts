/**
 * Says what the cluster's state lacked in the worst period. These rules word only runs without sampled reasons, such as a
 * light recording or a run that is still going on.
 */
import { countBefore, timeIn, type Span } from '../../measure/availability/spans.ts'
import { mainDisruption } from '../../measure/disruption/suspects.ts'
import type { Disruption } from '../../model/results/disruption.ts'
import { hasInitialNeeds, isQuorumKnown } from '../../moves/known-quorum.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { preemptionsOf } from '../key-figures/ballots.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { failoverText, missingQuorumText, neededNodesText, type LackContext } from './lack-text.ts'
import type { Mechanism } from './result.ts'
import { crashesOf, firstStatement, type Chosen, type Rule } from './rule.ts'

interface Disrupted {
  readonly run: MeasuredRun
  readonly disruption: Disruption
}

/** This many preemptions in one disruption are a duel, and in an outage a livelock. */
const preemptionsMin = 10

export const serviceRules: readonly Rule<Disrupted, Mechanism>[] = [
  {
    id: 'no-quorum',
    example: {
      experiment: { faults: crashesOf('n1', 'n2') },
      says: 'No majority was left while n1 and n2 were down.',
    },
    apply({ run, disruption }) {
      // A quorum of one is a needed node.
      const lacks = disruption.cause === 'no-quorum' && disruption.evidence.needed !== 1
      return lacks && isQuorumKnown(run, [disruption]) ? stated(run, disruption, missingQuorumText) : null
    },
  },
  {
    id: 'needed-node',
    example: {
      experiment: { protocol: 'two-phase-commit', faults: crashesOf('n1') },
      says: 'Requests needed the coordinator n1, which was down.',
    },
    apply({ run, disruption }) {
      const { role, needed, nodes } = disruption.evidence
      const lacks = nodes.length > 0 && (role !== undefined || needed === 1)
      return lacks && hasInitialNeeds(run, [disruption]) ? stated(run, disruption, neededNodesText) : null
    },
  },
  {
    id: 'failover',
    example: {
      experiment: { faults: crashesOf('leader') },
      says: 'The leader n… crashed, and n… took over … later.',
    },
    apply({ run, disruption }) {
      // A leader that stepped down was not missing, and the nodes' notes say why it did.
      const { leaderWas = 'deposed' } = disruption.evidence
      return leaderWas === 'deposed' ? null : stated(run, disruption, failoverText)
    },
  },
  {
    id: 'preemptions',
    example: {
      experiment: {
        protocol: 'multi-paxos',
        config: { backOff: false, suspectMs: 40, heartbeatMs: 15 },
        faults: [{ kind: 'delay', links: 'all', meanMs: 45, jitterMs: 5, untilMs: 2_500 }],
      },
      says: 'Livelock: proposers without backoff kept preempting each other’s ballots.',
    },
    apply({ run, disruption }) {
      if (run.config['backOff'] !== false && run.config['backOff'] !== 'none') return null
      const timesUs = preemptionsOf(run).map(({ timeUs }) => timeUs)
      const hasDuel = ({ fromUs, untilUs }: Span): boolean =>
        countBefore(timesUs, Math.min(untilUs, disruption.untilUs)) -
          countBefore(timesUs, Math.max(fromUs, disruption.fromUs)) >=
        preemptionsMin
      if (!hasDuel(disruption)) return null
      const statement = textFor(run.measures.outages.some(hasDuel) ? 'why.cause.livelock' : 'why.cause.duel')
      return { cause: 'preemptions', statements: [statement] }
    },
  },
]

/** Null unless one cause has half of the worst period's disrupted time. */
export function observedCause(run: MeasuredRun): Chosen<Mechanism> {
  const { disruptions, worst } = run.measures
  const disruption = mainDisruption(run.measures)
  const alike = disruptions.filter(({ cause }) => cause === disruption?.cause)
  const isMain = disruption !== undefined && 2 * timeIn(alike, worst!) >= timeIn(disruptions, worst!)
  return isMain ? firstStatement(serviceRules, { run, disruption }) : null
}

function stated(
  { info, narratedEvents: events }: MeasuredRun,
  disruption: Disruption,
  textOf: (item: Disruption, context: LackContext) => CatalogueText,
): Mechanism {
  const atUs = (disruption.fromUs + disruption.untilUs) / 2
  return { statements: [textOf(disruption, { info, events, atUs })] }
}
