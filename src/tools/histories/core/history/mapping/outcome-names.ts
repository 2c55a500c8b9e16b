import type { Json } from '../../../../../core/base/json.ts'
import type { Outcome } from '../../../../../core/model/operation.ts'
import { isErrorName } from './field-names.ts'

/** `error` is missing on purpose: it does not say whether the operation may have taken effect. */
const outcomes = new Map<string, Outcome>([
  ...['ok', 'success', 'succeeded', 'committed'].map((word) => [word, 'ok'] as const),
  ...['fail', 'failed', 'failure', 'aborted'].map((word) => [word, 'fail'] as const),
  ...['info', 'unknown', 'indeterminate', 'timeout', 'timedout'].map((word) => [word, 'info'] as const),
])

/** Lowercases a word and removes a keyword's colon and separators: `:Timed-out` becomes `timedout`. */
export function normalizeWord(value: Json): string {
  return typeof value === 'string' ? value.toLowerCase().replace(/[\s:_-]/g, '') : ''
}

export function outcomeFromName(value: Json): Outcome | undefined {
  return outcomes.get(normalizeWord(value))
}

export function isOutcome(value: unknown): value is Outcome {
  return value === 'ok' || value === 'fail' || value === 'info'
}

/** Whether a value is one of Jepsen's four types, in any spelling of the keyword. */
export function isDefinedWord(value: Json): boolean {
  return /^(?:invoke|ok|fail|info)$/.test(normalizeWord(value))
}

/**
 * Whether a value by itself says that an operation did not succeed. The meaning of other values is inferred from where
 * they occur.
 */
export function isFailureWord(value: Json): boolean {
  if (typeof value !== 'string' || value.length > 20) return false
  return (outcomeFromName(value) ?? 'ok') !== 'ok' || normalizeWord(value) === 'error'
}

/** Whether an error says that no reply arrived, so that it cannot mean a rejection or a missing key. */
export function isNoReply(text: string): boolean {
  const noReply =
    /time.?out|timed.?out|deadline|cancel|unavailable|reset|\beof\b|broken.?pipe|no.?(?:answer|reply|response)/i
  return outcomeFromName(text) === 'info' || /^5[0-3]\d$/.test(text) || noReply.test(text)
}

/** Whether a text names a failure or an error of any kind. */
export function isFailure(text: string): boolean {
  return isFailureWord(text) || (isNoReply(text) && !/^\d+$/.test(text)) || isErrorName(text)
}

/** Parses a text as a boolean; returns null if it is not one. */
export function parseFlag(text: string): boolean | null {
  return /^(?:true|t|yes|y|1)$/i.test(text) ? true : /^(?:false|f|no|n|0)$/i.test(text) ? false : null
}

/** Data frames write the code 200 as `200.0` once its column has an empty cell. */
export function withoutPointZero(text: string): string {
  return /^-?\d+\.0$/.test(text) ? text.slice(0, -2) : text
}

export function isHttpStatus(text: string): boolean {
  return /^[2-5][0-3]\d$/.test(text)
}
