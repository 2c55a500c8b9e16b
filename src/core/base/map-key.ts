import { canonicalJson } from './canonical-json.ts'
import type { Json } from './json.ts'

export type MapKey = number | string

/** A primitive that is equal exactly for equal values. Numbers, the common case, are not serialized. */
export function mapKeyOf(value: Json): MapKey {
  return typeof value === 'number' ? value : canonicalJson(value)
}
