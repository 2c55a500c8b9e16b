/** A run or a lab of a release up to 0.10.0 is graded by that release's figures too, and nothing else is. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { evaluateStep } from '../../../src/core/lab/checks/evaluate.ts'
import {
  acceptedFigures,
  matchesFigures,
  observedQuantities,
} from '../../../src/core/lab/checks/observation.ts'
import { factsOf, measuredFor } from '../../../src/core/lab/run/facts.ts'
import { quantityOf } from '../../../src/core/lab/run/quantity.ts'
import { collectRunData } from '../../../src/core/lab/run/run-data.ts'
import { readLab, stepOf } from '../../../src/host/labs/labs.ts'
import { runExperiment } from '../host/traced-run.ts'
import { releasedFixtures } from '../released-files.ts'

// Its bounds are the figures of 0.10.0, to two decimals. In the step `coordinator`, n2 is down from 3 to 6 s of 8 s.
const lab = readLab(join(releasedFixtures, '25fd7eaf/data/labs/own-service/lab.json'))
const step = stepOf(lab, 'coordinator', ['experiment'])
const { acceptsEarlierFigures: _, ...currentStep } = step
const run = await runExperiment({ ...step.experiment, driver: 'simulated' })
const earlierRun = { ...run, appVersion: '0.10.0+25fd7eaf' }
const earlierOutageMs = 2714.46
const { longestOutageMs, availability, outages } = run.measures

test('bounds for the earlier figures are met by an earlier run or in an earlier lab, and otherwise not', () => {
  expect(evaluateStep(currentStep, earlierRun, null).passed).toBe(true)
  expect(evaluateStep(step, run, null).passed).toBe(true)
  expect(evaluateStep(currentStep, run, null).passed).toBe(false)
})

test('an observation and an estimate are right by the figures that the student can have seen', () => {
  const observed = stepOf(lab, 'coordinator-figures', ['observation'])
  const observation = { ...observed, figures: observed.figures.slice(1, 2) }
  const estimate = stepOf(lab, 'guess', ['estimate'])
  const marks = (graded: typeof run) => {
    const facts = factsOf(graded, observedQuantities(observation), step)
    return [longestOutageMs, earlierOutageMs, 2000].map((ms) => [
      matchesFigures(observation, String(ms), acceptedFigures(observation, facts)),
      measuredFor(estimate, ms, facts) === ms,
    ])
  }
  expect(marks(run).flat()).toEqual([true, true, false, false, false, false])
  expect(marks(earlierRun).flat()).toEqual([true, true, true, true, false, false])
})

test("a lab's figures of service are those of the run, and during a fault their part in it", () => {
  const data = collectRunData(run)
  expect(quantityOf({ measure: 'availabilityPercent' }, data)).toBe(100 * availability!)
  expect(quantityOf({ measure: 'outageMs' }, data)).toBe(longestOutageMs)
  const { fromUs, untilUs } = outages.find((outage) => outage.untilUs > 5_000_000)!
  const inFaultMs = (Math.min(untilUs, 6_000_000) - Math.max(fromUs, 3_000_000)) / 1000
  expect(quantityOf({ measure: 'outageMs', during: 'crash' }, data)).toBe(inFaultMs)
  const uptime = quantityOf({ measure: 'uptimePercent', during: 'crash' }, data)
  expect(uptime).toBeCloseTo(100 * (1 - inFaultMs / 3000))
  expect(quantityOf({ measure: 'availabilityPercent', during: 'crash' }, data)).toBeLessThanOrEqual(
    uptime as number,
  )
})

test('only the grading of checks, facts and incidents imports the earlier figures', () => {
  const imports = globSync('src/**/*.{ts,vue}').flatMap((path) =>
    Array.from(readFileSync(path, 'utf8').matchAll(/from '\S*earlier-figures\/(\S+)'/g), ([, file]) => [
      path.replaceAll('\\', '/'),
      file,
    ]),
  )
  expect(Object.fromEntries(imports)).toEqual({
    'src/core/lab/checks/evaluate.ts': 'earlier-figures.ts',
    'src/core/lab/incident/recent-service.ts': 'earlier-figures.ts',
    'src/core/lab/run/facts.ts': 'earlier-figures.ts',
  })
})
