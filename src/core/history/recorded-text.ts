import type { Json } from '../base/json.ts'
import type { RecordedHistory, RecordedOperation } from './recorded-history.ts'

/** Longer values are truncated to fit a bar. */
const valueLengthMax = 60

/** An operation in the usual notation: `x write 3`, `read → 3`, `T4: append x 1 · r y → [1,2]`. */
export function operationText(operation: RecordedOperation, lengthMax = valueLengthMax): string {
  if (operation.f === 'txn') return `T${operation.index}: ${transactionText(operation, lengthMax)}`
  const key = operation.key === null ? '' : `${valueText(operation.key, lengthMax)} `
  return `${key}${operation.f}${inputText(operation, lengthMax)}${outputText(operation, lengthMax)}`
}

function inputText({ f, input }: RecordedOperation, lengthMax: number): string {
  if (input === null) return f === 'write' ? ' null' : ''
  if (f === 'cas' && Array.isArray(input) && input.length === 2)
    return ` ${valueText(input[0] as Json, lengthMax)}→${valueText(input[1] as Json, lengthMax)}`
  return ` ${valueText(input, lengthMax)}`
}

function outputText(operation: RecordedOperation, lengthMax: number): string {
  if (operation.outcome !== 'ok') return ''
  if (!operation.outputKnown) return ' → ?'
  // A write has no result; an empty read is shown as such.
  const hasOutput = operation.output !== null || operation.input === null || operation.f.startsWith('read')
  return hasOutput && !['write', 'add', 'acquire', 'release'].includes(operation.f)
    ? ` → ${valueText(operation.output, lengthMax)}`
    : ''
}

function transactionText({ input, output, outcome }: RecordedOperation, lengthMax: number): string {
  const steps = outcome === 'ok' && Array.isArray(output) ? output : input
  if (!Array.isArray(steps)) return valueText(steps, lengthMax)
  return steps.map((step: Json) => stepText(step, lengthMax)).join(' · ')
}

function stepText(step: Json, lengthMax: number): string {
  if (!Array.isArray(step) || step.length !== 3) return valueText(step, lengthMax)
  const [f, key, value] = step as readonly Json[] as readonly [Json, Json, Json]
  const arrow = f === 'r' || f === 'read' ? ' →' : ''
  return `${valueText(f, lengthMax)} ${valueText(key, lengthMax)}${arrow} ${valueText(value, lengthMax)}`
}

/** Formats a value as JSON, truncated with an ellipsis if it is long. */
export function valueText(value: Json, lengthMax = valueLengthMax): string {
  const text = typeof value === 'string' && /^[\w.:-]+$/.test(value) ? value : JSON.stringify(value)
  return text.length <= lengthMax ? text : `${text.slice(0, lengthMax - 1)}…`
}

/**
 * Formats a time on the history's clock: seconds with enough digits to resolve `step` microseconds, or the entry
 * number.
 */
export function formatHistoryTime(time: number, clock: RecordedHistory['clock'], step = 1000): string {
  if (clock === 'index') return String(Math.round(time * 100) / 100)
  const digits = Math.min(
    9,
    Math.max(step >= 1_000_000 ? 0 : 3, 6 - Math.floor(Math.log10(Math.max(step, 1e-3)))),
  )
  return (time / 1_000_000).toFixed(step >= 1_000_000 ? 0 : digits)
}
