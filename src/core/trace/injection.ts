import {
  actionTargetText,
  type FaultAction,
  type OutsideChange,
  type PartitionShape,
} from '../model/fault.ts'
import type { NodeId } from '../model/identity.ts'
import type { EventOf, TraceEvent } from './event.ts'
import { siteNameOf, siteTarget } from '../model/settings/sites.ts'

/** The trace's description of an injected fault. */
export type Injection = {
  /** The nodes to which its selector resolved. */
  readonly targets: readonly NodeId[]
  /** Set if the fault stands for what another program did to the target's file. */
  readonly outside?: OutsideChange
} & (
  | {
      /** The fault as scheduled, without its times. */
      readonly action: FaultAction
      /** The sides of a partition. The order matters for ring and one-way partitions. Empty for other faults. */
      readonly sides: readonly (readonly NodeId[])[]
    }
  /** Earlier releases stored both as one string: `n1 n2 | n3 n4 n5`, `ring n1 n2 n3`, `n1 lie`, `leader`. */
  | { readonly text: string }
)

/** Extracts a fault's description, without its id and times, from an event or a report. */
export function injectionOf(recorded: Injection): Injection {
  const { targets, outside } = recorded
  return 'action' in recorded
    ? { targets, action: recorded.action, sides: recorded.sides, ...(outside && { outside }) }
    : { targets, text: recorded.text }
}

/** The string notation of earlier releases. Fingerprints depend on it, so it must not change. */
export function legacyNotation(injection: Injection): string {
  if ('text' in injection) return injection.text
  const { action, sides, targets } = injection
  if (action.kind === 'partition') {
    const sideNames = sides.map((side) => side.join(' '))
    if (action.shape === 'ring') return `ring ${sideNames.join(' ')}`
    return sideNames.join(action.shape === 'one-way' ? ' -x-> ' : ' | ')
  }
  if (action.kind === 'byzantine') return [...targets, action.behaviour].join(' ')
  return 'links' in action ? action.links : targets.join(' ')
}

/** The event as earlier releases wrote it. */
export function withLegacyNotation(event: TraceEvent): TraceEvent {
  if (event.kind !== 'injected' || 'text' in event) return event
  const { kind, fault, faultKind, targets, seq, timeUs } = event
  return { kind, fault, faultKind, targets, text: legacyNotation(event), seq, timeUs }
}

/** The fault's targets, by name where known: `n5`, `n1 n2 | n3 n4 n5`, `n1 lie`, `n1>n2`, `all`. */
export function injectionTargetText(faultKind: string, injection: Injection): string {
  const [site, ...otherSites] = namedSites(injection)
  const isGrouped = 'action' in injection && 'groups' in injection.action
  if (site !== undefined && otherSites.length === 0 && !isGrouped && faultKind !== 'byzantine')
    return siteTarget(site)
  const text = legacyNotation(injection)
  const usesNotation = faultKind === 'partition' || faultKind === 'byzantine' || text === 'all'
  return usesNotation || injection.targets.length === 0 ? text : injection.targets.join(' ')
}

/**
 * The fault's targets for display, where `|` always means a full cut: `bridge n1 ↔ n2 ↔ n3`, `one-way n1 → n2 n3`,
 * `“promote” n2`. `formatTarget` translates the shape.
 */
export function injectionLabel(faultKind: string, injection: Injection): string {
  const text = injectionTargetText(faultKind, injection)
  if ('action' in injection && injection.action.kind === 'action' && text !== '')
    return actionTargetText(injection.action.name, text)
  const bridge = bridgeSidesOf(injection)
  if (bridge !== null) return `bridge ${bridge.join(' ↔ ')}`
  if (shapeOf(injection) !== 'one-way') return text
  return `one-way ${namedSites(injection).length > 0 ? text : text.split(' -x-> ').toReversed().join(' → ')}`
}

/**
 * The names of one side, the bridge and the other side. Null for other faults, and for the notation of earlier
 * releases, which does not tell a bridge from three groups.
 */
export function bridgeSidesOf(injection: Injection): readonly [string, string, string] | null {
  if (!('action' in injection) || shapeOf(injection) !== 'bridge') return null
  const [left = '', bridge = '', right = ''] = injection.sides.map((side) => side.join(' '))
  return [left, bridge, right]
}

/** Whether the fault involves that node. */
export function isTargeted(node: NodeId, injection: Injection): boolean {
  return (
    injection.targets.includes(node) ||
    legacyNotation(injection)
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

/** The shape of a partition; null for other faults. */
export function shapeOf(injection: Injection): PartitionShape | null {
  if ('action' in injection) return injection.action.kind === 'partition' ? injection.action.shape : null
  const { text } = injection
  if (text.startsWith('ring ')) return 'ring'
  if (text.includes('-x->')) return 'one-way'
  const sides = sidesOf(injection)
  if (sides.length === 0) return null
  // A single node between two other sides is most likely a bridge.
  return sides.length === 3 && sides[1]!.length === 1 ? 'bridge' : 'groups'
}

/** The names of the sites that a fault names as its target, its links or members of its groups. */
export function namedSites(injection: Injection): string[] {
  if (!('action' in injection)) return []
  const { action } = injection
  const hasTarget = action.kind !== 'partition' || action.shape === 'isolate' || action.shape === 'one-way'
  const target = 'links' in action ? action.links : hasTarget ? action.target : undefined
  const members = action.kind === 'partition' && action.shape === 'groups' ? (action.groups ?? []).flat() : []
  return [target ?? '', ...members].flatMap((name) => siteNameOf(name) ?? [])
}

/** The start of the fault that `end` ends, if `events` has it. */
export function injectionEndedBy(
  end: EventOf<'healed'>,
  events: readonly TraceEvent[],
): EventOf<'injected'> | undefined {
  return events.findLast(
    (event): event is EventOf<'injected'> =>
      event.kind === 'injected' && event.fault === end.fault && event.seq < end.seq,
  )
}
