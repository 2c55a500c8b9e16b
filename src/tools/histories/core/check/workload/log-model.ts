import type { HistoryCheck } from '../../../../../core/check/history/history-check.ts'
import { listShape, type OperationShape } from '../../../../../core/check/objects/operation-shape.ts'
import { wholeLists } from './whole-lists.ts'
import { offsetLog } from '../../../../../core/check/workload/offset-log.ts'
import { isStepList } from '../../../../../core/check/workload/topic.ts'
import { workloadModel } from './workload-model.ts'

const stepsShape: OperationShape = {
  input: {
    matches: (value) => isStepList(value, false),
    name: 'a list of ["send", topic, value] and ["poll"]',
  },
  output: {
    matches: (value) => isStepList(value, true),
    name: 'a list of ["send", topic, [offset, value]] and ["poll", {topic: [[offset, value] …]}]',
  },
}

/** A history either reads topics whole or polls them; one that does both is checked by its whole reads. */
const logCheck: HistoryCheck = (input) => {
  const readsWholeTopics = input.history.operations.some(({ f }) => f === 'append' || f === 'read')
  return readsWholeTopics ? wholeLists(input) : offsetLog(input)
}

/** Topics with offsets, as Kafka has them, or topics that are appended to and read whole. */
export const logModel = workloadModel({
  id: 'log',
  operations: {
    send: stepsShape,
    poll: stepsShape,
    txn: stepsShape,
    assign: {},
    subscribe: {},
    append: {},
    read: { output: listShape },
    crash: {},
    'debug-topic-partitions': {},
  },
  checks: { log: logCheck },
})
