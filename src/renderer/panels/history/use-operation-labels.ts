import type { RecordedOperation } from '../../../core/history/recorded-history.ts'
import { t } from '../../kit/text/text.ts'
import { useShownHistory } from './shown-history.ts'
import { formatHistoryTime, operationText } from '../../../core/history/recorded-text.ts'

export interface OperationLabels {
  /** Formats a time with its unit, `1.204 s` or `entry 12`, to a precision of `step` microseconds. */
  formatTime(time: number, step?: number): string
  /** Formats the interval from call to return, or only the call if the return is unknown. */
  formatSpan(operation: RecordedOperation): string
  /** Describes the whole operation, for screen readers. */
  describe(operation: RecordedOperation): string
}

/** Returns formatters for operations and their times. */
export function useOperationLabels(): OperationLabels {
  const { history, view } = useShownHistory()

  function formatTime(time: number, step = 1000): string {
    const clock = history.opened?.clock ?? 'index'
    if (clock === 'index') return t('analysis.entry', { number: formatHistoryTime(time, clock) })
    return t('unit.seconds', { value: formatHistoryTime(time, clock, step) })
  }

  function formatSpan(operation: RecordedOperation): string {
    if (!Number.isFinite(operation.return) || operation.outcome === 'info')
      return t('analysis.spanOpen', { call: formatTime(operation.call) })
    // Precise enough that the two times differ.
    const step = Math.max(1, Math.min(1000, (operation.return - operation.call) / 20))
    return t('analysis.span', {
      call: formatTime(operation.call, step),
      return: formatTime(operation.return, step),
    })
  }

  function describe(operation: RecordedOperation): string {
    const parts = [
      `${operation.process}: ${operationText(operation)}`,
      formatSpan(operation),
      t(`outcome.${operation.outcome}`),
    ]
    if (view.marks.blocked === operation.index) parts.push(t('analysis.isBlocked'))
    else if (view.marks.counterexampleSet.has(operation.index)) parts.push(t('analysis.isEvidence'))
    return parts.join(', ')
  }

  return { formatTime, formatSpan, describe }
}
