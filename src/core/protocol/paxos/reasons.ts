/** The rules of Paxos as the board teaches them, and the reasons that the handlers report. */
import type { Guide, RuleDefinition } from '../_parts/guide.ts'

export const rules: readonly RuleDefinition[] = [
  { id: 'prepare-first', cites: ['PAXOS-2', 'PAXOS-5'], change: { mutant: 'larger-number-wins' } },
  { id: 'promise', cites: ['PAXOS-3'] },
  { id: 'majority-promises', cites: ['PAXOS-5'], change: { mutant: 'half-is-a-quorum' } },
  { id: 'keep-promise', cites: ['PAXOS-4'], change: { mutant: 'accepts-below-its-promise' } },
  { id: 'chosen', cites: ['PAXOS-7'], change: { mutant: 'counts-votes-of-different-ballots' } },
  { id: 'adopt', cites: ['PAXOS-6'], change: { mutant: 'ignores-reported-votes' } },
  { id: 'retry', cites: ['PAXOS-10', 'PAXOS-11'] },
  { id: 'disk', cites: ['PAXOS-14'], change: { mutant: 'forgets-its-vote' } },
]

export const reasons = {
  restarted: ['disk'],
  restored: ['disk'],
  roundRestored: ['prepare-first'],
  // The proposer.
  redirected: [],
  answerKnown: [],
  requestJoins: [],
  ballotBegins: ['prepare-first'],
  promisesMissing: ['majority-promises'],
  promiseUnneeded: [],
  countedAlready: [],
  proposesOwn: ['majority-promises'],
  adopts: ['adopt'],
  preempted: ['retry'],
  refusalOutdated: [],
  resends: ['retry'],
  // The acceptor.
  promised: ['promise'],
  prepareRefused: ['promise'],
  accepted: ['keep-promise'],
  acceptRefused: ['keep-promise'],
  // The learner.
  acceptancesMissing: ['chosen'],
  learned: ['chosen'],
  knownAlready: [],
  notLearner: [],
  readAnswered: [],
  catchesUp: [],
  tellsChosen: [],
  tellsAccepted: [],
  nothingToTell: [],
  toldChosen: [],
} as const

export type PaxosReason = keyof typeof reasons

export const rewordedBy: Guide<never, PaxosReason>['rewordedBy'] = {
  'larger-number-wins': ['ballotBegins'],
  'half-is-a-quorum': ['learned'],
  'accepts-below-its-promise': ['accepted'],
  'ignores-reported-votes': ['proposesOwn'],
  'adopts-the-lowest-ballot': ['adopts'],
  'counts-votes-of-different-ballots': ['acceptancesMissing', 'learned'],
}

export const questions: Guide<never, PaxosReason>['questions'] = [
  { promise: { reasons: ['promised'] }, refusePrepare: { reasons: ['prepareRefused'] } },
  {
    accept: { reasons: ['accepted'], bugs: ['accepts-below-its-promise'] },
    refuseAccept: { reasons: ['acceptRefused'] },
  },
  {
    proposeOwn: { reasons: ['proposesOwn'], bugs: ['ignores-reported-votes', 'half-is-a-quorum'] },
    adopt: { reasons: ['adopts'] },
    awaitPromises: { reasons: ['promisesMissing'], bugs: ['waits-for-all-acceptors'] },
  },
  {
    learn: { reasons: ['learned'], bugs: ['counts-votes-of-different-ballots'] },
    awaitAcceptances: { reasons: ['acceptancesMissing'] },
  },
]
