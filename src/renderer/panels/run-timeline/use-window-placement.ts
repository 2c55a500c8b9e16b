/** Keeps Timeline's window and the playhead together, and opens them on the event that matters. */
import { computed, onScopeDispose, watch, type ComputedRef } from 'vue'
import type { MessageSample } from '../../../contract/session.ts'
import type { KeyMoment } from '../../../core/narrative/key-moments.ts'
import { apiClient } from '../../api/api-client.ts'
import { usePlayhead } from '../../stores/actions/use-playhead.ts'
import { receivedWithin } from '../../stores/run/received-messages.ts'
import { useReplay } from '../../stores/run/replay.ts'
import { useSession } from '../../stores/run/session.ts'
import { useTimelineView } from '../../stores/run/timeline-view.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { candidacyStartUs } from './key-events.ts'
import { hasEnoughMessages, messageWindowUs, type Motion } from './message-window.ts'
import type { KeyEvents } from './use-key-events.ts'
import { throttled } from '../../kit/scoped-timing.ts'

export interface WindowPlacement {
  /** The window moves with the present of a run in progress. */
  readonly isFollowing: ComputedRef<boolean>
  /** Moves the playhead to a key event, and sizes the window for its messages. */
  readonly goTo: (event: KeyMoment) => Promise<void>
}

/** Places in the window, as fractions of its length. `buildUp` is the room before an election for its candidacy. */
const fractions = { event: 0.45, buildUp: 0.4, now: 0.9, playing: 0.1 }
const sampleMax = 2_000
/** The distances from the playhead within which to search for messages, nearest first. */
const searchRadiiUs = [500_000, 30_000_000]
/** For a run without recorded messages. */
const defaultLengthUs = 1_000_000
const retryIntervalMs = 1_000

export function useWindowPlacement({ opening, chosen }: KeyEvents): WindowPlacement {
  const workbench = useWorkbench()
  const session = useSession()
  const replay = useReplay()
  const view = useTimelineView()
  const notices = useNotices()
  const seek = usePlayhead()
  const isFollowing = computed(() => session.isActive && !workbench.isPast)
  /** Counts the attempts to size the window, of which only the latest may take effect. */
  let attempts = 0
  onScopeDispose(() => attempts++)
  /** A run that has just started has too few messages to size the window by. */
  let isSized = true

  async function messagesNear(id: string, atUs: number, radiusUs: number): Promise<MessageSample> {
    const span = { fromUs: Math.max(0, atUs - radiusUs), untilUs: atUs + radiusUs }
    if (isFollowing.value) return receivedWithin(session.receivedMessages, span, sampleMax)
    if (workbench.isLightRecording || workbench.phase === 'failed') return { sample: [], of: 0 }
    return apiClient().request('runs.messages', id, { ...span, node: null, countMax: sampleMax })
  }

  async function fit(): Promise<void> {
    const [attempt, id, atUs] = [++attempts, workbench.runId, Math.round(workbench.nowUs)]
    if (id === null) return
    const isMoving = isFollowing.value ? workbench.phase !== 'paused' : replay.isPlaying
    const motion: Motion = isMoving ? 'moving' : 'still'
    let lengthUs: number | null = null
    try {
      for (const radiusUs of searchRadiiUs) {
        const { sample, of: total } = await messagesNear(id, atUs, radiusUs)
        lengthUs = messageWindowUs(sample, atUs, motion, total / sample.length)
        isSized = hasEnoughMessages(sample, motion)
        if (isSized) break
      }
    } catch (error) {
      notices.showError(error)
    }
    if (attempt !== attempts || id !== workbench.runId) return
    const buildUpUs = (atUs - candidacyStartUs(workbench.feedEvents, atUs)) / fractions.buildUp
    // A window that moves with the clock cannot be read if it is shorter.
    const length = isMoving
      ? Math.max(lengthUs ?? 0, defaultLengthUs)
      : Math.max(lengthUs ?? defaultLengthUs, buildUpUs)
    view.place(workbench.nowUs, isFollowing.value ? fractions.now : fractions.event, length)
    view.placedRunId = id
  }

  async function goTo(event: KeyMoment): Promise<void> {
    replay.isPlaying = false
    view.pickedEvent = null
    chosen.value = event
    await seek(event.atUs)
    await fit()
  }

  /** A playhead that the user has put somewhere stays there. */
  async function open(): Promise<void> {
    const { runId, nowUs, elapsedUs } = workbench
    // A run that has just finished is about to be reopened as a saved run.
    if (workbench.mode === 'session' && workbench.phase === 'done') return
    const isPlaced = view.placedRunId === runId
    const isUnset = nowUs <= 0 || nowUs >= elapsedUs || (replay.isPlaying && !isPlaced)
    if (isUnset && !isFollowing.value) {
      if (opening.value === undefined) return void (view.placedRunId = null)
      if (opening.value !== null) return goTo(opening.value)
    }
    // A branch and its parent share their past, so the window stays.
    const isRelated = isPlaced || replay.detail?.parent?.id === view.placedRunId
    if (isRelated && view.isShown(nowUs, nowUs)) view.placedRunId = runId
    else await fit()
  }

  watch([() => workbench.runId, () => workbench.mode], open, { immediate: true, flush: 'post' })
  watch(
    () => opening.value !== undefined,
    () => view.placedRunId === workbench.runId || open(),
  )
  watch(
    () => workbench.nowUs,
    (nowUs) => {
      if (isFollowing.value) view.place(nowUs, fractions.now)
      else if (!view.isShown(nowUs, nowUs))
        view.place(nowUs, replay.isPlaying ? fractions.playing : fractions.event)
    },
  )
  watch([() => replay.isPlaying, () => isFollowing.value && workbench.phase], ([isPlaying, phase]) => {
    if (isPlaying || phase === 'running' || phase === 'paused') void fit()
  })
  watch(
    () => session.receivedMessages,
    throttled(retryIntervalMs, () => isFollowing.value && !isSized && !workbench.isLightRecording && fit()),
  )
  // The cards and the names of the lanes are those at the playhead, so it never leaves the window.
  watch(
    () => view.span,
    ({ fromUs, untilUs }, before) => {
      if (view.placedRunId !== workbench.runId || view.isShown(workbench.nowUs, workbench.nowUs)) return
      const isZoom = Math.abs(untilUs - fromUs - (before.untilUs - before.fromUs)) > 1
      if (isFollowing.value && (isZoom || fromUs > workbench.nowUs))
        view.place(workbench.nowUs, fractions.now)
      else void seek(Math.max(fromUs, Math.min(untilUs, workbench.nowUs)))
    },
    { flush: 'post' },
  )
  return { isFollowing, goTo }
}
