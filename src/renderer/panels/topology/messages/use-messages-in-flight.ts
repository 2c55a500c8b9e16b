/** The messages in flight in the shown run, whether it is running, playing back or paused. */
import { computed, type ComputedRef } from 'vue'
import type { MessageMark, MessageSample } from '../../../../contract/session.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'
import { useQuery } from '../../../stores/host/use-query.ts'

export interface ShownMessages {
  /** Sent since the previous frame. */
  readonly messages: ComputedRef<MessageSample>
  /** Earlier messages whose outcome has been updated. */
  readonly updated: ComputedRef<readonly MessageMark[]>
  /** Run seconds per wall-clock second. */
  readonly speed: ComputedRef<number>
  /** The messages in flight while paused; null while playing. */
  readonly frozen: ComputedRef<readonly MessageMark[] | null>
}

/** More marks than this cannot be distinguished. */
const frozenMax = 160

export function useMessagesInFlight(): ShownMessages {
  const workbench = useWorkbench()
  const stillRunId = computed(() => (workbench.isPlayingBack ? null : workbench.pastRunId))
  const { data: recorded } = useQuery(
    'runs.messages',
    () => {
      if (stillRunId.value === null) return null
      const { atUs, seq } = workbench.moment
      const moment = { fromUs: atUs, untilUs: atUs, ...(seq !== undefined && { afterSeq: seq }) }
      return [stillRunId.value, { ...moment, node: null, countMax: frozenMax, words: true }]
    },
    { subject: () => stillRunId.value },
  )

  // A paused run still sends frames, which must not keep the page redrawing.
  const frozen = computed((before?: readonly MessageMark[] | null) => {
    const marks = frozenMarks()
    return marks !== null && before?.length === marks.length && marks.every((mark, i) => mark === before[i])
      ? before
      : marks
  })
  function frozenMarks(): readonly MessageMark[] | null {
    const { pastUs } = workbench
    // A light recording has no messages, so only those received in frames are known.
    if (pastUs !== null && workbench.isLightRecording)
      return workbench.receivedMessages.filter(
        ({ sentUs, endUs }) => sentUs <= pastUs && (endUs === null || endUs > pastUs),
      )
    if (workbench.isPlayingBack) return null
    if (workbench.isPast) return recorded.value?.sample.filter(isInFlight) ?? []
    if (workbench.phase !== 'paused') return workbench.isInProgress ? null : []
    return workbench.receivedMessages.filter(({ fate }) => fate === null)
  }
  /** After a jump, the sample is still that of the time before it. A step ends at the very time of a delivery. */
  function isInFlight({ sentUs, endUs }: MessageMark): boolean {
    const { atUs } = workbench.moment
    return sentUs <= atUs && (endUs === null || (endUs >= atUs && endUs !== workbench.nowUs))
  }
  return {
    messages: computed(() => workbench.messages),
    updated: computed(() => workbench.updatedMessages),
    speed: computed(() => workbench.speed),
    frozen,
  }
}
