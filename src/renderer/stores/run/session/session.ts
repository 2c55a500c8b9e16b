/** The store for the run in progress, updated from its frames. */
import { until } from '@vueuse/core'
import { defineStore } from 'pinia'
import { computed, markRaw, shallowRef } from 'vue'
import { messageBatch } from '../../../../contract/frame-flow.ts'
import { driverCapabilities, type Experiment } from '../../../../core/experiment/experiment.ts'
import type { ScheduledMove } from '../../../../core/model/meaning.ts'
import type { InterventionAction } from '../../../../core/model/intervention.ts'
import type { DemonstrationRequest } from '../../../../core/lab/board/demonstration.ts'
import type { Fault } from '../../../../core/model/fault.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { Measures } from '../../../../core/measure/measures.ts'
import type { NodeView } from '../../../../core/model/display/node-view.ts'
import type { Verdict } from '../../../../core/model/verdict.ts'
import type {
  MessageMark,
  MessageSample,
  NodeFrame,
  SessionFrame,
  SessionState,
} from '../../../../contract/session.ts'
import { apiClient } from '../../../api/api-client.ts'
import { shareStructure } from '../../../kit/share-structure.ts'
import { localize, t } from '../../../kit/text/text.ts'
import { Cancelled, useNotices } from '../../ui/notices.ts'
import { batched } from './frame-batch.ts'
import { appendReceived, type ReceivedMark } from './received-messages.ts'
import { recentMessages } from './retention.ts'
import { createSessionEvents } from './session-events.ts'
import { isOpenEnded } from '../../../../core/experiment/sandbox.ts'
import { whileInScope } from '../../../kit/scoped-timing.ts'
import { withChangedRows, type MoveRow } from '../../../../core/trace/move-row.ts'
import type { RequestLaunch } from '../../tools.ts'

const shownPhases: readonly SessionState['phase'][] = ['starting', 'running', 'paused', 'finishing']

const isUnderway = (state: SessionState | null): boolean =>
  state?.phase === 'running' || state?.phase === 'paused'

const hasEnded = ({ phase }: SessionState): boolean => phase === 'done' || phase === 'failed'

function requestStart(experiment: Experiment, speed?: number): Promise<SessionState> {
  const client = apiClient()
  return speed === undefined
    ? client.request('session.start', experiment)
    : client.request('session.start', experiment, speed)
}

export const useSession = defineStore('session', () => {
  const state = shallowRef<SessionState | null>(null)
  const nodes = shallowRef<readonly NodeFrame[]>([])
  /** The last view of each node that is down. */
  const lastViews = markRaw(new Map<NodeId, NodeView>())
  const verdicts = shallowRef<readonly Verdict[] | null>(null)
  const measures = shallowRef<Measures | null>(null)
  /** How old the latest frame is, and how much of the run its measures and verdicts cover. */
  const currency = shallowRef<Pick<SessionFrame, 'takenAtMs' | 'measuredUs' | 'checkedUs'> | null>(null)
  const moveRows = shallowRef<readonly MoveRow[]>([])
  const events = createSessionEvents()
  const { feedEvents, operations, expired } = events
  const messages = shallowRef<MessageSample>({ sample: [], of: 0 })
  /** Earlier messages whose outcome has been updated. */
  const updatedMessages = shallowRef<readonly MessageMark[]>([])
  /** The newest sampled messages, newest last. */
  const receivedMessages = shallowRef<readonly ReceivedMark[]>([])
  /** For how many batches of frames in a row the page has been behind the running cluster. */
  const lateBatchCount = shallowRef(0)
  /** Counts the frames in which some node has synced its disk. */
  const syncedFrameCount = shallowRef(0)
  const isActive = computed(() => state.value !== null && !hasEnded(state.value))
  const changeCount = shallowRef(0)
  /** The user has asked for another run, or for none, and the host is not ready yet. */
  const isChanging = computed(() => changeCount.value > 0)
  /** While the host continues a run, that run stays as it is shown, and the frames wait here. */
  const heldFrames = shallowRef<SessionFrame[] | null>(null)
  const isContinuing = computed(() => heldFrames.value !== null)
  /** The response to a continuation can overtake its frames, so the page may know the run but not yet its nodes. */
  const isRestoring = computed(() => {
    if (isContinuing.value) return true
    if (!isActive.value || state.value!.parent === undefined) return false
    return state.value!.phase === 'starting' || nodes.value.length === 0
  })
  const acceptsFaults = computed(() => isUnderway(state.value) && !isChanging.value && !isContinuing.value)
  /** The latest run that was saved to make way for something else, as it was before that. */
  const displaced = shallowRef<SessionState | null>(null)
  const releasedId = shallowRef<string | null>(null)
  /** The run once it is saved, until it is dismissed or the next one starts. */
  const savedId = computed(() => {
    if (isChanging.value) return null
    if (state.value === null) return releasedId.value
    return state.value.phase === 'done' ? state.value.runId : null
  })
  /** The runs that were cleared or replaced, so that a late frame or response cannot bring one back. */
  const dismissedRunIds = new Set<string>()
  /** Settles when the host has answered the latest request to start or discard a run. */
  let lastChange: Promise<unknown> = Promise.resolve()
  let startCount = 0
  /** The id of the run that was asked to finish. The host refuses its commands before a frame says so. */
  let finishingRunId: string | null = null

  const receive = batched(whileInScope<SessionFrame[]>(handleFrames))
  const acknowledgeLater = whileInScope(acknowledge)
  const listen = (): (() => void) => apiClient().listen('session', receive)

  /** Catches up with the host's run. The host keeps its last one, even if the user has closed it. */
  async function load({ wantsEnded = true } = {}): Promise<void> {
    const frame = await apiClient().request('session.get')
    if (frame === null) return
    if (!wantsEnded && hasEnded(frame.state)) return void dismissedRunIds.add(frame.state.runId)
    if (state.value === null) return handleFrames(frame)
    // A streamed frame arrived first. It has only changes, not the earlier state.
    if (state.value.runId !== frame.state.runId) return
    if (isActive.value && hasEnded(frame.state)) return handleFrames({ ...frame, events: [] })
    moveRows.value = withChangedRows(frame.moveRows ?? [], moveRows.value)
    verdicts.value ??= frame.verdicts
    measures.value ??= frame.measures
  }

  /** Watchers see only the last value that a ref had within a tick, so the frames' messages are published once. */
  function handleFrames(...frames: readonly SessionFrame[]): void {
    if (heldFrames.value !== null) return void heldFrames.value.push(...frames)
    const accepted = frames.filter((frame) => !dismissedRunIds.has(frame.state.runId))
    accepted.forEach(apply)
    const batch = messageBatch(accepted.filter((frame) => frame.state.runId === state.value?.runId))
    messages.value = batch.messages
    updatedMessages.value = batch.updatedMessages
    const isLate = state.value?.phase === 'running' && accepted.some(({ isMerged }) => isMerged)
    lateBatchCount.value = isLate ? lateBatchCount.value + 1 : 0
    const newest = accepted.at(-1)
    if (newest === undefined) return
    // A page that is behind asks after its redraw, during which the next frame would only grow older.
    if (isLate) setTimeout(acknowledgeLater, 0, newest)
    else acknowledge(newest)
  }

  /** Lets the host send further frames. Acknowledgements are cumulative, so the next one makes up for a failure. */
  function acknowledge({ state: { runId }, number }: SessionFrame): void {
    apiClient()
      .request('session.acknowledge', runId, number)
      .catch(() => undefined)
  }

  function apply(frame: SessionFrame): void {
    if (frame.state.runId !== state.value?.runId) clear()
    show(frame.state)
    for (const { node, view } of nodes.value) if (view !== null) lastViews.set(node, view)
    // The cluster is shut down at the end, but the view keeps its last state.
    const { phase } = frame.state
    if (isUnderway(frame.state) || (shownPhases.includes(phase) && frame.nodes.some(({ up }) => up)))
      nodes.value = shareStructure(nodes.value, frame.nodes)
    const allReceived = appendReceived(receivedMessages.value, frame)
    receivedMessages.value = isOpenEnded(frame.state.experiment) ? recentMessages(allReceived) : allReceived
    currency.value = { takenAtMs: frame.takenAtMs, measuredUs: frame.measuredUs, checkedUs: frame.checkedUs }
    moveRows.value = withChangedRows(moveRows.value, frame.moveRows ?? [])
    if (frame.verdicts !== null) verdicts.value = frame.verdicts
    if (frame.measures !== null) measures.value = frame.measures
    if (frame.events.some(({ kind }) => kind === 'synced')) syncedFrameCount.value++
    if (frame.events.length > 0) events.add(frame.events, frame.state.experiment)
  }

  function show(reported: SessionState): void {
    const { warning } = reported
    if (warning !== undefined && warning.key !== state.value?.warning?.key)
      useNotices().showError(localize(warning))
    const isOutdated = reported.runId === finishingRunId && isUnderway(reported)
    state.value = shareStructure<SessionState>(
      state.value,
      isOutdated ? { ...reported, phase: 'finishing' } : reported,
    )
  }

  function clear(): void {
    lateBatchCount.value = 0
    nodes.value = []
    lastViews.clear()
    verdicts.value = null
    measures.value = null
    currency.value = null
    moveRows.value = []
    events.clear()
    receivedMessages.value = []
  }

  /** Clears a finished or discarded run from the workbench. */
  function dismiss(): void {
    releasedId.value = null
    dropFrames()
  }

  function dropFrames(): void {
    if (state.value !== null) dismissedRunIds.add(state.value.runId)
    state.value = null
    clear()
  }

  /** Frees the frames of a saved run, once its recording is shown instead. */
  function release(): void {
    releasedId.value = savedId.value
    dropFrames()
  }

  /** Null if the host has no run, and undefined if it does not answer. */
  const hostFrame = (): Promise<SessionFrame | null | undefined> =>
    apiClient()
      .request('session.get')
      .catch(() => undefined)

  /** No frame says that another page or a program has discarded the run. A refused command shows it. */
  async function dismissIfGone(error: unknown): Promise<never> {
    const runId = state.value?.runId
    const frame = await hostFrame()
    if (frame === null && state.value?.runId === runId) dismiss()
    throw error
  }

  /** Finishes the run in progress, and waits until it is saved, has failed or was replaced. */
  async function finishAndWait(): Promise<void> {
    const running = state.value!
    const { runId } = running
    const phase = (): SessionState['phase'] | null =>
      state.value?.runId === runId ? state.value.phase : null
    if (phase() === 'starting') await until(phase).not.toBe('starting')
    if (phase() === 'running' || phase() === 'paused')
      await finish().catch((error: unknown) => {
        if (phase() !== null) throw error
      })
    await until(() => !isActive.value || phase() === null).toBe(true)
    if (phase() === 'done') displaced.value = running
  }

  /** Ends the run in progress to make way for another. A run that cannot be repeated is saved, once it has begun. */
  async function end(): Promise<void> {
    const { experiment, phase } = state.value!
    const isRepeatable = driverCapabilities[experiment.driver].isDeterministic && !isOpenEnded(experiment)
    await (isRepeatable || phase === 'starting' ? discard() : finishAndWait())
  }

  /**
   * Ends the current run and goes on with `next`; false if a later change came while it waited. The host gets one start at
   * a time, because it would discard the first run for the second without a frame that says so.
   */
  async function change(endRun: () => Promise<void>, next: () => unknown): Promise<boolean> {
    const number = ++startCount
    changeCount.value++
    try {
      await lastChange
      if (number === startCount && isActive.value) await endRun()
      await lastChange
      if (number !== startCount) return false
      await next()
      return true
    } finally {
      changeCount.value--
    }
  }

  const start = (experiment: Experiment, launch?: RequestLaunch, speed?: number): Promise<boolean> =>
    startWith(() => launch?.(experiment) ?? requestStart(experiment, speed))
  const demonstrate = (request: DemonstrationRequest): Promise<boolean> =>
    startWith(() => apiClient().request('session.demonstrate', request))

  function startWith(request: () => Promise<SessionState>): Promise<boolean> {
    return change(end, () => {
      const replacedId = state.value?.runId
      return asLastChange(request().then((run) => showStarted(run, replacedId)))
    })
  }

  /**
   * `begin` has the host save its run, and continue that or another. `onStarted` is called in the tick in
   * which the new run becomes the session. Rejects with `Cancelled` if the user has asked for yet another run.
   */
  function continueRun(
    parentId: string | undefined,
    begin: () => Promise<SessionState>,
    onStarted?: () => void,
  ): Promise<void> {
    if (isContinuing.value) return Promise.reject(new Error(t('bench.continuing')))
    const number = ++startCount
    const held: SessionFrame[] = (heldFrames.value = [])
    async function request(): Promise<void> {
      try {
        await lastChange
        const started = await begin()
        if (isActive.value && state.value!.runId !== parentId) displaced.value = state.value
        showStarted(started, state.value?.runId)
      } finally {
        heldFrames.value = null
        handleFrames(...held)
      }
      if (number !== startCount) throw new Cancelled()
      onStarted?.()
    }
    return asLastChange(request())
  }

  /** Ends and dismisses the run, even one that is still being started. With `saves`, a repeatable one is saved too. */
  async function leave({ saves = false } = {}): Promise<void> {
    if (isActive.value || isChanging.value || isContinuing.value)
      await change(saves ? finishAndWait : end, () => isActive.value || dismiss())
  }

  function showStarted(started: SessionState, replacedId: string | undefined): void {
    // Its first frame may have come before the response.
    if (state.value?.runId === started.runId || dismissedRunIds.has(started.runId)) return
    if (replacedId !== undefined) dismissedRunIds.add(replacedId)
    clear()
    state.value = started
  }

  function asLastChange(request: Promise<void>): Promise<void> {
    lastChange = request.catch(() => undefined)
    return request
  }

  const inject = (fault: Fault): Promise<string> =>
    apiClient().request('session.inject', fault).catch(dismissIfGone)
  const heal = (id: string): Promise<void> => apiClient().request('session.heal', id).catch(dismissIfGone)
  const pause = (): Promise<void> => apiClient().request('session.pause').catch(dismissIfGone)
  const resume = (): Promise<void> => apiClient().request('session.resume').catch(dismissIfGone)
  const step = (): Promise<void> => apiClient().request('session.step').catch(dismissIfGone)
  const pauseWhen = (moment: string | null): Promise<void> =>
    apiClient().request('session.pauseWhen', moment).catch(dismissIfGone)
  const setSpeed = (speed: number): Promise<void> =>
    apiClient().request('session.setSpeed', speed).catch(dismissIfGone)
  async function finish(): Promise<void> {
    const current = state.value!
    finishingRunId = current.runId
    show(current)
    try {
      await apiClient().request('session.finish').catch(dismissIfGone)
    } catch (error) {
      // The run may have ended by itself while the page was behind.
      const now = await hostFrame()
      if (now?.state.runId === current.runId && ['checking', 'done'].includes(now.state.phase)) return
      // The next frame shows the run as it is.
      finishingRunId = null
      throw error
    }
  }
  async function discard(): Promise<void> {
    // The host refuses commands from the moment of the request.
    dismiss()
    await asLastChange(apiClient().request('session.discard'))
  }
  const play = (moves: readonly ScheduledMove[]): Promise<void> =>
    apiClient().request('session.play', moves).catch(dismissIfGone)
  const intervene = (intervention: InterventionAction): Promise<void> =>
    apiClient().request('session.act', intervention).catch(dismissIfGone)

  const commands = {
    start,
    demonstrate,
    inject,
    heal,
    pause,
    resume,
    step,
    pauseWhen,
    setSpeed,
    finish,
    discard,
    play,
    intervene,
  }
  const runState = {
    state,
    nodes,
    lastViews,
    verdicts,
    measures,
    moveRows,
    currency,
    feedEvents,
    operations,
    messages,
    updatedMessages,
    receivedMessages,
    lateBatchCount,
    syncedFrameCount,
  }
  return {
    ...runState,
    expired,
    isActive,
    acceptsFaults,
    ...commands,
    finishAndWait,
    isChanging,
    isContinuing,
    isRestoring,
    continueRun,
    savedId,
    displaced,
    leave,
    release,
    listen,
    load,
    handleFrames,
    dismiss,
  }
})
