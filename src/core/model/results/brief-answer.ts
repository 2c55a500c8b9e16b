import type { Json } from '../../base/json.ts'
import { operationResultText, operationText } from '../display/operation-text.ts'
import type { Operation } from '../operation.ts'

/** Longer lists are abbreviated. */
export const itemsShownMax = 6
const lengthMax = 120

/** The result of an operation; for siblings, the values without their causal context. */
export function resultOf({ f }: Operation, value: Json): Json {
  return f === 'read-siblings' ? ((value as { readonly values?: Json } | null)?.values ?? null) : value
}

/** Like `operationResultText`, but short enough for one line. */
export function briefAnswerText(operation: Operation, value: Json): string {
  const result = resultOf(operation, value)
  if (operation.f !== 'txn' && Array.isArray(result) && result.length > itemsShownMax)
    return `${operationText(operation)} → ${JSON.stringify(result.slice(0, itemsShownMax)).slice(0, -1)},…]`
  const text = operationResultText(operation, result)
  return text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text
}
