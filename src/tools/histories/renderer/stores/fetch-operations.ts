import type { RecordedOperation } from '../../../../core/history/recorded-history.ts'
import { apiClient } from '../../../../renderer/api/api-client.ts'

const pageLength = 10_000
/** Operations beyond this count are checked but not drawn. */
const drawnOperationsMax = 500_000

/** Fetches the open history's `count` operations page by page; stops early when `isCurrent` returns false. */
export async function fetchOperations(count: number, isCurrent: () => boolean): Promise<RecordedOperation[]> {
  const operations: RecordedOperation[] = []
  while (operations.length < Math.min(count, drawnOperationsMax) && isCurrent()) {
    const page = await apiClient().request('histories.operations', operations.length, pageLength)
    if (page.length === 0) break
    for (const operation of page) operations.push({ ...operation, return: operation.return ?? Infinity })
  }
  return operations
}
