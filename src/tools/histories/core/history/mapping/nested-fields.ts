import { isJsonObject, type Json } from '../../../../../core/base/json.ts'
import type { HistoryField } from '../reading-report.ts'
import { isAnnotation, isErrorName, isGuess, layoutOf, mappedTarget, recogniseColumn } from './field-names.ts'
import type { Mapping } from './mapping.ts'
import { outcomeFromName } from './outcome-names.ts'
import type { Members } from './record-fields.ts'
import { standardName } from './standard-names.ts'

const depthMax = 4

/**
 * Flattens the members of nested maps into columns such as `input.op`. A map may also be a value that was written or
 * read, so it is expanded only if the mapping names a path in it, or if the record is incomplete without its members.
 */
export class NestedFields {
  readonly #mapping: Mapping
  readonly #paths: readonly string[]
  /** Whether each path is expanded, as decided for its first map. */
  readonly #isExpanded = new Map<string, boolean>()
  readonly #isIncomplete: boolean
  readonly #hasKey: boolean
  readonly #isDeclared: boolean
  #hasMapValues = false
  #hasExpandedValue = false

  constructor(first: Members, mapping: Mapping, isDeclared: boolean) {
    this.#isDeclared = isDeclared
    const { map = {}, values = {} } = mapping
    this.#mapping = mapping
    this.#paths = [...Object.keys(map), ...Object.keys(values)].map((path) => path.toLowerCase())
    const names = Object.keys(first).filter((name) => !isJsonObject(first[name]))
    const columns = names
      .filter((name) => mappedTarget(name, map) !== 'type')
      .map((name) => recogniseColumn(name, 'operations', map))
    const fields = columns.map((column) => (isGuess(column, 'operations') ? null : column.field))
    const hasName = fields.includes('f') || fields.includes('txn') || Array.isArray(first['value'])
    this.#isIncomplete =
      !isDeclared && (!hasName || !fields.includes('process') || layoutOf(names, map) === null)
    this.#hasKey = fields.includes('key')
  }

  flatten(members: Members): Members {
    const mayExpand = !this.#isDeclared || this.#paths.length > 0
    if (!mayExpand && !isJsonObject(members['value']) && !isJsonObject(members['output'])) return members
    for (const name in members)
      if (typeof members[name] === 'object' && this.#shouldExpand(name, members[name], members))
        return Object.fromEntries(this.#entries(members, '', members, 0))
    return members
  }

  #entries(members: Members, prefix: string, record: Members, depth: number): [string, Json | undefined][] {
    return Object.entries(members).flatMap(([name, value]): [string, Json | undefined][] => {
      const path = prefix + name
      return depth < depthMax && this.#shouldExpand(path, value, record)
        ? this.#entries(value as Members, `${path}.`, record, depth + 1)
        : [[path, value]]
    })
  }

  #shouldExpand(path: string, value: Json | undefined, record: Members): boolean {
    if (!isJsonObject(value)) return this.#paths.length > 0 && Array.isArray(value) && this.#isInMapping(path)
    let isOpened = this.#isExpanded.get(path)
    if (isOpened !== undefined) return isOpened
    isOpened = this.#decide(path, value, record)
    if (Object.keys(value).length === 0) return isOpened
    this.#isExpanded.set(path, isOpened)
    if (this.#fieldOf(path) === 'value') [this.#hasMapValues, this.#hasExpandedValue] = [!isOpened, isOpened]
    return isOpened
  }

  #isInMapping(path: string): boolean {
    return this.#paths.some((mapped) => mapped.startsWith(`${path.toLowerCase()}.`))
  }

  #decide(path: string, value: Members, record: Members): boolean {
    if (this.#isInMapping(path)) return true
    const target = mappedTarget(path, this.#mapping.map ?? {})
    if (target !== undefined || isAnnotation(path)) return target === 'members'
    if (this.#isDeclared && !/^(?:value|output)(?:\.|$)/.test(path)) return false
    const field = this.#fieldOf(path)
    if (field === 'key' || (field === 'value' && path.includes('.'))) return false
    const inner = Object.keys(value).map((name) => this.#fieldOf(name))
    const holdsValue = inner.includes('value') || inner.includes('output')
    if (this.#isIncomplete) return field !== 'output' || !path.includes('.') || holdsValue
    const f = Object.keys(record).find((name) => this.#fieldOf(name) === 'f')
    const name = f === undefined ? null : record[f]
    const isRegister =
      typeof name === 'string' && ['read', 'write', 'cas', 'delete'].includes(standardName(name))
    const holdsOutcome =
      inner.includes('outcome') ||
      Object.keys(value).some((memberName) => isErrorName(memberName) || outcomeFromName(memberName) === 'ok')
    if (field === 'output') {
      const hasMapValue = Object.keys(record).some(
        (memberName) => this.#fieldOf(memberName) === 'value' && isJsonObject(record[memberName]),
      )
      if (!isRegister || this.#hasMapValues || (hasMapValue && !this.#hasExpandedValue)) return false
      const isUpdate = standardName(name) !== 'read'
      return isUpdate || holdsValue || holdsOutcome || (this.#hasExpandedValue && inner.includes('key'))
    }
    if (field === null && holdsOutcome) return true
    const hasKey = !this.#hasKey && inner.includes('key')
    // Jepsen's `value` is what an operation adds, sends or writes.
    return path === 'value'
      ? hasKey && isRegister && (holdsValue || inner.every((member) => member !== null && member !== 'node'))
      : hasKey
  }

  #fieldOf(name: string): HistoryField | null {
    const { map = {} } = this.#mapping
    // In the `operations` layout, `type` is a synonym for `f`, so an explicit mapping to `type` is checked first.
    return mappedTarget(name, map) === 'type' ? 'type' : recogniseColumn(name, 'operations', map).field
  }
}
