import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { recoveryMsMax } from '../../../src/core/measure/recovery.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { historyOf } from '../../../src/core/trace/history.ts'
import { parseExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { releasedFixtures } from '../released-files.ts'

/** Three sites and few requests. A partition lasts from 2.8 to 3.3 s, and the workload ends at 4 s. */
const regions = JSON.parse(
  readFileSync(join(releasedFixtures, '001e295a/experiments/regions.json'), 'utf8'),
) as object

function run(changes: object) {
  const events: TraceEvent[] = []
  const experiment = parseExperiment(JSON.stringify({ ...regions, ...changes }))
  const { measures } = checkExperiment(experiment, { onEvent: (event) => events.push(event) })
  return { measures, history: historyOf(events).filter(({ callUs }) => callUs < 4_000_000) }
}

test('service has recovered when the faults have ended and the last waiting request is answered', () => {
  const { measures, history } = run({})
  const lastAnswerUs = Math.max(...history.map(({ returnUs }) => returnUs ?? Infinity))
  expect(lastAnswerUs).toBeLessThan(4_000_000)
  // A client whose last two successes were late counts as unserved until its next request.
  expect(recoveryMsMax(measures)).toBeGreaterThanOrEqual(lastAnswerUs / 1000 - 2800)
  expect(recoveryMsMax(measures)).toBeLessThanOrEqual(4000 - 2800)
})

test('service has not recovered while the fault that slows every request lasts', () => {
  const { measures } = run({ faults: [{ kind: 'delay', links: 'all', meanMs: 150, atMs: 1500 }] })
  expect(measures.disruptions.at(-1)).toMatchObject({ untilUs: 4_000_000, isOpen: true })
  expect(recoveryMsMax(measures)).toBe(Infinity)
})
