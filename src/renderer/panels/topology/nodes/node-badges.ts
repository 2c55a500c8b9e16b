/** Derives a node's badges: active faults, disk damage and held locks. */
import type { NodeFrame } from '../../../../contract/session.ts'
import { findFaultKind } from '../../../../core/fault/kinds/index.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { HeldLock } from '../../../../core/model/display/node-view.ts'
import type { TraceEvent } from '../../../../core/trace/event.ts'

/** A condition of a node that its role does not show. */
export type NodeBadge =
  | { readonly kind: 'fault'; readonly fault: string; readonly group: 'node' | 'disk' | 'clock' }
  /** The node found corrupt data on its disk when it last started. */
  | { readonly kind: 'damage' }
  /** `leaseLeftUs` is negative after expiry, and null if a clock fault makes the holder's clock unknown. */
  | { readonly kind: 'lock'; readonly lock: HeldLock; readonly leaseLeftUs: number | null }

/** The cluster at one time. `events` contains at least the faults, starts and crashes up to then. */
export interface BadgeContext {
  readonly atUs: number
  readonly faults: readonly { readonly kind: string; readonly targets: readonly NodeId[] }[]
  readonly events: readonly TraceEvent[]
}

/** These faults need no badge, because the node's circle already shows them. */
const drawnFaults = ['crash', 'pause']

export function nodeBadges(
  { node, up, view }: NodeFrame,
  { atUs, faults, events }: BadgeContext,
): NodeBadge[] {
  const kinds = new Set(faults.filter(({ targets }) => targets.includes(node)).map(({ kind }) => kind))
  const active = [...kinds].flatMap((fault): NodeBadge[] => {
    const group = findFaultKind(fault)?.group
    const isOnNode = group === 'node' || group === 'disk' || group === 'clock'
    return isOnNode && !drawnFaults.includes(fault) ? [{ kind: 'fault', fault, group }] : []
  })
  const isPast = (event: TraceEvent): boolean => event.timeUs <= atUs
  const locks = (view?.locks ?? []).map((lock): NodeBadge => {
    const isSkewed = events.some(
      (event) =>
        event.kind === 'injected' &&
        isPast(event) &&
        event.targets.includes(node) &&
        findFaultKind(event.faultKind)?.group === 'clock',
    )
    return { kind: 'lock', lock, leaseLeftUs: isSkewed ? null : lock.leaseUntilUs - atUs }
  })
  const lastStart = up
    ? undefined
    : events.findLast(
        (event) =>
          (event.kind === 'started' || event.kind === 'refused') && event.node === node && isPast(event),
      )
  return [...active, ...(lastStart?.kind === 'refused' ? [{ kind: 'damage' } as const] : []), ...locks]
}

/** Whether a node that is down stopped because of its disk, and not because it was crashed. */
export function isStoppedByDisk(
  node: NodeId,
  badges: readonly NodeBadge[],
  { faults }: BadgeContext,
): boolean {
  const isCrashed = faults.some(
    ({ kind, targets }) => targets.includes(node) && findFaultKind(kind)?.keepsDown,
  )
  return (
    !isCrashed &&
    badges.some((badge) => badge.kind === 'damage' || (badge.kind === 'fault' && stopsNode(badge.fault)))
  )
}

/**
 * Returns whether a fault is a disk fault that stops the node while it is active. Other disk faults act through a crash
 * or leave the node running.
 */
function stopsNode(fault: string): boolean {
  const kind = findFaultKind(fault)
  return kind?.group === 'disk' && kind.unavailability === 'temporary'
}
