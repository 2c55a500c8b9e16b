import type { Json } from '../../../../../core/base/json.ts'
import {
  orNull,
  type OperationShape,
  type ValueShape,
} from '../../../../../core/check/objects/operation-shape.ts'
import { replyMismatch } from '../../../../../core/check/transactions/reply-mismatch.ts'
import { longFork } from './long-fork.ts'
import { workloadModel } from './workload-model.ts'

const verbs: readonly Json[] = ['r', 'read', 'w', 'write']

const stepsShape: ValueShape = {
  matches: (value) =>
    Array.isArray(value) &&
    value.every(
      (step: Json) =>
        Array.isArray(step) && step.length === 3 && verbs.includes((step as readonly Json[])[0]!),
    ),
  name: 'a list of [r or w, key, value]',
}

const readShape: OperationShape = { input: stepsShape, output: stepsShape, mismatch: replyMismatch }
/** A write may be acknowledged without a result. */
const writeShape: OperationShape = { input: stepsShape, output: orNull(stepsShape), mismatch: replyMismatch }

/** Keys that are written once each, and groups of them that are read together. */
export const longForkModel = workloadModel({
  id: 'long-fork',
  operations: { read: readShape, write: writeShape, txn: writeShape },
  checks: { 'long-fork': longFork },
})
