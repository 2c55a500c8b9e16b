import { listShape, nonNullShape } from '../../../../../core/check/objects/operation-shape.ts'
import { exactlyOnce, totalQueue } from './total-queue.ts'
import { workloadModel } from './workload-model.ts'

/** A queue that must deliver every item, in any order. */
export const totalQueueModel = workloadModel({
  id: 'total-queue',
  operations: { enqueue: { input: nonNullShape }, dequeue: {}, drain: { output: listShape } },
  initialShape: listShape,
  checks: { 'total-queue': totalQueue, 'exactly-once': exactlyOnce },
  onRequest: ['exactly-once'],
})
