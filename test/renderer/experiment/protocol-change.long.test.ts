import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { budgetOf } from '../../../src/core/experiment/all-faults.ts'
import type { ExperimentFile } from '../../../src/core/experiment/experiment-file.ts'
import { experimentProblem } from '../../../src/core/experiment/validation/experiment-problem.ts'
import { namesProblem } from '../../../src/core/experiment/validation/name-problem.ts'
import { runLabels } from '../../../src/core/experiment/run-label.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { sandboxOf, textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { withProtocol } from '../../../src/renderer/stores/experiment/draft-edits.ts'
import { draftProblems } from '../../../src/renderer/stores/experiment/draft-problems.ts'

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
      validExperiment({ format: 1, name: 'New', protocol: from }),
      protocolInfoOf({ protocol: to }),
    )
    expect([workload.decrees, workload.mix.cas]).toEqual([decrees, cas])
  },
)

test.each(protocolInfos)(
  '$id serves every kind of operation that a change from any system leaves',
  (info) => {
    const mixes = [
      { read: 30, write: 30, cas: 40 },
      { read: 0, write: 0, cas: 100 },
    ]
    const changed = protocolInfos
      .filter((from) => from !== info)
      .flatMap(({ id, workloads }) => workloads.flatMap((kind) => mixes.map((mix) => ({ id, kind, mix }))))
      .map(({ id, kind, mix }) => {
        const before = textbookCluster(id)
        return withProtocol({ ...before, faults: [], workload: { ...before.workload, kind, mix } }, info)
      })
    const distinct = new Map(
      changed.map((one) => [JSON.stringify([one.workload.kind, one.workload.mix]), one]),
    )
    for (const [name, experiment] of distinct) {
      const [asked, served] = [new Map<string, string>(), new Set<string>()]
      new Simulation(runSetup({ ...experiment, durationSeconds: 2 }), (event) => {
        if (event.kind === 'invoked') asked.set(`${event.client} ${event.op}`, event.operation.f)
        if (event.kind === 'completed' && event.outcome === 'ok')
          served.add(asked.get(`${event.client} ${event.op}`)!)
      }).run()
      expect(served.size).toBeGreaterThan(0)
      expect(served, name).toEqual(new Set(asked.values()))
    }
  },
)

test.each(protocolInfos)(
  'the sandbox of any system becomes that of $id, unless the user has changed it',
  (info) => {
    for (const { id } of protocolInfos) {
      const sandbox = sandboxOf(textbookCluster(id))
      expect(withProtocol(sandbox, info)).toEqual(sandboxOf(textbookCluster(info.id)))
      const busier = { ...sandbox, workload: { ...sandbox.workload, clients: 7 } }
      expect(withProtocol(busier, info).workload.clients).toBe(7)
    }
  },
)
