import { freshSet, setFullWithRemovals } from '../../../../../core/check/workload/set-full.ts'
import { setRead, withEmptySetForNull } from '../workload/set-reads.ts'
import { objectModel } from './object-model.ts'
import { listShape, orNull, booleanShape } from '../../../../../core/check/objects/operation-shape.ts'

/** One set, or several if the operations have keys. */
export const setObject = objectModel({
  id: 'set',
  operations: {
    add: {},
    remove: { output: orNull(booleanShape) },
    read: setRead,
    'read-set': setRead,
  },
  initialShape: listShape,
  normalize: withEmptySetForNull,
  object: ({ initial }) => ({ kind: 'set', initial: Array.isArray(initial) ? initial : [] }),
  checks: { set: setFullWithRemovals, fresh: freshSet },
  onRequest: ['fresh'],
})
