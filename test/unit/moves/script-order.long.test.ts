/** The law of a script: a repeat makes the moves in the order in which the user made them, or counts those that it missed. */
import { expect, test } from 'vitest'
import { missedMoves } from '../../../src/core/comparison/row-setup.ts'
import { adaptedExperiment } from '../../../src/core/experiment/adapted-experiment.ts'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { experimentByMeaning } from '../../../src/core/experiment/run-experiment.ts'
import { experimentProblem } from '../../../src/core/experiment/validation/experiment-problem.ts'
import { completeConfig } from '../../../src/core/protocol/contract.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import type { MoveRow } from '../../../src/core/trace/move-row.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { isSoak } from '../../soak.ts'
import { randomSandbox } from './played-sandbox.ts'

/** The soak run has 1,008 sandboxes, each with two of the four kinds of repeat. */
const seeds = Array.from({ length: isSoak ? 63 : 2 }, (_, i) => i + 1)

/** Such as `crash`, `ask` and `heal crash`, without the latency of the links. */
function movesIn(rows: readonly MoveRow[]): string[] {
  const kinds = new Map(rows.flatMap((row) => (row.kind === 'fault' ? [[row.fault, row.action.kind]] : [])))
  return rows
    .filter(({ isImplied, timeUs }) => isImplied !== true && timeUs > 0)
    .sort((a, b) => a.id - b.id)
    .map((row) => (row.kind === 'heal' ? `heal ${kinds.get(row.fault)}` : row.action.kind))
}

const startCount = (moves: readonly string[]): number =>
  moves.filter((move) => !move.startsWith('heal')).length

function isSubsequence(part: readonly string[], whole: readonly string[]): boolean {
  let next = 0
  return part.every((move) => (next = whole.indexOf(move, next) + 1) > 0)
}

function withLongerTimeouts(experiment: Experiment): Experiment {
  const config = Object.entries(completeConfig(protocolInfoOf(experiment).configFields, experiment.config))
  const doubled = config.flatMap(([name, value]) =>
    /timeoutMs$/i.test(name) ? [[name, 2 * Number(value)]] : [],
  )
  return { ...experiment, config: { ...experiment.config, ...Object.fromEntries(doubled) } }
}

test.each(protocolInfos.map(({ id }) => id))(
  'another seed, size, timeout or system keeps the order of the moves in a sandbox of %s',
  (protocol) => {
    for (const seed of seeds) {
      const run = randomSandbox(protocol, seed, true)
      const made = movesIn(run.moveRows)
      const meant = { ...experimentByMeaning(run), seed: seed + 1000 }
      const other = protocolInfos[(seed * 7 + protocol.length) % protocolInfos.length]!.id
      const repeats =
        seed % 2 === 0
          ? [adaptedExperiment(meant, {}), adaptedExperiment(meant, { protocol: other })]
          : [
              adaptedExperiment(withLongerTimeouts(meant), {}),
              adaptedExperiment(meant, { nodes: meant.nodes + 2 }),
            ]
      for (const { experiment, notes, exclusion } of repeats) {
        if (experimentProblem(experiment, protocolInfoOf(experiment)) !== null) continue
        const place = `seed ${seed}, ${experiment.protocol} with ${experiment.nodes} nodes`
        const repeat = checkExperiment(experiment, { measured: false })
        const repeated = movesIn(repeat.moveRows)
        const unfitCount = startCount(made) - (experiment.faults.length - 1 + (experiment.deeds ?? []).length)
        if (unfitCount > 0) expect(notes.length > 0 || exclusion !== null, place).toBe(true)
        const missed = missedMoves(repeat.experiment, repeat.moveRows).filter(
          ({ reason }) => reason !== 'effect',
        )
        if (unfitCount + missed.length === 0) expect(repeated, place).toEqual(made)
        expect(isSubsequence(repeated, made), `${place}: ${repeated.join()} of ${made.join()}`).toBe(true)
        expect(startCount(repeated) + unfitCount + missed.length, place).toBe(startCount(made))
        const replay = checkExperiment(validExperiment(repeat.experiment), { measured: false })
        expect(replay.fingerprint, place).toBe(repeat.fingerprint)
      }
    }
  },
)
