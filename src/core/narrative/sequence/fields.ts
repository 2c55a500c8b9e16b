/** Turns messages, views and rows into fields and changes of bounded length. */
import { jsonDifference } from '../../base/json-difference.ts'
import { isJsonObject, type Json } from '../../base/json.ts'
import { linkHeader } from '../../code/connections.ts'
import { changesMax, type StateChange, type StateValue } from '../../code/node-state.ts'
import type { CodeView } from '../../code/notes.ts'
import type { Request, Response } from '../../model/envelope.ts'
import { isClient, isOwnClient } from '../../model/identity.ts'
import type { Message } from '../../model/message.ts'
import type { NodeView } from '../../model/display/node-view.ts'
import { operationText } from '../../model/display/operation-text.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { RowChange } from '../../trace/disk-changes.ts'
import type { EventOf } from '../../trace/event.ts'
import type { Change, Field } from './sequence.ts'

const valueLengthMax = 64
const fieldsMax = 12
/** A request's id, such as `c1/4`, begins with its client. */
const clientMembers = ['client', 'id', 'sessions']
/** A script has so few steps that each can show more. */
export const rowsMax = { run: 3, script: 10 }

type Members = { readonly [name: string]: Json | undefined }
type RowValues = Pick<RowChange, 'before' | 'after'>

/** A request is named by its operation. */
export function messageContent({ from, to, message }: Pick<EventOf<'sent'>, 'from' | 'to' | 'message'>): {
  type: string
  fields: Field[]
} {
  const { type, [linkHeader]: _, ...members } = message as Message & Members
  if (isClient(from) && type === 'Request') {
    const { seq, operation } = message as Request
    return { type: abbreviate(operationText(operation)), fields: fieldsOf({ seq }) }
  }
  if (!isClient(to) || type !== 'Response') return { type: abbreviate(type), fields: fieldsOf(members) }
  const { seq, reply } = message as Response
  const { kind, ...details } = reply
  return { type, fields: fieldsOf({ seq, ...(kind === 'done' ? details : reply) }) }
}

function fieldsOf(members: Members | CodeView): Field[] {
  const entries = Object.entries(members).filter(([, value]) => value !== undefined)
  const fields = entries
    .slice(0, fieldsMax)
    .map(([name, value]) => ({ name: abbreviate(name), value: valueText(withOwnClient(name, value!)) }))
  return entries.length > fieldsMax
    ? [...fields, { name: '…', value: `+${entries.length - fieldsMax}` }]
    : fields
}

export function codeViewFields(view: CodeView): Field[] {
  return Object.entries(view).map(([name, value]) => ({ name: abbreviate(name), value: valueText(value) }))
}

export function nodeViewFields({ role, facts }: NodeView): Field[] {
  return [
    { name: textFor('sequence.role'), value: textFor(role) },
    ...facts.map(({ label, value, isKey }) => ({
      name: textFor(label),
      value: isKey === true ? textFor(value) : abbreviate(value),
    })),
  ]
}

export function viewChanges(before: readonly Field[], after: readonly Field[]): Change[] {
  const valuesOf = (fields: readonly Field[]) =>
    new Map(fields.map((field) => [JSON.stringify(field.name), field]))
  const [earlier, later] = [valuesOf(before), valuesOf(after)]
  return [...new Map([...later, ...earlier])]
    .map(([key, { name }]) => ({
      name,
      before: earlier.get(key)?.value ?? null,
      after: later.get(key)?.value ?? null,
      isWrite: false,
    }))
    .filter((change) => jsonDifference(change.before, change.after) !== null)
}

export function stateFieldChanges(changes: readonly StateChange[]): Change[] {
  const shown = changes.slice(0, fieldsMax).map(({ label, before, after }) => ({
    name: abbreviate(label),
    before: before && stateText(before),
    after: after && stateText(after),
    isWrite: false,
  }))
  const rest = `+${changes.length - fieldsMax}${changes.length === changesMax ? '…' : ''}`
  return changes.length > fieldsMax
    ? [...shown, { name: '…', before: null, after: rest, isWrite: false }]
    : shown
}

/** A part of a node's state in one line. */
export function stateText(value: StateValue): string {
  return value.kind === 'scalar' && !value.text.startsWith('"') ? value.text : valueText(stateJson(value))
}

function stateJson(value: StateValue): Json {
  if (value.kind === 'scalar')
    return /^(?:".*"|-?\d[\d.e+-]*|true|false|null)$/s.test(value.text)
      ? (JSON.parse(value.text) as Json)
      : value.text
  const { kind, size, entries } = value
  if (kind === 'object' || kind === 'map')
    return Object.fromEntries(entries.map((entry) => [entry.key, stateJson(entry.value)]))
  const items = entries.map((entry) => stateJson(entry.value))
  const middle = Math.ceil(items.length / 2)
  return [...items.slice(0, middle), ...Array<Json>(size - items.length).fill('…'), ...items.slice(middle)]
}

/**
 * The net changes of a step's writes, and then the rows that kept their value: a write that is not listed would look
 * like a bug of the protocol.
 */
export function writeChanges(rows: readonly RowChange[], countMax = rowsMax.run): Change[] {
  const net = new Map<string, RowValues>()
  for (const { table, key, before, after } of rows) {
    // A user's protocol has only this table.
    const name = table === 'data' ? String(key) : `${table}/${withOwnClient(table, String(key)) as string}`
    net.set(name, { before: net.has(name) ? net.get(name)!.before : before, after })
  }
  const changes = [...net]
    .sort(([, a], [, b]) => Number(isUnchanged(a)) - Number(isUnchanged(b)))
    .slice(0, countMax)
    .flatMap(([name, values]) => rowChanges(name, values))
  return [...changes, ...remainder('…', net.size - countMax)]
}

function rowChanges(name: string, values: RowValues): Change[] {
  if (isUnchanged(values))
    return [{ name: abbreviate(name), before: null, after: null, isWrite: true, isUnchanged: true }]
  const changes = changedParts(name, values)
  return [...changes.slice(0, fieldsMax), ...remainder(`${name}.…`, changes.length - fieldsMax)]
}

/** Descends into the records and arrays that both values have, and leaves out what they share. */
function changedParts(name: string, { before, after }: RowValues): Change[] {
  if (isUnchanged({ before, after })) return []
  if (isJsonObject(before) && isJsonObject(after) && !isClientRequest(before) && !isClientRequest(after))
    return Object.keys({ ...before, ...after }).flatMap((member) =>
      changedParts(`${name}.${member}`, { before: memberOf(before, member), after: memberOf(after, member) }),
    )
  if (!Array.isArray(before) || !Array.isArray(after)) return [writeChange(name, before, after)]
  const [earlier, later] = [before as readonly Json[], after as readonly Json[]]
  const differing = Array.from({ length: Math.max(earlier.length, later.length) }, (_, i) => i).filter(
    (i) => !isUnchanged({ before: earlier[i], after: later[i] }),
  )
  const first = differing[0]!
  if (differing.length === 1)
    return changedParts(`${name}[${first}]`, { before: earlier[first], after: later[first] })
  if (first === 0) return [writeChange(name, before, after)]
  const end = differing.at(-1)! + 1
  const partOf = (elements: readonly Json[]): Json | undefined =>
    first < elements.length ? elements.slice(first, end) : undefined
  return [writeChange(`${name}[${first}..${end - 1}]`, partOf(earlier), partOf(later))]
}

function memberOf(record: Members, name: string): Json | undefined {
  return Object.hasOwn(record, name) ? record[name] : undefined
}

function isUnchanged({ before, after }: RowValues): boolean {
  return jsonDifference(before, after) === null
}

function remainder(name: string, count: number): Change[] {
  return count > 0 ? [{ name: abbreviate(name), before: null, after: `+${count}`, isWrite: true }] : []
}

function writeChange(name: string, before: Json | undefined, after: Json | undefined): Change {
  const textOf = (value: Json | undefined): string | null => (value === undefined ? null : valueText(value))
  return { name: abbreviate(name), before: textOf(before), after: textOf(after), isWrite: true }
}

/** JSON without the quotes that nothing depends on. A long value loses its innermost levels, and then the middle of its arrays. */
export function valueText(value: Json): string {
  for (const depth of [4, 3, 2]) {
    const text = nestedText(value, depth)
    if (text.length <= valueLengthMax) return text
  }
  return abridgedText(value, Array.isArray(value) ? 2 : 3)
}

function abridgedText(value: Json, depth: number): string {
  if (depth > 0 && Array.isArray(value)) {
    const text = elementsText(value, depth - 1)
    return `[${text}]${text.includes(' … ') ? ` (${value.length})` : ''}`
  }
  if (depth < 3 || !isJsonObject(value) || isClientRequest(value)) return abbreviate(nestedText(value, depth))
  const members: string[] = []
  for (const [name, member] of Object.entries(value)) {
    if (members.join(' ').length >= valueLengthMax) return `{${members.join(' ')} …}`
    members.push(`${abbreviate(name)}:${abridgedText(withOwnClient(name, member), depth - 1)}`)
  }
  return `{${members.join(' ')}}`
}

/** The first element and as many of the last ones as fit, since a log grows at its end. */
function elementsText(elements: readonly Json[], depth: number): string {
  const textAt = (index: number): string => abbreviate(nestedText(elements[index]!, depth))
  if (elements.length === 0) return ''
  const first = textAt(0)
  let last = ''
  for (let index = elements.length - 1; index > 0; index--) {
    const longer = ` ${textAt(index)}${last}`
    // An ellipsis for a single element would save little.
    if (last !== '' && index > 1 && first.length + longer.length > valueLengthMax) return `${first} …${last}`
    last = longer
  }
  return first + last
}

function nestedText(value: Json, depth: number): string {
  if (typeof value === 'string') return stringText(value)
  if (typeof value !== 'object' || value === null) return String(value)
  if (isJsonObject(value) && isClientRequest(value))
    return `${withOwnClient('client', value['client']!) as string}#${value['seq'] as number}`
  const members = Array.isArray(value) ? value.slice(0, valueLengthMax) : (value as Record<string, Json>)
  const entries = Object.entries<Json>(members).slice(0, valueLengthMax)
  const parts =
    depth === 0 && entries.length > 0
      ? ['…']
      : entries.map(
          ([name, item]) =>
            (isJsonObject(value) ? `${abbreviate(name)}:` : '') +
            nestedText(withOwnClient(name, item), depth - 1),
        )
  return isJsonObject(value) ? `{${parts.join(' ')}}` : `[${parts.join(' ')}]`
}

/** The screen never shows the ids of the user's own clients, so the members that hold a client's id have `you` for those. */
function withOwnClient(name: string, value: Json): Json {
  if (!clientMembers.includes(name)) return value
  if (Array.isArray(value)) return (value as readonly Json[]).map((item) => withOwnClient(name, item))
  return typeof value === 'string' ? value.replace(/^\w+/, (id) => (isOwnClient(id) ? 'you' : id)) : value
}

/** The request that a user's handler received, which its own step shows in full. */
function isClientRequest(value: Json): boolean {
  return (
    isJsonObject(value) &&
    typeof value['client'] === 'string' &&
    typeof value['seq'] === 'number' &&
    typeof value['f'] === 'string'
  )
}

function stringText(text: string): string {
  const short = text.slice(0, valueLengthMax + 1)
  const isWord = /^\p{L}[\p{L}\p{N}_./-]*$/u.test(short) && !['null', 'true', 'false'].includes(short)
  return isWord ? short : JSON.stringify(short)
}

export function abbreviate(text: string): string {
  return text.length <= valueLengthMax
    ? text
    : `${text.slice(0, valueLengthMax - 1).replace(/[\ud800-\udbff]$/, '')}…`
}
