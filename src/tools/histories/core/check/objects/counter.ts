import type { RecordedHistory, RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import type { Verdict } from '../../../../../core/model/verdict.ts'
import type {
  HistoryCheck,
  HistoryCheckInput,
  HistoryModel,
} from '../../../../../core/check/history/history-check.ts'
import type { CounterResults } from '../../../../../core/check/linearizable/models/counter.ts'
import { counterBounds } from '../../../../../core/check/workload/counter-bounds.ts'
import { objectModel } from './object-model.ts'
import { orNull, integerShape } from '../../../../../core/check/objects/operation-shape.ts'

const optionalAmount = { input: orNull(integerShape) }

const [postValueModel, preValueModel] = [createCounterModel('after'), createCounterModel('before')]

/**
 * One counter, or several if the operations have keys. Updates that return a number must either all return the new
 * value, like INCR, or all the old one, like fetch-and-add.
 */
export const counterObject: HistoryModel = {
  ...postValueModel,
  checks: {
    ...postValueModel.checks,
    linearizable: checkEitherConvention('linearizable'),
    sequential: checkEitherConvention('sequential'),
    counter: checkBounds,
  },
}

function createCounterModel(results: CounterResults): HistoryModel {
  return objectModel({
    id: 'counter',
    operations: {
      add: { input: integerShape },
      'add-and-get': { ...optionalAmount, output: integerShape },
      increment: optionalAmount,
      decrement: optionalAmount,
      read: { output: orNull(integerShape) },
    },
    initialShape: integerShape,
    normalize: (history) => withoutEchoes(withZeroForNull(history)),
    object: ({ initial }) => ({
      kind: 'counter',
      initial: typeof initial === 'number' ? initial : 0,
      results,
    }),
    checks: { counter: counterBounds },
  })
}

/** A counter that does not exist yet reads as 0. */
function withZeroForNull(history: RecordedHistory): RecordedHistory {
  const isNullRead = ({ f, output, outputKnown }: RecordedOperation): boolean =>
    f === 'read' && outputKnown && output === null
  if (!history.operations.some(isNullRead)) return history
  return {
    ...history,
    operations: history.operations.map((op) => (isNullRead(op) ? { ...op, output: 0 } : op)),
  }
}

/**
 * Drops the results of updates if they all just echo the argument, since they then say nothing about the counter.
 * Results of `add-and-get` are never treated as echoes.
 */
function withoutEchoes(history: RecordedHistory): RecordedHistory {
  const updatesWithResult = history.operations.filter(({ f, output }) => f !== 'read' && output !== null)
  const isEcho = updatesWithResult.every(({ f, input, output }) => f !== 'add-and-get' && output === input)
  if (updatesWithResult.length === 0 && !history.operations.some(({ f }) => f === 'add-and-get'))
    return history
  const operations = history.operations.map((op) =>
    op.f === 'add-and-get'
      ? { ...op, f: 'increment' }
      : isEcho && op.f !== 'read'
        ? { ...op, output: null }
        : op,
  )
  return { ...history, operations }
}

/**
 * Checks the counter's bounds. If the counter is never read, the results of updates are the only observations, and a
 * linearization proves their bounds.
 */
function checkBounds(input: HistoryCheckInput): Verdict {
  const { operations } = input.history
  const isObserved =
    operations.every(({ f }) => f !== 'read') && operations.some(({ output }) => typeof output === 'number')
  const verdict = isObserved ? checkEitherConvention('linearizable')(input) : null
  return verdict?.answer === 'ok' ? { ...verdict, check: 'counter' } : counterBounds(input)
}

function checkEitherConvention(name: string): HistoryCheck {
  return (input) => {
    const verdict = postValueModel.checks[name]!(input)
    const hasResults = input.history.operations.some(
      ({ f, output }) => f !== 'read' && typeof output === 'number',
    )
    if (verdict.answer !== 'illegal' || !hasResults) return verdict
    const other = preValueModel.checks[name]!(input)
    // Report the violation under the convention that explains more of the history.
    const isLater = (other.witness.blocked ?? -1) > (verdict.witness.blocked ?? -1)
    return other.answer !== 'illegal' || isLater ? other : verdict
  }
}
