/** The rules of publish/subscribe as the board teaches them, and the reasons that the handlers report. */
import type { Guide, RuleDefinition, Variant } from '../_parts/guide.ts'

const isLog = ({ config }: Variant): boolean => config['delivery'] === 'log'
const isFireAndForget = (variant: Variant): boolean => !isLog(variant)
const awaitsNobody = (variant: Variant): boolean =>
  !isLog(variant) || variant.config['acknowledgements'] === 0

export const rules: readonly RuleDefinition[] = [
  { id: 'subscribers', cites: ['PS-8'], appliesTo: isFireAndForget },
  { id: 'fixed-list', cites: ['PS-9'], appliesTo: isLog },
  { id: 'number', cites: ['PS-1', 'PS-2'], change: { mutant: 'restarts-its-numbering' } },
  { id: 'once', cites: ['PS-3'], change: { mutant: 'applies-retries-again' } },
  { id: 'no-repeat', cites: ['PS-4'], appliesTo: isFireAndForget },
  { id: 'in-order', cites: ['PS-4', 'PS-10'], change: { mutant: 'ignores-gaps' }, appliesTo: isLog },
  { id: 'until-confirmed', cites: ['PS-5', 'PS-9'], appliesTo: isLog },
  { id: 'no-wait', cites: ['PS-6'], appliesTo: awaitsNobody },
  {
    id: 'log',
    cites: ['PS-4', 'PS-9'],
    isExtension: true,
    change: { config: { delivery: 'log' } },
    appliesTo: isFireAndForget,
  },
  {
    id: 'await-subscriber',
    cites: ['PS-6'],
    isExtension: true,
    change: { config: { delivery: 'log', acknowledgements: 1 } },
  },
]

/** Routine reasons cite no rule, since the board shows the last reason of a move that cites one. */
export const reasons = {
  subscriberStarts: [],
  unsupported: [],
  redirected: [],
  readAnswered: [],
  // The publisher.
  publisherStarts: ['number'],
  subscriberAdded: ['subscribers'],
  subscriberKnown: [],
  nothingToRenew: [],
  published: ['subscribers', 'fixed-list', 'number'],
  publishedToNobody: ['subscribers'],
  answersAtOnce: [],
  awaitsSubscribers: ['await-subscriber'],
  answersStored: ['await-subscriber'],
  ackNoted: [],
  offers: ['until-confirmed'],
  nothingToOffer: [],
  sendsMissing: ['until-confirmed'],
  nothingToSend: [],
  // A subscriber.
  subscribes: ['subscribers'],
  takesNext: ['once'],
  duplicate: ['once'],
  takesAgain: ['once'],
  skipsGap: ['no-repeat', 'in-order'],
  fetches: ['in-order'],
  fetchPending: ['in-order'],
  catchesUp: ['in-order'],
  batchUnusable: [],
  hasAll: ['once'],
  acknowledges: [],
} as const

export type PubSubReason = keyof typeof reasons

export const rewordedBy: Guide<never, PubSubReason>['rewordedBy'] = {
  'restarts-its-numbering': ['publisherStarts'],
  'acknowledges-before-fsync': ['acknowledges'],
  'bare-publish-sold-as-replication': ['nothingToOffer'],
}

export const questions: Guide<never, PubSubReason>['questions'] = [
  {
    take: {
      reasons: ['takesNext', 'takesAgain', 'skipsGap'],
      bugs: ['applies-retries-again', 'ignores-gaps'],
    },
    discard: { reasons: ['duplicate'] },
    fetch: { reasons: ['fetches'] },
  },
]
