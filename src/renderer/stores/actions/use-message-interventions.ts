/** Interventions on the selected message. */
import { computed, type ComputedRef } from 'vue'
import type { MessageMark } from '../../../contract/session.ts'
import type { Handling, MessagePattern } from '../../../core/model/intervention.ts'
import { apiClient } from '../../api/api-client.ts'
import { useNotices } from '../ui/notices.ts'
import { t } from '../../kit/text.ts'
import { useWorkbench } from '../run/workbench.ts'
import { isHeldAt } from '../run/held-message.ts'
import { useReplay } from '../run/replay.ts'
import { useSelection } from '../run/selection.ts'
import { useSession } from '../run/session.ts'
import { useInFlight } from '../run/in-flight.ts'
import { useMoves } from './use-moves.ts'
import { useSaveForBranching } from './use-save-for-branching.ts'
import { useInjectionDisabledReason } from './use-injection-disabled-reason.ts'

interface SelectedMessage {
  /** The message, with its latest known status. */
  readonly mark: ComputedRef<MessageMark | null>
  /** Whether the message is in flight at the playhead. */
  readonly isInFlight: ComputedRef<boolean>
}

export interface MessageInterventionControls extends SelectedMessage {
  readonly canAct: ComputedRef<boolean>
  /** Why `canAct` is false, for the user. */
  readonly disabledReason: ComputedRef<string | null>
  readonly isHeld: ComputedRef<boolean>
  /**
   * Applies the handling to the selected message. If a run in progress has already delivered the message, the handling
   * applies to the next matching message. If the playhead is in the past, the run is branched at a time when the
   * message is in flight.
   */
  readonly apply: (handling: Handling) => Promise<void>
}

export function useSelectedMessage(): SelectedMessage {
  const workbench = useWorkbench()
  const selection = useSelection()
  const mark = computed(() => {
    const { message: selected } = selection
    return workbench.receivedMessages.findLast(({ id }) => id === selected?.id) ?? selected
  })
  const isInFlight = computed(() => {
    if (mark.value === null) return false
    const { sentUs, endUs, fate } = mark.value
    if (!workbench.isPast) return fate === null
    return sentUs <= workbench.nowUs && (endUs === null || endUs > workbench.nowUs)
  })
  return { mark, isInFlight }
}

export function useMessageInterventions(): MessageInterventionControls {
  const workbench = useWorkbench()
  const session = useSession()
  const replay = useReplay()
  const notices = useNotices()
  const inFlight = useInFlight()
  const selection = useSelection()
  const moves = useMoves()
  const { ensureSaved } = useSaveForBranching()
  const { mark, isInFlight } = useSelectedMessage()

  const interventionAtUs = computed(() =>
    interventionUs(mark.value, isInFlight.value ? workbench.nowUs : null),
  )
  const runDisabledReason = useInjectionDisabledReason(() => interventionAtUs.value)
  const disabledReason = computed(() => {
    if (mark.value === null) return null
    const wasInFlight = (mark.value.endUs ?? Infinity) - mark.value.sentUs > 1
    return workbench.isPast && !wasInFlight ? t('message.whyNeverInFlight') : runDisabledReason.value
  })
  const canAct = computed(() => mark.value !== null && disabledReason.value === null)
  const isHeld = useIsHeld({ mark, isInFlight })

  /** Returns all messages in flight; null if the list would be incomplete. */
  async function allInFlight(): Promise<readonly MessageIdentity[] | null> {
    if (workbench.report !== null)
      return (
        inFlight.pending?.messages.map(({ message, ...envelope }) => ({ ...envelope, type: message.type })) ??
        null
      )
    const atUs = interventionAtUs.value
    const query = { fromUs: atUs, untilUs: atUs, node: null, countMax: 1_000 }
    const { sample, of: total } = await apiClient().request('runs.messages', workbench.runId!, query)
    return sample.length < total ? null : sample.filter(({ endUs }) => endUs === null || endUs >= atUs)
  }

  async function apply(handling: Handling): Promise<void> {
    if (mark.value === null) return
    if (disabledReason.value !== null) return notices.notify(disabledReason.value)
    try {
      if (workbench.isPast) {
        // Once the run is saved, only the selection still holds the message.
        selection.message = mark.value
        if (!(await ensureSaved())) return
        const message = identifyMessage(mark.value, await allInFlight())
        replay.seek(interventionAtUs.value)
        await replay.branch({ messages: [{ message, how: handling }] })
      } else if (isInFlight.value) {
        const { id } = mark.value
        const move = {
          kind: 'handle',
          message: identifyMessage(mark.value, await allInFlight()),
          how: handling,
        } as const
        await (handling.kind === 'deliver' ? moves.deliver(id, move) : session.intervene(move))
      } else await session.intervene({ kind: 'intercept', next: patternOf(mark.value), how: handling })
      await inFlight.refresh()
    } catch (error) {
      notices.showError(error)
    }
  }

  return { mark, isInFlight, isHeld, canAct, disabledReason, apply }
}

function useIsHeld({ mark, isInFlight }: SelectedMessage): ComputedRef<boolean> {
  const workbench = useWorkbench()
  const inFlight = useInFlight()
  return computed(() => {
    const selected = mark.value
    if (selected === null || !isInFlight.value) return false
    // A paused run reports its held messages exactly.
    if (inFlight.pending !== null)
      return inFlight.pending.messages.some(({ id, dueUs }) => id === selected.id && dueUs === null)
    const workloadEndUs = workbench.experiment.durationSeconds * 1_000_000
    return isHeldAt(selected, workbench.faultEvents, { atUs: workbench.nowUs, workloadEndUs })
  })
}

/**
 * The time of an intervention in the past: the playhead if the message is in flight there, or else halfway through its
 * flight. An intervention precedes the other events of its microsecond, so it must come after the send.
 */
function interventionUs(mark: MessageMark | null, inFlightAtUs: number | null): number {
  const { sentUs, endUs } = mark ?? { sentUs: 0, endUs: 0 }
  if (inFlightAtUs !== null) return Math.max(Math.round(inFlightAtUs), sentUs + 1)
  return Math.floor((sentUs + (endUs ?? sentUs)) / 2)
}

const patternOf = ({ type, from, to }: MessageMark): MessagePattern => ({ type, from, to })

type MessageIdentity = Pick<MessageMark, 'id' | 'type' | 'from' | 'to'>

/** Identifies a message by a readable pattern, or by its id if the other messages in flight are not all known. */
function identifyMessage(
  { id, type, from, to }: MessageIdentity,
  all: readonly MessageIdentity[] | null,
): number | MessagePattern {
  const same = (all ?? []).filter((other) => other.type === type && other.from === from && other.to === to)
  if (!same.some((other) => other.id === id)) return id
  const skip = same.filter((other) => other.id < id).length
  return { type, from, to, ...(skip === 0 ? {} : { skip }) }
}
