import * as v from 'valibot'
import { historyFormats, partBytes } from '../history.ts'
import { choice, flag, id, list, numberWithin, problem, record, shown, text } from './field.ts'

/** A part of a file as base64. */
export const partLengthMax = partBytes * (4 / 3)

export const historyFormatGuard = choice(historyFormats)

export const historySourceGuard = v.variant(
  'kind',
  [
    record({ kind: v.literal('upload'), id }),
    record({ kind: v.literal('sample'), id }),
    record({ kind: v.literal('run'), id }),
  ],
  (issue) => problem`${shown(issue.input)} is not a source, expected upload, sample or run`,
)

export const historyReadChoicesGuard = record({
  map: v.exactOptional(v.record(text(1000, 1), text(100, 1))),
  lenient: v.exactOptional(flag()),
})

export const historyQuestionGuard = record({
  model: id,
  checks: v.nullable(list(text(100, 1), 100)),
  level: v.nullable(text(100, 1)),
  initial: v.optional(v.nullable(text(10_000, 1)), null),
  budgetSeconds: numberWithin(0.1, 86_400),
})
