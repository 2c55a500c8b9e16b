import type { Json } from '../base/json.ts'

/** The nesting limit for values, because checkers and printers traverse them recursively. */
export const nestingMax = 512

/** Whether lists and records are nested deeper than `levels`. The check itself recurses no deeper than that. */
export function isNestedTooDeep(value: Json, levels = nestingMax): boolean {
  if (value === null || typeof value !== 'object') return false
  if (levels === 0) return true
  const parts: readonly Json[] = Array.isArray(value)
    ? (value as readonly Json[])
    : Object.values(value).filter((part) => part !== undefined)
  for (const part of parts)
    if (part !== null && typeof part === 'object' && isNestedTooDeep(part, levels - 1)) return true
  return false
}
