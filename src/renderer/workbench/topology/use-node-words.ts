/** The role and epoch labels of a node. */
import { useI18n } from 'vue-i18n'
import type { NodeFrame } from '../../../contract/session.ts'
import { useSpeech } from '../../shell/use-speech.ts'
import { nodeLook } from './node-look.ts'

/** A reason for not running takes precedence over the role. Empty if there is neither. */
export function useNodeWords(): {
  readonly role: (frame: NodeFrame | undefined) => string
  /** Its term, ballot or view. */
  readonly epoch: (frame: NodeFrame | undefined) => string
} {
  const { t } = useI18n()
  const { word, say } = useSpeech()
  return {
    role(frame) {
      const look = nodeLook(frame)
      if (look === 'idle') return ''
      if (look === 'down') return t('topology.crashed')
      return look === 'paused' ? t('topology.paused') : word(frame?.view?.role ?? '')
    },
    epoch(frame) {
      const known = frame?.view?.epochText ?? null
      return nodeLook(frame) === 'down' || known === null ? '' : say(known)
    },
  }
}
