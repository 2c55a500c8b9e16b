import { uniqueIds } from '../../../../../core/check/workload/unique-ids.ts'
import { workloadModel } from './workload-model.ts'

export const uniqueIdsModel = workloadModel({
  id: 'unique-ids',
  operations: { generate: {} },
  checks: { 'unique-ids': uniqueIds },
})
