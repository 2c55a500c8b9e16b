import type { ColumnMap } from '../contract/history.ts'
import { Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'

/** Parses `COLUMN=FIELD,…` for `--map`, which may be repeated. A column's name may have commas and equals signs. */
export function columnMap(text: string, before: ColumnMap = {}): ColumnMap {
  const pairs = [...text.matchAll(/\s*(.+?)\s*=\s*(\w+)\s*(?:,|$)/gy)]
  if (pairs.length === 0 || pairs.map(([pair]) => pair).join('') !== text)
    throw new Refusal(phrase`"${text}" is not a mapping, expected COLUMN=FIELD, for example who=process`)
  const field = (name: string): string => name.toLowerCase().replace('outputknown', 'outputKnown')
  return { ...before, ...Object.fromEntries(pairs.map(([, column, target]) => [column!, field(target!)])) }
}
