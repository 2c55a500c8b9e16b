import type { CampaignMeasure } from '../../contract/campaign.ts'

/** The glossary term that defines a measure. */
export const measureTerms: { readonly [measure in CampaignMeasure]?: string } = {
  availability: 'availability',
  successRate: 'successRate',
  outages: 'outage',
  longestOutageMs: 'outage',
  recoveryMs: 'recoveryTime',
  staleReads: 'staleRead',
  lostWrites: 'lostWrite',
  divergentKeysMax: 'divergentKeys',
  divergentKeysAtEnd: 'divergentKeys',
  convergenceMs: 'convergence',
  inDoubtMax: 'inDoubt',
  inDoubtAtEnd: 'inDoubt',
  latencyP50Ms: 'latency',
  latencyP99Ms: 'latency',
}
