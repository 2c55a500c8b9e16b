/** The reasons that the handlers of both protocols report, with the rules of the board that they follow from. */
import type { Guide } from '../guide.ts'

export const commitReasons = {
  coordinatorStarts: [],
  participantStarts: ['yes-survives'],
  startNoted: [],
  startAnswered: [],
  lateMessage: [],
  // The coordinator.
  invalidRequest: [],
  asksForVotes: [],
  votesMissing: ['all-yes'],
  allYes: ['all-yes'],
  oneNo: ['all-yes'],
  lateVote: [],
  voteTimeout: ['all-yes'],
  presumesAbort: ['no-record'],
  announcesCommit: ['write-then-announce'],
  acksMissing: ['until-confirmed'],
  resendsCommit: ['until-confirmed'],
  forgets: ['until-confirmed'],
  // The participant.
  redirected: [],
  votesYes: ['write-then-vote'],
  lacksFunds: [],
  declines: [],
  restartedSince: [],
  voteRepeated: [],
  abortedAlready: [],
  waitsForLock: ['hold-locks'],
  lockTaken: ['hold-locks'],
  lockTimeout: ['hold-locks'],
  abortsUnvoted: ['all-yes'],
  commitsLocally: [],
  abortsLocally: [],
  committedAlready: [],
  // Read-only transactions.
  asksForBalances: [],
  balancesRead: ['hold-locks'],
  balancesRecorded: [],
  votesReadOnly: [],
  readExpired: [],
  readEnds: [],
} as const

export type CommitReason = keyof typeof commitReasons

export const rewordedByVotingBugs: Guide<never, CommitReason>['rewordedBy'] = {
  'commits-on-any-yes': ['allYes'],
  'releases-locks-at-vote': ['votesYes'],
}

export const voteQuestion: Guide<never, CommitReason>['questions'][number] = {
  voteYes: { reasons: ['votesYes'], bugs: ['releases-locks-at-vote'] },
  voteNo: { reasons: ['lacksFunds'] },
  awaitLock: { reasons: ['waitsForLock'] },
}
