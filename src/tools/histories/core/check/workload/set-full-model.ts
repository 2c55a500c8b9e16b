import { listShape, orNull, booleanShape } from '../../../../../core/check/objects/operation-shape.ts'
import { converged } from '../../../../../core/check/workload/converged-history.ts'
import { freshSet, setFull } from '../../../../../core/check/workload/set-full.ts'
import { setRead, withEmptySetForNull } from './set-reads.ts'
import { workloadModel } from './workload-model.ts'

/** An eventually consistent set: added elements eventually appear and stay. */
export const setFullModel = workloadModel({
  id: 'set-full',
  operations: {
    add: {},
    // Maelstrom's name for `add` in its broadcast workload.
    broadcast: {},
    remove: { output: orNull(booleanShape) },
    read: setRead,
    'read-set': setRead,
  },
  initialShape: listShape,
  normalize: withEmptySetForNull,
  checks: { set: setFull, fresh: freshSet, converged },
  onRequest: ['fresh', 'converged'],
})
