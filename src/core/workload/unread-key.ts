/** A request that is made by hand may update a key that the workload never reads. */
import { prng } from '../base/prng.ts'
import { isReadOnly, type Operation } from '../model/operation.ts'
import { operationSource, type WorkloadSettings } from './workload.ts'

/** The keys that a run reads at its end. Empty if the workload has no fixed keys. */
export function keysOfFinalReads(workload: WorkloadSettings): string[] {
  if (['custom', 'echo', 'unique-ids', 'kafka'].includes(workload.kind)) return []
  return operationSource(workload, 0, prng(0, 'final reads'))
    .finalReads()
    .flatMap((read) => (isReadOnly(read) && 'key' in read ? [read.key] : []))
}

/** The key of an update whose loss the final reads could not show; null for any other operation. */
export function unreadKeyOf(operation: Operation, workload: WorkloadSettings): string | null {
  if (isReadOnly(operation) || !('key' in operation)) return null
  const keysRead = keysOfFinalReads(workload)
  return keysRead.length === 0 || keysRead.includes(operation.key) ? null : operation.key
}
