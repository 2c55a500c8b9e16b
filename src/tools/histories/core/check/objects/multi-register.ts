import { canonicalJson } from '../../../../../core/base/canonical-json.ts'
import type { Json } from '../../../../../core/base/json.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import { replyMismatch } from '../../../../../core/check/transactions/reply-mismatch.ts'
import { objectModel } from './object-model.ts'
import { anyShape, type ValueShape } from '../../../../../core/check/objects/operation-shape.ts'

const verbs: readonly Json[] = ['read', 'write', 'r', 'w']

const stepsShape: ValueShape = {
  matches: (value) => Array.isArray(value) && value.every(isStep),
  name: 'a list of [read or write, key, value]',
}

function isStep(value: Json): boolean {
  return Array.isArray(value) && value.length === 3 && verbs.includes((value as readonly Json[])[0]!)
}

/** Several registers that one operation reads and writes together. They cannot be checked separately. */
export const multiRegisterObject = objectModel({
  id: 'multi-register',
  operations: { txn: { input: stepsShape, output: stepsShape, mismatch: replyMismatch } },
  initialShape: anyShape,
  object: (history) => ({ kind: 'multi-register', initial: initialOf(history) }),
})

/** Each register's initial value: by key if the history gives that, else the same for all. */
function initialOf({ initial, operations }: RecordedHistory): { readonly [key: string]: Json } {
  if (initial === null) return {}
  if (typeof initial === 'object' && !Array.isArray(initial))
    return initial as { readonly [key: string]: Json }
  return Object.fromEntries(operations.flatMap(keysOf).map((key) => [key, initial]))
}

function keysOf({ input }: RecordedOperation): string[] {
  return (input as readonly (readonly Json[])[]).map(([, key]) =>
    typeof key === 'string' ? key : canonicalJson(key ?? null),
  )
}
