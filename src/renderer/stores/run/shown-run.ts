/** The run that the panels show, from the frames of a session or from a recording. */
import { computed, type ComputedRef } from 'vue'
import type { RunDetail } from '../../../contract/run.ts'
import type { MessageMark, MessageSample, NodeFrame, SessionState } from '../../../contract/session.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { isOpenEnded, shownSeconds } from '../../../core/experiment/sandbox.ts'
import type { RecordedFault } from '../../../core/fault/scope.ts'
import type { Measures } from '../../../core/measure/measures.ts'
import { initialNodesOf } from '../../../core/model/intervention.ts'
import type { Verdict } from '../../../core/model/verdict.ts'
import { narrate, type Explain } from '../../../core/narrative/narration.ts'
import { findProtocolInfo } from '../../../core/protocol/protocol-info-of.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { injectionOf } from '../../../core/trace/injection.ts'
import { clusterAfter, clusterAt } from '../../../core/trace/playback.ts'
import type { ReceivedMark } from './session/received-messages.ts'
import { replayedFrames } from './replayed-frame.ts'
import { useDraft } from '../experiment/draft.ts'
import { usePlace } from '../ui/place.ts'
import { useReplay } from './replay.ts'
import { useSelection } from './selection.ts'
import { useSession } from './session/session.ts'
import { splitAt } from './moment.ts'
import type { RunMoment } from '../../../core/replay/segment.ts'
import { interruptedFingerprint } from '../../../core/report/document.ts'
import type { MoveRow } from '../../../core/trace/move-row.ts'

export interface ShownRun {
  /** Null while there is only an experiment. */
  readonly runId: string | null
  readonly experiment: Experiment
  readonly phase: SessionState['phase'] | null
  /** The run goes on, wherever the playhead is. */
  readonly isInProgress: boolean
  /** Its file is open, with its notes. That follows the phase `done`. */
  readonly isSaved: boolean
  readonly parent: RunDetail['parent']
  readonly origin: RunDetail['summary']['origin']
  readonly plannedSeconds: number | undefined
  readonly isInterrupted: boolean
  readonly problem: string | null
  readonly databases: SessionState['databases']
  readonly pauseWhen: string | null
  /** The key moment at the playhead, at which the run has paused by itself. */
  readonly pausedAt: SessionState['pausedAt']
  readonly sleptUs: number
  /** The faults that have not ended yet, with their plans. */
  readonly openFaults: SessionState['activeFaults']
  readonly verdicts: readonly Verdict[] | null
  readonly measures: Measures | null
  readonly moveRows: readonly MoveRow[]

  /** How far the run has progressed. */
  readonly elapsedUs: number
  /** Where the time axis ends. */
  readonly endUs: number
  /** The playhead: the time that all views show. */
  readonly nowUs: number
  /** The state at the playhead comes from the recording, and a move there continues the run. */
  readonly isPast: boolean
  /** The playhead advances by itself. */
  readonly isPlaying: boolean
  /** Run seconds per wall-clock second. */
  readonly speed: number
  /** `seq` is the last event that is shown, if later ones may have the same time. */
  readonly seek: (atUs: number, seq?: number) => void
  /** The playhead, if it was set with `seq`. */
  readonly split: RunMoment | null
  readonly setSpeed: (speed: number) => unknown

  /** At the playhead. */
  readonly nodes: readonly NodeFrame[]
  readonly activeFaults: readonly (RecordedFault & { readonly id: string })[]
  /** The feed's events. For a long recording, only those near the playhead. */
  readonly narratedEvents: readonly TraceEvent[]
  /** The number of the whole feed's events, if only a part of them is loaded. */
  readonly partialFeedOf: number | null
  /** The events of the whole run, including at least the start and end of every fault. */
  readonly recordedFaults: readonly TraceEvent[]
  /** The messages sent since the playhead last advanced. */
  readonly messages: MessageSample
  /** Earlier messages whose outcome has been updated. */
  readonly updatedMessages: readonly MessageMark[]
  /** The newest messages that frames have brought. */
  readonly receivedMessages: readonly ReceivedMark[]
  /** The messages at the playhead are read from the recording. A light one has none, so frames are better. */
  readonly readsMessages: boolean
  /** The clients' operations up to this time must be read from the recording. */
  readonly storedUntilUs: number
}

/** Each field is computed by itself, so that a panel is redrawn only for those that it reads. */
type Fields = { readonly [Name in keyof ShownRun]: () => ShownRun[Name] }
type Computed = { readonly [Name in keyof ShownRun]: ComputedRef<ShownRun[Name]> }

/** The time axis shows this much of a longer run while it is running. */
export const slidingWindowUs = 20_000_000
/** The axis of a sandbox has these lengths first, so that a failover in slow motion is more than a sliver. */
const openingAxesUs = [6_000_000, 12_000_000]
const none: readonly never[] = []
const noMessages: MessageSample = { sample: none, of: 0 }

/** Follows the place. A run that is being started or loaded is shown as its experiment. */
export function useShownRun(): Computed {
  const place = usePlace()
  const replay = useReplay()
  const session = useSession()
  const planned = fromDraft()
  const [running, recorded] = [
    { ...planned, ...fromFrames() },
    { ...planned, ...fromRecording() },
  ]
  const fields = computed((): Fields => {
    if (replay.isOpen) return recorded
    return place.source.kind === 'current' && session.state !== null && !session.isChanging
      ? running
      : planned
  })
  const names = Object.keys(planned) as (keyof ShownRun)[]
  return Object.fromEntries(names.map((name) => [name, computed(() => fields.value[name]())])) as Computed
}

function fromDraft(): Fields {
  const draft = useDraft()
  return {
    runId: () => null,
    experiment: () => draft.experiment,
    phase: () => null,
    isInProgress: () => false,
    isSaved: () => false,
    parent: () => undefined,
    origin: () => undefined,
    plannedSeconds: () => undefined,
    isInterrupted: () => false,
    problem: () => null,
    databases: () => undefined,
    pauseWhen: () => null,
    pausedAt: () => null,
    sleptUs: () => 0,
    openFaults: () => none,
    split: () => null,
    verdicts: () => null,
    measures: () => null,
    moveRows: () => none,
    elapsedUs: () => 0,
    endUs: () => shownSeconds(draft.experiment) * 1_000_000,
    nowUs: () => 0,
    isPast: () => false,
    isPlaying: () => false,
    speed: () => 1,
    seek: () => () => undefined,
    setSpeed: () => () => undefined,
    nodes: () => none,
    activeFaults: () => none,
    narratedEvents: () => none,
    partialFeedOf: () => null,
    recordedFaults: () => none,
    messages: () => noMessages,
    updatedMessages: () => none,
    receivedMessages: () => none,
    readsMessages: () => false,
    storedUntilUs: () => -1,
  }
}

function fromFrames(): Partial<Fields> {
  const replay = useReplay()
  const selection = useSelection()
  const session = useSession()
  const experiment = computed<Experiment>((before) => session.state?.experiment ?? before!)
  const openFaults = computed(() => session.state?.activeFaults ?? none)
  const elapsedUs = (): number => session.state!.nowUs
  const pastUs = computed(() => (session.isActive ? selection.pinnedUs : null))
  const split = useSplit(() => pastUs.value)
  const events = computed(() => splitAt(session.feedEvents, split.value))
  const past = computed(() =>
    pastUs.value === null
      ? null
      : replayed(clusterAt(events.value, initialNodesOf(experiment.value), pastUs.value), experiment.value),
  )
  return {
    runId: () => session.state!.runId,
    experiment: () => experiment.value,
    phase: () => session.state!.phase,
    isInProgress: () => session.isActive,
    parent: () => session.state!.parent,
    plannedSeconds: () => session.state!.plannedSeconds,
    moveRows: () => session.moveRows,
    problem: () => session.state!.problem,
    databases: () => session.state!.databases,
    pauseWhen: () => session.state!.pauseWhen ?? null,
    pausedAt: () => (pastUs.value === null ? session.state!.pausedAt : null),
    sleptUs: () => session.state!.sleptUs ?? 0,
    openFaults: () => openFaults.value,
    verdicts: () => session.verdicts,
    measures: () => session.measures,
    elapsedUs,
    endUs: () => growingAxisUs(experiment.value, elapsedUs()),
    nowUs: () => pastUs.value ?? elapsedUs(),
    isPast: () => pastUs.value !== null,
    isPlaying: () => (pastUs.value === null ? session.state!.phase === 'running' : replay.isPlaying),
    speed: () => session.state!.speed ?? 1,
    seek: () => (atUs, seq) => {
      selection.undone = seq === undefined ? null : { atUs, seq }
      // The future cannot be shown.
      selection.pinnedUs = atUs >= elapsedUs() && seq === undefined ? null : atUs
    },
    split: () => split.value,
    setSpeed: () => session.setSpeed,
    nodes: () => past.value?.nodes ?? session.nodes,
    activeFaults: () =>
      past.value?.activeFaults ??
      openFaults.value.map(({ id, fault, targets, sides }) => ({
        id,
        kind: fault.kind,
        targets,
        action: fault,
        sides,
      })),
    narratedEvents: () => events.value,
    recordedFaults: () => events.value,
    messages: () =>
      pastUs.value === null ? session.messages : replay.isPlaying ? replay.messages : noMessages,
    updatedMessages: () => session.updatedMessages,
    receivedMessages: () => session.receivedMessages,
    readsMessages: () => pastUs.value !== null && experiment.value.recording !== 'light',
    storedUntilUs: () => session.expired.untilUs,
  }
}

function fromRecording(): Partial<Fields> {
  const replay = useReplay()
  const selection = useSelection()
  const split = useSplit(() => replay.timeUs)
  const events = computed(() => splitAt(replay.feedWindow.events, split.value))
  const past = computed(() => {
    const { detail, feedWindow, timeUs } = replay
    return detail && replayed(clusterAfter(feedWindow.before, events.value, timeUs), detail.experiment)
  })
  return {
    runId: () => replay.detail!.summary.id,
    experiment: () => replay.detail!.experiment,
    phase: () => 'done',
    isSaved: () => true,
    parent: () => replay.detail!.parent,
    origin: () => replay.detail!.summary.origin,
    plannedSeconds: () => replay.detail!.plannedSeconds,
    isInterrupted: () => replay.detail!.fingerprint === interruptedFingerprint,
    verdicts: () => replay.detail!.verdicts,
    measures: () => replay.detail!.measures,
    moveRows: () => replay.detail!.moveRows,
    elapsedUs: () => replay.detail!.summary.durationUs,
    endUs: () => Math.max(1, replay.endUs),
    nowUs: () => replay.timeUs,
    isPast: () => true,
    isPlaying: () => replay.isPlaying,
    speed: () => replay.speed,
    seek: () => (atUs, seq) => {
      selection.undone = seq === undefined ? null : { atUs, seq }
      replay.seek(atUs)
    },
    split: () => split.value,
    setSpeed: () => (speed) => (replay.speed = speed),
    nodes: () => past.value!.nodes,
    activeFaults: () => past.value!.activeFaults,
    narratedEvents() {
      const protocol = findProtocolInfo(replay.detail!.experiment)
      const explain: Explain = (note, node) => protocol?.explain(note, node) ?? null
      return events.value.filter((event) => narrate(event, explain).length > 0)
    },
    partialFeedOf: () =>
      replay.feedWindow.events.length < replay.feedWindow.of ? replay.feedWindow.of : null,
    recordedFaults: () => splitAt(replay.faultEvents, split.value),
    messages: () => replay.messages,
    readsMessages: () => true,
    storedUntilUs: () => Infinity,
  }
}

function useSplit(playheadUs: () => number | null): ComputedRef<RunMoment | null> {
  const selection = useSelection()
  return computed(() => (selection.undone?.atUs === playheadUs() ? selection.undone : null))
}

function replayed(
  { nodes, faults }: ReturnType<typeof clusterAt>,
  { protocol }: Experiment,
): Pick<ShownRun, 'nodes' | 'activeFaults'> {
  return {
    nodes: replayedFrames(nodes, protocol),
    activeFaults: faults.map((event) => ({ id: event.fault, kind: event.faultKind, ...injectionOf(event) })),
  }
}

function growingAxisUs(experiment: Experiment, elapsedUs: number): number {
  const openingUs = openingAxesUs.find((us) => elapsedUs <= 0.9 * us)
  if (openingUs !== undefined && isOpenEnded(experiment)) return openingUs
  // The axis of a long run grows with it, in whole seconds, and leaves room ahead of the playhead.
  const aheadUs = Math.ceil((elapsedUs + slidingWindowUs / 8) / 1_000_000) * 1_000_000
  const plannedUs = Math.max(experiment.durationSeconds * 1_000_000, elapsedUs)
  return Math.min(plannedUs, Math.max(slidingWindowUs, aheadUs))
}
