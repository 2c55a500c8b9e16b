/** The store for the recorded run that the place names, and for its playhead. */
import { until } from '@vueuse/core'
import { defineStore } from 'pinia'
import { computed, markRaw, proxyRefs, ref, shallowRef } from 'vue'
import type { RunDetail } from '../../../contract/run.ts'
import type { SeenTexts } from '../../../contract/merged-texts.ts'
import type { MessageSample } from '../../../contract/session.ts'
import { apiClient } from '../../api/api-client.ts'
import { useQuery } from '../host/use-query.ts'
import { useRuns } from '../library/runs.ts'
import { Cancelled } from '../ui/notices.ts'
import { requestedRun, usePlace, type RequestedRun, type Source } from '../ui/place.ts'
import { useOpenedRun } from './opened-run.ts'
import { useSelection } from './selection.ts'
import { useSession } from './session/session.ts'

/** How a run opens: by default paused at its end. */
export interface Cue {
  readonly atUs?: number | undefined | ((opened: RunDetail) => number | null | undefined)
  readonly plays?: boolean
}

type RecordedSource = Extract<Source, { kind: 'recorded' }>
type Notes = Pick<RunDetail, 'notes'>

/** Null if the user has cancelled. */
function make(run: RequestedRun): Promise<string | null> {
  return run.make().catch((error: Error) => (error instanceof Cancelled ? null : Promise.reject(error)))
}

export const useReplay = defineStore('replay', () => {
  const place = usePlace()
  const runs = useRuns()
  const selection = useSelection()
  const session = useSession()
  const timeUs = ref(0)
  const isPlaying = ref(false)
  const speed = ref(1)
  /** During playback, the messages sent since the previous frame. */
  const messages = shallowRef<MessageSample>({ sample: [], of: 0 })
  const keptId = ref<string | null>(null)
  const savedNotes = shallowRef<Notes | null>(null)
  /** The name that the open run has been given since it was read. */
  const savedName = shallowRef<Pick<RunDetail['summary'], 'givenName'> | null>(null)
  let cue: Cue = {}

  const source = computed(() => (place.source.kind === 'recorded' ? place.source : null))
  const made = useQuery(make, () => (typeof source.value?.run === 'object' ? [source.value.run] : null), {
    isLong: true,
  })
  /** The run that is asked for, once it has an id. */
  const id = computed(() => {
    if (source.value === null) return session.savedId
    const { run, parentId = null } = source.value
    return typeof run === 'string' ? run : (made.data.value ?? parentId)
  })
  const opened = useOpenedRun(
    () => id.value,
    () => timeUs.value,
    { initialUs, onOpened, interimId: () => source.value?.parentId },
  )
  const besideId = (): string | null =>
    place.tab === 'experiment' && place.compared?.kind === 'run' ? place.compared.id : null
  /** The second run of a pair, which shares the time axis and the playhead. */
  const beside = markRaw(proxyRefs(useOpenedRun(besideId, () => timeUs.value)))

  const detail = computed(() => {
    const read = opened.detail.value
    return read && { ...read, ...savedNotes.value, summary: { ...read.summary, ...savedName.value } }
  })
  const isOpen = computed(() => detail.value !== null)
  const isLoading = computed(() => made.pending.value || opened.isLoading.value)
  const error = computed(() => made.error.value ?? opened.error.value)
  const isPreview = computed(
    () => source.value?.isPreview === true && (id.value === null || id.value !== keptId.value),
  )
  /** With two runs side by side, the longer one sets the end. */
  const endUs = computed(() => Math.max(opened.endUs.value, beside.endUs))

  /** A session that has just been saved opens at the time that was shown, or at which its attempt was judged. */
  function initialUs(run: RunDetail): number {
    const atUs = source.value === null ? (session.state?.attempt?.endUs ?? selection.pinnedUs) : cue.atUs
    return (typeof atUs === 'function' ? atUs(run) : atUs) ?? run.summary.durationUs
  }

  function onOpened(run: RunDetail): void {
    savedNotes.value = savedName.value = null
    seek(initialUs(run))
    isPlaying.value = cue.plays === true
    selection.pinnedUs = selection.undone = null
    if (session.savedId === run.summary.id) session.release()
  }

  /** Makes a run the place's source. Resolves to whether it is shown, once that is settled. */
  async function show(next: Omit<RecordedSource, 'kind'>, nextCue: Cue = {}): Promise<boolean> {
    cue = nextCue
    if (next.run !== id.value || error.value !== null) {
      place.adjust({ source: { kind: 'recorded', ...next }, compared: null })
      isPlaying.value = false
      if (!session.isActive) session.dismiss()
      void error.value?.retry()
    } else if (source.value === null || made.pending.value)
      place.adjust({ source: { kind: 'recorded', ...next } })
    if (next.run === detail.value?.summary.id && cue.atUs !== undefined) seek(initialUs(detail.value))
    const own = place.source
    await until(() => place.source !== own || !isLoading.value).toBe(true)
    return place.source === own && isOpen.value
  }

  /** Shows the run that a command makes of the open one. That one stays meanwhile, and if the command fails. */
  async function derive(
    command: (parentId: string) => Promise<{ readonly id: string }>,
    nextCue: Cue = {},
  ): Promise<void> {
    const parentId = id.value!
    const derived = keep().then(() => runs.cancellable(command(parentId)))
    const run = requestedRun(() =>
      derived.then(
        (child) => child.id,
        () => parentId,
      ),
    )
    await Promise.all([derived, show({ run, parentId }, nextCue)])
  }

  /** Saves the open run in the library, if it is a preview. */
  async function keep(): Promise<void> {
    if (!isPreview.value) return
    const previewId = id.value!
    await apiClient().request('runs.save', previewId)
    keptId.value = previewId
  }

  async function saveNotes(runId: string, written: string, seen: SeenTexts): Promise<{ notes: string }> {
    const saved = { notes: await apiClient().request('runs.setNotes', runId, written, seen) }
    applySavedNotes(runId, saved)
    return saved
  }

  /** Updates the open run after its notes were saved. */
  function applySavedNotes(runId: string, saved: Notes): void {
    if (detail.value?.summary.id !== runId) return
    keptId.value = runId
    savedNotes.value = saved
  }

  /** Updates the open run after it was renamed. */
  function applyName(runId: string, givenName: string | undefined): void {
    if (detail.value?.summary.id !== runId) return
    keptId.value = runId
    savedName.value = { givenName }
  }

  /** Returns to the run in progress, or else to the draft. */
  function close(): void {
    place.adjust({ source: { kind: 'current' }, compared: null })
    if (!session.isActive) session.dismiss()
    cue = {}
    isPlaying.value = false
    timeUs.value = 0
  }

  function seek(toUs: number): void {
    timeUs.value = Math.max(0, Math.min(endUs.value, toUs))
  }

  const { feedWindow, faultEvents } = opened
  const isCancelled = computed(() => made.data.value === null && !made.pending.value)
  const status = { id, isOpen, isPreview, isLoading, isCancelled, error, makeAgain: made.retry }
  const playback = { timeUs, endUs, isPlaying, speed, messages, seek }
  const open = (run: string, atUs?: Cue['atUs']): Promise<boolean> => show({ run }, { atUs })
  const commands = { show, open, derive, keep, saveNotes, applySavedNotes, applyName, close }
  return { detail, feedWindow, faultEvents, beside, ...status, ...playback, ...commands }
})
