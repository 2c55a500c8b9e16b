/** The rules of quorum replication as the board teaches them, and the reasons that the handlers report. */
import type { Guide, RuleDefinition } from '../_parts/guide.ts'

export const rules: readonly RuleDefinition[] = [
  { id: 'no-leader', cites: ['DYN-1', 'DYN-2'] },
  { id: 'read-quorum', cites: ['DYN-5'], change: { config: { R: 1 } } },
  { id: 'write-quorum', cites: ['DYN-4'], change: { config: { W: 1 } } },
  { id: 'newer-wins', cites: ['DYN-3', 'DYN-11'] },
  { id: 'read-repair', cites: ['DYN-8'], change: { config: { readRepair: false } } },
  { id: 'substitutes', cites: ['DYN-6', 'DYN-7'], isExtension: true, change: { config: { sloppy: true } } },
]

export const reasons = {
  restarted: [],
  lateAnswer: [],
  // Routing.
  unsupported: [],
  duplicate: [],
  forwards: ['no-leader'],
  relays: [],
  forwardTimeout: [],
  // The coordinator.
  readBegins: ['no-leader'],
  answersMissing: ['read-quorum'],
  readComplete: ['read-quorum'],
  contextRead: ['read-quorum'],
  writeBegins: ['newer-wins'],
  acksMissing: ['write-quorum'],
  writeComplete: ['write-quorum'],
  extraAnswer: [],
  repairs: ['read-repair'],
  waitsAgain: [],
  givesUp: [],
  asksSubstitute: ['substitutes'],
  // A replica.
  tellsVersions: [],
  stores: ['newer-wins'],
  storesRepair: ['read-repair'],
  storesHint: ['substitutes'],
  handsOff: [],
  hintDelivered: ['substitutes'],
  // Anti-entropy.
  comparesReplicas: [],
  hashesCompared: [],
  keysCompared: [],
  keysMerged: [],
} as const

export type DynamoReason = keyof typeof reasons

export const questions: Guide<never, DynamoReason>['questions'] = [
  {
    answerRead: { reasons: ['readComplete'], bugs: ['asks-one-copy'] },
    awaitAnswers: { reasons: ['answersMissing'] },
  },
  {
    answerWrite: { reasons: ['writeComplete'] },
    awaitAcks: { reasons: ['acksMissing'] },
  },
]
