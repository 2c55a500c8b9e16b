/** The role and epoch labels of a node. */
import type { NodeFrame } from '../../../../contract/session.ts'
import { shownRoleKey } from '../../../../core/protocol/_user-code/code-explain.ts'
import { localize, t } from '../../../kit/text/text.ts'
import { nodeAppearance } from '../../../stores/run/node-appearance.ts'

/** A reason for not running takes precedence over the role. Empty if there is neither. */
export function useNodeLabels(): {
  readonly role: (frame: NodeFrame | undefined) => string
  /** The node's term, ballot or view. */
  readonly epoch: (frame: NodeFrame | undefined) => string
} {
  return {
    role(frame) {
      const appearance = nodeAppearance(frame)
      if (appearance === 'idle') return ''
      if (appearance === 'down') return t('topology.crashed')
      return appearance === 'paused' ? t('topology.paused') : t(shownRoleKey(frame?.view?.role ?? ''))
    },
    epoch(frame) {
      const epochText = frame?.view?.epochText ?? null
      return nodeAppearance(frame) === 'down' || epochText === null ? '' : localize(epochText)
    },
  }
}
