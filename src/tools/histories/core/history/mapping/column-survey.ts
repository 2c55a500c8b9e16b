import { isJsonObject, type Json } from '../../../../../core/base/json.ts'
import type { Members } from './record-fields.ts'
import { valueText } from '../../../../../core/history/value-text.ts'

/** A column with more distinct values than this holds data, not codes. */
export const listedValuesMax = 50
const columnsMax = 200
const depthMax = 4

/** Lists the columns of a log and their values without interpreting them, for a log that cannot be read. */
export class ColumnSurvey {
  /** By path, such as `resp.kvs.0.value`: the non-empty values, up to one more than `listedValuesMax`. */
  readonly columns = new Map<string, Set<string>>()

  observe(members: Members, prefix = '', depth = 0): void {
    for (const [name, value] of Object.entries(members)) {
      const path = prefix + name
      const first = Array.isArray(value) ? (value[0] as Json) : null
      if (depth < depthMax && isJsonObject(value)) this.observe(value, `${path}.`, depth + 1)
      else if (depth < depthMax && isJsonObject(first)) this.observe(first, `${path}.0.`, depth + 1)
      else this.#add(path, valueText(value))
    }
  }

  #add(path: string, text: string): void {
    if (!this.columns.has(path) && this.columns.size < columnsMax) this.columns.set(path, new Set())
    const values = this.columns.get(path)
    if (values !== undefined && text !== '' && values.size <= listedValuesMax) values.add(text)
  }
}
