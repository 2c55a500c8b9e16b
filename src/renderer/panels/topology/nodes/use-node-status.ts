/** A node's role and badges, in the user's language. */
import type { NodeFrame } from '../../../../contract/session.ts'
import { unreachable } from '../../../../core/base/unreachable.ts'
import { durationText } from '../../../kit/text/time-text.ts'
import { t } from '../../../kit/text/text.ts'
import { isStoppedByDisk, nodeBadges, type BadgeContext, type NodeBadge } from './node-badges.ts'
import { useNodeLabels } from './use-node-labels.ts'
import { useOnCall } from '../../../stores/run/on-call.ts'

export interface BadgeDisplay {
  readonly icon: 'disk' | 'wait' | 'bolt' | 'mask' | 'lock' | 'fork' | 'eye'
  readonly tone: 'fault' | 'ok' | 'note'
  /** A few characters beside the icon. */
  readonly text: string
  /** The tooltip and accessible name. */
  readonly label: string
  /** The second line of the node's label says the same. */
  readonly isInLine?: true
}

export interface NodeStatus {
  readonly role: string
  readonly badges: readonly BadgeDisplay[]
}

const icons = { node: 'bolt', disk: 'disk', clock: 'wait' } as const

export function useNodeStatus(): (frame: NodeFrame | undefined, context: BadgeContext) => NodeStatus {
  const onCall = useOnCall()
  const labels = useNodeLabels()

  function displayOf(badge: NodeBadge): BadgeDisplay {
    switch (badge.kind) {
      case 'fault': {
        const text = t(`fault.kind.${badge.fault}`)
        return {
          icon: badge.fault === 'byzantine' ? 'mask' : icons[badge.group],
          tone: 'fault',
          text,
          label: text,
        }
      }
      case 'damage':
        return { icon: 'disk', tone: 'fault', text: t('topology.damaged'), label: t('topology.damagedHint') }
      case 'lock': {
        const { lock, leaseLeftUs } = badge
        const isExpired = leaseLeftUs !== null && leaseLeftUs <= 0
        const token = lock.token === 0 ? [] : [t('topology.token', { token: lock.token })]
        const remaining = durationText(Math.abs(leaseLeftUs ?? 0))
        const lease =
          leaseLeftUs === null
            ? []
            : [t(isExpired ? 'topology.leaseOver' : 'topology.leaseLeft', { time: remaining })]
        const short = [
          lock.name,
          lock.token === 0 ? '' : `#${lock.token}`,
          isExpired
            ? t('topology.expired')
            : lock.token === 0 && leaseLeftUs !== null
              ? t('topology.left', { time: remaining })
              : '',
        ]
        return {
          icon: 'lock',
          tone: isExpired ? 'fault' : 'ok',
          text: short.filter((part) => part !== '').join(' '),
          label: [t('topology.lock', { lock: lock.name }), ...token, ...lease].join(' · '),
        }
      }
      default:
        return unreachable(badge)
    }
  }

  function isStoppedByOperator({ node }: NodeFrame, { atUs }: BadgeContext): boolean {
    const last = onCall.shown?.status.actions.findLast(
      (taken) =>
        taken.atUs <= atUs &&
        taken.status !== 'refused' &&
        'node' in taken.action &&
        taken.action.node === node,
    )
    return last?.action.kind === 'stop'
  }

  return (frame, context) => {
    if (frame === undefined) return { role: '', badges: [] }
    if (!frame.up && onCall.shown?.gone.includes(frame.node)) return { role: t('topology.gone'), badges: [] }
    const badges = nodeBadges(frame, context)
    const isStopped =
      !frame.up && (isStoppedByOperator(frame, context) || isStoppedByDisk(frame.node, badges, context))
    return { role: isStopped ? t('topology.stopped') : labels.role(frame), badges: badges.map(displayOf) }
  }
}
