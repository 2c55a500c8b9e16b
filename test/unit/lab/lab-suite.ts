import { describe, expect, test } from 'vitest'
import { checkTrace } from '../../../src/core/check/check-trace.ts'
import { checkSetup, runSetup } from '../../../src/core/experiment/run-setup.ts'
import { evaluateStep } from '../../../src/core/lab/evaluate.ts'
import type { LabRun } from '../../../src/core/lab/evidence.ts'
import type { ExperimentStep, Lab, LabCheckResult } from '../../../src/core/lab/lab.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { speak } from '../../../src/core/i18n/speak.ts'
import { readLabs } from '../../../src/host/labs/labs.ts'
import { measureRun } from '../../../src/host/recording/remeasure.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { learners, type Try } from './learners.ts'

export const labs = readLabs((sentence) => expect.fail(sentence))

export function experimentsOf({ steps }: Lab): ExperimentStep[] {
  return steps.filter((step): step is ExperimentStep => step.kind === 'experiment')
}

/** The run that somebody hands in who does it like that. `seed`: null for the lab's own. */
function handIn({ experiment }: ExperimentStep, { set, hands }: Try, seed: number | null): LabRun {
  const chosen = validExperiment({
    ...experiment,
    ...set?.(experiment),
    seed: seed ?? experiment.seed,
  })
  const events: TraceEvent[] = []
  const simulation = new Simulation(runSetup(chosen), (event) => events.push(event))
  if (hands !== undefined) {
    hands(simulation)
    simulation.finish()
  }
  simulation.run()
  return {
    experiment: chosen,
    events,
    measures: measureRun(chosen, events),
    verdicts: checkTrace(checkSetup(chosen), events),
  }
}

const rightRuns = new Map<string, LabRun>()

/** The run of somebody who does it right; made once, because other steps are held against it. */
export function rightRun(lab: Lab, step: ExperimentStep, seed: number | null): LabRun {
  const key = [lab.id, step.id, seed].join(' ')
  const run = rightRuns.get(key) ?? handIn(step, learners[lab.id]![step.id]!.right, seed)
  rightRuns.set(key, run)
  return run
}

/** What the lab tells somebody who hands in a run, with a right one of the step that it is held against. */
function judged(lab: Lab, step: ExperimentStep, run: LabRun, seed: number | null): LabCheckResult {
  const other = experimentsOf(lab).find(({ id }) => id === step.against)
  return evaluateStep(step, run, other === undefined ? null : rightRun(lab, other, seed))
}

/** Everybody who takes the shipped labs, with each of these seeds. */
export function takeLabs(seeds: readonly (number | null)[]): void {
  const steps = labs.flatMap((lab) => experimentsOf(lab).map((step) => ({ lab, step })))
  describe.each(steps.map(({ lab, step }) => [lab.id, step.id, lab, step] as const))(
    '%s, %s',
    (_lab, _step, lab, step) => {
      const { strays } = learners[lab.id]![step.id]!
      // Some schedules work with one seed only; then the learner may not choose it.
      const chosen = step.free.includes('seed') ? seeds : [null]

      test('is passed by who follows it', () => {
        for (const seed of chosen) {
          const { items } = judged(lab, step, rightRun(lab, step, seed), seed)
          const missed = items.filter(({ passed }) => !passed).map(({ sentence }) => speak(sentence, 'en'))
          expect(missed, `seed ${seed}`).toEqual([])
        }
      })

      test.each(strays)('tells who $who what was missed', (stray) => {
        for (const seed of chosen) {
          const { passed, items } = judged(lab, step, handIn(step, stray, seed), seed)
          expect(passed, `seed ${seed}`).toBe(false)
          const told = items.flatMap((item) =>
            item.passed ? [] : [speak(item.sentence, 'en'), item.help?.en ?? ''],
          )
          expect(told.join('\n'), `seed ${seed}`).toMatch(stray.told)
        }
      })
    },
  )
}
