/** The rules of primary-backup as the board teaches them, and the reasons that the handlers report. */
import type { Guide, RuleDefinition } from '../_parts/guide.ts'

export const rules: readonly RuleDefinition[] = [
  { id: 'one-primary', cites: ['PB-1', 'PB-13'] },
  {
    id: 'backups-first',
    cites: ['PB-3', 'PB-7'],
    change: { mutant: 'acknowledges-before-backups' },
    appliesTo: ({ config }) => config['mode'] !== 'asynchronous',
  },
  { id: 'silence', cites: ['PB-1'] },
  { id: 'ready-backup', cites: ['PB-2', 'PB-8'], change: { mutant: 'promotes-the-uninitialised' } },
  { id: 'own-view', cites: ['PB-5'], change: { mutant: 'ignores-epochs' } },
  { id: 'confirm-read', cites: ['PB-4'], change: { mutant: 'reads-without-asking' } },
]

export const reasons = {
  lateMessage: [],
  // The view service.
  serviceStarts: [],
  pingNoted: [],
  pingUnanswered: [],
  viewConfirmed: [],
  checks: ['silence'],
  viewFormed: ['one-primary'],
  promotes: ['ready-backup'],
  noSuccessor: ['ready-backup'],
  // A server and its view.
  serverStarts: [],
  pings: [],
  viewKnown: [],
  viewEntered: ['one-primary'],
  stateLost: ['ready-backup'],
  collects: [],
  collectAnswered: [],
  collected: [],
  serves: [],
  viewReady: [],
  // The primary.
  redirected: ['one-primary'],
  requestDeferred: [],
  writeOrdered: ['backups-first'],
  retryRecognized: [],
  readEvaluated: [],
  writeWaits: ['backups-first'],
  writeAnswered: ['backups-first'],
  readWaits: ['confirm-read'],
  readAnswered: ['confirm-read'],
  backupConfirmed: [],
  backupBehind: [],
  beats: [],
  // A backup.
  otherView: ['own-view'],
  recordsStored: [],
  recordsMissing: [],
  recordsDiffer: [],
  stateInstalled: [],
  stateKnown: [],
  recordsDiscarded: [],
} as const

export type BackupReason = keyof typeof reasons

export const rewordedBy: Guide<never, BackupReason>['rewordedBy'] = {
  'promotes-the-uninitialised': ['promotes'],
  'acknowledges-view-at-once': ['viewReady'],
}

export const questions: Guide<never, BackupReason>['questions'] = [
  {
    answerWrite: { reasons: ['writeAnswered'], bugs: ['acknowledges-before-backups'] },
    holdWrite: { reasons: ['writeWaits'] },
  },
  {
    answerRead: { reasons: ['readAnswered'], bugs: ['reads-without-asking'] },
    holdRead: { reasons: ['readWaits'] },
  },
]
