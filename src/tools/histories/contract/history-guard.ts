import * as v from 'valibot'
import { historyFormats, uploadsMax } from './history.ts'
import {
  choice,
  flag,
  id,
  list,
  numberWithin,
  problem,
  record,
  describeValue,
  text,
} from '../../../contract/guard/field.ts'

export const historyFormatGuard = choice(historyFormats)

export const historySourceGuard = v.variant(
  'kind',
  [
    record({ kind: v.literal('upload'), id }),
    record({ kind: v.literal('uploads'), ids: v.pipe(list(id, uploadsMax), v.nonEmpty()) }),
    record({ kind: v.literal('sample'), id }),
    record({ kind: v.literal('run'), id }),
  ],
  (issue) => problem('history.invalidSource', { input: describeValue(issue.input) }),
)

const mappingMembers = {
  map: v.exactOptional(byName(text(100, 1))),
  values: v.exactOptional(byName(byName(text(1000, 1)))),
  order: v.exactOptional(choice(['auto', 'entries', 'times'] as const)),
  numbers: v.exactOptional(choice(['auto', 'value', 'text', 'unquoted'] as const)),
  patterns: v.exactOptional(list(text(2000, 1), 20)),
}

export const mappingGuard = record(mappingMembers)

export const historyParseOptionsGuard = record({
  ...mappingMembers,
  lenient: v.exactOptional(flag()),
  clockSkewMs: v.exactOptional(numberWithin(0, 86_400_000)),
})

function byName<S extends v.GenericSchema>(member: S) {
  const isObject = (value: unknown): boolean =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
  return v.pipe(
    v.custom<{ [name: string]: unknown }>(isObject, (issue) =>
      problem('validation.notObject', { input: describeValue(issue.input) }),
    ),
    v.record(text(1000, 0), member),
  )
}

export const historyCheckRequestGuard = record({
  model: id,
  checks: v.nullable(list(text(100, 1), 100)),
  level: v.nullable(text(100, 1)),
  initial: v.optional(v.nullable(text(10_000, 1)), null),
  budgetSeconds: numberWithin(0.1, 86_400),
})
