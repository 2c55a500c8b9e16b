import { millisecondsField, type FaultField, type FaultDefinition } from './fault-definition.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** `tail`: most messages are faster than the mean, and a few many times slower. */
    delay: {
      readonly links: LinkTarget
      readonly meanMs: number
      readonly jitterMs: number
      readonly spread?: 'even' | 'tail'
    }
  }
}

const spread: FaultField = {
  kind: 'choice',
  name: 'spread',
  choices: ['even', 'tail'],
  initialValue: 'even',
  defaultValue: null,
  keyPrefix: 'fault.spread',
}

export const delay: FaultDefinition<'delay'> = {
  group: 'network',
  targetType: 'links',
  acceptsClientLinks: true,
  fields: [millisecondsField('meanMs', 100), millisecondsField('jitterMs', 30, 0), spread],
  // With a long tail, the 99th percentile is seven times the mean.
  degradation: (fault) => ({
    lateMs: fault.spread === 'tail' ? 7 * fault.meanMs : fault.meanMs + fault.jitterMs,
  }),
  draw: ({ random, links }) => ({
    links: links(),
    meanMs: random.integer(1, 120),
    jitterMs: random.integer(0, 60),
  }),
  network: ({ meanMs, jitterMs, spread: chosen }) => ({
    kind: 'delay',
    meanUs: Math.round(meanMs * 1000),
    jitterUs: Math.round(jitterMs * 1000),
    ...(chosen === 'tail' && { isTailed: true }),
  }),
}
