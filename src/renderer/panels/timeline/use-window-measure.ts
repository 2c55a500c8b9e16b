import type { ComputedRef } from 'vue'
import type { MessageSample } from '../../../contract/session.ts'
import { apiClient } from '../../api/api-client.ts'
import { receivedWithin } from '../../stores/run/session/received-messages.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { hasEnoughMessages, messageWindowUs, type Motion } from './message-window.ts'

interface WindowSize {
  readonly lengthUs: number | null
  /** A run that has just started has too few messages to size the window by. */
  readonly isProvisional: boolean
}

const sampleMax = 2_000
/** The distances from the playhead within which to search for messages, nearest first. */
const searchRadiiUs = [500_000, 30_000_000]

/** Returns the function that finds a length for Timeline's window from the messages near a time. */
export function useWindowMeasure(
  isFollowing: ComputedRef<boolean>,
): (id: string, atUs: number, motion: Motion) => Promise<WindowSize> {
  const workbench = useWorkbench()

  async function messagesNear(id: string, atUs: number, radiusUs: number): Promise<MessageSample> {
    const span = { fromUs: Math.max(0, atUs - radiusUs), untilUs: atUs + radiusUs }
    if (isFollowing.value) return receivedWithin(workbench.receivedMessages, span, sampleMax)
    if (workbench.isLightRecording || workbench.phase === 'failed') return { sample: [], of: 0 }
    return apiClient().request('runs.messages', id, { ...span, node: null, countMax: sampleMax })
  }

  async function measure(id: string, atUs: number, motion: Motion): Promise<WindowSize> {
    let lengthUs: number | null = null
    for (const radiusUs of searchRadiiUs) {
      const { sample, of: total } = await messagesNear(id, atUs, radiusUs)
      lengthUs = messageWindowUs(sample, atUs, motion, total / sample.length)
      if (hasEnoughMessages(sample, motion)) return { lengthUs, isProvisional: false }
    }
    return { lengthUs, isProvisional: true }
  }

  return measure
}
