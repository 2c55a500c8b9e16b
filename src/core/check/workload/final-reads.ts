import type { RecordedOperation } from '../../history/recorded-history.ts'

/**
 * Returns each process's last read of one object, if it succeeded and began after all updates ended. Data missing from
 * such a read is lost; earlier reads may have reached stale replicas. An indeterminate update counts as ended at its
 * call. With `mayTie`, a read may begin at the instant of that end, as a run's final reads do without a quiet period.
 */
export function finalReadsOf(
  operations: readonly RecordedOperation[],
  { mayTie = false } = {},
): RecordedOperation[] {
  let lastUpdateTime = -Infinity
  const last = new Map<string, RecordedOperation>()
  for (const op of operations) {
    if (isRead(op)) last.set(op.process, op)
    else lastUpdateTime = Math.max(lastUpdateTime, Number.isFinite(op.return) ? op.return : op.call)
  }
  const isAfter = ({ call }: RecordedOperation): boolean =>
    call > lastUpdateTime || (mayTie && call === lastUpdateTime)
  return [...last.values()].filter((op) => op.outcome === 'ok' && op.outputKnown && !op.isOwn && isAfter(op))
}

/** `read`, or a typed variant such as `read-set`. */
export function isRead({ f }: RecordedOperation): boolean {
  return f === 'read' || f.startsWith('read-')
}
