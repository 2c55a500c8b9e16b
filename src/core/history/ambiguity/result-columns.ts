/** Tries other readings of the results: another column, another type, placeholders, and the results of updates. */
import { groupBy } from '../../base/group-by.ts'
import type { Json } from '../../base/json.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { counterevidence, evidenceMin, explain } from '../explanation.ts'
import { isErrorName, mappedTarget } from '../field-names.ts'
import { quoted } from '../history-problem.ts'
import { otherValues, withMapping, type Mapping } from '../mapping.ts'
import type { OperationDraft } from '../operation-draft.ts'
import { isFailureWord, isNoReply, parseFlag } from '../outcome-names.ts'
import { valueText } from '../value-translation.ts'
import { cellOf, formatExamples, hasValueMap, mapAll, type Ambiguity, type ParsedLog } from './ambiguity.ts'

/** The meaning of a column shows in this many operations. */
const sampleSize = 2000
/** The maximum number of values that an option lists. */
const textsMax = 200

/** The column that the results of reads are taken from. */
export function resultColumn({ columnsOf }: Pick<ParsedLog, 'columnsOf'>): string | undefined {
  return columnsOf('output')[0] ?? columnsOf('value')[0]
}

/** If the results do not explain the reads, returns the column or the type that does. */
export function resultColumnAmbiguity(log: ParsedLog): Ambiguity | null {
  const { mapping, columnsOf, retained } = log
  const column = resultColumn(log)
  const sample = log.operations.slice(0, sampleSize)
  const current = explain(sample)
  if (column === undefined) return null
  const question = textFor('logFormat.question.columnMeaning', { column: quoted(column) })
  const retyped = current.explained.filter(
    ({ operation: { output }, write: { input } }) =>
      typeof output !== typeof input && valueText(output) === valueText(input),
  )
  if (retyped.length > current.explained.length / 2 && (mapping.numbers ?? 'auto') === 'auto')
    return { kind: 'value', question, readings: [{ numbers: 'unquoted' }], needsRereading: true }
  const outputs = columnsOf('output')
  const isMapped = mappedTarget(column, mapping.map ?? {}) !== undefined && outputs.length > 0
  if (isMapped || (current.explained.length > 0 && counterevidence(current).length === 0)) return null
  // A former result that writes have too, and that has few values, is a status.
  const updateResults = new Set(
    sample.flatMap(({ f, output }) => (log.names.get(f) === 'write' ? [output] : [])),
  )
  const isStatus = !updateResults.has(null) && updateResults.size <= 6 && columnsOf('outcome').length === 0
  const former = mapAll(outputs, isStatus ? 'outcome' : 'ignore')
  const candidates = [
    ...(outputs.length === 0 ? [] : [{ map: former, result: ({ input }: OperationDraft) => input }]),
    ...retained.map((name) => ({
      map: { ...former, [name]: 'output' },
      result: (op: OperationDraft) => cellOf(op, name) || null,
    })),
  ]
    .map(({ map, result }) => ({ map, explanation: explain(sample, { result }) }))
    .filter(
      ({ explanation }) =>
        explanation.weight > 2 * current.weight && counterevidence(explanation).length === 0,
    )
    .map(({ map }) => ({ map }))
  if (candidates.length === 0) return null
  // Reads that all return nothing are also what a store that loses everything logs.
  const isRefuted = outputs.length === 0 || current.unwritten.length > 0
  const readings = isRefuted ? candidates : [{ map: mapAll(outputs, 'output') }, ...candidates]
  return { kind: 'value', question, readings, needsRereading: isRefuted }
}

/** Finds the results of reads that nobody wrote and that are unlike the written values: placeholders and errors. */
export function placeholderAmbiguities(log: ParsedLog): Ambiguity[] {
  const { operations, names, mapping, isStandard, columnsOf } = log
  const column = resultColumn(log)
  const isCandidate = (value: Json): boolean =>
    typeof value === 'string' ||
    (!isStandard && (value === false || (typeof value === 'number' && value <= 0)))
  const isOpen = ({ f, output, isImplied }: OperationDraft): boolean =>
    isCandidate(output) &&
    /^(?:read|dequeue|pop)$/.test(names.get(f)!) &&
    (isImplied || !isStandard || columnsOf('output').length > 0)
  if (column === undefined || !operations.some(isOpen)) return []
  const inputs = new Set<Json>()
  for (const { f, input } of operations)
    if (names.get(f) !== 'read')
      for (const item of Array.isArray(input) ? (input as Json[]) : [input])
        if (isCandidate(item)) inputs.add(item)
  if (!operations.some((op) => isCandidate(op.output) && !inputs.has(op.output) && isOpen(op))) return []
  const { explained, unwritten } = log.explanation()
  const isAppended = [...names.values()].includes('append')
  const shapes = new Set([...inputs].slice(0, sampleSize).map(shapeOf))
  const candidates = unwritten.filter(({ operation, value }) => isOpen(operation) && !inputs.has(value))
  return [...groupBy(candidates, ({ operation }) => operation.f)].flatMap(([f, reads]) => {
    if (hasValueMap(mapping, column, f)) return []
    const suspects = [...groupBy(reads, ({ value }) => valueText(value))].filter(
      ([text, same]) =>
        isFailureWord(text) ||
        isNoReply(text) ||
        isErrorName(text) ||
        (!isAppended &&
          (!shapes.has(shapeOf(same[0]!.value)) ||
            same.some(({ operation }) => operation.key !== same[0]!.operation.key))),
    )
    // If nothing is explained, many different values are no placeholders, and the mapping may have confirmed them.
    const isConfirmed = mappedTarget(column, mapping.map ?? {}) !== undefined
    if (suspects.length === 0 || (explained.length === 0 && (isConfirmed || suspects.length > evidenceMin)))
      return []
    const canEmpty = [...names.values()].some((name) => /^(?:delete|dequeue|pop)$/.test(name))
    const meaningsOf = ([text, same]: (typeof suspects)[number]): string[] => {
      if (text === '') return ['null']
      if (
        typeof same[0]!.value === 'string' &&
        (isFailureWord(text) || (isNoReply(text) && !/^\d+$/.test(text)))
      )
        return ['info']
      // An error that updates have too does not mean that the key is absent.
      if (
        Object.values(mapping.values ?? {}).some((meanings) => /^(?:info|fail)$/.test(meanings[text] ?? ''))
      )
        return ['info']
      if (isErrorName(text)) return ['null', 'info']
      const isReadWhenEmpty =
        same.some(({ write }) => write === null) || (canEmpty && same.length >= evidenceMin)
      return isReadWhenEmpty && !isStandard
        ? ['null', 'info']
        : [/^\p{L}[\p{L} ]{5,}$/u.test(text) ? text : JSON.stringify(same[0]!.value), 'info', 'null']
    }
    const lists = suspects.slice(0, textsMax).map((suspect) => [suspect[0], meaningsOf(suspect)] as const)
    const readings = [0, 1, 2].slice(0, Math.max(...lists.map(([, { length }]) => length))).map((index) => {
      const pairs = lists.map(([text, meanings]) => [text, meanings[index] ?? meanings[0]!] as const)
      return { values: { [`${column}@${f}`]: Object.fromEntries(pairs) } }
    })
    const examples = formatExamples(lists.map(([text]) => text))
    const question = textFor('logFormat.question.resultMeaning', { f, column: quoted(column), examples })
    const needsRereading = lists.some(([, { length }]) => length < 3)
    return [{ kind: 'result' as const, question, readings, needsRereading, weakest: 1 }]
  })
}

/** Finds the results of updates that change what the update is: previous values, refusals of a lock, and echoes. */
export function updateResultAmbiguities(log: ParsedLog): Ambiguity[] {
  const { names, mapping, columnsOf, retained } = log
  const [column, sample] = [resultColumn(log), log.operations.slice(0, sampleSize)]
  const found = retained.flatMap((name): Ambiguity[] => {
    const filled = sample.filter((op) => cellOf(op, name) !== '')
    if (!arePreviousValues(log, sample, filled, (op) => cellOf(op, name))) return []
    const updates = [...new Set(filled.map(({ f }) => f))]
    const map = mapAll([name, ...columnsOf('output')], 'output')
    const renamed = updates.reduce<Mapping>((all, f) => withMapping(all, renaming(log, f, 'get-and-set')), {
      map,
    })
    const question = textFor('logFormat.question.previousValueColumn', {
      column: quoted(name),
      f: updates.join(', '),
    })
    return [
      {
        kind: 'result',
        question,
        readings: [{ map: { [name]: 'ignore' } }, renamed],
        needsRereading: false,
        weakest: 0,
      },
    ]
  })
  for (const [f, name] of names) {
    if (column === undefined || hasValueMap(mapping, column, f)) continue
    const answered = (name === 'acquire' ? log.operations : sample).filter(
      (op) =>
        op.f === f &&
        (op.output ?? '') !== '' &&
        typeof op.output !== 'object' &&
        (op.isImplied || columnsOf('output').length > 0),
    )
    const texts = [...new Set(answered.map(({ output }) => valueText(output)))]
    const scoped = (values: { [value: string]: string }): Mapping => ({
      values: { [`${column}@${f}`]: values },
    })
    const unused = scoped({ [otherValues]: 'ok' })
    const add = (examples: readonly string[], readings: Mapping[], needsRereading: boolean): void => {
      const values = { f, column: quoted(column), examples: formatExamples(examples) }
      found.push({
        kind: 'result',
        question: textFor('logFormat.question.resultMeaning', values),
        readings,
        needsRereading,
      })
    }
    const areFlags = texts.every((text) => parseFlag(text) !== null)
    const refusals = texts.filter((text) => parseFlag(text) === false)
    if (arePreviousValues(log, sample, answered, ({ output }) => output)) {
      // Small numbers may as well be revisions or counts of rows.
      const isCertain =
        texts.length > evidenceMin || answered.every(({ output }) => typeof output === 'string')
      const isCount = (name === 'delete' && areFlags) || (texts.length === 1 && answered.length > evidenceMin)
      if (isCertain || !isCount)
        add(texts, [...(isCertain ? [] : [unused]), renaming(log, f, 'get-and-set')], isCertain)
    } else if (name === 'acquire' && areFlags && refusals.length > 0)
      add(
        refusals,
        [scoped(mapAll(refusals, 'fail')), renaming(log, f, 'try-acquire')],
        refusals[0] !== 'false',
      )
    else if (
      /^(?:add|increment|decrement)$/.test(name) &&
      answered.length > 1 &&
      answered.every(({ input, output }) => output === (input ?? 1))
    )
      add(texts, [unused, ...(answered.length > evidenceMin ? [] : [renaming(log, f, 'add-and-get')])], true)
  }
  return found
}

/** Whether these are writes and deletes whose results are explained as reads of what other writes wrote. */
function arePreviousValues(
  { names }: ParsedLog,
  sample: readonly OperationDraft[],
  updates: readonly OperationDraft[],
  resultOf: (update: OperationDraft) => Json,
): boolean {
  const mayReplace = ({ f, input }: OperationDraft): boolean =>
    names.get(f) === 'write' ||
    (names.get(f) === 'delete' && input === null && ![...names.values()].includes('append'))
  if (updates.length === 0 || !updates.every(mayReplace)) return false
  const asReads = updates
    .filter((op) => valueText(resultOf(op)) !== valueText(op.input))
    .map((op) => ({ ...op, f: 'read', output: resultOf(op) }))
  const writes = sample.filter(({ f }) => names.get(f) !== 'read')
  return explain([...writes, ...asReads]).explained.length >= 0.75 * updates.length
}

/** Returns a mapping that renames the operation `f`, which may itself be a name that the current mapping assigned. */
function renaming({ mapping, columnsOf }: ParsedLog, f: string, to: string): Mapping {
  const column = columnsOf('f')[0]!
  const recorded = Object.entries(mapping.values?.[column] ?? {}).flatMap(([name, meaning]) =>
    meaning === f ? [name] : [],
  )
  return { values: { [column]: mapAll(recorded.length > 0 ? recorded : [f], to) } }
}

/** Returns the character classes of a value, such as `a9` for `v17`. */
function shapeOf(value: Json): string {
  if (typeof value !== 'string') return JSON.stringify(value)
  return value
    .replace(/(\p{Ll}+)|(\p{Lu}+)|\d+/gu, (_, lower, upper) => (lower ? 'a' : upper ? 'A' : '9'))
    .replace(/^[a9]+$/, 'a')
}
