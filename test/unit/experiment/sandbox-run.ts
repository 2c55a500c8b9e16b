import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { RunChecker, type RunAssessment } from '../../../src/core/experiment/run-checker.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { withoutEnd } from '../../../src/core/experiment/sandbox.ts'
import { dataAnswer } from '../../../src/core/narrative/result/data-answer.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'

/** Simulates a sandbox that is finished after `seconds`. `soFar` is its answer just before that, and `final` after. */
export function sandboxRun(cluster: Experiment, seconds: number) {
  const experiment = { ...withoutEnd(cluster), driver: 'simulated', durationSeconds: seconds } as const
  const checker = new RunChecker(experiment)
  const answerOf = (assessment: RunAssessment, isUnfinished = false) => ({
    ...dataAnswer({ experiment, ...assessment, narratedEvents: [], isUnfinished }),
    verdicts: assessment.verdicts,
  })
  let soFar: ReturnType<typeof answerOf> | undefined
  const refusingNodes = new Set<string>()
  new Simulation(runSetup(experiment), (event) => {
    if (event.timeUs >= seconds * 1_000_000)
      soFar ??= answerOf(checker.assessment({ isUnfinished: true }), true)
    if (event.kind === 'refused') refusingNodes.add(event.node)
    if (event.kind === 'started') refusingNodes.delete(event.node)
    checker.observe(event)
  }).run()
  const assessment = checker.assessment()
  return {
    soFar: soFar!,
    final: answerOf(assessment),
    measures: assessment.measures,
    history: checker.history,
    refusingNodes,
  }
}
