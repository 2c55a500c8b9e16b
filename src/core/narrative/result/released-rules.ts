/**
 * Classifies lost service for `why.rule` and `why.cause`, which programs compare with the ids of earlier releases.
 * Five of those ids have no sentence of their own, because the wait describes such a run.
 */
import { longestIn } from '../../measure/disruption/suspects.ts'
import { clientIds } from '../../model/identity.ts'
import { topologyOf } from '../../model/settings/sites.ts'
import { isQuorumKnown } from '../../moves/known-quorum.ts'
import { leadingNotes } from './quotations.ts'
import type { Mechanism, WhyAnswer } from './result.ts'
import { firstStatement } from './rule.ts'
import {
  fillsHalf,
  isMainLack,
  lostServiceOf,
  serviceRules,
  type DisruptionTest,
  type LostService,
} from './service-mechanism.ts'

type Evidence = Pick<Mechanism, 'cause' | 'disruption'>

/** The clients reach fewer nodes than they need. */
const isStranded: DisruptionTest = ({ affects, evidence }) =>
  affects === 'clients' && evidence.isCutOff === true && evidence.role === undefined

/** The clients ask only their home node, which does not serve them. */
const isPinned: DisruptionTest = ({ cause, affects, subjects, evidence: { nodes } }, run) => {
  const { workload } = run.experiment
  if (affects !== 'clients' || workload.targeting !== 'home') return false
  const { homes } = topologyOf(run.nodes, clientIds(workload.clients), run.experiment)
  const isHome = nodes.length === 1 && subjects.every((client) => homes.get(client) === nodes[0])
  return cause === 'pinned-clients' || (cause === 'node-down' && isHome)
}

const wordlessRules = [
  { id: 'stranded-clients', apply: (lost: LostService) => lackOfClients(lost, isStranded) },
  { id: 'pinned-clients', apply: (lost: LostService) => lackOfClients(lost, isPinned) },
  { id: 'no-leader', apply: leaderlessTime },
  { id: 'waiting-clients', apply: waitingClients },
  { id: 'quotation', apply: unusualNote },
]

export interface ServiceClass extends Evidence {
  readonly rule: string
}

/** Null if no rule applies. */
export function serviceClassOf({ run }: LostService): ServiceClass | null {
  const lost = lostServiceOf(run, [isStranded, isPinned])
  const found = firstStatement<LostService, Evidence>([...serviceRules, ...wordlessRules], lost)
  return found && { ...found.statement, rule: found.rule }
}

/** Whether the answer's lead says how the harm came about. Otherwise it only names faults. */
export function statesMechanism({ rule, wait }: Pick<WhyAnswer, 'rule' | 'wait'>): boolean {
  return wait !== null || (rule !== null && !wordlessRules.some(({ id }) => id === rule))
}

function lackOfClients(lost: LostService, test: DisruptionTest): Evidence | null {
  const { run, lack } = lost
  return lack !== undefined && test(lack, run) && isMainLack(lost, lack) ? { disruption: lack } : null
}

function leaderlessTime(lost: LostService): Evidence | null {
  const { run, period } = lost
  if (run.info.family !== 'consensus' || !isQuorumKnown(run, [period])) return null
  const spans = run.measures.quorum?.filter(({ state }) => state === 'no-leader') ?? []
  return fillsHalf(spans, lost) ? {} : null
}

function waitingClients(lost: LostService): Evidence | null {
  const waits = lost.disruptions.filter(({ evidence }) => evidence.clients !== undefined)
  const longest = longestIn(waits, lost.period)
  return longest !== undefined && fillsHalf(waits, lost) ? { disruption: longest } : null
}

function unusualNote({ run }: LostService): Evidence | null {
  const [first] = leadingNotes(run.measures)
  if (first === undefined) return null
  return first.note === 'fenced' ? { cause: 'fencedRequests' } : {}
}
