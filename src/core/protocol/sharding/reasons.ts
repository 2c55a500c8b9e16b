/** The rules of consistent hashing as the board teaches them, and the reasons that the handlers report. */
import type { Guide, RuleDefinition } from '../_parts/guide.ts'

export const rules: readonly RuleDefinition[] = [
  { id: 'clockwise', cites: ['SHARD-1', 'SHARD-2'], change: { config: { placement: 'mod-n' } } },
  { id: 'wrap-around', cites: ['SHARD-2'], change: { mutant: 'no-wrap-around' } },
  { id: 'let-go', cites: ['SHARD-5', 'SHARD-11'], change: { mutant: 'old-owner-keeps-serving' } },
  { id: 'keep-until-stored', cites: ['SHARD-7'], change: { mutant: 'deletes-before-stored' } },
  { id: 'await-keys', cites: ['SHARD-6'], change: { mutant: 'serves-before-arrival' } },
  { id: 'handover-once', cites: ['SHARD-8'], change: { mutant: 'takes-a-handover-twice' } },
  {
    id: 'virtual-nodes',
    cites: ['SHARD-2'],
    isExtension: true,
    change: { config: { virtualNodes: 32 } },
    appliesTo: ({ config }) => config['virtualNodes'] === 1,
  },
]

export const reasons = {
  // The controller.
  firstOwners: [],
  controllerRestarted: [],
  announces: [],
  refusesLast: [],
  refusesCommand: [],
  tellsConfiguration: [],
  nothingNewer: [],
  // A server and the configurations.
  restarted: [],
  polls: [],
  knowsConfiguration: [],
  missesConfiguration: [],
  stillReceiving: [],
  learnsOwners: [],
  keepsAll: [],
  arcMoves: ['clockwise'],
  keysMove: [],
  stopsServing: ['let-go'],
  keepsCopy: ['keep-until-stored'],
  awaitsKeys: ['await-keys'],
  // A handover.
  resends: ['keep-until-stored'],
  resendsEmpty: [],
  tooEarly: [],
  stores: ['await-keys'],
  storesNothing: [],
  duplicate: ['handover-once'],
  storesAgain: [],
  deletesCopy: ['keep-until-stored'],
  nothingToDelete: [],
  // Looking a key up.
  clockwise: ['clockwise'],
  wrapsAround: ['clockwise', 'wrap-around'],
  pastLastNode: [],
  remainder: [],
  slot: [],
  digit: [],
  // Answering a request.
  unsupported: [],
  noConfiguration: [],
  ownerless: [],
  redirects: [],
  handedOver: ['let-go'],
  waits: ['await-keys'],
  serves: [],
  servesOldCopy: [],
  servesEarly: [],
} as const

export type ShardingReason = keyof typeof reasons

export const questions: Guide<never, ShardingReason>['questions'] = [
  {
    redirect: { reasons: ['handedOver'] },
    serveCopy: { reasons: ['servesOldCopy'], bugs: ['old-owner-keeps-serving'] },
  },
  {
    wait: { reasons: ['waits'] },
    serveNow: { reasons: ['servesEarly'], bugs: ['serves-before-arrival'] },
  },
  {
    resend: { reasons: ['resends'] },
    sendEmpty: { reasons: ['resendsEmpty'], bugs: ['deletes-before-stored'] },
  },
  {
    confirmOnly: { reasons: ['duplicate'] },
    storeAgain: { reasons: ['storesAgain'], bugs: ['takes-a-handover-twice'] },
  },
]
