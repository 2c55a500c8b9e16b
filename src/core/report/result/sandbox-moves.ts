/** The line that tells one finished sandbox from another: `write x 1 · crash of n3 (leader)`. */
import type { Experiment } from '../../experiment/experiment.ts'
import { findProtocolInfo } from '../../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { faultPeriods, type FaultedRun } from '../../narrative/fault-periods.ts'
import { moveName } from './move-name.ts'

const namedMax = 4

/** The last faults and interventions, in which a continued run differs from its parent, after the number of the others. */
export function sandboxMoves(run: FaultedRun & { readonly experiment: Experiment }): CatalogueText[] {
  const { experiment } = run
  const info = findProtocolInfo(experiment)
  const faults = faultPeriods(run)
    .filter(({ isBackground }) => !isBackground)
    .map(({ fromUs, title }) => ({ atMs: fromUs / 1000, name: () => title }))
  const interventions = (experiment.deeds ?? []).flatMap((move) =>
    info === null ? [] : { atMs: move.atMs, name: () => moveName(move, experiment, info).text },
  )
  const moves = [...faults, ...interventions].sort((a, b) => a.atMs - b.atMs)
  if (moves.length === 0) return [textFor('deed.none')]
  const named = moves.slice(-namedMax).map(({ name }) => name())
  return moves.length > namedMax
    ? [textFor('deed.earlier', { count: moves.length - namedMax }), ...named]
    : named
}
