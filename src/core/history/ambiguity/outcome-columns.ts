/**
 * Outcomes as clients log them. A value means success if it says so, or if the reads that have it returned written
 * values. Any other value means that the outcome is unknown, and may mean more.
 */
import { groupBy } from '../../base/group-by.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { evidenceMin } from '../explanation.ts'
import { isAnnotation, isErrorName, nameWords } from '../field-names.ts'
import { quoted } from '../history-problem.ts'
import { otherValues, withMapping, type Mapping } from '../mapping.ts'
import type { OperationDraft } from '../operation-draft.ts'
import { isFailureWord, isHttpStatus, isNoReply, outcomeFromName, parseFlag } from '../outcome-names.ts'
import { standardName } from '../standard-names.ts'
import { valueText } from '../value-translation.ts'
import {
  cellOf,
  determines,
  formatExamples,
  hasValueMap,
  type Ambiguity,
  type ParsedLog,
} from './ambiguity.ts'

type Meaning = 'ok' | 'fail' | 'info' | 'absent'
type Sign = 'success' | 'failure' | 'unclear'

/** A column, or the results of one kind of update. */
interface Source {
  readonly column: string
  /** The name of its value map. */
  readonly subject: string
  readonly role: 'error' | 'outcome' | 'result' | 'unknown'
  readonly cells: ReadonlyMap<string, readonly OperationDraft[]>
}

/** A value of a source and its possible meanings, the assumed one first. */
interface Code {
  readonly source: Source
  readonly text: string
  readonly sign: Sign
  readonly meanings: readonly Meaning[]
  readonly needsRereading: boolean
}

/** The maximum number of values that an option lists individually, and that a column of codes has. */
const listedMax = 6
const readingsMax = 8
const updateNames =
  /^(?:write|append|delete|cas|enqueue|push|acquire|release|commit|add|increment|decrement)$/

/** All sources that report failures form one question, because a status and its error describe the same operation. */
export function outcomeAmbiguities(log: ParsedLog): Ambiguity[] {
  /** The operations whose failure an earlier source describes. */
  const described = new Set<OperationDraft>()
  const failing: Code[] = []
  const unclear: Code[][] = []
  for (const source of sourcesOf(log)) {
    // The columns of unknown names are easier to classify once the known failures are set apart.
    if (source.role === 'unknown' && failing.some(({ needsRereading }) => needsRereading)) break
    const codes = codesOf(log, source, described)
    if (source.role !== 'outcome' && !codes.some(({ sign }) => sign === 'failure')) unclear.push(codes)
    else
      for (const code of codes) {
        failing.push(code)
        if (code.sign === 'failure') for (const op of source.cells.get(code.text)!) described.add(op)
      }
  }
  return [failing, ...unclear].flatMap((codes) => ambiguityOf(codes) ?? [])
}

function sourcesOf({ operations, names, mapping, columnsOf, retained }: ParsedLog): Source[] {
  const outcomeColumns = [...columnsOf('outcome'), ...columnsOf('type')]
  const sources = retained.flatMap((column): Source[] => {
    const role = outcomeColumns.includes(column) ? 'outcome' : isErrorName(column) ? 'error' : 'unknown'
    const cell = (op: OperationDraft): string => cellOf(op, column)
    if (role === 'unknown' && isMeasurement(operations, cell)) return []
    const holders =
      role === 'outcome' ? operations.filter(({ rest }) => rest?.[column] !== undefined) : operations
    const cells = groupBy(holders, cell)
    const isOfProcess =
      role === 'unknown' &&
      operations.length >= evidenceMin * new Set(operations.map((op) => op.process)).size &&
      determines(operations, (op) => op.process, cell)
    return isOfProcess ? [] : [{ column, subject: column, role, cells }]
  })
  const [column = columnsOf('value')[0]] = columnsOf('output')
  // Where a completion has its result under `value`, Jepsen's own logs state the outcome beside it.
  const hasResult = ({ output, isImplied }: OperationDraft): boolean =>
    output !== null && typeof output !== 'object' && (isImplied || columnsOf('output').length > 0)
  for (const [f, name] of names) {
    if (column === undefined || !updateNames.test(name) || hasValueMap(mapping, column, f)) continue
    if (!operations.some((op) => op.f === f && op.output !== null && op.output !== true && hasResult(op)))
      continue
    const updates = operations.filter((op) => op.f === f && op.outcome === 'ok' && op.output !== op.input)
    const cells = groupBy(updates, (op) => (hasResult(op) ? valueText(op.output) : ''))
    // The models interpret these results themselves.
    for (const text of cells.keys())
      if (/^(?:cas|acquire|delete|add)$/.test(name) && parseFlag(text) !== null) cells.delete(text)
      else if (/^(?:add|increment|decrement)$/.test(name) && !Number.isNaN(Number(text))) cells.delete(text)
    sources.push({ column, subject: `${column}@${f}`, role: 'result', cells })
  }
  const order = ['error', 'result', 'outcome', 'unknown']
  return sources.sort((a, b) => order.indexOf(a.role) - order.indexOf(b.role))
}

/** Whether the first operations have many values, none of which is usual. */
function isMeasurement(operations: readonly OperationDraft[], cell: (op: OperationDraft) => string): boolean {
  const sample = operations.slice(0, 1000)
  const groups = [...groupBy(sample, cell)]
  return (
    groups.length > 4 * listedMax &&
    groups.every(([text, { length }]) => text !== '' && length < sample.length / 4)
  )
}

function codesOf(log: ParsedLog, source: Source, described: ReadonlySet<OperationDraft>): Code[] {
  const { names, isStandard, explanation } = log
  const signs = signsOf(log, source)
  const isOpen = (op: OperationDraft): boolean =>
    !described.has(op) &&
    (op.outcome === 'ok' || (op.outcome === 'fail' && !isStandard && isRetainedFailure(log, op)))
  const hasCas = [...names.values()].includes('cas')
  let readValues: Set<string> | undefined
  const valueOf = (op: OperationDraft): string => JSON.stringify([op.key, op.input])
  const wasRead = (op: OperationDraft): boolean =>
    (readValues ??= new Set(explanation().explained.map(({ write }) => valueOf(write)))).has(valueOf(op))
  return [...source.cells].map(([text, holders]): Code => {
    const sign = signs.get(text)!
    if (sign === 'success') return { source, text, sign, meanings: ['ok'], needsRereading: false }
    const open = holders.filter(isOpen)
    // The meaning of a value that decides nothing must not override that of the value which does.
    const neutral = isNoReply(text) || holders.some(({ outcome }) => outcome === 'info') ? 'info' : 'fail'
    if (open.length === 0)
      return { source, text, sign: 'success', meanings: [neutral], needsRereading: false }
    const kinds = new Set(open.map(({ f }) => names.get(f)!))
    const readCount = open.filter((op) => names.get(op.f) === 'write' && wasRead(op)).length
    // A write that nobody read makes no difference as `fail`.
    const mayDiffer =
      readCount > 0 || [...kinds].some((name) => name !== 'read' && (name !== 'write' || hasCas))
    const mayBeAbsent =
      kinds.has('read') &&
      [...kinds].every((name) => /^(?:read|delete|cas)$/.test(name)) &&
      (isHttpStatus(text) ? text === '404' : !isFailureWord(text))
    const isStated = outcomeFromName(text) === 'fail' || parseFlag(text) === false || kinds.has('cas')
    // A client that also logs unknown outcomes tells them from failures.
    const isDefinite = text === 'fail' && log.operations.some((op) => op.outcome === 'info')
    const fail: Meaning[] = mayDiffer && (sign === 'failure' || readCount < evidenceMin) ? ['fail'] : []
    const meanings = ((): Meaning[] => {
      if (text === '' && isSuccessName(source.column)) return ['info']
      if (sign === 'unclear' && source.role !== 'outcome') return ['ok', 'info', ...fail]
      if (isNoReply(text) || text === '') return ['info']
      if (mayBeAbsent) return ['info', 'absent']
      if (sign === 'unclear') return ['info', 'ok', ...fail]
      return isStated ? (isDefinite || !mayDiffer ? ['fail'] : ['fail', 'info']) : ['info', ...fail]
    })()
    return {
      source,
      text,
      sign,
      meanings,
      needsRereading: open.some(({ outcome }) => outcome !== meanings[0]),
    }
  })
}

/** Whether an operation failed by a word that no mapping defines. */
function isRetainedFailure({ columnsOf, retained }: ParsedLog, { rest }: OperationDraft): boolean {
  const isRetained = (column: string): boolean => retained.includes(column) && rest?.[column] !== undefined
  return columnsOf('outcome').some(isRetained) || columnsOf('type').some(isRetained)
}

function isSuccessName(column: string): boolean {
  return nameWords(column).some((word) => outcomeFromName(word) === 'ok')
}

function signsOf(log: ParsedLog, { column, role, cells }: Source): Map<string, Sign> {
  const { operations, names, explanation } = log
  const texts = [...cells.keys()].filter((text) => text !== '')
  const isNumeric = texts.every((text) => /^-?[\d.]+$/.test(text))
  const isHttp =
    texts.every(isHttpStatus) && (role === 'outcome' || texts.some((text) => /^20[014]$/.test(text)))
  const areFlags = texts.every((text) => parseFlag(text) !== null)
  const isSuccessFlag = areFlags && (isSuccessName(column) || (role === 'outcome' && !isNumeric))
  const total = [...cells.values()].reduce((sum, { length }) => sum + length, 0)
  // Codes repeat, unlike ids and measurements, and numeric ones have 0 or nothing for success.
  const areCodes =
    role === 'error' ||
    role === 'outcome' ||
    ((texts.length <= listedMax || [...cells.values()].some(({ length }) => length > total / 2)) &&
      (isNumeric
        ? !texts.some((text) => text.includes('.')) &&
          (cells.has('') || texts.some((text) => Number(text) === 0))
        : role === 'result' || cells.has('') || cells.size < total))
  const isCode = (text: string): boolean => !isAnnotation(column) || role === 'error' || isFailureWord(text)
  let explained: Set<OperationDraft> | undefined
  // Go and C log the zero value for a read that failed.
  const hasResult = (op: OperationDraft): boolean =>
    Boolean(op.output) &&
    (explanation().explained.length === 0
      ? role !== 'error' && explanation().unwritten.length === 0
      : (explained ??= new Set(explanation().explained.map(({ operation }) => operation))).has(op))
  const signOf = (text: string, holders: readonly OperationDraft[]): Sign => {
    if (outcomeFromName(text) === 'ok' || holders.every(({ f }) => names.get(f) === standardName(text)))
      return 'success'
    if (isHttp && text !== '') return text.startsWith('2') ? 'success' : 'failure'
    if (role === 'error' && (parseFlag(text) === false || /^(?:|null|nil|<nil>|none|-)$/i.test(text)))
      return 'success'
    if (isSuccessFlag && text !== '') return parseFlag(text) ? 'success' : 'failure'
    const isLevel =
      role === 'unknown' && /^info$/i.test(text) && !texts.some((item) => outcomeFromName(item) === 'ok')
    if (isLevel || (role === 'result' && /^(?:|true)$/.test(text))) return 'success'
    const reads = holders.filter((op) => op.outputKnown && names.get(op.f) === 'read')
    const results = reads.filter(({ output }) => output !== null)
    const hasResults = results.length > 0 && (role !== 'error' || 2 * results.length >= reads.length)
    if (
      hasResults &&
      !isFailureWord(text) &&
      results.filter(hasResult).length >=
        Math.min(results.length / 2, role === 'error' ? Infinity : evidenceMin)
    )
      return role === 'error' ? 'unclear' : 'success'
    const isWord = !isNumeric && (isFailureWord(text) || isNoReply(text) || isErrorName(text))
    if (role === 'error' || isWord) return role === 'unknown' && isAnnotation(column) ? 'unclear' : 'failure'
    if (text === '')
      return role === 'outcome' || isSuccessFlag ? 'unclear' : texts.some(isNoReply) ? 'success' : 'unclear'
    if (isNumeric && !areFlags && Number(text) === 0) return 'success'
    if (parseFlag(text) === true && holders.every(({ f }) => /^(?:acquire|release|cas)$/.test(names.get(f)!)))
      return 'success'
    return isCode(text) && (areCodes || (role === 'result' && text.startsWith('-'))) ? 'unclear' : 'success'
  }
  const signs = new Map([...cells].map(([text, holders]) => [text, signOf(text, holders)]))
  const having = (sign: Sign): string[] =>
    [...signs].flatMap(([text, other]) => (other === sign ? [text] : []))
  if (having('unclear').length === 0) return signs
  // A kind of operation may have its own word for success, such as `created`: the one that most of them have.
  const byName = (some: readonly OperationDraft[]) =>
    groupBy(
      some.filter(({ outcome }) => outcome === 'ok'),
      ({ f }) => f,
    )
  const totals = byName(operations)
  const withSuccess = new Set(having('success').flatMap((text) => [...byName(cells.get(text)!).keys()]))
  for (const text of having('unclear')) {
    const counts = [...byName(cells.get(text)!)].map(([f, { length }]) => ({
      f,
      length,
      all: totals.get(f)!.length,
    }))
    const isCommon =
      counts.every(({ f, length, all }) => !withSuccess.has(f) && length > 0.75 * all) ||
      counts.some(({ length, all }) => length === all && all >= 4 * evidenceMin)
    const isEvident = cells.get(text)!.length >= (role === 'result' ? evidenceMin : 2) || cells.size === 1
    if (isCommon && isEvident && !isFailureWord(text)) signs.set(text, 'success')
  }
  if (role !== 'unknown' || isAnnotation(column)) return signs
  // A column of an unknown name holds errors if it names one, and labels if successful reads have several
  // or the log has its outcomes elsewhere.
  const hasFailure = having('failure').length > 0
  const hasOutcomes =
    log.columnsOf('outcome').length > 0 || operations.some(({ outcome }) => outcome !== 'ok')
  const successCount = texts.filter((text) =>
    cells.get(text)!.some((op) => op.f !== 'txn' && hasResult(op)),
  ).length
  const isLabel = !isNumeric && (successCount > 1 || (hasOutcomes && !areFlags && !cells.has('')))
  for (const text of having('unclear'))
    if (text === '' ? !isSuccessFlag && having('success').length === 0 : isLabel && !hasFailure)
      signs.set(text, 'success')
    else if (hasFailure && text !== '') signs.set(text, 'failure')
  return signs
}

function ambiguityOf(codes: readonly Code[]): Ambiguity | null {
  const doubtful = codes.filter(({ meanings }) => meanings.length > 1)
  const needsRereading = codes.some((code) => code.needsRereading)
  if (doubtful.length === 0 && !needsRereading) return null
  type Choice = (code: Code) => Meaning
  const preferring =
    (meaning: Meaning, only?: Code): Choice =>
    (code) =>
      (only ?? code) === code && code.meanings.includes(meaning)
        ? meaning
        : only === undefined
          ? code.meanings[0]!
          : weakest(code)
  const weakest: Choice = ({ meanings }) => (meanings.includes('info') ? 'info' : meanings[0]!)
  const choices: Choice[] = [
    ({ meanings }) => meanings[0]!,
    weakest,
    ({ meanings }) => meanings.find((meaning) => meaning === 'fail' || meaning === 'absent') ?? meanings[0]!,
    ...(['fail', 'absent', 'ok'] as const).map((meaning) => preferring(meaning)),
    ...doubtful
      .slice(0, doubtful.length > 3 ? 0 : 3)
      .flatMap((code) => code.meanings.map((meaning) => preferring(meaning, code))),
  ]
  const sources = [...groupBy(codes, ({ source }) => source).values()]
  const mappingOf = (choose: Choice): Mapping =>
    sources.reduce<Mapping>((all, group) => withMapping(all, valueMapping(group, choose)), {})
  const distinct = new Map(choices.map(mappingOf).map((mapping) => [JSON.stringify(mapping), mapping]))
  const { source } = doubtful[0] ?? codes[0]!
  const examples = formatExamples(doubtful.filter((code) => code.source === source).map(({ text }) => text))
  return {
    kind: source.role === 'result' ? 'result' : 'outcome',
    question: textFor('logFormat.question.outcomeColumn', {
      column: quoted(source.column),
      failures: examples,
    }),
    readings: [...distinct.values()].slice(0, readingsMax),
    needsRereading,
    weakest: [...distinct.keys()].indexOf(JSON.stringify(mappingOf(weakest))),
  }
}

/** Returns the value map of one source, in which `*` stands for the most common meaning if there are many values. */
function valueMapping(codes: readonly Code[], choose: (code: Code) => Meaning): Mapping {
  const { subject, role } = codes[0]!.source
  const pairs = codes
    .filter(({ text, meanings }) => text !== '' || meanings.some((to) => to !== 'ok'))
    .map((code) => [code.text, choose(code)] as const)
  if (role === 'unknown' && pairs.every(([, to]) => to === 'ok')) return { map: { [subject]: 'ignore' } }
  const [commonest] = [...groupBy(pairs, ([, to]) => to)].sort((a, b) => b[1].length - a[1].length)[0] ?? [
    'info',
  ]
  const isShort = pairs.length > 0 && pairs.length <= listedMax && pairs.every(([text]) => text.length <= 40)
  const listed = isShort
    ? pairs
    : [...pairs.filter(([text, to]) => to !== commonest || text === ''), [otherValues, commonest]]
  return { values: { [subject]: Object.fromEntries(listed) as { [value: string]: string } } }
}
