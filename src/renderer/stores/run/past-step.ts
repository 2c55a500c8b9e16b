/** The store for Step in the past, which moves the playhead as far as a cluster would run. */
import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import { segmentsOf } from '../../../core/debug/branch/branch.ts'
import { stepEndUs, stepEventKinds } from '../../../core/debug/replay/recorded-step.ts'
import { driverAt } from '../../../core/debug/replay/segment.ts'
import { driverCapabilities } from '../../../core/experiment/experiment.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { useQuery } from '../host/use-query.ts'
import { useReplay } from './replay.ts'
import { useTimeView } from './time-view.ts'
import { useWorkbench } from './workbench.ts'

const windowQuery = {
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
  const asked = shallowRef<{ readonly runId: string; readonly fromUs: number } | null>(null)
  const ahead = useQuery('runs.window', () => {
    if (asked.value === null || asked.value.runId !== workbench.pastRunId) return null
    const { runId, fromUs } = asked.value
    return [runId, { ...windowQuery, fromUs, nearUs: fromUs }]
  })
  /** The playhead, unless the user has moved it while the events were read. */
  let playheadUs = 0

  function isLive(event: TraceEvent): boolean {
    const run = { driver: workbench.experiment.driver, segments: segmentsOf(workbench.parent) }
    return !driverCapabilities[driverAt(run, event)].hasVirtualTime
  }

  /** Quick calls take one step each. Where no deliveries are recorded, it goes to the feed's next event. */
  async function step(): Promise<void> {
    replay.isPlaying = false
    playheadUs = workbench.moment.atUs
    asked.value = { runId: workbench.runId!, fromUs: playheadUs }
    await ahead.retry()
    if (ahead.data.value === undefined || workbench.moment.atUs !== playheadUs) return
    const isLater = ({ timeUs }: TraceEvent): boolean => timeUs > playheadUs
    playheadUs =
      stepEndUs(ahead.data.value.events.filter(isLater), isLive) ??
      workbench.feedEvents.find((event) => isLater(event) && workbench.lineOf(event).length > 0)?.timeUs ??
      workbench.endUs
    workbench.seek(playheadUs)
    view.revealPlayhead()
  }

  return { step }
})
