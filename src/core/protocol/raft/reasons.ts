/** Raft's rules as the board teaches them, and the reasons that the handlers report. */
import type { Guide, RuleDefinition } from '../_parts/guide.ts'

export const rules: readonly RuleDefinition[] = [
  { id: 'timeout', cites: ['RAFT-1'] },
  { id: 'higher-term', cites: ['RAFT-2'] },
  { id: 'one-vote', cites: ['RAFT-3'], change: { mutant: 'forgets-vote-on-restart' } },
  { id: 'majority-elects', cites: ['RAFT-1'], change: { mutant: 'quorum-is-half' } },
  { id: 'majority-commits', cites: ['RAFT-10', 'RAFT-19'], change: { mutant: 'applies-before-commit' } },
  { id: 'logs-match', cites: ['RAFT-6', 'RAFT-7'], change: { mutant: 'compares-prev-index-only' } },
  { id: 'up-to-date', cites: ['RAFT-4'], change: { mutant: 'ignores-candidates-log' } },
  { id: 'own-term', cites: ['RAFT-9'], change: { mutant: 'commits-old-term-entries' } },
  { id: 'disk', cites: ['RAFT-11'], change: { mutant: 'keeps-log-in-memory' } },
  { id: 'once', cites: ['RAFT-18'], change: { mutant: 'applies-retries-twice' } },
  { id: 'confirm-read', cites: ['RAFT-16'], change: { mutant: 'answers-reads-locally' } },
  { id: 'no-op', cites: ['RAFT-9'], isExtension: true, change: { config: { noop: true } } },
  { id: 'pre-vote', cites: ['RAFT-12'], isExtension: true, change: { config: { preVote: true } } },
  {
    id: 'check-quorum',
    cites: ['RAFT-12'],
    isExtension: true,
    needsClock: true,
    change: { config: { checkQuorum: true } },
  },
]

export const reasons = {
  restarted: ['disk'],
  // Terms.
  higherTerm: ['higher-term'],
  staleLeader: ['higher-term'],
  staleCandidate: ['higher-term'],
  staleAnswer: ['higher-term'],
  leaderExists: ['majority-elects'],
  rivalLeader: [],
  // Elections.
  electionBegins: ['timeout'],
  leadOffered: [],
  notElectable: [],
  voteGranted: ['one-vote'],
  alreadyVoted: ['one-vote'],
  leaderKnown: [],
  logOlder: ['up-to-date'],
  logShorter: ['up-to-date'],
  votesMissing: ['majority-elects'],
  elected: ['majority-elects'],
  // An extension from etcd, so no rule of the paper.
  electionLost: [],
  countedAlready: ['majority-elects'],
  refusalNoted: [],
  notCounting: [],
  preVoteBegins: ['pre-vote'],
  preVoteGranted: ['pre-vote'],
  preVoteWon: ['pre-vote'],
  noopAppended: ['no-op'],
  notMember: [],
  leaderAlive: [],
  quorumHeard: [],
  quorumLost: [],
  heartbeatSent: ['timeout'],
  heartbeatHeard: ['timeout'],
  followerAlive: [],
  // Replication.
  redirected: ['majority-commits'],
  requestAppended: ['majority-commits'],
  appended: ['logs-match'],
  overwritten: ['logs-match'],
  followsLeader: ['timeout'],
  nothingNew: ['logs-match'],
  entryMissing: ['logs-match'],
  entryDiffers: ['logs-match'],
  entriesLost: ['disk'],
  matchRecorded: [],
  stepsBack: ['logs-match'],
  resends: [],
  windowFull: [],
  outdatedAnswer: [],
  notLeading: [],
  replicasMissing: ['majority-commits'],
  committed: ['majority-commits'],
  oldTermEntry: ['own-term'],
  commitLearned: ['majority-commits'],
  executed: [],
  repeatSkipped: ['once'],
  snapshotReceived: [],
  // Reads.
  readWaits: ['confirm-read'],
  readForwarded: ['confirm-read'],
  readIndexReceived: ['confirm-read'],
  readServed: ['confirm-read'],
} as const

export type RaftReason = keyof typeof reasons

export const rewordedBy: Guide<never, RaftReason>['rewordedBy'] = {
  'ignores-candidates-log': ['voteGranted', 'preVoteGranted'],
  'compares-log-length-only': ['voteGranted', 'preVoteGranted', 'logOlder', 'logShorter'],
  'compares-prev-index-only': ['appended', 'nothingNew'],
  'truncates-on-every-append': ['overwritten', 'nothingNew', 'followsLeader'],
  'commits-old-term-entries': ['committed'],
  'quorum-is-half': ['committed'],
  'applies-before-commit': ['executed'],
  'keeps-log-in-memory': ['restarted'],
  'forgets-vote-on-restart': ['restarted'],
}

export const questions: Guide<never, RaftReason>['questions'] = [
  {
    grant: { reasons: ['voteGranted'], bugs: ['ignores-candidates-log', 'forgets-vote-on-restart'] },
    refuseVoted: { reasons: ['alreadyVoted'] },
    refuseLog: { reasons: ['logOlder', 'logShorter'], bugs: ['compares-log-length-only'] },
    refuseTerm: { reasons: ['staleCandidate'] },
  },
  {
    lead: { reasons: ['elected'] },
    awaitVotes: { reasons: ['votesMissing'] },
    giveUp: { reasons: ['electionLost'] },
  },
  {
    append: { reasons: ['appended'], bugs: ['compares-prev-index-only'] },
    overwrite: { reasons: ['overwritten'] },
    refuseGap: { reasons: ['entryMissing', 'entryDiffers'] },
    refuseLeader: { reasons: ['staleLeader'] },
  },
  {
    commit: { reasons: ['committed'], bugs: ['commits-old-term-entries'] },
    awaitReplicas: { reasons: ['replicasMissing'] },
    awaitOwnTerm: { reasons: ['oldTermEntry'] },
  },
]
