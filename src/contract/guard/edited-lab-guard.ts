/** The shape that the editor needs of a lab.json. The lab may be unfinished, or invalid in any other way. */
import * as v from 'valibot'
import type { EditedLab } from '../../core/lab/editing/edited-lab.ts'
import { inAllLanguages } from '../../core/text/language.ts'
import { describeValue, id, list, problem, record, text, wholeNumber } from './field.ts'

/** An object with at least these keys. */
function having<const E extends v.ObjectEntries>(entries: E) {
  return v.looseObject(entries, (issue) =>
    issue.path === undefined
      ? problem('validation.notObject', { input: describeValue(issue.input) })
      : problem('validation.missingField'),
  )
}

/** A text that is too long for a lab is still saved, and then named as a problem. */
export const editedText = record(inAllLanguages(() => v.exactOptional(text(Number.MAX_SAFE_INTEGER))))
const optionalText = v.exactOptional(editedText)
const texts = list(text(Number.MAX_SAFE_INTEGER), 100_000)
const objects = v.exactOptional(list(having({}), 1_000))

export const editedStepGuard = having({
  kind: text(100, 1),
  id,
  title: optionalText,
  text: optionalText,
  question: optionalText,
  picture: optionalText,
  hint: optionalText,
  unit: optionalText,
  options: v.exactOptional(list(having({ id, text: editedText, why: optionalText }), 1_000)),
  modelAnswer: optionalText,
  typedHistory: v.exactOptional(texts),
  typedLogs: v.exactOptional(texts),
  columns: v.exactOptional(list(having({ label: editedText }), 1_000)),
  rows: v.exactOptional(
    list(
      having({ label: optionalText, blanks: list(having({ id, accepted: v.exactOptional(texts) }), 1_000) }),
      1_000,
    ),
  ),
  checks: objects,
  goal: objects,
})

export const editedLabGuard = having({
  format: wholeNumber(1, Number.MAX_SAFE_INTEGER),
  id,
  title: editedText,
  summary: optionalText,
  keep: optionalText,
  steps: list(editedStepGuard, 1_000),
}) as unknown as v.GenericSchema<unknown, EditedLab>
