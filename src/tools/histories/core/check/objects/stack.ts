import { objectModel } from './object-model.ts'
import { listShape, nonNullShape, integerShape } from '../../../../../core/check/objects/operation-shape.ts'

/** One stack, or several if the operations have keys. */
export const stackObject = objectModel({
  id: 'stack',
  operations: { push: { input: nonNullShape }, pop: {}, len: { output: integerShape } },
  initialShape: listShape,
  object: ({ initial }) => ({ kind: 'stack', initial: Array.isArray(initial) ? initial : [] }),
})
