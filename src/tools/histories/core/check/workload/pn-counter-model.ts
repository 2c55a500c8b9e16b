import { orNull, integerShape } from '../../../../../core/check/objects/operation-shape.ts'
import { counterFinalReads } from '../../../../../core/check/workload/counter-bounds.ts'
import { converged } from '../../../../../core/check/workload/converged-history.ts'
import { workloadModel } from './workload-model.ts'

const optionalAmount = { input: orNull(integerShape) }

/** A counter whose replicas may lag until updates stop. */
export const pnCounterModel = workloadModel({
  id: 'pn-counter',
  operations: {
    add: { input: integerShape },
    increment: optionalAmount,
    decrement: optionalAmount,
    read: { output: orNull(integerShape) },
  },
  initialShape: integerShape,
  checks: { counter: counterFinalReads, converged },
  onRequest: ['converged'],
})
