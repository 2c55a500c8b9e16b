import type { FaultAction, PartitionShape } from '../model/fault.ts'
import type { NodeId } from '../model/identity.ts'
import type { TraceEvent } from './event.ts'

/** What the trace tells of a fault as it begins. */
export type Injection = {
  /** The nodes that its selector stood for. */
  readonly targets: readonly NodeId[]
} & (
  | {
      /** The fault as the schedule has it, but its times. */
      readonly action: FaultAction
      /** The nodes of a partition as they were parted; in a ring, and where some are deaf, in that order. Else empty. */
      readonly sides: readonly (readonly NodeId[])[]
    }
  /** Earlier labs put both into one notation: `n1 n2 | n3 n4 n5`, `ring n1 n2 n3`, `n1 lie`, `leader`. */
  | { readonly text: string }
)

/** What an event or a report tells of a fault besides its name and times. */
export function injectionOf(told: Injection): Injection {
  const { targets } = told
  return 'action' in told ? { targets, action: told.action, sides: told.sides } : { targets, text: told.text }
}

/** In the notation of earlier labs. Fingerprints go by it for ever. */
export function firstNotation(injection: Injection): string {
  if ('text' in injection) return injection.text
  const { action, sides, targets } = injection
  if (action.kind === 'partition') {
    const named = sides.map((side) => side.join(' '))
    if (action.shape === 'ring') return `ring ${named.join(' ')}`
    return named.join(action.shape === 'one-way' ? ' -x-> ' : ' | ')
  }
  if (action.kind === 'byzantine') return [...targets, action.behaviour].join(' ')
  return 'links' in action ? action.links : targets.join(' ')
}

/** The event as earlier labs wrote it. */
export function inFirstNotation(event: TraceEvent): TraceEvent {
  if (event.kind !== 'injected' || 'text' in event) return event
  const { kind, fault, faultKind, targets, seq, timeUs } = event
  return { kind, fault, faultKind, targets, text: firstNotation(event), seq, timeUs }
}

/** Whom it hits, by name as far as that is known: `n5`, `n1 n2 | n3 n4 n5`, `n1 lie`, `n1>n2`, `all`. */
export function struckText(faultKind: string, injection: Injection): string {
  const text = firstNotation(injection)
  const isSaid = faultKind === 'partition' || faultKind === 'byzantine' || text === 'all'
  return isSaid || injection.targets.length === 0 ? text : injection.targets.join(' ')
}

/** Whether it has to do with that node. */
export function isStruck(node: NodeId, injection: Injection): boolean {
  return (
    injection.targets.includes(node) ||
    firstNotation(injection)
      .split(/[^\w]+/)
      .includes(node)
  )
}

/** The sides of a partition; none for other faults, and where it has no sides. */
export function sidesOf(injection: Injection): readonly (readonly NodeId[])[] {
  if ('action' in injection) return ['ring', 'one-way'].includes(shapeOf(injection)!) ? [] : injection.sides
  const { text } = injection
  return text.includes('|') ? text.split('|').map((side) => side.trim().split(' ')) : []
}

/** Null: it is no partition. */
export function shapeOf(injection: Injection): PartitionShape | null {
  if ('action' in injection) return injection.action.kind === 'partition' ? injection.action.shape : null
  const { text } = injection
  if (text.startsWith('ring ')) return 'ring'
  if (text.includes('-x->')) return 'one-way'
  const sides = sidesOf(injection)
  if (sides.length === 0) return null
  // Who is alone between two others is most likely their bridge.
  return sides.length === 3 && sides[1]!.length === 1 ? 'bridge' : 'groups'
}
