import { expect, onTestFinished, test } from 'vitest'
import type { SessionFrame, SessionState } from '../../src/contract/session.ts'
import { RunChecker } from '../../src/core/experiment/run-checker.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import type { Measures } from '../../src/core/measure/measures.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import { usePooledThreads } from '../pooled-threads.ts'
import { ContinuingHost } from './branch/continuing-host.ts'
import { frameWith } from './frame-with.ts'
import { movesOf } from '../manual-moves.ts'

usePooledThreads()

const charted = ({ curves, series, operations }: Measures) => ({ curves, series, operations })

/** What the chart shows of a run that is measured from its first event up to that time. */
function chartedFromStart(experiment: Experiment, trace: Iterable<TraceEvent>, untilUs: number) {
  const checker = new RunChecker(experiment)
  for (const event of trace) if (event.timeUs <= untilUs) checker.observe(event)
  checker.advance(untilUs)
  return charted(checker.measures)
}

test('after Undo, and when a saved run continues, the first frame has the curves as measured from the start', async () => {
  const lab = await ContinuingHost.start({ finishMsMax: 3_600_000 })
  const { host } = lab
  const firstFrames = new Map<string, SessionFrame>()
  onTestFinished(
    host.listen('session', (frame) => {
      if (!firstFrames.has(frame.state.runId)) firstFrames.set(frame.state.runId, frame)
    }),
  )
  const crash = (target: string) =>
    host.api['session.inject']({ kind: 'crash', target, atMs: 0, untilMs: null })
  /** Runs until another 0.8 s have been measured, and pauses. */
  const goOn = async (): Promise<void> => {
    const { nowUs } = (await host.api['session.get']())!.state
    await host.api['session.resume']()
    await frameWith(host, ({ measuredUs }) => measuredUs > nowUs + 800_000)
    const paused = frameWith(host, ({ state }) => state.phase === 'paused')
    await host.api['session.pause']()
    await paused
  }

  const workload = { clients: 2, ratePerSecond: 20 }
  const simulated = await lab.record({ protocol: 'raft', nodes: 3, durationSeconds: 1.5, workload })
  const first = await lab.continue(simulated.record.id, { atUs: 1_000_000 })
  await crash('n1')
  await goOn()
  await crash('n2')
  await goOn()
  const [keptMove, undoneMove] = await movesOf(host.api, first.runId)
  const undone = await lab.continue(first.runId, undoneMove!.before, { savesLater: true })
  await host.api['runs.list']()
  const { session: reopened } = await host.api['runs.branch'](first.runId, 0, {}, { atEnd: true })
  await lab.close()

  const expectCurves = ({ runId, experiment, parent }: SessionState, afterUs: number): void => {
    const { measures, measuredUs, checkedUs } = firstFrames.get(runId)!
    expect(measuredUs).toBeGreaterThan(afterUs)
    expect(measuredUs).toBeLessThanOrEqual(parent!.atUs)
    expect(checkedUs).toBe(0)
    expect(charted(measures!)).toEqual(chartedFromStart(experiment, lab.open(runId).trace, measuredUs))
  }
  expectCurves(undone, keptMove!.before.atUs)
  expectCurves(reopened!, undoneMove!.before.atUs)
  // A run without checkpoints shows no curves until it has measured them.
  expect(firstFrames.get(first.runId)).toMatchObject({ measures: null, measuredUs: 0 })
})
