/**
 * The store for the Step button in a recording. In a paused cluster, a step runs up to the next delivery or timeout. Here,
 * it reads the recorded events around the playhead, and moves the playhead equally far.
 */
import { defineStore } from 'pinia'
import { shallowRef, watch } from 'vue'
import { segmentsOf } from '../../../../core/branch/branch.ts'
import { driverCapabilities } from '../../../../core/experiment/experiment.ts'
import { stepEndUs, stepEventKinds } from '../../../../core/replay/recorded-step.ts'
import { driverAt } from '../../../../core/replay/segment.ts'
import type { TraceEvent } from '../../../../core/trace/event.ts'
import { useQuery } from '../../host/use-query.ts'
import { useReplay } from '../replay.ts'
import { useTimeView } from '../time-view.ts'
import { useWorkbench } from '../workbench.ts'
import { describeRecordedStep, type LastStep } from './last-step.ts'

/** Asks for up to 1,000 events around a time, of the kinds that a step needs. */
const windowQuery = {
  fromUs: 0,
  untilUs: Number.MAX_SAFE_INTEGER,
  countMax: 1_000,
  lanes: ['story', 'details'],
  kinds: stepEventKinds,
  node: null,
} as const

export const usePastStep = defineStore('past-step', () => {
  const workbench = useWorkbench()
  const replay = useReplay()
  const view = useTimeView()
  /** The time around which the recorded events are read. */
  const asked = shallowRef<{ readonly runId: string; readonly nearUs: number } | null>(null)
  const nearby = useQuery('runs.window', () => {
    if (asked.value === null || asked.value.runId !== workbench.pastRunId) return null
    const { runId, nearUs } = asked.value
    return [runId, { ...windowQuery, nearUs }]
  })
  /**
   * Where the playhead is expected to be. If it is elsewhere once the events are read, the user has moved it, and the step
   * is dropped.
   */
  let playheadUs = 0
  /** The step that has led to the playhead. */
  const last = shallowRef<LastStep | null>(null)
  watch([() => workbench.pastRunId, () => workbench.nowUs], () => (last.value = null), { flush: 'sync' })

  function isLive(event: TraceEvent): boolean {
    const run = { driver: workbench.experiment.driver, segments: segmentsOf(workbench.parent) }
    return !driverCapabilities[driverAt(run, event)].hasVirtualTime
  }

  /**
   * The end of the next step. If the recording has no deliveries, it is the next event in the list of events, or else the
   * run's end.
   */
  function nextStopUs(events: readonly TraceEvent[], sinceUs: number): number {
    const isLater = ({ timeUs }: TraceEvent): boolean => timeUs > sinceUs
    const isInFeed = (event: TraceEvent): boolean => workbench.lineOf(event).length > 0
    return (
      stepEndUs(events.filter(isLater), isLive) ??
      workbench.feedEvents.find((event) => isLater(event) && isInFeed(event))?.timeUs ??
      workbench.endUs
    )
  }

  /**
   * Calls in quick succession take one step each. They may overlap while the events are read, which is no race: all wait for
   * the same response, and the part after the `await` runs without a break. It moves the playhead and the shared `playheadUs`
   * together, so the next call finds them equal, and steps on from there.
   */
  async function step(): Promise<void> {
    replay.isPlaying = false
    playheadUs = workbench.moment.atUs
    asked.value = { runId: workbench.runId!, nearUs: playheadUs }
    await nearby.retry()
    if (nearby.data.value === undefined || workbench.moment.atUs !== playheadUs) return
    const { events } = nearby.data.value
    const sinceUs = playheadUs
    playheadUs = nextStopUs(events, sinceUs)
    workbench.seek(playheadUs)
    const description = describeRecordedStep(events, sinceUs, playheadUs)
    last.value = description && { description, sinceUs }
    view.revealPlayhead()
  }

  return { step, last }
})
