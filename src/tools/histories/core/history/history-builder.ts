import { isJsonObject, type Json } from '../../../../core/base/json.ts'
import { openingBalances } from '../../../../core/model/clients/bank.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import { parseCellValue } from './formats/cell-value.ts'
import { ClockTicks, lastPlaceOf, lengthText, widenByTick } from './operations/clock-ticks.ts'
import { collectionHeaderOf, type CollectionHeader } from './formats/collection-line.ts'
import type { ColumnSurvey } from './mapping/column-survey.ts'
import type { CsvCells } from './formats/csv-cells.ts'
import { declaredLayoutOf, hasOwnFieldNames } from './formats/declared-format.ts'
import { EventPairing, type EventOrder } from './operations/event-pairing.ts'
import { eventTypeNamed, isGuess, layoutOf, mappedTarget, recogniseColumn } from './mapping/field-names.ts'
import { eventOf, isFinal, nemesis, type RecordContext } from './operations/history-event.ts'
import type { HistoryPart } from './history-part.ts'
import {
  HistoryParseError,
  parseError,
  quoted,
  describeValue,
  startOf,
  type TextLocation,
  type TextRecord,
} from './history-problem.ts'
import { noteMergedKeys, unwrapEntries, unwrapKeys, type Keyed } from './operations/independent-keys.ts'
import {
  optionsText,
  skipMeaning,
  type Mapping,
  type NumberReading,
  type ValueMaps,
} from './mapping/mapping.ts'
import { absentFields, mappingTemplate, findMissingField } from './mapping/missing-fields.ts'
import { NestedFields } from './mapping/nested-fields.ts'
import type { DraftHistory, FaultDraft, OperationDraft } from './operations/operation-draft.ts'
import { operationOf } from './operations/operation-record.ts'
import {
  isRead,
  renameBusyProcesses,
  sortByCall,
  takeResultsFromValues,
  unquoteNumbers,
} from './operations/operation-repairs.ts'
import { OutcomeCells } from './mapping/outcome-cells.ts'
import { isDefinedWord, isFailure, isOutcome } from './mapping/outcome-names.ts'
import { ReadingNotes } from './reading-notes.ts'
import { previewRowsMax, type ColumnMap, type HistoryField, type RecordLayout } from './reading-report.ts'
import { namesOf, RecordFields, type Fields, type Members } from './mapping/record-fields.ts'
import { itemLocations } from './formats/record-splitter.ts'
import { exportMap, reportedWorkload, withPlainArguments } from './formats/run-export.ts'
import { groupStatements, hasCommits } from './operations/statement-groups.ts'
import { isKnownOperation } from './mapping/standard-names.ts'
import { TaggedUnions } from './mapping/tagged-unions.ts'
import type { TextParsers } from './formats/text-parsers.ts'
import { TimeScale } from './operations/time-scale.ts'
import { mappedMeaning, skipTest, ValueTranslation } from './mapping/value-translation.ts'
import { valueText } from '../../../../core/history/value-text.ts'

export interface BuilderOptions {
  readonly keyed: Keyed
  readonly lenient: boolean
  readonly order: EventOrder
  readonly map: ColumnMap
  readonly values?: ValueMaps
  /** The user's own part of the mapping, if the rest was guessed. */
  readonly given?: Mapping
  readonly numbers?: NumberReading
  /** The maximum difference between two clocks of the log. */
  readonly clockSkewMs?: number
  /** For one of several files: its name, and the file that was read before it. */
  readonly part?: { readonly name: string; readonly earlier: HistoryPart | null }
  readonly parsers: TextParsers
  readonly failedCasAnswers: boolean
  /** Whether an earlier reading showed that the log only begins like a declared format. */
  readonly hasOwnFormat?: boolean
  /** If set, it receives the records, and none is interpreted. */
  readonly survey?: ColumnSurvey
}

/** With more remarks than this at the start, they are operations whose names are unknown. */
const preambleMax = 50

/**
 * Builds operations from records with named fields, in any format. Its methods throw a HistoryParseError for invalid
 * input.
 */
export class HistoryBuilder {
  readonly #options: BuilderOptions
  readonly #operations: OperationDraft[] = []
  readonly #faults: FaultDraft[] = []
  #context: RecordContext | null = null
  #isExport = false
  /** An error that waits for enough records to show to the user who maps the columns. */
  deferredError: (() => HistoryParseError) | null = null
  #nested: NestedFields | null = null
  #translation: ValueTranslation | null = null
  readonly #unions: TaggedUnions
  readonly #isSkipped: ReturnType<typeof skipTest>
  /** The first records, while none is an operation. Null once one is, or once they must be operations themselves. */
  #preamble: [Members, TextLocation, CsvCells | null][] | null = []
  #hasKnownNames = false
  /** For one of several files, the value of the last digit that any of its timestamps has. */
  #lastPlace = Infinity
  readonly #outcomeCells = new OutcomeCells()
  /** Whether a successful read has a member for its result, even a null one. Null before the first such read. */
  #hasResultMembers: boolean | null = null
  #start: TextLocation = { line: 1, column: 1 }
  readonly skipped: TextRecord[] = []
  readonly notes = new ReadingNotes()
  readonly pairing: EventPairing
  /** The file's metadata: the first line of `history/1`, or the experiment of a JSON report. */
  header: CollectionHeader | null = null
  /** The missing fields for which the file was rejected. */
  missing: readonly HistoryField[] = []

  constructor(options: BuilderOptions) {
    this.#options = options
    this.#unions = new TaggedUnions(options.map)
    this.#isSkipped = skipTest(options.values ?? {})
    this.pairing = new EventPairing({ ...options, notes: this.notes })
  }

  /** Null before the first record. */
  get columns(): RecordFields | null {
    return this.#context?.columns ?? null
  }

  /** Whether the log began like a declared format, but does not keep to the definition and must be read again. */
  departsFromDefinition(operations: readonly OperationDraft[] | null): boolean {
    const { columns } = this
    if (columns === null || columns.definition === null || this.#isExport) return false
    if (hasOwnFieldNames(columns, operations)) return true
    if (this.header !== null) return false
    const { values = {} } = this.#options
    const hasOwnWords = this.#outcomeCells.kinds.some(({ cells, operations: completed }) =>
      cells.some(({ column: { name, field }, text }) => {
        const hasOutcome = completed.ok !== undefined || (text !== '' && Object.keys(completed).length > 0)
        const isRelevant =
          field === 'type' ||
          (field === 'outcome' && hasOutcome && (text !== '' || columns.layout === 'operations'))
        return isRelevant && !isDefinedWord(text) && mappedMeaning(values, name, text) === undefined
      }),
    )
    // A type that only says "return" leaves the outcome to another field.
    const leavesOutcome =
      columns.ignored.some(({ name, source }) => source === null && name.toLowerCase() === 'outcome') &&
      this.#outcomeCells.kinds.some(({ cells }) =>
        cells.some((it) => it.column.field === 'type' && !isDefinedWord(it.text)),
      )
    const lacksResults = this.#hasResultMembers === false && columns.unrecognised.length > 0
    return hasOwnWords || leavesOutcome || lacksResults || this.missing.length > 0
  }

  get noteTexts(): CatalogueText[] {
    const columns = this.#isExport ? [] : (this.columns?.notes(this.header !== null) ?? [])
    return [...columns, ...this.notes.texts]
  }

  /** Adds a JSON or EDN value: a record, a header, or a document with a list of records. */
  addForm(form: Json, location: TextLocation | TextRecord, cells: CsvCells | null = null): void {
    if (form === null || typeof form !== 'object' || Array.isArray(form))
      throw new HistoryParseError(location, describeValue(form), textFor('history.expected.eventMap'))
    const isPlain = this.header !== null || typeof (form as Members)['f'] === 'string'
    const members = isPlain ? (form as Members) : this.#unions.untag(form as Members)
    if (this.#skips(members, location)) return
    if (this.#context === null && this.header === null && this.#readHeader(members, location)) return
    if (this.#options.survey !== undefined) return this.#options.survey.observe(members)
    const name = isPlain ? undefined : this.columns?.columnOf('f')?.name
    const isRemark =
      !isPlain && (name === undefined || members[name] === undefined) && this.#isRemark(members)
    if (this.#preamble !== null) {
      if (isRemark && this.#preamble.length < preambleMax)
        return void this.#preamble.push([members, location, cells])
      this.#hasKnownNames = !isRemark
      this.#endPreamble()
    }
    if (isRemark && this.#hasKnownNames) this.#noteRemark(members, location)
    else this.#addMembers(members, location, cells)
  }

  /** Whether a record is a remark of the program: it names at most a process or an event, and is no completion. */
  #isRemark(members: Members): boolean {
    const { map } = this.#options
    const fields = Object.entries(members).flatMap(([name, value]) => {
      if (isJsonObject(value)) return this.#isRemark(value) ? [] : ['f']
      const event = recogniseColumn(name, 'events', map)
      const operation = recogniseColumn(name, 'operations', map)
      const field = isGuess(operation, 'operations') ? event.field : (event.field ?? operation.field)
      // A logger stamps every record, whichever end of an operation the mapping says that this is.
      if (operation.source === 'map' && (field === 'call' || field === 'return')) return []
      const isEvent =
        field === 'type' && typeof value === 'string' && (isOutcome(value) || value === 'invoke')
      return isEvent ? ['f'] : field === null || field === 'time' || field === 'node' ? [] : [field]
    })
    return (
      fields.length === 0 || (fields.length === 1 && /^(?:process|type|outcome|duration)$/.test(fields[0]!))
    )
  }

  #endPreamble(): void {
    const preamble = this.#preamble ?? []
    this.#preamble = null
    for (const record of preamble)
      if (this.#hasKnownNames) this.#noteRemark(record[0], record[1])
      else this.#addMembers(...record)
  }

  #noteRemark(members: Members, { line }: TextLocation): void {
    this.skipped.push({ text: JSON.stringify(members), line, column: 1 })
    this.notes.count('logFormat.remarksSkipped', line)
  }

  #skips(members: Members, { line }: TextLocation): boolean {
    if (this.#isSkipped?.(members) !== true) return false
    this.notes.count('logFormat.recordsSkipped', line)
    return true
  }

  #addMembers(members: Members, location: TextLocation, cells: CsvCells | null): void {
    if (this.#context === null) {
      const names = Object.keys(members)
      const declared = this.header === null ? this.#declaredLayoutOf(names, members) : null
      if (this.header === null && exportMap(names) === null)
        this.#nested = new NestedFields(members, this.#options, declared !== null)
      const first = this.#nested?.flatten(members) ?? members
      this.#begin(Object.keys(first), location, declared ?? this.#layoutOf(first), declared !== null)
    }
    const flat = this.#nested?.flatten(members) ?? members
    if (this.deferredError !== null) return this.#preview(flat, location)
    try {
      this.#addRecord(flat, location, cells)
    } catch (error) {
      const hasUnknownNames =
        this.#lacksFields &&
        (this.columns!.unrecognised.length > 0 || !this.#context!.isStandard) &&
        this.header === null
      if (!(error instanceof HistoryParseError && hasUnknownNames)) throw error
      this.deferredError = () => (this.#lacksFields ? this.#missingFieldsError() : error)
    }
  }

  #preview(members: Members, location: TextLocation): void {
    const columns = this.columns!
    columns.declare(Object.keys(members), location)
    columns.preview(members, location.line)
    if (columns.rows.length >= previewRowsMax) throw this.deferredError!()
  }

  /** Starts with the header of a table. */
  beginTable(names: readonly string[], location: TextLocation): void {
    try {
      const declared = this.#declaredLayoutOf(names, null)
      const layout = layoutOf(names, this.#options.map) ?? 'operations'
      this.#begin(names, location, declared ?? layout, declared !== null)
      // The header has every name, so this needs no second reading.
      if (declared === 'operations' && this.departsFromDefinition(null))
        this.#begin(names, location, layout, false)
      if (this.#lacksFields) this.deferredError = () => this.#missingFieldsError()
    } catch (error) {
      if (!(error instanceof HistoryParseError)) throw error
      this.deferredError = () => error
    }
  }

  #declaredLayoutOf(names: readonly string[], first: Members | null): RecordLayout | null {
    return this.#options.hasOwnFormat === true ? null : declaredLayoutOf(names, this.#options.map, first)
  }

  #begin(names: readonly string[], location: TextLocation, layout: RecordLayout, isDeclared: boolean): void {
    const exportColumns = exportMap(names)
    const isCollection = this.header !== null && this.#options.hasOwnFormat !== true
    const definition = isCollection
      ? 'collection'
      : isDeclared || exportColumns !== null
        ? 'documented'
        : null
    const map = { ...exportColumns, ...this.#options.map }
    const columns = new RecordFields(layout, map, this.#options.given?.map ?? map, definition)
    this.#isExport = exportColumns !== null
    this.#start = location
    const { part, values = {}, clockSkewMs = 0 } = this.#options
    const times = new TimeScale(this.notes, part?.earlier?.times)
    this.#context = {
      columns,
      times,
      ticks: new ClockTicks(),
      notes: this.notes,
      needsUnit: clockSkewMs > 0,
      process: part?.name ?? null,
      isStandard: this.header !== null || definition !== null || hasStandardNames(names),
      nodes: new Map(),
    }
    if (Object.keys(values).length > 0) this.#translation = new ValueTranslation(values, columns)
    columns.declare(names, location)
  }

  /** Whether some required field has no column. */
  get #lacksFields(): boolean {
    return absentFields(this.columns!, this.#options.part !== undefined).length > 0
  }

  #missingFieldsError(): HistoryParseError {
    const columns = this.columns!
    const absent = absentFields(columns, this.#options.part !== undefined)
    // Records with neither a type nor a time are more likely whole operations whose times have unknown names.
    const isOperationLayout = columns.layout === 'events' && columns.columnOf('time') === undefined
    this.missing = isOperationLayout
      ? (['process', 'f', 'call', 'return'] as const).filter((field) => columns.columnOf(field) === undefined)
      : absent
    if (this.missing[0] === 'type')
      return parseError(this.#start, 'logFormat.found.oneTime', 'logFormat.expected.interval', {
        names: namesOf(columns.columns),
      })
    return new HistoryParseError(
      this.#start,
      textFor('history.found.noColumnFor', { fields: this.missing.join(', ') }),
      mappingTemplate(this.missing, columns.columns),
    )
  }

  /** Adds a row of a table. `cells` converts its text to typed values. */
  addRow(members: Members, location: TextLocation, cells: CsvCells): void {
    if (this.#options.survey !== undefined) this.#options.survey.observe(members)
    else if (this.deferredError !== null) this.#preview(members, location)
    else if (!this.#skips(members, location)) this.#addRecord(members, location, cells)
  }

  #addRecord(members: Members, location: TextLocation, cells: CsvCells | null): void {
    try {
      this.#addFields(members, location, cells)
    } catch (error) {
      // A record of a fault or a phase has a name of its own, and need not have the fields of an operation.
      const column = this.columns!.columnOf('f')?.name
      const f = column === undefined ? null : members[column]
      if (!(error instanceof HistoryParseError) || typeof f !== 'string' || isKnownOperation(f)) throw error
      throw error.or([{ values: { [column!]: { [f]: skipMeaning } } }])
    }
  }

  #addFields(members: Members, location: TextLocation, cells: CsvCells | null): void {
    const context = this.#context!
    context.columns.preview(members, location.line)
    const picked = context.columns.pick(members, location)
    const fields = cells?.convert(picked, location) ?? picked
    const result = fields.output ?? fields.value
    if (this.#options.part !== undefined)
      for (const time of [fields.call, fields.return, fields.time])
        if (time !== undefined && time !== null)
          this.#lastPlace = Math.min(this.#lastPlace, lastPlaceOf(valueText(time)))
    this.#translation?.apply(fields, members, location, (text) =>
      parseCellValue(text, location, this.#options.parsers, () => undefined),
    )
    const isEvent = context.columns.layout === 'events'
    const operation = isEvent ? this.#addEvent(fields, location) : this.#addOperation(fields, location)
    const kind = this.#outcomeCells.observe(context.columns, members, location.line, operation)
    if (operation === null) return
    if (operation.outcome === 'ok') {
      if (this.#hasResultMembers !== true && isRead(operation))
        this.#hasResultMembers = result !== undefined || fields.output !== undefined
    } else if (isValue(result) && (isEvent || hasBothEnds(fields)) && isRead(operation))
      kind.discardedReadLine ??= location.line
  }

  /** Returns the operation that the event completes, or null. */
  #addEvent(fields: Fields, location: TextLocation): OperationDraft | null {
    const context = this.#context!
    const operation = this.pairing.observe(eventOf(fields, location, context))
    const { output = null } = fields
    if (
      output !== null &&
      operation?.outputKnown &&
      isRead(operation) &&
      valueText(operation.output) !== valueText(output)
    )
      context.columns.columnOf('output')!.isOverruled = true
    // Only a verdict that rests on a guess quotes the lines.
    if (operation !== null && context.columns.definition === null && operation.line !== location.line)
      operation.laterLines = [location.line]
    return operation
  }

  /** Returns null for a fault. */
  #addOperation(fields: Fields, location: TextLocation): OperationDraft | null {
    const context = this.#context!
    const normalizedFields = this.#isExport ? withPlainArguments(fields, location) : fields
    const operation = operationOf(normalizedFields, location, this.#operations.length, this.header, context)
    if (isFinal(fields)) operation.isFinal = true
    if (fields.transaction !== undefined) operation.transaction = fields.transaction
    const { process, f, key, input, call, return: end } = operation
    if (process === nemesis)
      this.#faults.push({ f, value: input ?? key, call, return: end === Infinity ? call : end })
    else this.#operations.push(operation)
    return process === nemesis ? null : operation
  }

  /** Ends the input and returns the operations in call order. */
  end(): Omit<HistoryPart, 'format' | 'respelledNumber'> {
    this.#endPreamble()
    if (this.deferredError !== null) throw this.deferredError()
    const { columns } = this
    const isOperationLayout = columns?.layout === 'operations'
    const draft = isOperationLayout ? this.#wholeOperations() : this.#pairedOperations()
    if (this.#options.numbers === 'unquoted') unquoteNumbers(draft.operations)
    noteMergedKeys(draft.operations, this.notes)
    const { part } = this.#options
    const missing =
      columns === null || draft.operations.length === 0
        ? null
        : findMissingField(columns, draft, part !== undefined)
    if (missing !== null) {
      const [field, found, expected] = missing
      this.missing = [field]
      throw parseError(this.#start, found, expected, { field, names: namesOf(columns!.unrecognised) })
    }
    return {
      ...draft,
      name: part?.name ?? '',
      start: this.#start,
      columns,
      times: this.#context?.times ?? null,
      isStandard: this.#context?.isStandard ?? true,
      isDeclared: columns?.definition !== null,
      kinds: this.#outcomeCells.kinds,
      tick: this.#lastPlace * (this.#context?.times.unitLength ?? 1),
      isSelfDescribing: this.header !== null || this.#isExport,
      orderAmbiguity: isOperationLayout
        ? null
        : this.pairing.ambiguity(this.#context?.times.isWallClock === true),
    }
  }

  /** Throws a HistoryParseError unless the times have a known unit. With `isJepsen`, a `time` is in nanoseconds. */
  requireTimeUnit({ clock }: DraftHistory, isJepsen: boolean): void {
    const times = this.#context?.times
    if (clock === 'us' && (isJepsen || times?.isUnitAssumed !== true || this.header !== null)) return
    const columns =
      this.columns?.columns.filter(
        ({ field }) => field === 'time' || field === 'call' || field === 'return',
      ) ?? []
    const map = Object.fromEntries(columns.map(({ name, field }) => [name, `${field!}_ms`]))
    throw columns.length === 0
      ? parseError(this.#start, 'logFormat.found.untimedOperations', 'logFormat.expected.timesForClockSkew')
      : parseError(this.#start, 'logFormat.found.noUnit', 'logFormat.expected.timeUnit', {
          name: quoted(columns[0]!.name),
          options: optionsText({ map }),
        })
  }

  #readHeader(members: Members, location: TextLocation | TextRecord): boolean {
    this.header = collectionHeaderOf(members, location)
    if (this.header !== null) {
      for (const fault of this.header.faults) this.#faults.push({ ...fault })
      return true
    }
    const name = recordListOf(members, this.#options.map)
    if (name === undefined) return false
    const { kind: model, accounts } = reportedWorkload(members)
    const initial = model === 'bank' ? openingBalances(accounts) : null
    const header = { format: 'history/1', kind: 'linearizability', model, initial, time: 'us' }
    if (model !== null) this.header = collectionHeaderOf(header, location)
    else this.notes.add('logFormat.onlyMemberRead', { name: quoted(name) })
    const locations = 'text' in location ? itemLocations(location, name) : []
    for (const [index, record] of (members[name] as readonly Json[]).entries())
      this.addForm(record, locations[index] ?? location)
    return true
  }

  #layoutOf(members: Members): RecordLayout {
    if (this.header !== null) return this.header.kind === 'workload' ? 'events' : 'operations'
    const { map } = this.#options
    const { type } = members
    const isEvent = typeof type === 'string' && (isOutcome(type) || eventTypeNamed(type) === 'invoke')
    const isNamed = typeof type === 'string' && isKnownOperation(type)
    if ((isEvent || isNamed) && mappedTarget('type', map) === undefined)
      return isEvent ? 'events' : 'operations'
    const names = Object.keys(members)
    const layout = layoutOf(names, map)
    // A log of events begins with an invocation, so a first record whose `status` is not a string holds a whole
    // operation.
    const status = names.find((name) => recogniseColumn(name, 'events', map).field === 'outcome')
    const hasType = names.some((name) => recogniseColumn(name, 'events', map).field === 'type')
    const isOperationLayout = status !== undefined && !hasType && typeof members[status] !== 'string'
    return isOperationLayout ? 'operations' : (layout ?? 'events')
  }

  #pairedOperations(): DraftHistory {
    const draft = this.pairing.end()
    validateReturnTimes(draft.operations)
    this.#unwrap(draft.operations)
    const operations = this.#groupIntoTransactions(draft.operations)
    if (operations !== draft.operations) renameBusyProcesses(operations, this.notes, true)
    return { ...draft, operations }
  }

  #unwrap(operations: readonly OperationDraft[]): void {
    if (Object.values(this.#options.map).includes('entry')) unwrapEntries(operations)
    else unwrapKeys(operations, this.#options.keyed)
  }

  #groupIntoTransactions(operations: OperationDraft[]): OperationDraft[] {
    const hasIds = this.columns?.columnOf('transaction') !== undefined
    if (!hasIds && (this.header !== null || !hasCommits(operations))) return operations
    const transactions = groupStatements(operations, hasIds)
    this.notes.add('logFormat.statementsGrouped', {
      statements: operations.length,
      transactions: transactions.length,
    })
    return transactions
  }

  #wholeOperations(): DraftHistory {
    const operations = this.#operations
    const { times, ticks, columns } = this.#context!
    const order = this.header?.order ?? 'realtime'
    const isTimed = times.isTimed || (this.header?.unit ?? null) !== null
    validateReturnTimes(operations)
    const tick = ticks.tick(times.isWallClock)
    if (tick > 0) {
      widenByTick(operations, tick, columns.columnOf('call') === undefined ? 'return' : 'call', this.notes)
      this.notes.add('logFormat.widenedByTick', { tick: lengthText(tick, isTimed) })
    }
    if (order === 'realtime') sortByCall(operations, this.notes)
    else operations.sort((a, b) => a.call - b.call)
    if (this.header === null && !this.#isExport) this.#unwrap(operations)
    if (this.header === null || columns.columnOf('output') === undefined)
      takeResultsFromValues(operations, this.notes)
    const grouped = this.#groupIntoTransactions(operations)
    if (order === 'realtime')
      renameBusyProcesses(grouped, this.notes, this.#options.lenient || grouped !== operations)
    return { operations: grouped, faults: this.#faults, clock: isTimed ? 'us' : 'index', order }
  }
}

/**
 * Returns the member of a document that lists its records: `history`, or else the longest list of maps, unless the
 * document is itself a record.
 */
function recordListOf(members: Members, map: ColumnMap): string | undefined {
  if (Array.isArray(members['history']) && !('type' in members)) return 'history'
  const lengthOf = (name: string): number => {
    const list = members[name]
    return Array.isArray(list) && isJsonObject(list[0] as Json) ? list.length : 0
  }
  const names = Object.keys(members)
  const [longest] = names.filter((name) => lengthOf(name) > 0).sort((a, b) => lengthOf(b) - lengthOf(a))
  const isRecord =
    names.some((name) => recogniseColumn(name, 'events', map).field === 'process') &&
    layoutOf(names, map) !== null
  return isRecord || longest === 'value' ? undefined : longest
}

/** Elle's examples may leave out `f` and `process`. */
function hasStandardNames(names: readonly string[]): boolean {
  const has = (name: string): boolean => names.includes(name)
  return (
    (has('process') && has('f')) ||
    (has('type') && names.every((name) => /^(?:type|process|f|value|index|time)$/.test(name)))
  )
}

/** Whether the result of a read is a value: not nothing, a key without a value, or the text of an error. */
function isValue(result: Json | undefined): boolean {
  const text = valueText(Array.isArray(result) && result.length === 2 ? (result[1] as Json) : result)
  return text !== '' && !isFailure(text)
}

function hasBothEnds({ call, return: end, duration }: Fields): boolean {
  return [call, end, duration].filter((time) => (time ?? null) !== null).length >= 2
}

function validateReturnTimes(operations: readonly OperationDraft[]): void {
  const op = operations.find(({ call, return: end }) => end < call)
  if (op === undefined) return
  const values = { time: op.return, call: op.call }
  throw parseError(startOf(op), 'history.found.returnAt', 'history.expected.returnAfterCall', values)
}
