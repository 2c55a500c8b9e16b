/**
 * The building blocks of all validators: valibot schemas whose messages say what was expected. A custom check is opaque to
 * the JSON Schema generator, so it states its keywords in the metadata `jsonSchema`.
 */
import * as v from 'valibot'
import { inAllLanguages, withFallback } from '../../core/text/language.ts'
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import { suggestKey } from './nearest-key.ts'

/**
 * A schema's error message, as a sentence. Valibot passes any value through as a message but types it as a string;
 * `guarded` casts it back.
 */
export function problem(key: string, values: CatalogueText['values'] = {}): string {
  return textFor(key, values) as unknown as string
}

/** Formats an invalid value for an error message: truncated, and without the contents of objects or lists. */
export function describeValue(value: unknown): CatalogueText | string {
  if (value === undefined) return textFor('validation.nothing')
  if (Array.isArray(value)) return textFor('validation.listOf', { count: value.length })
  if (value !== null && typeof value === 'object') return textFor('validation.object')
  const text = typeof value === 'string' ? JSON.stringify(value) : `${value as number}`
  return text.length <= 60 ? text : `${text.slice(0, 57)}...`
}

/** An object with exactly these keys. */
export function record<const E extends v.ObjectEntries>(entries: E) {
  const knownKeys = Object.keys(entries)
  return v.strictObject(entries, (issue) => {
    if (issue.expected === 'never')
      return problem('validation.unknownKey', { hint: suggestKey(String(issue.input), knownKeys) })
    if (issue.path !== undefined) return missingField(entries[String(issue.path[0].key)])
    return problem('validation.notObjectWithKeys', {
      input: describeValue(issue.input),
      knownKeys: knownKeys.join(', '),
    })
  })
}

function missingField(schema: v.ObjectEntries[string] | undefined): string {
  if (schema?.type !== 'picklist') return problem('validation.missingField')
  const { options } = schema as v.PicklistSchema<string[], undefined>
  return problem('validation.missingChoice', { options: options.join(', ') })
}

/** A whole number within bounds, both included. */
export function wholeNumber(from: number, to: number) {
  const expected = textFor('validation.expectedWholeNumberInRange', { min: from, max: to })
  return v.pipe(
    v.number((issue) =>
      problem('validation.notNumberExpected', { input: describeValue(issue.input), expected }),
    ),
    v.check(
      (value) => Number.isInteger(value),
      (issue) =>
        problem('validation.notWholeNumberExpected', { input: describeValue(issue.input), expected }),
    ),
    v.check(
      (value) => value >= from && value <= to,
      (issue) => problem('validation.outOfRange', { value: describeValue(issue.input), min: from, max: to }),
    ),
    v.metadata({ jsonSchema: { type: 'integer', minimum: from, maximum: to } }),
  )
}

/** A number within bounds, both included. */
export function numberWithin(from: number, to: number) {
  return v.pipe(
    v.number((issue) =>
      problem('validation.notNumberInRange', { input: describeValue(issue.input), min: from, max: to }),
    ),
    v.check(
      (value) => value >= from && value <= to,
      (issue) => problem('validation.outOfRange', { value: describeValue(issue.input), min: from, max: to }),
    ),
    v.metadata({ jsonSchema: { minimum: from, maximum: to } }),
  )
}

/** A string whose length is within these bounds. */
export function text(lengthMax: number, lengthMin = 0) {
  return v.pipe(
    v.string((issue) => problem('validation.notString', { input: describeValue(issue.input) })),
    v.check(
      (value) => value.length >= lengthMin && value.length <= lengthMax,
      (issue) => problem('validation.wrongLength', { count: issue.input.length, lengthMin, lengthMax }),
    ),
    v.metadata({ jsonSchema: { minLength: lengthMin, maxLength: lengthMax } }),
  )
}

/** The id of a run, a lab or an upload. It is safe to use in a path. */
export const id = v.pipe(
  text(100, 1),
  v.check(
    (value) => /^[A-Za-z0-9][A-Za-z0-9._-]*$/.test(value),
    (issue) => problem('validation.invalidId', { input: describeValue(issue.input) }),
  ),
)

export function isId(value: string): boolean {
  return v.is(id, value)
}

/** One of these strings. */
export function choice<const O extends readonly string[]>(options: O) {
  return v.picklist(options, unknownChoice(options))
}

/** The error for a value, or the tag of a variant, that is none of the options. */
export function unknownChoice(options: readonly string[]): (issue: v.BaseIssue<unknown>) => string {
  return (issue) =>
    problem('validation.unknownChoice', { input: describeValue(issue.input), options: options.join(', ') })
}

export function flag() {
  return v.boolean((issue) => problem('validation.notBoolean', { input: describeValue(issue.input) }))
}

/** A list of at most `countMax` items. */
export function list<S extends v.GenericSchema>(item: S, countMax: number) {
  return v.pipe(
    v.array(item, (issue) => problem('validation.notList', { input: describeValue(issue.input) })),
    v.check(
      (items) => items.length <= countMax,
      (issue) => problem('validation.tooManyItems', { count: issue.input.length, max: countMax }),
    ),
    v.metadata({ jsonSchema: { maxItems: countMax } }),
  )
}

/** An object with arbitrary keys whose values all match one schema. */
export function mapOf<S extends v.GenericSchema>(value: S) {
  return v.pipe(
    v.record(v.string(), value, (issue) =>
      problem('validation.notObject', { input: describeValue(issue.input) }),
    ),
    v.check(
      (map) => !Array.isArray(map),
      () => problem('validation.listInsteadOfObject'),
    ),
  )
}

/** A union whose member is selected by looking at the input, so that errors come from that member alone. */
export function selectVariant<const S extends v.GenericSchema>(
  options: readonly S[],
  select: (input: unknown) => S,
): v.LazySchema<S> & { readonly options: readonly S[] } {
  return Object.assign(v.lazy(select), { options })
}

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}

/** A value for each language. English is required and is the fallback for missing languages. */
export function translated<T>(value: v.GenericSchema<T>) {
  return v.pipe(
    record({ ...inAllLanguages(() => v.exactOptional(value)), en: value }),
    v.transform((given) => withFallback<T>(given)),
  )
}
