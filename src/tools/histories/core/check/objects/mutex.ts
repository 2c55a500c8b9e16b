import { parseFlag } from '../../history/mapping/outcome-names.ts'
import { valueText } from '../../../../../core/history/value-text.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import { mutualExclusion } from '../workload/mutual-exclusion.ts'
import { objectModel } from './object-model.ts'

/** One lock, or several if the operations have keys. Any process may release it. */
export const mutexObject = objectModel({
  id: 'mutex',
  operations: { acquire: {}, 'try-acquire': {}, release: {} },
  normalize,
  object: () => ({ kind: 'mutex' }),
  checks: {
    'mutual-exclusion': (input) => mutualExclusion({ ...input, history: withoutAttempts(input.history) }),
  },
})

/** Normalizes the history so that `try-acquire` remains only for attempts that found the lock held. */
function normalize(history: RecordedHistory): RecordedHistory {
  const normalizeOperation = (op: RecordedOperation): RecordedOperation => {
    if (op.f === 'acquire') return op.output === false ? { ...op, outcome: 'fail' } : op
    const isRefused = op.outcome === 'ok' && parseFlag(valueText(op.output)) === false
    return op.f === 'try-acquire' && !isRefused ? { ...op, f: 'acquire' } : op
  }
  return { ...history, operations: history.operations.map(normalizeOperation) }
}

function withoutAttempts(history: RecordedHistory): RecordedHistory {
  const operations = history.operations.map((op) =>
    op.f === 'try-acquire' ? { ...op, outcome: 'fail' as const } : op,
  )
  return { ...history, operations }
}
