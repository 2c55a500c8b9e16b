import type { HistoryModel } from '../../../../../core/check/history/history-check.ts'
import { validateShape, type OperationShape } from '../../../../../core/check/objects/operation-shape.ts'

/** The definition of a workload against which histories can be checked. */
export interface WorkloadSpec extends Pick<HistoryModel, 'id' | 'checks' | 'initialShape' | 'normalize'> {
  /** The supported operations, by name. */
  readonly operations: { readonly [f: string]: OperationShape }
  readonly onRequest?: readonly string[]
}

export function workloadModel({ operations, onRequest, ...spec }: WorkloadSpec): HistoryModel {
  return {
    ...spec,
    onRequest: onRequest ?? [],
    validateOperation: (operation) => validateShape(operations, operation),
  }
}
