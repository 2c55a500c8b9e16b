import type { FaultDefinition } from './fault-definition.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** Limits each direction of each link to this rate of JSON. Messages queue in order. */
    bandwidth: { readonly links: LinkTarget; readonly kilobytesPerSecond: number }
  }
}

export const bandwidth: FaultDefinition<'bandwidth'> = {
  group: 'network',
  targetType: 'links',
  relatedTo: 'delay',
  fields: [
    { kind: 'number', name: 'kilobytesPerSecond', unit: 'kB/s', min: 1, max: 1_000_000, initialValue: 5 },
  ],
  // The queueing delay depends on the load, so it has no known bound.
  degradation: () => ({ lateMs: Infinity }),
  draw: ({ random, links }) => ({ links: links(), kilobytesPerSecond: random.integer(2, 50) }),
  network: ({ kilobytesPerSecond }) => ({
    kind: 'bandwidth',
    bytesPerSecond: kilobytesPerSecond * 1000,
  }),
}
