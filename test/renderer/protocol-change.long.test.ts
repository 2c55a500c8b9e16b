import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { budgetOf } from '../../src/core/experiment/all-faults.ts'
import type { ExperimentFile } from '../../src/core/experiment/experiment-file.ts'
import { experimentProblem } from '../../src/core/experiment/validation/experiment-problem.ts'
import { namesProblem } from '../../src/core/experiment/validation/name-problem.ts'
import { runLabels } from '../../src/core/experiment/run-label.ts'
import { protocolInfoOf } from '../../src/core/protocol/protocol-info-of.ts'
import { protocolInfos } from '../../src/core/protocol/protocol-infos.ts'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'
import { withProtocol } from '../../src/renderer/stores/experiment/draft-edits.ts'
import { draftProblems } from '../../src/renderer/stores/experiment/draft-problems.ts'

const presets = globSync('resources/presets/*.json').map((path) => {
  const { experiment } = JSON.parse(readFileSync(path, 'utf8')) as { experiment: ExperimentFile }
  return validExperiment({ ...experiment, name: path })
})

test.each(protocolInfos)(
  'Under $id every preset keeps its faults, and is flagged exactly if the host would refuse it',
  (info) => {
    expect(presets.length).toBeGreaterThan(0)
    for (const preset of presets) {
      const changed = withProtocol(preset, info)
      const paths = draftProblems(changed, info).map(({ path }) => path)
      expect(changed.faults).toEqual(preset.faults)
      const refusal = experimentProblem(changed, info) ?? namesProblem(changed, info)
      expect(paths.length > 0, preset.name).toBe(refusal !== null)
      expect(
        paths.filter((path) => /^($|config|mutant|workload\.kind|checks|detector)/.test(path)),
        preset.name,
      ).toEqual([])
      // The preview computes these even for a draft that cannot run.
      const kinds = changed.faults.map(({ kind }) => kind)
      expect(() => [budgetOf(changed), runLabels(changed, info, kinds)], preset.name).not.toThrow()
    }
  },
)

test.each([
  ['raft', 'paxos', 'new', 10],
  ['paxos', 'paxos', undefined, 10],
  ['raft', 'dynamo', undefined, 0],
  ['raft', 'multi-paxos', undefined, 10],
])(
  'a change from %s to %s gives the decrees %s, and compare-and-set the weight %i',
  (from, to, decrees, cas) => {
    const { workload } = withProtocol(
      validExperiment({ name: 'New', protocol: from }),
      protocolInfoOf({ protocol: to }),
    )
    expect([workload.decrees, workload.mix.cas]).toEqual([decrees, cas])
  },
)
