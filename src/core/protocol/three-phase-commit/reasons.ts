/** The rules of three-phase commit as the board teaches them, and the reasons that the handlers report. */
import { commitReasons, rewordedByVotingBugs, voteQuestion } from '../_parts/atomic-commitment/reasons.ts'
import type { Guide, RuleDefinition } from '../_parts/guide.ts'

export const rules: readonly RuleDefinition[] = [
  { id: 'write-then-vote', cites: ['NBC-2', 'NBC-12'] },
  { id: 'all-yes', cites: ['NBC-1'], change: { mutant: 'commits-on-any-yes' } },
  { id: 'pre-commit', cites: ['NBC-3', 'NBC-4'], change: { mutant: 'skips-pre-commit' } },
  { id: 'write-then-announce', cites: ['NBC-5'] },
  { id: 'take-over', cites: ['NBC-6'], change: { mutant: 'decides-by-state' } },
  { id: 'terminate', cites: ['NBC-7'], change: { mutant: 'commits-when-all-uncertain' } },
  { id: 'ask-after-restart', cites: ['NBC-9', 'NBC-10'], change: { mutant: 'commits-on-recovery' } },
  { id: 'majority', cites: ['NBC-8'], isExtension: true, change: { config: { termination: 'majority' } } },
]

export const reasons = {
  ...commitReasons,
  // The board teaches these rules with two-phase commit.
  participantStarts: [],
  presumesAbort: [],
  acksMissing: [],
  resendsCommit: [],
  forgets: [],
  waitsForLock: [],
  lockTaken: [],
  lockTimeout: [],
  balancesRead: [],
  // The coordinator.
  siteSilent: [],
  sendsPreCommit: ['pre-commit'],
  preAcksMissing: ['pre-commit'],
  allPreCommitted: ['pre-commit'],
  commitsWithout: ['pre-commit'],
  noMajority: ['majority'],
  adoptsDecision: [],
  // The participant.
  preCommitted: ['pre-commit'],
  stageRestored: ['ask-after-restart'],
  preAborted: ['majority'],
  takesOver: ['take-over'],
  keepsTerminating: ['take-over'],
  decidesAlone: ['take-over'],
  answersMissing: ['take-over'],
  presumesCrashed: ['take-over'],
  terminatorAdvances: ['terminate'],
  terminatorCommits: ['terminate'],
  terminatorAborts: ['terminate'],
  terminatorBlocked: ['majority'],
  // Both.
  reportsState: [],
  reportNoted: [],
  contradicted: [],
  asksAfterRestart: ['ask-after-restart'],
  allRecovered: ['ask-after-restart'],
} as const

export type ThreePhaseReason = keyof typeof reasons

export const rewordedBy: Guide<never, ThreePhaseReason>['rewordedBy'] = rewordedByVotingBugs

export const questions: Guide<never, ThreePhaseReason>['questions'] = [
  voteQuestion,
  {
    finishCommit: {
      reasons: ['terminatorAdvances', 'terminatorCommits'],
      bugs: ['commits-when-all-uncertain'],
    },
    finishAbort: { reasons: ['terminatorAborts'] },
    block: { reasons: ['terminatorBlocked'] },
  },
]
