/** The sentence that goes with a piece of advice. */
import { unreachable } from '../../base/unreachable.ts'
import { operationText } from '../../model/display/operation-text.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Advice, AdvisedRequest } from './advice.ts'
import { askedFaults } from './student-task.ts'
import type { ExperimentStep } from '../lab.ts'
import { restartTargetText } from '../checks/restart-check.ts'

/** Null if the move needs no reason: the list of goals asks for it already. */
export function adviceText({ move, isAfterMistake }: Advice, step: ExperimentStep): CatalogueText | null {
  const { experiment } = step
  switch (move.kind) {
    case 'crash':
    case 'wipe':
    case 'isolate':
    case 'omit':
      return isAfterMistake
        ? textFor(`advice.again.${move.kind}`, { who: restartTargetText(move.target, experiment) })
        : null
    case 'cut':
      return isAfterMistake ? textFor('advice.again.cut', { nodes: move.nodes.join(', ') }) : null
    case 'end': {
      const { kind, targets } = move.fault
      const fault = `fault.kind.${kind === 'omission' ? 'partition' : kind}`
      const values = { kind, fault, node: targets.join(' ') }
      if (kind === 'crash' && askedFaults(step).includes('wipe')) return textFor('advice.unwiped', values)
      return move.why === 'done' ? null : textFor(`advice.${move.why}`, values)
    }
    case 'wait': {
      if (move.for === 'answer') return textFor('advice.wait.answer')
      if (move.for !== 'target') return textFor(`advice.wait.${move.for}`, { kind: move.faultKind })
      const who = restartTargetText(move.target, experiment)
      const { tables } = move.target
      return tables.length === 0
        ? textFor('advice.wait.node', { who })
        : textFor('advice.wait.rows', { who, tables: tables.join(', ') })
    }
    case 'run-again':
      return move.why === 'stray'
        ? textFor('advice.strayRequest', requestValues(move.request))
        : textFor('advice.hopeless')
    case 'send':
    case 'finish':
      return null
    default:
      return unreachable(move)
  }
}

export function requestValues({ operation, node }: AdvisedRequest): { request: string; node: string } {
  return { request: operationText(operation), node: node ?? 'any' }
}
