import { fencing } from '../workload/fencing.ts'
import { objectModel } from './object-model.ts'
import { orNull, booleanShape, integerShape } from '../../../../../core/check/objects/operation-shape.ts'

/** One lock with fencing tokens and the resource behind it, or several if the operations have keys. */
export const fencedLockObject = objectModel({
  id: 'fenced-lock',
  operations: {
    acquire: { output: integerShape },
    release: { input: orNull(integerShape) },
    expire: {},
    use: { input: integerShape, output: orNull(booleanShape) },
  },
  object: () => ({ kind: 'fenced-lock' }),
  checks: { 'mutual-exclusion': fencing },
})
