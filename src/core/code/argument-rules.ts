/**
 * Guest code: validates replies, names and views at the call, so that the error has the caller's line. Its text is
 * evaluated in the sandbox, so it must refer to nothing outside of itself.
 */
import type { Json } from '../base/json.ts'
import type { Operation } from '../model/operation.ts'
import type { CodeLogChange, CodeLogEntry, CodeView } from './notes.ts'

export type ClientRequest = Operation & { readonly client: string; readonly seq: number }

/** Each returns its valid argument, or throws a `TypeError`. */
export interface ArgumentRules {
  name(value: unknown, label: string, lengthMax: number): string
  request(value: unknown, label: string): ClientRequest
  reply(workload: string, request: ClientRequest, value: Json): Json
  view(value: unknown): CodeView
  /** Compares the result of `log` with the previous one, and returns null if they are equal. */
  logChange(value: unknown, previous: readonly CodeLogEntry[]): CodeLogChange | null
  /** Formats a value for `console.log` and error messages, identically in both engines. */
  formatValue(value: unknown): string
}

export function createArgumentRules(): ArgumentRules {
  const isNumbers = (value: unknown): value is number[] =>
    Array.isArray(value) && value.every((item) => typeof item === 'number')

  function formatValue(value: unknown, depth = 0): string {
    if (typeof value === 'string') return JSON.stringify(value.slice(0, 200))
    if (typeof value === 'function') return '[Function]'
    if (typeof value !== 'object' || value === null) return String(value)
    if (value instanceof Error) return `${value.name}: ${value.message}`
    if (depth > 2) return '…'
    const formatList = <T>(items: readonly T[], text: (item: T) => string): string =>
      [...items.slice(0, 20).map(text), ...(items.length > 20 ? [`… ${items.length - 20} more`] : [])].join(
        ', ',
      )
    const inner = (item: unknown): string => formatValue(item, depth + 1)
    if (Array.isArray(value)) return `[${formatList(value, inner)}]`
    if (value instanceof Set) return `Set {${formatList([...value], inner)}}`
    if (value instanceof Map)
      return `Map {${formatList([...value], ([key, item]) => `${inner(key)} => ${inner(item)}`)}}`
    return `{${formatList(Object.entries(value), ([key, item]) => `${key}: ${inner(item)}`)}}`
  }

  function argumentError(label: string, value: unknown, expected: string): TypeError {
    return new TypeError(`${label} is ${formatValue(value).slice(0, 200)}, expected ${expected}`)
  }

  function isScalar(value: unknown): value is CodeLogEntry {
    const isText = typeof value === 'string' && value.length <= 1_000
    return isText || value === null || typeof value === 'boolean' || Number.isFinite(value)
  }

  function refuseScalar(label: string, value: unknown): never {
    throw argumentError(
      label,
      value,
      'a string of at most 1000 characters, a finite number, a boolean or null',
    )
  }

  function isTransactionResult(steps: readonly (readonly Json[])[], value: Json): boolean {
    if (!Array.isArray(value) || value.length !== steps.length) return false
    return steps.every(([f, key, argument], i) => {
      const step: unknown = value[i]
      if (!Array.isArray(step) || step.length !== 3 || step[0] !== f || step[1] !== key) return false
      return f === 'r' ? step[2] === null || isNumbers(step[2]) : step[2] === argument
    })
  }

  /** Describes the expected result of the operation, or returns null if the value is a valid result. */
  function expectedResult(workload: string, request: ClientRequest, value: Json): string | null {
    if (workload === 'custom') return null
    if (request.f === 'read' && workload === 'counter')
      return Number.isSafeInteger(value) ? null : 'a whole number'
    if (request.f === 'read') return value === null || typeof value === 'number' ? null : 'a number or null'
    if (request.f === 'cas') return typeof value === 'boolean' ? null : 'true or false'
    if (request.f === 'read-set') return isNumbers(value) ? null : 'an array of numbers'
    if (request.f === 'propose') return typeof value === 'number' ? null : 'the chosen number'
    if (request.f === 'txn')
      return isTransactionResult(request.steps, value)
        ? null
        : 'its steps, with a list of numbers in each read'
    return value === null ? null : 'no value'
  }

  return {
    formatValue,
    name(value, label, lengthMax) {
      if (typeof value === 'string' && value.length > 0 && value.length <= lengthMax) return value
      throw argumentError(label, value, `a string of 1 to ${lengthMax} characters`)
    },
    request(value, label) {
      const { client, seq, f } = (value ?? {}) as { readonly [name: string]: unknown }
      const isClient = typeof client === 'string' && /^(c[1-9]\d{0,2}|u[1-9]\d{0,4})$/.test(client)
      if (isClient && Number.isSafeInteger(seq) && typeof f === 'string') return value as ClientRequest
      throw argumentError(label, value, 'a request that onRequest received')
    },
    reply(workload, request, value) {
      const expected = expectedResult(workload, request, value)
      if (expected !== null) throw argumentError(`ctx.reply: the result of ${request.f}`, value, expected)
      return workload === 'set' && request.f === 'read-set'
        ? (value as number[]).sort((a, b) => a - b)
        : value
    },
    logChange(value, previous) {
      if (!Array.isArray(value)) throw argumentError('the log', value, 'an array')
      let kept = 0
      while (kept < previous.length && value[kept] === previous[kept]) kept++
      if (kept === previous.length && kept === value.length) return null
      const appended: CodeLogEntry[] = []
      for (let i = kept; i < value.length; i++) {
        const item: unknown = value[i]
        appended.push(isScalar(item) ? item : refuseScalar(`log[${i}]`, item))
      }
      return { kept, appended }
    },
    view(value) {
      if (typeof value !== 'object' || value === null || Array.isArray(value))
        throw argumentError('the view', value, 'an object')
      const view: { [label: string]: unknown } = { ...value }
      let count = 0
      for (const label of Object.keys(view)) {
        if (view[label] === undefined) delete view[label]
        else count++
      }
      if (count > 50) throw new TypeError(`the view has ${count} members, expected at most 50`)
      for (const label of Object.keys(view)) {
        const item = view[label]
        if (label.length > 100 || label === '__proto__')
          throw argumentError('a key of the view', label, 'a short name')
        const isText = typeof item === 'string' && item.length <= 1_000
        if (label === 'role' && !(isText && item.length <= 40))
          throw argumentError('view.role', item, 'a string of at most 40 characters')
        if (label === 'term' && !Number.isFinite(item)) throw argumentError('view.term', item, 'a number')
        if (!isScalar(item)) refuseScalar(`view.${label}`, item)
      }
      return view as CodeView
    },
  }
}
