import type { Json } from '../base/json.ts'
import type { Outcome } from '../model/operation.ts'

/** `error` is missing on purpose: it does not say whether the operation may have taken effect. */
const outcomes = new Map<string, Outcome>([
  ...['ok', 'success', 'succeeded', 'committed'].map((word) => [word, 'ok'] as const),
  ...['fail', 'failed', 'failure', 'aborted'].map((word) => [word, 'fail'] as const),
  ...['info', 'unknown', 'indeterminate', 'timeout', 'timedout'].map((word) => [word, 'info'] as const),
])

/** A word without letter case, the colon of a keyword, or separators: `:Timed-out` is `timedout`. */
export function plainWord(value: Json): string {
  return typeof value === 'string' ? value.toLowerCase().replace(/[\s:_-]/g, '') : ''
}

export function outcomeNamed(value: Json): Outcome | undefined {
  return outcomes.get(plainWord(value))
}

/** Whether a value may say that an operation did not succeed. */
export function soundsLikeFailure(value: Json): boolean {
  if (typeof value !== 'string' || value.length > 20) return false
  return (outcomeNamed(value) ?? 'ok') !== 'ok' || plainWord(value) === 'error'
}
