/** The rules of failure detection as the board teaches them, and the rule behind each reason of a detector. */
import type { DetectorReason } from '../../detect/reason.ts'
import type { Guide, RuleDefinition, Variant } from '../_parts/guide.ts'

const isSwim = ({ config }: Variant): boolean => config['detector'] === 'swim'
const hasHeartbeats = (variant: Variant): boolean => !isSwim(variant)
const hasFixedTimeout = ({ config }: Variant): boolean => config['detector'] === 'heartbeat'

export const rules: readonly RuleDefinition[] = [
  { id: 'heartbeat', cites: ['MEM-2'], appliesTo: hasHeartbeats },
  {
    id: 'timeout',
    cites: ['MEM-1', 'MEM-2'],
    change: { mutant: 'time-out-within-interval' },
    appliesTo: hasFixedTimeout,
  },
  { id: 'revoke', cites: ['MEM-3'], change: { mutant: 'suspects-for-ever' }, appliesTo: hasHeartbeats },
  { id: 'probe', cites: ['MEM-1'], appliesTo: isSwim },
  { id: 'helpers', cites: ['MEM-5'], change: { mutant: 'no-indirect-probe' }, appliesTo: isSwim },
  { id: 'suspect-first', cites: ['MEM-6'], change: { mutant: 'suspicion-is-death' }, appliesTo: isSwim },
  { id: 'gossip', cites: ['MEM-7'], change: { mutant: 'incarnation-not-compared' }, appliesTo: isSwim },
  { id: 'refute', cites: ['MEM-6', 'MEM-8'], change: { mutant: 'never-refutes' }, appliesTo: isSwim },
]

export type MembershipReason = DetectorReason | 'tellsOpinions' | 'unsupported'

/** Routine reasons cite no rule, since the board shows the last reason of a move that cites one. */
export const reasons: Guide<never, MembershipReason>['reasons'] = {
  tellsOpinions: [],
  unsupported: [],
  watches: [],
  sendsHeartbeats: [],
  heartbeatHeard: [],
  trustsAgain: ['revoke'],
  keepsSuspecting: ['revoke'],
  suspectsSilent: ['timeout'],
  nobodyOverdue: [],
  joins: [],
  pings: [],
  pingsDead: [],
  answersPing: [],
  answeredInTime: [],
  asksHelpers: ['helpers'],
  noHelpers: ['helpers'],
  skipsHelpers: ['helpers'],
  pingsForOther: ['helpers'],
  relaysAck: ['helpers'],
  probeAnswered: [],
  unusedAck: [],
  extendsPeriod: ['helpers'],
  suspects: ['suspect-first'],
  stillSilent: [],
  declaresDead: ['suspect-first'],
  adoptsNews: ['gossip'],
  ignoresNews: ['gossip'],
  refutes: ['refute'],
  refutedAlready: [],
  doesNotRefute: ['refute'],
}

export const rewordedBy: Guide<never, MembershipReason>['rewordedBy'] = {
  'suspicion-is-death': ['suspects', 'declaresDead'],
  'incarnation-not-compared': ['adoptsNews'],
  'no-indirect-probe': ['extendsPeriod'],
}

export const questions: Guide<never, MembershipReason>['questions'] = [
  {
    trust: { reasons: ['trustsAgain'] },
    distrust: { reasons: ['keepsSuspecting'], bugs: ['suspects-for-ever'] },
  },
  {
    askHelpers: { reasons: ['asksHelpers'] },
    askNobody: { reasons: ['skipsHelpers', 'noHelpers'], bugs: ['no-indirect-probe'] },
  },
  {
    refute: { reasons: ['refutes'] },
    onlyAnswer: { reasons: ['doesNotRefute'], bugs: ['never-refutes'] },
  },
  {
    believe: { reasons: ['adoptsNews'], bugs: ['incarnation-not-compared'] },
    ignore: { reasons: ['ignoresNews'] },
  },
]
