/** The store that gives all views one interface to a run in progress, a recorded run or the draft. */
import { defineStore } from 'pinia'
import { computed } from 'vue'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { isOpenEnded, shownSeconds } from '../../../core/experiment/sandbox.ts'
import { plannedExperiment, stopText } from '../../../core/experiment/stopped-run.ts'
import { baseLatencyFaultIds } from '../../../core/fault/base-latency.ts'
import { linkFaults } from '../../../core/fault/link-faults.ts'
import type { RecordedFault } from '../../../core/fault/scope.ts'
import { nodeIdsOf } from '../../../core/model/identity.ts'
import { findProtocolInfo } from '../../../core/protocol/protocol-info-of.ts'
import type { ProtocolInfo } from '../../../core/protocol/contract.ts'
import { interruptedFingerprint } from '../../../core/report/document.ts'
import { narrate, type Explain } from '../../../core/narrative/narration.ts'
import type { CatalogueText } from '../../../core/text/catalogue-text.ts'
import { clusterAfter, clusterAt } from '../../../core/trace/playback.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { injectionOf } from '../../../core/trace/injection.ts'
import type { NodeFrame } from '../../../contract/session.ts'
import { replayedFrames } from './replayed-frame.ts'
import { useDraft } from '../experiment/draft.ts'
import { useDeadlines } from '../library/deadlines.ts'
import { useReplay } from './replay.ts'
import { useSelection } from './selection.ts'
import { useSession } from './session.ts'
import { withoutBaseLatency } from './timeline-run.ts'

/** The time axis shows this much of a longer run while it is running. */
export const slidingWindowUs = 20_000_000
/** The axis of a sandbox has these lengths first, so that a failover in slow motion is more than a sliver. */
const openingAxesUs = [6_000_000, 12_000_000]

export const useWorkbench = defineStore('workbench', () => {
  const session = useSession()
  const replay = useReplay()
  const draft = useDraft()
  const deadlines = useDeadlines()
  const selection = useSelection()

  const mode = computed<'empty' | 'session' | 'replay'>(() => {
    if (replay.isOpen) return 'replay'
    return session.state === null ? 'empty' : 'session'
  })
  const experiment = computed<Experiment>((before) => {
    if (mode.value === 'replay') return replay.detail!.experiment
    const reported = session.state?.experiment
    if (reported === undefined) return draft.experiment
    // Every frame brings a copy. Keep the old object, so that its random faults and budget are not recomputed.
    return before !== undefined && JSON.stringify(before) === JSON.stringify(reported) ? before : reported
  })
  const plannedSeconds = computed(
    () => (mode.value === 'replay' ? replay.detail : session.state)?.plannedSeconds,
  )
  /** The experiment to run again, edit or share: the whole one, if the run was stopped. */
  const wholeExperiment = computed(() =>
    plannedExperiment({ experiment: experiment.value, plannedSeconds: plannedSeconds.value }),
  )
  const protocol = computed<ProtocolInfo | null>(() => findProtocolInfo(experiment.value))
  const explain = computed<Explain>(() => (note, node) => protocol.value?.explain(note, node) ?? null)
  /** The nodes of the shown run or, before a run, of the draft. */
  const ids = computed(() => nodeIdsOf(experiment.value))
  /** How far the run has progressed. */
  const elapsedUs = computed(() =>
    mode.value === 'replay' ? replay.detail!.summary.durationUs : (session.state?.nowUs ?? 0),
  )
  /** The past time that is shown while the run continues; null when the present is shown. */
  const pastUs = computed(() =>
    mode.value === 'session' && (session.isActive || replay.isSaving) ? selection.pinnedUs : null,
  )
  const isPast = computed(() => mode.value === 'replay' || pastUs.value !== null)
  /** The run whose recording provides the state at the playhead; null if live frames do, or there is no run. */
  const pastRunId = computed(() => (isPast.value ? runId.value : null))
  const isLightRecording = computed(() => experiment.value.recording === 'light')
  /** The playhead: the time that all views show. */
  const nowUs = computed(() => (mode.value === 'replay' ? replay.timeUs : (pastUs.value ?? elapsedUs.value)))
  /** Where the time axis ends. */
  const endUs = computed(() => {
    if (mode.value === 'replay') return Math.max(1, replay.endUs)
    const plannedUs = Math.max(experiment.value.durationSeconds * 1_000_000, elapsedUs.value)
    if (mode.value === 'empty') return shownSeconds(experiment.value) * 1_000_000
    const openingUs = openingAxesUs.find((us) => elapsedUs.value <= 0.9 * us)
    if (openingUs !== undefined && isOpenEnded(experiment.value)) return openingUs
    // The axis of a long run grows with it, in whole seconds, and leaves room ahead of the playhead.
    const aheadUs = Math.ceil((elapsedUs.value + slidingWindowUs / 8) / 1_000_000) * 1_000_000
    return Math.min(plannedUs, Math.max(slidingWindowUs, aheadUs))
  })
  const recordedFaults = computed(() => (mode.value === 'replay' ? replay.faultEvents : session.feedEvents))
  const baseLatencyIds = computed(() => baseLatencyFaultIds(experiment.value.faults, recordedFaults.value))
  /** The feed's events. For a long run, only those near the playhead. */
  const feedEvents = computed(() =>
    withoutBaseLatency(
      mode.value === 'replay' ? replay.feedWindow.events.filter(isNarrated) : session.feedEvents,
      baseLatencyIds.value,
    ),
  )
  /** The events of the whole run, including at least the start and end of every fault. */
  const faultEvents = computed(() => withoutBaseLatency(recordedFaults.value, baseLatencyIds.value))
  function isNarrated(event: TraceEvent): boolean {
    return narrate(event, explain.value).length > 0
  }
  /** The event's line in the feed. */
  function lineOf(event: TraceEvent): readonly CatalogueText[] {
    return narrate(event, explain.value, protocol.value?.id, recordedFaults.value)
  }
  const replayedCluster = computed(() => {
    if (mode.value === 'replay')
      return clusterAfter(replay.feedWindow.before, replay.feedWindow.events, nowUs.value)
    return pastUs.value === null ? null : clusterAt(session.feedEvents, ids.value, pastUs.value)
  })
  const nodes = computed<readonly NodeFrame[]>(() => {
    if (replayedCluster.value !== null) return replayedFrames(replayedCluster.value.nodes, protocol.value?.id)
    return session.nodes
  })
  const faults = computed(() => activeFaults.value.filter(({ id }) => !baseLatencyIds.value.has(id)))
  const activeFaults = computed<readonly (RecordedFault & { readonly id: string })[]>(() => {
    if (replayedCluster.value !== null)
      return replayedCluster.value.faults.map((event) => ({
        id: event.fault,
        kind: event.faultKind,
        ...injectionOf(event),
      }))
    return (session.state?.activeFaults ?? []).map(({ id, fault, targets, sides }) => ({
      id,
      kind: fault.kind,
      targets,
      action: fault,
      sides,
    }))
  })
  const linkFaultState = computed(() => linkFaults(faults.value, ids.value))
  const verdicts = computed(() => (mode.value === 'replay' ? replay.detail!.verdicts : session.verdicts))
  const measures = computed(
    () =>
      deadlines.measuresOf(runId.value) ??
      (mode.value === 'replay' ? replay.detail!.measures : session.measures),
  )
  /** How much of the run in progress its measures and verdicts cover. */
  const coverage = computed(() => {
    const { measuredUs = 0, judgedUs = 0 } = session.currency ?? {}
    return { measuredUs, judgedUs }
  })
  const phase = computed(() => (mode.value === 'replay' ? 'done' : (session.state?.phase ?? null)))
  const runId = computed(() =>
    mode.value === 'replay' ? replay.detail!.summary.id : (session.state?.runId ?? null),
  )

  /** Says that a finished run was stopped before its time. */
  const stop = computed(() => {
    if (phase.value !== 'done' || measures.value === null) return null
    const run = { experiment: experiment.value, plannedSeconds: plannedSeconds.value }
    const isInterrupted = mode.value === 'replay' && replay.detail!.fingerprint === interruptedFingerprint
    return stopText(run, measures.value.faults, isInterrupted ? elapsedUs.value : null)
  })

  const runInfo = {
    mode,
    experiment,
    wholeExperiment,
    stop,
    protocol,
    explain,
    ids,
    runId,
    phase,
    isPast,
    pastRunId,
    isLightRecording,
  }
  return {
    ...runInfo,
    elapsedUs,
    pastUs,
    nowUs,
    endUs,
    feedEvents,
    faultEvents,
    lineOf,
    nodes,
    faults,
    linkFaults: linkFaultState,
    verdicts,
    measures,
    coverage,
  }
})
