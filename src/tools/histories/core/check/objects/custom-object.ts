import { noWitness, type Verdict } from '../../../../../core/model/verdict.ts'
import type { RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import type { HistoryCheck, HistoryModel } from '../../../../../core/check/history/history-check.ts'
import {
  callUserFunction,
  CustomModelError,
  deepFreeze,
  type CustomModel,
  type CustomOperation,
} from '../../../../../core/check/linearizable/custom-model.ts'
import { objectModel } from './object-model.ts'
import { undecided } from '../../../../../core/model/results/finding.ts'

/**
 * Adapts a user's model for checking histories. The model must have passed `validateCustomModel`. A failure in one of
 * its functions yields an `unknown` verdict with that reason.
 */
export function customObject(model: CustomModel): HistoryModel {
  const { partition } = model
  const base = objectModel({
    id: model.name,
    operations: {},
    object({ operations }) {
      const byIndex = new Map(operations.map((op) => [op.index, customOperation(model, op)]))
      return { kind: 'custom', model, operation: (index) => byIndex.get(index)! }
    },
    ...(partition === undefined
      ? {}
      : { objectOf: (op) => partitionOf(customOperation(model, op), partition) }),
  })
  const checks = Object.entries(base.checks).map(
    ([name, check]) => [name, catchModelErrors(name, check, model)] as const,
  )
  return {
    ...base,
    checks: Object.fromEntries(checks),
    validateOperation: (operation) => validateOperation(model, operation),
  }
}

function customOperation(
  { ownerAware }: CustomModel,
  { index, process, f, key, input, output, outputKnown, outcome }: RecordedOperation,
): CustomOperation {
  const isKnown = outputKnown && outcome === 'ok'
  const owner = ownerAware === true ? process : ''
  return deepFreeze({
    index,
    process: owner,
    f,
    key,
    input,
    output: isKnown ? output : null,
    outputKnown: isKnown,
  })
}

function partitionOf(
  operation: CustomOperation,
  partition: (operation: CustomOperation) => string | number,
): string | number {
  const name: unknown = callUserFunction('partition', operation.index, () => partition(operation))
  if (typeof name === 'string' || typeof name === 'number') return name
  throw new CustomModelError('partition', operation.index, 'it returned neither a string nor a number')
}

function catchModelErrors(name: string, check: HistoryCheck, model: CustomModel): HistoryCheck {
  return (input) => {
    try {
      return check(input)
    } catch (error) {
      if (!(error instanceof CustomModelError)) throw error
      return modelErrorVerdict(name, model, error)
    }
  }
}

function modelErrorVerdict(check: string, { name }: CustomModel, modelError: CustomModelError): Verdict {
  const values = { model: name, part: modelError.part, problem: modelError.message }
  const reason =
    modelError.index === null
      ? undecided('unsupported', 'custom.broken', values)
      : undecided('unsupported', 'custom.broken-at', { ...values, index: modelError.index })
  return { check, ...reason, witness: noWitness }
}

function validateOperation(model: CustomModel, operation: RecordedOperation): string | null {
  if (model.expected === undefined) return null
  try {
    const description: unknown = model.expected(customOperation(model, operation))
    return typeof description === 'string' ? description : null
  } catch {
    return 'the model gave no description'
  }
}
