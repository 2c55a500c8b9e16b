import { isJsonObject, type Json } from '../../../../../core/base/json.ts'
import { entryOf } from '../operations/independent-keys.ts'
import type { ColumnMap } from '../reading-report.ts'
import { recogniseColumn } from './field-names.ts'
import type { Members } from './record-fields.ts'
import { isKnownOperation, operationInName } from './standard-names.ts'
import { valueText } from '../../../../../core/history/value-text.ts'

type Entry = [name: string, value: Json | undefined]

/**
 * Turns externally tagged unions, as serde writes them, into columns. `"op": {"Put": {"key": "x"}}` becomes `op` and
 * `op.key`, positional fields become `op.0` and `op.1`, and `"result": {"Err": "Timeout"}` becomes `result.error`.
 */
export class TaggedUnions {
  /** For each member that has held a tagged operation or event, the column of its tag. */
  readonly #tagColumns = new Map<string, string>()
  readonly #fields = new Map<string, string | null>()

  readonly #map: ColumnMap

  constructor(map: ColumnMap) {
    this.#map = map
  }

  untag(members: Members): Members {
    for (const name in members)
      if (this.#tagColumns.size > 0 || entryOf(members[name] ?? null) !== null)
        return Object.fromEntries(this.#entries(members, ''))
    return members
  }

  #entries(members: Members, prefix: string): Entry[] {
    const hasName = Object.keys(members).some((name) => this.#fieldOf(name) === 'f')
    return Object.entries(members).flatMap(([name, value = null]): Entry[] => {
      const [path, field] = [prefix + name, this.#fieldOf(name)]
      const [tag, content] = (entryOf(value) ?? []) as [string?, Json?]
      if (tag === undefined || content === undefined) return [[this.#tagColumns.get(path) ?? path, value]]
      if (field === 'output' || (field === null && /^(?:Ok|Err)$/.test(tag))) return this.#result(path, value)
      const isTag =
        field === 'f' || field === 'type'
          ? this.#fieldOf(tag) !== 'f' && !/^(?:name|id|type)$/.test(tag)
          : this.#tagColumns.has(path) ||
            (!hasName && (isKnownOperation(tag) || operationInName(tag) !== null))
      if (!isTag) return [[path, value]]
      const column = field === 'f' || field === 'type' ? path : `${path}.op`
      this.#tagColumns.set(path, column)
      const fields = isJsonObject(content) ? content : { ...(Array.isArray(content) ? content : [content]) }
      return [[column, tag], ...this.#entries(fields as Members, `${path}.`)]
    })
  }

  #result(path: string, value: Json): Entry[] {
    const [tag, content] = (entryOf(value) ?? []) as [string?, Json?]
    const isTagged = this.#tagColumns.size > 0
    if (tag === undefined || content === undefined) return [[path, value]]
    if (tag === 'Ok' || (isTagged && tag === 'ok')) return this.#result(path, content)
    if (tag === 'Err' || (isTagged && /^err(?:or)?$/i.test(tag)))
      return [
        [path, null],
        [`${path}.error`, valueText(entryOf(content)?.[0] ?? content) || tag],
      ]
    if (!isTagged || !/^\p{Lu}/u.test(tag)) return [[path, value]]
    return [
      [path, content],
      [`${path}.tag`, tag],
    ]
  }

  #fieldOf(name: string): string | null {
    if (!this.#fields.has(name) && this.#fields.size < 1000)
      this.#fields.set(name, recogniseColumn(name, 'events', this.#map).field)
    return this.#fields.get(name) ?? null
  }
}
