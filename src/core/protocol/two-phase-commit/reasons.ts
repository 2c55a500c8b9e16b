/** The rules of two-phase commit as the board teaches them, and the reasons that the handlers report. */
import { commitReasons, rewordedByVotingBugs, voteQuestion } from '../_parts/atomic-commitment/reasons.ts'
import type { Guide, RuleDefinition } from '../_parts/guide.ts'

export const rules: readonly RuleDefinition[] = [
  { id: 'write-then-vote', cites: ['TPC-2'] },
  { id: 'all-yes', cites: ['TPC-1', 'TPC-6'], change: { mutant: 'commits-on-any-yes' } },
  { id: 'write-then-announce', cites: ['TPC-3'] },
  { id: 'until-confirmed', cites: ['TPC-4'], change: { mutant: 'forgets-after-first-ack' } },
  { id: 'yes-survives', cites: ['TPC-8'], change: { mutant: 'forgets-prepared' } },
  { id: 'never-alone', cites: ['TPC-9'], change: { mutant: 'aborts-in-doubt' } },
  { id: 'no-record', cites: ['TPC-5'], change: { mutant: 'presumes-commit' } },
  { id: 'hold-locks', cites: ['TPC-7', 'TPC-11'], change: { mutant: 'releases-locks-at-vote' } },
]

export const reasons = {
  ...commitReasons,
  commitsOnTimeout: ['all-yes'],
  presumesCommit: ['no-record'],
  stillVoting: [],
  asksAround: ['never-alone'],
  abortsAlone: ['never-alone'],
  commitsAlone: ['never-alone'],
  forgetsVote: ['yes-survives'],
  tellsCommit: [],
  tellsAbort: [],
  uncertainToo: ['never-alone'],
  peerUncertain: ['never-alone'],
} as const

export type TwoPhaseReason = keyof typeof reasons

export const rewordedBy: Guide<never, TwoPhaseReason>['rewordedBy'] = {
  ...rewordedByVotingBugs,
  'releases-locks-at-vote': ['votesYes', 'asksAround'],
  'commits-on-a-majority': ['allYes'],
  'commits-before-force': ['announcesCommit'],
  'forgets-after-first-ack': ['forgets'],
}

export const questions: Guide<never, TwoPhaseReason>['questions'] = [
  voteQuestion,
  {
    commit: {
      reasons: ['allYes', 'commitsOnTimeout'],
      bugs: ['commits-on-any-yes', 'commits-on-vote-timeout'],
    },
    awaitVotes: { reasons: ['votesMissing'] },
    abort: { reasons: ['oneNo', 'voteTimeout'] },
  },
  {
    commitAlone: { reasons: ['commitsAlone'], bugs: ['commits-in-doubt'] },
    abortAlone: { reasons: ['abortsAlone', 'forgetsVote'], bugs: ['aborts-in-doubt', 'forgets-prepared'] },
    askAround: { reasons: ['asksAround'] },
  },
  {
    presumeCommit: { reasons: ['presumesCommit'], bugs: ['presumes-commit'] },
    presumeAbort: { reasons: ['presumesAbort'] },
    stayQuiet: { reasons: ['stillVoting'] },
  },
]
