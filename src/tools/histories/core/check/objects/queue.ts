import { exactlyOnce, totalQueue } from '../workload/total-queue.ts'
import { objectModel } from './object-model.ts'
import { listShape, nonNullShape } from '../../../../../core/check/objects/operation-shape.ts'

/** One first-in-first-out queue, or several if the operations have keys. */
export const queueObject = objectModel({
  id: 'queue',
  operations: { enqueue: { input: nonNullShape }, dequeue: {} },
  initialShape: listShape,
  object: ({ initial }) => ({ kind: 'queue', initial: Array.isArray(initial) ? initial : [] }),
  checks: { 'total-queue': totalQueue, 'exactly-once': exactlyOnce },
  onRequest: ['exactly-once'],
})
