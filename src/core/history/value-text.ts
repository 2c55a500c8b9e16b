import type { Json } from '../base/json.ts'

/** Formats a value as a log writes it: a text without quotes, and nothing for null. */
export function valueText(value: Json | undefined): string {
  if (typeof value === 'string') return value
  return value === null || value === undefined ? '' : JSON.stringify(value)
}
