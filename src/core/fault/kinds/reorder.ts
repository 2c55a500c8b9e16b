import { millisecondsField, probability, type FaultDefinition } from './fault-definition.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** With the given probability a message is held back by up to `windowMs`, so that later ones overtake it. */
    reorder: {
      readonly links: LinkTarget
      readonly probability: number
      readonly windowMs: number
    }
  }
}

export const reorder: FaultDefinition<'reorder'> = {
  group: 'network',
  targetType: 'links',
  acceptsClientLinks: true,
  fields: [probability, millisecondsField('windowMs', 50)],
  degradation: ({ windowMs }) => ({ lateMs: windowMs }),
  draw: ({ random, links, probability }) => ({
    links: links(),
    probability,
    windowMs: random.integer(1, 150),
  }),
  network: ({ probability, windowMs }) => ({
    kind: 'reorder',
    probability,
    windowUs: Math.max(1, Math.round(windowMs * 1000)),
  }),
}
