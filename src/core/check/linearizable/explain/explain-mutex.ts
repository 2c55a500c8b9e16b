import type { ExplainContext } from './explain-context.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { findingOf, type Finding } from '../../../model/results/finding.ts'

/** Returns the message for an acquire of a held lock or a release of a free one; null for anything else. */
export function explainMutex(
  { key, formatTime }: ExplainContext,
  core: readonly TimedOperation[],
): Finding | null {
  const blocked = core.at(-1)
  if (blocked === undefined || core.length > 2) return null
  const other = core.length === 2 ? core[0]! : null
  const values = { who: blocked.processName, key, time: formatTime(blocked.return) }
  if (blocked.f === 'release') return findingOf('mutual-exclusion', 'objects.mutex.free', values)
  if (other === null) return null
  return findingOf('mutual-exclusion', 'objects.mutex.held', {
    ...values,
    other: other.processName,
    time2: formatTime(other.return),
  })
}
