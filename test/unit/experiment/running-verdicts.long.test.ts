import { expect, test } from 'vitest'
import { RunChecker } from '../../../src/core/experiment/run-checker.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import { dataAnswer } from '../../../src/core/narrative/result/data-answer.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { isSoak } from '../../soak.ts'

const faults = [
  { kind: 'pause', target: 'n3', atMs: 700, untilMs: 2_000 },
  { kind: 'partition', shape: 'isolate', target: 'n2', clients: 'home', atMs: 2_500, untilMs: 3_500 },
  { kind: 'crash', target: 'all', atMs: 4_000, untilMs: 4_200 },
] as const

test.each(protocolInfos.filter(({ id }) => isSoak || id === 'lease-lock'))(
  'the sandbox of $id withdraws no violation, whichever bug is injected',
  ({ id, names }) => {
    const cluster = textbookCluster(id)
    const withdrawn = new Set<string>()
    for (const mutant of [null, ...names.mutant]) {
      const experiment = { ...cluster, mutant, faults: [...cluster.faults, ...faults], durationSeconds: 6 }
      const checker = new RunChecker(experiment)
      let shown: string[] = []
      const look = (isUnfinished: boolean): void => {
        const assessment = checker.assessment({ isUnfinished })
        const { state } = dataAnswer({ experiment, ...assessment, narratedEvents: [], isUnfinished })
        const violated = assessment.verdicts.flatMap(({ check, answer }) =>
          answer === 'illegal' ? check : [],
        )
        if (state === 'lost' || state === 'wrong') violated.push('unsafe data')
        for (const check of shown) if (!violated.includes(check)) withdrawn.add(`${check} with ${mutant}`)
        shown = violated
      }
      new Simulation(runSetup(experiment), (event) => {
        checker.observe(event)
        if (event.kind === 'completed') look(true)
      }).run()
      look(false)
    }
    expect([...withdrawn]).toEqual([])
  },
)
