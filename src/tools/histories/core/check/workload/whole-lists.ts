import { noFinalReads } from '../../../../../core/check/workload/counter-bounds.ts'
import { checkListsHistory } from '../../../../../core/check/workload/lists-history.ts'
import { finalReadsOf } from '../../../../../core/check/workload/final-reads.ts'
import { workloadCheck } from '../../../../../core/check/workload/workload-check.ts'
import { workloadObjects } from '../../../../../core/check/workload/workload-object.ts'

/** Checks topics that are appended to and read whole. Replicas may lag until appends stop. */
export const wholeLists = workloadCheck('log', true, (input) => {
  const objects = workloadObjects(input.operations, '')
  const finalReadSet = new Set(objects.flatMap(({ operations }) => finalReadsOf(operations)))
  return finalReadSet.size === 0 ? noFinalReads() : checkListsHistory(input, (read) => finalReadSet.has(read))
})
