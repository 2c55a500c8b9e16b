import type { OperationShapes } from '../../../src/core/model/clients/specification.ts'
import type { Operation, WorkloadId } from '../../../src/core/model/operation.ts'
import { readRequest } from '../../../src/core/workload/typed/read-request.ts'

/** The operation that Send makes of a text; null if it refuses. */
export function typedOperation(text: string, kind: WorkloadId, shapes?: OperationShapes): Operation | null {
  const reading = readRequest(text, { kind, shapes })
  return 'operation' in reading ? reading.operation : null
}
