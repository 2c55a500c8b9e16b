/** The sentence that goes with a piece of advice. */
import { unreachable } from '../../base/unreachable.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Advice } from './advice.ts'
import type { ExperimentStep } from '../lab.ts'
import { restartTargetText } from '../checks/restart-check.ts'

/** Null if the move needs no reason: the list of goals asks for it already. */
export function adviceText(
  { move, isAfterMistake }: Advice,
  { experiment }: ExperimentStep,
): CatalogueText | null {
  switch (move.kind) {
    case 'crash':
    case 'isolate':
      return isAfterMistake
        ? textFor(`advice.again.${move.kind}`, { who: restartTargetText(move.target, experiment) })
        : null
    case 'end': {
      const { kind, targets } = move.fault
      const values = { kind, fault: `fault.kind.${kind}`, node: targets.join(' ') }
      return move.why === 'done' ? null : textFor(`advice.${move.why}`, values)
    }
    case 'wait': {
      if (move.for !== 'target') return textFor(`advice.wait.${move.for}`, { kind: move.faultKind })
      const who = restartTargetText(move.target, experiment)
      const { tables } = move.target
      return tables.length === 0
        ? textFor('advice.wait.node', { who })
        : textFor('advice.wait.rows', { who, tables: tables.join(', ') })
    }
    case 'run-again':
      return textFor('advice.hopeless')
    case 'send':
    case 'finish':
      return null
    default:
      return unreachable(move)
  }
}
