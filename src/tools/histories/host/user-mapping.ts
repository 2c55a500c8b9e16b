/** Mappings as users write them: in a file, or in options. */
import { mappingGuard } from '../contract/history-guard.ts'
import { validateWith } from '../../../contract/guard/validate.ts'
import { UserError } from '../../../contract/user-error.ts'
import { mapTargets } from '../core/history/mapping/field-names.ts'
import { parseColumnValues, withMapping, type Mapping } from '../core/history/mapping/mapping.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { parseJson, readTextFile } from '../../../host/user-json.ts'

export {
  mappingArguments,
  mappingJson,
  numberReadings,
  openEntriesOf,
  withMapping,
  type Mapping,
  type NumberReading,
} from '../core/history/mapping/mapping.ts'

export { offeredChoices, withOpenQuestion } from '../core/history/open-question.ts'
export { isProvisional, provisionalText } from '../core/history/provisional.ts'

const bytesMax = 1_000_000

/** Reads a mapping file. Throws a `UserError` that names the file and the position. */
export function readMapping(path: string): Mapping {
  const text = readTextFile(path, bytesMax)
  try {
    return validateWith(mappingGuard, parseJson(text))
  } catch (error) {
    throw error instanceof UserError ? new UserError(problemAt(path, error.sentence)) : error
  }
}

/**
 * Parses `--map`, which may be repeated: `COLUMN=FIELD,…` or `COLUMN: VALUE=MEANING, …`. In the first form a column's
 * name may have commas, colons and equals signs.
 */
export function parseMapOption(text: string, previous: Mapping = {}): Mapping {
  const pairs = [...text.matchAll(/\s*(.+?)\s*=\s*(\w+)\s*(?:,|$)/gy)]
  const field = (name: string): string => name.toLowerCase().replace('outputknown', 'outputKnown')
  const map = Object.fromEntries(pairs.map(([, column, target]) => [column!, field(target!)]))
  const isColumns = pairs.length > 0 && pairs.map(([pair]) => pair).join('') === text
  // These two fields are also the meanings of values: an event type and an operation.
  const areFields =
    isColumns &&
    Object.values(map).every(
      (to) => mapTargets.includes(to) && !(/: /.test(text) && /^(?:return|txn)$/.test(to)),
    )
  const values = areFields ? null : parseColumnValues(text)
  if (values !== null) return withMapping(previous, { values })
  if (isColumns) return withMapping(previous, { map })
  throw new UserError(textFor('logFormat.invalidMapping', { text }))
}
