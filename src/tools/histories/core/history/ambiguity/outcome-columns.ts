/**
 * Outcomes as clients log them. A value means success if it says so, or if reads that have it returned written values.
 * Any other value means that the outcome is unknown, and may mean more.
 */
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import { evidenceMin } from '../explanation.ts'
import { quoted } from '../history-problem.ts'
import { isAnnotation, isErrorName, nameWords } from '../mapping/field-names.ts'
import { otherValues, type Mapping, type ValueMap } from '../mapping/mapping.ts'
import {
  isFailure,
  isFailureWord,
  isHttpStatus,
  isNoReply,
  outcomeFromName,
  parseFlag,
} from '../mapping/outcome-names.ts'
import { standardName } from '../mapping/standard-names.ts'
import type { OperationDraft } from '../operations/operation-draft.ts'
import { cellOf, clientOf, determines, formatExamples, type Ambiguity, type ParsedLog } from './ambiguity.ts'

/** A column, or the results of one kind of update, with the operations that have each of its values. */
export interface Source {
  /** The name of its value map. */
  readonly subject: string
  readonly role: 'error' | 'outcome' | 'result' | 'unknown'
  readonly cells: ReadonlyMap<string, readonly OperationDraft[]>
}

/** A value of a source and its possible meanings, the assumed one first. */
export interface Code {
  readonly subject: string
  readonly text: string
  readonly meanings: readonly string[]
  readonly needsRereading: boolean
  /** The words of its source that name an outcome, which `*` must not take. */
  readonly words?: ValueMap
}

/** The maximum number of values that a column of codes has, and that an option lists individually. */
const codesMax = 6

/** The codes of a column. It has none if its first cells are many and all rare, like ids and measurements. */
export function columnCodes(log: ParsedLog, subject: string): Code[] {
  const isOutcomeField = log.columnsOf('outcome', 'type').includes(subject)
  const role = isOutcomeField ? 'outcome' : isErrorName(subject) ? 'error' : 'unknown'
  const cell = (op: OperationDraft): string => cellOf(op, subject)
  const sample = log.operations.slice(0, 1000)
  const groups = [...Map.groupBy(sample, cell)]
  const areRare = groups.every(([text, { length }]) => text !== '' && length < sample.length / 4)
  if (role === 'unknown' && groups.length > 4 * codesMax && areRare) return []
  const holders = log.operations.filter(({ rest }) => role !== 'outcome' || rest?.[subject] !== undefined)
  const all = log.columns.flatMap((it) => (it.name === subject ? Object.entries(it.words ?? {}) : []))
  const cells = Map.groupBy(holders, cell)
  const words = Object.fromEntries(all.filter(([word]) => !cells.has(word)))
  return codesOf(log, { subject, role, cells }).map((code) => ({ ...code, words }))
}

/**
 * The values of an unused column that reports outcomes in plain words or HTTP codes, all of them successes; else null.
 * Ignoring such a column would hide the failures of a later log.
 */
export function statedSuccesses(log: ParsedLog, subject: string): string[] | null {
  const texts = new Set<string>()
  for (const op of log.operations) if (texts.add(cellOf(op, subject)).size > codesMax) return null
  const cells = new Map([...texts].map((text) => [text, log.operations.slice(0, 1)]))
  const stated = statedSuccess({ subject, role: isErrorName(subject) ? 'error' : 'unknown', cells })
  const isCount = texts.has('0') && !isErrorName(subject)
  return !isCount && [...texts].every((text) => stated(text) === true) ? [...texts] : null
}

export function codesOf(log: ParsedLog, source: Source): Code[] {
  const { subject, role, cells } = source
  const [stated, texts] = [statedSuccess(source), [...cells.keys()]]
  // Go and C log the zero value for a read that failed.
  const hasResult = (op: OperationDraft) => op.output && log.isExplained(op, /^(?:read|dequeue|pop)$/)
  const proven = texts.filter((text) => cells.get(text)!.some(hasResult))
  const isOutcomes =
    role === 'outcome' ||
    texts.some((text) => stated(text) === false || (role === 'unknown' && outcomeFromName(text) === 'ok'))
  if (!isOutcomes && !mayBeCodes(log, source, proven)) return []
  const isShown = (text: string): boolean => stated(text) ?? proven.includes(text)
  const isSuccess = (text: string): boolean =>
    isShown(text) || (text === '' && stated(text) === null && !texts.some(isShown))
  const kinds = new Set(texts.filter(isSuccess).flatMap((text) => cells.get(text)!.map(({ f }) => f)))
  const totals = Map.groupBy(
    log.operations.filter((op) => op.outcome === 'ok'),
    ({ f }) => f,
  )
  // Operations that say `ok` retain no cell.
  for (const [f, all] of totals)
    if (role === 'outcome' && all.some((op) => op.rest?.[subject] === undefined)) kinds.add(f)
  // A kind of operation may have its own word for success, such as `created`: the one that most of them have.
  const isCommonest = ([f, { length }]: [string, unknown[]]): boolean =>
    !kinds.has(f) && length > 0.75 * (totals.get(f)?.length ?? Infinity) && (length > 1 || cells.size === 1)
  const isAbsence = (op: OperationDraft) => cells.has(cellOf(op, subject)) && isSuccess(cellOf(op, subject))
  return [...cells].map(([text, holders]): Code => {
    const open = holders.filter(({ outcome }) => outcome === 'ok' || (outcome === 'fail' && !log.isStandard))
    const byKind = [...Map.groupBy(open.length > 0 ? open : holders, ({ f }) => f)]
    const isOk = isSuccess(text) || (stated(text) === null && byKind.every(isCommonest))
    // The meaning of a value that decides nothing must not override that of the value which does.
    const settled = isOk ? 'ok' : holders.some(({ outcome }) => outcome === 'info') ? 'info' : 'fail'
    if (isOk || open.length === 0) return { subject, text, meanings: [settled], needsRereading: false }
    const all = meaningsOf(log, text, open, isOutcomes ? stated(text) === false : null)
    const meanings = all.filter((to) => to !== 'absent' || !log.absences.some(isAbsence))
    return { subject, text, meanings, needsRereading: open.some(({ outcome }) => outcome !== meanings[0]) }
  })
}

/** Returns the test whether a value says that its operation succeeded, which gives null if it does not say. */
function statedSuccess({ subject, role, cells }: Source): (text: string) => boolean | null {
  const texts = [...cells.keys()].filter(Boolean)
  const isHttp = texts.every(isHttpStatus) && (role === 'outcome' || /\b20[014]/.test(texts.join()))
  const isNumeric = texts.every((text) => !Number.isNaN(Number(text)))
  const isFlag = texts.every((text) => parseFlag(text) !== null)
  const isNamedSuccess = nameWords(subject).some((word) => outcomeFromName(word) === 'ok')
  return (text) => {
    if (outcomeFromName(text) === 'ok' || (role === 'result' && /^(?:|true)$/.test(text))) return true
    if (role === 'error') return parseFlag(text) === false || /^(?:|null|nil|<nil>|none|-)$/i.test(text)
    if (isFlag && (isNamedSuccess || (role === 'outcome' && !isNumeric))) return parseFlag(text) === true
    if (text === '') return role === 'outcome' ? false : null
    if (isHttp) return text.startsWith('2')
    // An update that took a lock or swapped a value reports true.
    const isGranted = ({ f }: OperationDraft): boolean => /^(?:acquire|release|cas)$/.test(standardName(f))
    if (isFlag && parseFlag(text) && cells.get(text)!.every(isGranted)) return true
    // `INFO` is also a logger's level.
    if (role === 'unknown' && /^info$/i.test(text) && !cells.has('ok')) return true
    if (isNumeric && !isFlag)
      return Number(text) === 0 || (role === 'outcome' && cells.has('0') ? false : null)
    return isFailure(text) ? false : null
  }
}

/**
 * Codes are few and repeat, and numeric ones have 0 or nothing for success. Words are labels if each client has its own,
 * or if the log reports its failures elsewhere.
 */
function mayBeCodes(
  { operations, columnsOf }: ParsedLog,
  { subject, role, cells }: Source,
  proven: string[],
): boolean {
  if (proven.length > 1 || Number(proven[0]) > 1) return false
  const [texts, holders] = [[...cells.keys()], [...cells.values()].flat()]
  if (texts.length > codesMax && [...cells.values()].every(({ length }) => length <= holders.length / 2))
    return false
  if (texts.every((text) => !Number.isNaN(Number(text))))
    return !texts.join().includes('.') && texts.some((text) => Number(text) <= 0)
  const isOfClient =
    operations.length >= evidenceMin * new Set(operations.map(clientOf)).size &&
    determines(operations, clientOf, (op) => cellOf(op, subject))
  const areWords = texts.every((text) => text !== '' && parseFlag(text) === null)
  // A column that was guessed for the process goes with the client by construction, whatever its name.
  const isLabel =
    (!columnsOf('process').includes(subject) && (isOfClient || isAnnotation(subject))) ||
    (areWords && operations.some((op) => op.outcome !== 'ok'))
  return role === 'result' || (texts.length < holders.length && !isLabel)
}

/** `hasFailed`: whether a value of a source of outcomes says that it is a failure; null in any other source. */
function meaningsOf(log: ParsedLog, text: string, holders: OperationDraft[], hasFailed: boolean | null) {
  const kinds = [...new Set(holders.map(({ f }) => log.names.get(f)!))]
  const isStated = outcomeFromName(text) === 'fail' || (hasFailed && parseFlag(text) === false)
  // A write that nobody read makes no difference as `fail`, and an error whose writes are often read does not mean it.
  const readCount = holders.filter((op) => log.isExplained(op, /^write$/)).length
  const mayDiffer = readCount > 0 || log.has(/^cas$/) || kinds.some((name) => !/^(?:read|write)$/.test(name))
  const fail = mayDiffer && readCount < evidenceMin ? ['fail'] : []
  if (hasFailed === null) return ['ok', 'info', ...fail]
  if (text === '' || isNoReply(text)) return ['info']
  const mayBeAbsent = isHttpStatus(text) ? text === '404' : !isFailureWord(text)
  if (mayBeAbsent && kinds.includes('read') && kinds.every((name) => /^(?:read|delete|cas)$/.test(name)))
    return ['info', 'absent']
  // A value that updates share with reads without a result is no success.
  if (!hasFailed && !kinds.includes('read')) return ['info', 'ok', ...fail]
  // The documented field means what it says, and so does a client that also logs unknown outcomes.
  const isDocumented = log.columnsOf('outcome').includes('outcome')
  const isDefinite = text === 'fail' && (isDocumented || log.operations.some((op) => op.outcome === 'info'))
  if (isStated && (isDefinite || !mayDiffer)) return ['fail']
  if (isStated && readCount > 0) return ['info', 'fail']
  return isStated || kinds.includes('cas') ? ['fail', 'info'] : ['info', ...fail]
}

/** Offers each meaning for all codes together and, if there are few, for one at a time. */
export function codeAmbiguity(codes: readonly Code[]): Ambiguity[] {
  const doubtful = codes.filter(({ meanings }) => meanings.length > 1)
  const needsRereading = codes.some((code) => code.needsRereading)
  if (doubtful.length === 0 && !needsRereading) return []
  const sources = [...Map.groupBy(codes, ({ subject }) => subject)]
  const mappingOf = (wanted: string, only?: Code): Mapping => {
    const choose = (code: Code): string =>
      code.meanings.find((to) => ((only ?? code) === code ? wanted : 'info').includes(to)) ??
      code.meanings[0]!
    return { values: Object.fromEntries(sources.map(([subject, own]) => [subject, valueMap(own, choose)])) }
  }
  const all = [
    ...['', 'info', 'fail absent null', 'fail', 'absent', 'ok'].map((wanted) => mappingOf(wanted)),
    ...(doubtful.length > 3 ? [] : doubtful).flatMap((code) =>
      code.meanings.map((to) => mappingOf(to, code)),
    ),
  ]
  const keys = all.map((mapping) => JSON.stringify(mapping))
  const readings = all.filter((_, index) => keys.indexOf(keys[index]!) === index).slice(0, 8)
  const { subject } = doubtful[0] ?? codes[0]!
  const examples = formatExamples(doubtful.filter((code) => code.subject === subject).map(({ text }) => text))
  const [, column = subject, f] = /^(.+)@(.+)$/.exec(subject) ?? []
  const values = { column: quoted(column), f: f ?? '', examples }
  const question = textFor(`logFormat.question.${f ? 'resultMeaning' : 'outcomeColumn'}`, values)
  return [{ question, readings, needsRereading, weakest: Number(keys[0] !== keys[1]) }]
}

/** If the codes of a source are many and include its successes, `*` stands for the most common meaning. */
function valueMap(codes: readonly Code[], choose: (code: Code) => string): ValueMap {
  const pairs = codes.map((code) => [code.text, choose(code)] as const)
  const listed = pairs.filter(([text, to]) => text !== '' || to !== 'ok')
  const isShort = listed.length <= codesMax && listed.every(([text]) => text.length <= 40)
  if (isShort || (codes[0]!.subject.includes('@') && !pairs.some(([, to]) => to === 'ok')))
    return Object.fromEntries(listed)
  const [commonest] = [...Map.groupBy(listed, ([, to]) => to)].sort((a, b) => b[1].length - a[1].length)[0]!
  const others = listed.filter(([text, to]) => to !== commonest || text === '')
  return { ...codes[0]!.words, ...Object.fromEntries(others), [otherValues]: commonest }
}
