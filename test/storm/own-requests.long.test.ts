import { expect, test } from 'vitest'
import { checkExperiment } from '../../src/core/experiment/check-experiment.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { isFreshnessCheck } from '../../src/core/model/results/check-table.ts'
import { protocols } from '../../src/core/protocol/registry.ts'
import { breadth, everyNth } from '../soak.ts'
import { mutants } from './mutant-seeds.ts'
import { withOwnRequests } from './own-requests.ts'
import { stormExperiment, stormSetup } from './storm.ts'

const options = { fingerprinted: false, baseline: { deadlineMs: 200, startupMsMax: 0 } }
const seeds = Array.from({ length: breadth(1, 20) }, (_, i) => i + 1)
const cases = protocols.flatMap((protocol) => protocol.workloads.map((workload) => ({ protocol, workload })))

test.each(cases)(
  'random requests by hand violate no guarantee of $protocol.id under $workload',
  ({ protocol, workload }) => {
    for (const seed of seeds) {
      const experiment = withOwnRequests(stormExperiment(stormSetup(protocol, seed, null, { workload })), 40)
      const { verdicts, measures } = checkExperiment(experiment, options)
      const guaranteed = verdicts.filter(({ promised }) => promised !== false)
      expect(
        guaranteed.filter(({ answer }) => answer === 'illegal'),
        `seed ${seed}`,
      ).toEqual([])
      if (!guaranteed.some(({ check }) => isFreshnessCheck(check))) continue
      const { staleReads, lostWrites } = measures.consistency
      expect([staleReads ?? 0, lostWrites ?? 0, measures.curves?.reads?.wrong ?? 0], `seed ${seed}`).toEqual([
        0, 0, 0,
      ])
    }
  },
)

// The requests change the run, so the pinned seed is only the first one to try.
test.each(everyNth(60, mutants))(
  'the injected bug $title is detected among random requests by hand',
  ({ protocol, mutant, seed }) => {
    const experimentAt = (candidate: number): Experiment =>
      withOwnRequests(stormExperiment(stormSetup(protocol, candidate, mutant.name, mutant.storm)), 10)
    const isDetected = Array.from({ length: 500 }, (_, i) => seed + i).some((candidate) =>
      checkExperiment(experimentAt(candidate), { ...options, measured: false }).verdicts.some(
        ({ check, answer }) => answer === 'illegal' && mutant.caughtBy.includes(check),
      ),
    )
    expect(isDetected).toBe(true)
  },
)
