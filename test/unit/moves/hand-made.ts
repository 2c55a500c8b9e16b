import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { noEffect } from '../../../src/core/trace/fault-effect.ts'

/** Numbers the events. One without a time has its number as its time. */
export const traceOf = (...bodies: object[]): TraceEvent[] =>
  bodies.map((body, i) => ({ seq: i + 1, timeUs: i + 1, ...body }) as TraceEvent)

export function injected(
  fault: string,
  action: { kind: string; target?: string; [name: string]: unknown },
  rest = {},
): object {
  const targets = action.target ? [action.target] : []
  return { kind: 'injected', fault, faultKind: action.kind, action, targets, sides: [], ...rest }
}
export const healed = (fault: string, rest = {}): object => ({
  kind: 'healed',
  fault,
  effect: noEffect,
  ...rest,
})
export const intervened = (deed: object, rest = {}): object => ({ kind: 'intervened', deed, ...rest })
export const started = (node: string): object => ({ kind: 'started', node, incarnation: 1 })
export const crashed = (node: string, rest = {}): object => ({ kind: 'crashed', node, lost: [], ...rest })
export const elected = (node: string, epoch = 1): object => ({
  kind: 'noted',
  node,
  note: { kind: 'role', role: 'leader', leads: true, epoch },
})
