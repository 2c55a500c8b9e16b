/** Tries other readings of the results: another column, another type, placeholders, and the results of updates. */
import type { Json } from '../../../../../core/base/json.ts'
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import { counterevidence, evidenceMin, explain, sampleSize } from '../explanation.ts'
import { quoted } from '../history-problem.ts'
import { mappedTarget } from '../mapping/field-names.ts'
import { otherValues, type Mapping } from '../mapping/mapping.ts'
import { isFailure, isFailureWord, isNoReply, parseFlag } from '../mapping/outcome-names.ts'
import { valueText } from '../../../../../core/history/value-text.ts'
import type { OperationDraft } from '../operations/operation-draft.ts'
import { cellOf, formatExamples, hasValueMap, mapAll, type Ambiguity, type ParsedLog } from './ambiguity.ts'
import { codeAmbiguity, codesOf, type Code } from './outcome-columns.ts'

type Result = (operation: OperationDraft) => Json

/** If the results do not explain the reads, returns the column or the type that does. */
export function resultColumnAmbiguity(log: ParsedLog, column: string): Ambiguity[] {
  const { mapping, columnsOf, unused } = log
  const [sample, outputs] = [log.operations.slice(0, sampleSize), columnsOf('output')]
  const current = explain(sample)
  const question = textFor('logFormat.question.columnMeaning', { column: quoted(column) })
  const retyped = current.explained.filter(
    ({ operation: { output }, write: { input } }) =>
      typeof output !== typeof input && valueText(output) === valueText(input),
  )
  if (retyped.length > current.explained.length / 2 && (mapping.numbers ?? 'auto') === 'auto')
    return [{ question, readings: [{ numbers: 'unquoted' }], needsRereading: true }]
  const isMapped = mappedTarget(column, mapping.map ?? {}) !== undefined && outputs.length > 0
  if (isMapped || log.isDeclared || (current.explained.length > 0 && counterevidence(current).length === 0))
    return []
  // A former result that writes have too, and that has few values, is a status.
  const ofWrites = new Set(sample.flatMap(({ f, output }) => (log.names.get(f) === 'write' ? [output] : [])))
  const isStatus = !ofWrites.has(null) && ofWrites.size <= 6 && columnsOf('outcome').length === 0
  const former = mapAll(outputs, isStatus ? 'outcome' : 'ignore')
  const explains = (result: Result): boolean => {
    const explanation = explain(sample, { result })
    return explanation.weight > 2 * current.weight && counterevidence(explanation).length === 0
  }
  const others = unused.filter((name) =>
    explains((op) => (isFailure(cellOf(op, name)) ? null : cellOf(op, name) || null)),
  )
  const maps = others.map((name) => ({ ...former, [name]: 'output' }))
  if (outputs.length > 0 && explains(({ input }) => input)) maps.unshift(former)
  // Reads that all return nothing are also what a store that loses everything logs.
  const isRefuted = outputs.length === 0 || current.unwritten.length > 0
  const readings = [...(isRefuted ? [] : [mapAll(outputs, 'output')]), ...maps].map((map) => ({ map }))
  return maps.length === 0 ? [] : [{ question, readings, needsRereading: isRefuted }]
}

/** Finds the results of reads that nobody wrote and that are unlike the written values: placeholders and errors. */
export function placeholderAmbiguity(log: ParsedLog, column: string): Ambiguity[] {
  const [{ operations, names, mapping, isStandard }, hasResult] = [log, resultTest(log)]
  const isOpen = (op: OperationDraft): boolean =>
    (typeof op.output === 'string' || (!isStandard && Number(op.output) <= 0)) &&
    (isStandard ? hasResult(op) : typeof op.output !== 'object') &&
    /^(?:read|dequeue|pop)$/.test(names.get(op.f)!)
  if (!operations.some(isOpen)) return []
  const inputs = new Set(operations.flatMap(({ f, input }) => (names.get(f) === 'read' ? [] : input)))
  const reads = operations.filter(
    (op) => !inputs.has(op.output) && isOpen(op) && !hasValueMap(mapping, column, op.f),
  )
  if (reads.length === 0) return []
  const { explained, unwritten } = log.explanation()
  const writes = new Map(unwritten.map(({ operation, write }) => [operation, write]))
  const shapes = new Set([...inputs].slice(0, sampleSize).map(shapeOf))
  const meaningsOf = (text: string, same: readonly OperationDraft[]): string[] => {
    if (log.isDeclared) return text === '' && !log.has(/^append$/) ? ['null'] : []
    const { key, output } = same[0]!
    // An error that updates have too does not mean that the key is absent.
    const isError = Object.values(mapping.values ?? {}).some((to) => /^(?:info|fail)$/.test(to[text] ?? ''))
    if (isError || isFailureWord(text) || (isFailure(text) && isNoReply(text))) return ['info']
    if (isFailure(text)) return log.absences.length > 0 ? ['info'] : ['null', 'info']
    if (log.has(/^append$/) || (shapes.has(shapeOf(output)) && same.every((op) => op.key === key))) return []
    const mayBeEmptied = log.has(/^(?:delete|dequeue|pop)$/) && same.length >= evidenceMin
    const isEmpty = !isStandard && (mayBeEmptied || same.some((op) => writes.get(op) === null))
    return text === '' ? ['null'] : isEmpty ? ['null', 'info'] : [JSON.stringify(output), 'info', 'null']
  }
  const groups = Map.groupBy(reads, (op) => (writes.has(op) ? `${op.f} ${valueText(op.output)}` : ''))
  const codes = [...groups].slice(0, 200).flatMap(([label, same]): Code[] => {
    const [subject, text] = [`${column}@${same[0]!.f}`, valueText(same[0]!.output)]
    const meanings = label === '' ? [] : meaningsOf(text, same)
    return meanings.length === 0 ? [] : [{ subject, text, meanings, needsRereading: meanings.length < 3 }]
  })
  // If nothing is explained, many different values are no placeholders, and the mapping may have confirmed them.
  const isGarbage = codes.length > evidenceMin || mappedTarget(column, mapping.map ?? {}) !== undefined
  return explained.length === 0 && isGarbage ? [] : codeAmbiguity(codes)
}

/** Where a completion has its result under `value`, Jepsen's own logs repeat the argument or state the outcome. */
function resultTest({ columnsOf }: ParsedLog): (operation: OperationDraft) => boolean {
  const hasOutputs = columnsOf('output').length > 0
  return ({ output, isImplied }) => typeof output !== 'object' && (isImplied || hasOutputs)
}

/** Finds the results that change what the update `f` is, and else its codes. */
export function updateResults(log: ParsedLog, column: string, f: string): Ambiguity | Code[] {
  const [name, subject] = [log.names.get(f)!, `${column}@${f}`]
  const isCounter = /^(?:add|increment|decrement)$/.test(name)
  const isUpdate = isCounter || /^(?:write|append|delete|cas|enqueue|push|acquire|release|commit)$/.test(name)
  if (!isUpdate || hasValueMap(log.mapping, column, f)) return []
  const hasResult = resultTest(log)
  const answered = log.operations.filter((op) => op.f === f && op.output !== '' && hasResult(op))
  if (answered.every(({ output }) => output === true)) return []
  const texts = [...new Set(answered.map(({ output }) => valueText(output)))]
  const ask = (needsRereading: boolean, ...readings: Mapping[]): Ambiguity => {
    const values = { f, column: quoted(column), examples: formatExamples(texts) }
    return { question: textFor('logFormat.question.resultMeaning', values), readings, needsRereading }
  }
  const areFlags =
    /^(?:cas|acquire|delete|add)$/.test(name) && texts.every((text) => parseFlag(text) !== null)
  const refusals = name === 'acquire' && areFlags ? texts.filter((text) => !parseFlag(text)) : []
  const refused = { values: { [subject]: mapAll(refusals, 'fail') } }
  const unused = { values: { [subject]: { [otherValues]: 'ok' } } }
  const isLong = answered.length > evidenceMin
  if (refusals.length > 0) return ask(refusals[0] !== 'false', refused, renaming(log, [f], 'try-acquire'))
  if (isCounter && answered.length > 1 && answered.every(({ input, output }) => output === (input ?? 1)))
    return ask(true, unused, ...(isLong ? [] : [renaming(log, [f], 'add-and-get')]))
  if (!areFlags && !(isLong && texts.length === 1) && arePreviousValues(log, answered, (op) => op.output)) {
    // Small numbers may as well be revisions or counts of rows.
    const isCertain = texts.length > evidenceMin || answered.every(({ output }) => typeof output === 'string')
    return ask(isCertain, ...(isCertain ? [] : [unused]), renaming(log, [f], 'get-and-set'))
  }
  if (log.isDeclared) return []
  // The models interpret flags and counts themselves.
  const isCode = ({ input, output }: OperationDraft): boolean =>
    input !== output &&
    !(isCounter && typeof output === 'number') &&
    !(/^(?:cas|acquire|delete|add)$/.test(name) && parseFlag(valueText(output)) !== null)
  const updates = log.operations.filter((op) => op.f === f && op.outcome === 'ok' && isCode(op))
  const cells = Map.groupBy(updates, (op) => (hasResult(op) ? valueText(op.output) : ''))
  return codesOf(log, { subject, role: 'result', cells })
}

/** Whether these are writes and deletes whose results are explained as reads of what other writes wrote. */
export function arePreviousValues(log: ParsedLog, updates: OperationDraft[], resultOf: Result): boolean {
  const mayReplace = ({ f, input }: OperationDraft): boolean =>
    log.names.get(f) === 'write' || (log.names.get(f) === 'delete' && input === null && !log.has(/^append$/))
  if (updates.length === 0 || !updates.every(mayReplace)) return false
  const others = updates.filter((op) => valueText(resultOf(op)) !== valueText(op.input))
  const reads = others.map((op) => ({ ...op, f: 'read', output: resultOf(op) }))
  const writes = log.operations.filter(({ f }) => log.names.get(f) !== 'read')
  return explain([...writes, ...reads]).explained.length >= 0.75 * updates.length
}

/** Returns a mapping that renames operations, which may have names that the current mapping assigned. */
export function renaming({ mapping, columnsOf }: ParsedLog, names: readonly string[], to: string): Mapping {
  const column = columnsOf('f')[0]!
  const renamed = Object.entries(mapping.values?.[column] ?? {}).filter(([, f]) => names.includes(f))
  return { values: { [column]: mapAll(renamed.length > 0 ? renamed.map(([name]) => name) : names, to) } }
}

/** Returns the character classes of a value, such as `a9` for `v17`. */
function shapeOf(value: Json): string {
  if (typeof value !== 'string') return JSON.stringify(value)
  return value
    .replace(/(\p{Ll}+)|(\p{Lu}+)|\d+/gu, (_, lower, upper) => (lower ? 'a' : upper ? 'A' : '9'))
    .replace(/^[a9]+$/, 'a')
}
