/** The rules of PBFT as the board teaches them, and the reasons that the handlers and the clients report. */
import type { Guide, RuleDefinition } from '../_parts/guide.ts'

export const rules: readonly RuleDefinition[] = [
  { id: 'signed', cites: ['PBFT-2', 'PBFT-3'] },
  { id: 'one-request', cites: ['PBFT-4'] },
  { id: 'quorum', cites: ['PBFT-1', 'PBFT-5'], change: { mutant: 'quorum-one-too-small' } },
  { id: 'commit', cites: ['PBFT-6', 'PBFT-7'], change: { mutant: 'executes-when-prepared' } },
  { id: 'replies', cites: ['PBFT-8'], change: { mutant: 'takes-the-first-reply' } },
  { id: 'timeout', cites: ['PBFT-10', 'PBFT-13'] },
  { id: 'join', cites: ['PBFT-12'], change: { mutant: 'joins-a-single-complaint' } },
  { id: 'carry-over', cites: ['PBFT-11'], change: { mutant: 'ignores-what-was-prepared' } },
  { id: 'check-view', cites: ['PBFT-11'], change: { mutant: 'trusts-the-new-view' } },
  { id: 'checkpoint', cites: ['PBFT-9', 'PBFT-14'] },
  { id: 'resend', cites: ['PBFT-15', 'PBFT-16'] },
]

export const reasons = {
  restarted: [],
  nothingNew: [],
  otherView: [],
  // Messages that only a liar sends, or a replica that is far ahead.
  badSignature: ['signed'],
  wrongSender: ['one-request'],
  wrongDigest: ['one-request'],
  contradiction: ['one-request'],
  outsideWindow: ['checkpoint'],
  badProof: ['signed'],
  wrongNewView: ['check-view'],
  // Requests.
  learnsRequest: [],
  executedBefore: [],
  forwards: [],
  orders: ['one-request'],
  windowFull: ['checkpoint'],
  // The three phases.
  accepts: ['signed', 'one-request'],
  unvouched: ['signed'],
  voteEarly: [],
  voteDiffers: ['quorum'],
  voteExtra: [],
  preparesMissing: ['quorum'],
  prepared: ['quorum'],
  commitEarly: ['commit'],
  commitsMissing: ['commit'],
  committed: ['commit'],
  awaitsEarlier: ['commit'],
  executes: [],
  skips: [],
  // A client.
  repliesMissing: ['replies'],
  repliesMatch: ['replies'],
  replyLate: [],
  // View changes.
  timesOut: ['timeout'],
  newViewLate: ['timeout'],
  idleTimer: [],
  tooFewAsk: ['join'],
  joins: ['join'],
  viewChangesMissing: ['carry-over'],
  awaitsNewView: ['timeout'],
  beginsView: ['carry-over'],
  entersView: ['check-view'],
  // Checkpoints and retransmission.
  checkpoints: ['checkpoint'],
  checkpointNoted: ['checkpoint'],
  stable: ['checkpoint'],
  astray: ['checkpoint'],
  installsState: ['checkpoint'],
  reportsStatus: [],
  resends: ['resend'],
  resendsNothing: [],
} as const

export type PbftReason = keyof typeof reasons

export const rewordedBy: Guide<never, PbftReason>['rewordedBy'] = {
  'executes-when-prepared': ['committed'],
  'counts-any-digest': ['prepared', 'committed'],
  'takes-the-first-reply': ['repliesMatch'],
  'joins-a-single-complaint': ['joins'],
  'ignores-what-was-prepared': ['beginsView'],
  'trusts-the-new-view': ['entersView'],
}

export const questions: Guide<never, PbftReason>['questions'] = [
  {
    awaitPrepares: { reasons: ['preparesMissing'] },
    awaitCommits: { reasons: ['commitsMissing'], bugs: ['quorum-one-too-small'] },
    execute: { reasons: ['committed'], bugs: ['executes-when-prepared'] },
  },
  {
    believe: { reasons: ['repliesMatch'], bugs: ['takes-the-first-reply'] },
    awaitReplies: { reasons: ['repliesMissing'] },
  },
  {
    join: { reasons: ['joins'], bugs: ['joins-a-single-complaint'] },
    stay: { reasons: ['tooFewAsk'] },
  },
  {
    enter: { reasons: ['entersView'], bugs: ['trusts-the-new-view'] },
    refuse: { reasons: ['wrongNewView'] },
  },
]
