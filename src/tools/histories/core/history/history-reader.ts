/** The entry point of this folder: turns a stream of text into a history, or into a problem with its position. */
import type { Json } from '../../../../core/base/json.ts'
import { unreachable } from '../../../../core/base/unreachable.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import { ParsedLog, type Ambiguity } from './ambiguity/ambiguity.ts'
import { findAmbiguities } from './ambiguity/find-ambiguities.ts'
import { CsvCells } from './formats/csv-cells.ts'
import { CsvTable } from './formats/csv-table.ts'
import { readEdn } from './formats/edn-reader.ts'
import {
  sampleLength,
  detectShape,
  type ShapeOptions,
  type TextFormat,
  type TextShape,
} from './formats/history-format.ts'
import { LineSplitter } from './formats/line-splitter.ts'
import { eventOfLogLine } from './formats/log-line.ts'
import { RecordSplitter } from './formats/record-splitter.ts'
import { recordOfLine } from './formats/text-line.ts'
import { HistoryBuilder, type BuilderOptions } from './history-builder.ts'
import {
  mergedOperations,
  PartParseError,
  requireMappedColumns,
  tickDifference,
  type HistoryPart,
} from './history-part.ts'
import {
  HistoryParseError,
  parseError,
  quoted,
  type HistoryProblem,
  type TextLocation,
  type TextRecord,
} from './history-problem.ts'
import type { RecordKind } from './mapping/outcome-cells.ts'
import type { ReadColumn, ReadingReport } from './reading-report.ts'
import type { RecordedHistory } from '../../../../core/history/recorded-history.ts'
import { wholeReading, type WholeReading } from './whole-reading.ts'

/** `lenient` accepts a truncated last record, completions without an invocation, and processes that call while busy. */
export type HistoryReaderOptions = ShapeOptions &
  Omit<BuilderOptions, 'failedCasAnswers'> & {
    /** Whether the text is only the start of a file, so that its last record may be incomplete. */
    readonly isSample?: boolean
    /** Whether the user's own model interprets the operations and their results. */
    readonly hasOwnModel?: boolean
  }

export interface HistoryReadResult {
  readonly history: RecordedHistory
  readonly format: TextFormat
  /** The line on which each operation begins, from 1. */
  readonly lines: Uint32Array
  /** For several files, the index of the file that contains each operation; else empty. */
  readonly parts: Uint32Array
  readonly ambiguities: readonly Ambiguity[]
  readonly whole: WholeReading
  readonly kinds: readonly RecordKind[]
  /** Whether the file has Jepsen's format or the documented one. */
  readonly isStandard: boolean
  /** For each file, the lines and records that were skipped because they seem to hold no operation. */
  readonly skipped: readonly (readonly TextRecord[])[]
  /** The entries that were skipped. */
  readonly leftOut: SkippedEntries
  /** The first line whose time is earlier than the one before it, or null. */
  readonly timeFallsLine: number | null
  /**
   * Whether the times order the operations even though they decrease somewhere. If false, such a log is ordered by its
   * entries.
   */
  readonly isByTimes: boolean
}

/** The entries of the text that are not operations. */
export interface SkippedEntries {
  /** Events of the nemesis, which the history keeps as its `faults`. */
  readonly nemesis: number
  /** Log lines that are not events. */
  readonly lines: number
  /** Completions without an invocation, which only a lenient reading accepts. */
  readonly completions: number
  /** Whether the text ends inside a record, which only a lenient reading accepts. */
  readonly cut: boolean
}

const fileStart: TextLocation = { line: 1, column: 1 }

/** Reads one history. Reading stops at the first problem. */
export class HistoryReader {
  readonly #options: HistoryReaderOptions
  readonly #builder: HistoryBuilder
  #problem: HistoryProblem | null = null
  /** The start of the text, until it is long enough to decide the format. */
  #sample = ''
  #firstLine = ''
  /** Whether lines end with a carriage return alone. */
  #hasBareReturns = false
  #shape: TextShape | null = null
  #records: LineSplitter | RecordSplitter | null = null
  #table: CsvTable | null = null
  /** Gives types to the text that was taken out of lines. */
  #cells: CsvCells | null = null
  /** The start of the open block comment in a JSON Lines file. */
  #comment: TextLocation | null = null
  #recordCount = 0
  #otherLines = 0
  #isTruncatedAtEnd = false
  #isEmpty = false
  #part: HistoryPart | null = null

  constructor(options: HistoryReaderOptions) {
    this.#options = options
    const needsTimes = options.part !== undefined || (options.clockSkewMs ?? 0) > 0
    const order = needsTimes ? 'times' : options.order
    this.#builder = new HistoryBuilder({
      ...options,
      order,
      failedCasAnswers: options.format === 'porcupine',
    })
  }

  /** Records read so far: lines, maps or rows. */
  get recordCount(): number {
    return this.#recordCount
  }

  /** Whether the text ended before any record. */
  get isEmpty(): boolean {
    return this.#isEmpty
  }

  /** Whether the text began like a declared format but does not keep to it, so that `hasOwnFormat` must be tried. */
  get departsFromDefinition(): boolean {
    return this.#builder.departsFromDefinition(this.#part?.operations ?? [])
  }

  /** A report on how the text has been interpreted so far. */
  get report(): Omit<ReadingReport, 'encoding'> {
    const { columns, missing, noteTexts } = this.#builder
    return {
      format: this.#isUnrecognised() ? null : (this.#shape?.format ?? null),
      dialect: this.#table?.dialect ?? null,
      layout: columns?.layout ?? null,
      columns:
        columns?.columns.map(({ name, field, unit, source, isTranslated, isAlsoProcess }): ReadColumn =>
          isTranslated
            ? { name, field: 'outcome', unit, source: 'map' }
            : { name, field, unit, source, ...(isAlsoProcess && { isAlsoProcess }) },
        ) ?? [],
      ignored: columns?.ignored.map(({ name }) => name) ?? [],
      missing,
      notes: this.#isUnrecognised()
        ? []
        : [...noteTexts, ...skippedNotes(this.#skippedEntries(), this.#shape?.format)],
      rows: columns?.rows ?? [],
    }
  }

  /** Takes the next piece of the text. Returns the problem, if there is one. */
  push(text: string): HistoryProblem | null {
    return this.#guard(() => {
      if (this.#records !== null) return this.#feed(text)
      this.#sample += text
      if (this.#sample.length > sampleLength) this.#begin()
    })
  }

  /** Ends the text. `isTruncated` is true if the input is known to be truncated, as with an incomplete archive. */
  end(isTruncated = false): HistoryReadResult | HistoryProblem {
    const part = this.endPart(isTruncated)
    return 'operations' in part ? HistoryReader.join([this]) : part
  }

  /** Ends the text of a file that `join` then merges with others. */
  endPart(isTruncated = false): HistoryPart | HistoryProblem {
    this.#guard(() => {
      this.#isEmpty = this.#records === null && this.#sample.trim() === ''
      if (this.#isEmpty) throw parseError(fileStart, 'history.found.emptyFile', 'history.expected.history')
      if (this.#records === null) this.#begin()
      this.#finish(isTruncated)
      this.#part = this.#finishedPart()
    })
    return this.#problem ?? this.#part!
  }

  /**
   * Merges the files that these readers have ended into one history. A problem has the index of its reader as `part`.
   */
  static join(
    readers: readonly HistoryReader[],
  ): HistoryReadResult | (HistoryProblem & { readonly part?: number }) {
    try {
      return readers[0]!.#joinParts(readers)
    } catch (error) {
      if (!(error instanceof HistoryParseError)) throw error
      return error instanceof PartParseError ? { ...error.problem, part: error.part } : error.problem
    }
  }

  #guard(work: () => void): HistoryProblem | null {
    if (this.#problem !== null) return this.#problem
    try {
      work()
    } catch (error) {
      if (!(error instanceof HistoryParseError)) throw error
      this.#problem = error.problem
    }
    return this.#problem
  }

  #begin(): void {
    const text = this.#sample.replace(/^\ufeff/, '')
    const head = text.slice(0, sampleLength)
    this.#sample = ''
    this.#hasBareReturns = !head.includes('\n') && /\r./s.test(head)
    const sample = this.#hasBareReturns ? head.replaceAll('\r', '\n') : head
    this.#firstLine = quoted(sample.trimStart().split(/\r?\n/)[0]!)
    const shape = (this.#shape = detectShape(sample, this.#options))
    const earlier = this.#options.part?.earlier
    if (earlier && earlier.format !== shape.format)
      throw new HistoryParseError(
        fileStart,
        textFor('history.found.format', { format: shape.format }),
        textFor('logFormat.formatOfFile', { format: earlier.format, file: earlier.name }),
      )
    if (shape.records === 'csv-lines') this.#table = new CsvTable(shape.header, this.#options, this.#builder)
    this.#records =
      shape.records === 'edn' || shape.records === 'json'
        ? new RecordSplitter(
            shape.records,
            (record) => this.#addRecord(record),
            (map, location) => this.#addForm(map, location),
          )
        : new LineSplitter((record) => this.#addRecord(record))
    this.#feed(text)
  }

  #feed(text: string): void {
    this.#records!.push(this.#hasBareReturns ? text.replaceAll('\r', '\n') : text)
  }

  #addRecord(record: TextRecord): void {
    const { records } = this.#shape!
    switch (records) {
      case 'edn':
        // A tag before the list of records makes the whole list one form.
        for (const form of readEdn(record))
          if (Array.isArray(form)) for (const item of form as readonly Json[]) this.#addForm(item, record)
          else this.#addForm(form, record)
        return
      case 'json-lines':
        return this.#addJsonLine(record)
      case 'json':
        return this.#addForm(this.#options.parsers.json(record), record)
      case 'log-lines': {
        const event = eventOfLogLine(record)
        this.#recordCount++
        if (event === null) this.#otherLines++
        else this.#builder.pairing.observe(event)
        return
      }
      case 'text-lines':
        return this.#addTextLine(record)
      case 'csv-lines':
        if (this.#table!.observe(record)) this.#recordCount++
        return
      default:
        return unreachable(records)
    }
  }

  #addTextLine(line: TextRecord): void {
    const { parsers, matchLine, numbers = 'auto' } = this.#options
    const { notes } = this.#builder
    if (line.text.trim() === '') return
    const record = recordOfLine(line, parsers, matchLine)
    this.#recordCount++
    if (record === null) {
      this.#otherLines++
      this.#builder.skipped.push(line)
      return notes.count('logFormat.linesSkipped', line.line)
    }
    this.#cells ??= new CsvCells(',', parsers, notes, numbers)
    this.#builder.addForm(record.members, { line: line.line, column: 1 }, record.isText ? this.#cells : null)
  }

  #addJsonLine(record: TextRecord): void {
    let { text } = record
    if (this.#comment === null && text.startsWith('{'))
      return this.#addForm(this.#options.parsers.json(record), record)
    if (this.#comment === null && /^\s*\/\*/.test(text) && !text.includes('*/')) this.#comment = record
    if (this.#comment !== null) {
      const end = text.indexOf('*/')
      if (end < 0) return
      this.#comment = null
      text = text.slice(end + 2).padStart(text.length)
    }
    if (text.trim() !== '') this.#addForm(this.#options.parsers.json({ ...record, text }), record)
  }

  #addForm(form: Json | undefined, location: TextLocation): void {
    if (form === undefined) return
    this.#recordCount++
    this.#builder.addForm(form, location)
  }

  /** Flushes the splitters, and checks whether the text ends inside a record. */
  #finish(isTruncated: boolean): void {
    const unfinished =
      this.#records instanceof LineSplitter ? this.#finishLines(this.#records) : this.#records!.end()
    this.#table?.cells.end()
    if (unfinished === null && !isTruncated) return
    this.#isTruncatedAtEnd = this.#options.lenient || this.#options.isSample === true
    if (this.#isTruncatedAtEnd) return
    throw parseError(
      unfinished ?? { line: this.#recordCount + 1, column: 1 },
      'history.found.incompleteLastRecord',
      'history.expected.completeRecord',
    )
  }

  #finishLines(lines: LineSplitter): TextLocation | null {
    const last = lines.end()
    if (last !== null) {
      try {
        this.#addRecord({ ...last, text: last.text.replace(/\r$/, '') })
      } catch (error) {
        if (!(error instanceof HistoryParseError) || !this.#isTruncated(last)) throw error
        return last
      }
    }
    return this.#table?.rows.end() ?? this.#comment
  }

  /**
   * Whether an unreadable last line is merely incomplete. A file that consists of one such line does not count as
   * truncated.
   */
  #isTruncated({ text, line }: TextRecord): boolean {
    const { records } = this.#shape!
    if (line === 1 || records === 'json-lines') return line > 1 && !text.trimEnd().endsWith('}')
    return (
      records === 'log-lines' ||
      (records === 'text-lines' && this.#options.isSample === true) ||
      this.#table?.rows.hasAllCells === false
    )
  }

  /** Whether the text was read as a log only as a fallback, and contains no event. */
  #isUnrecognised(): boolean {
    const records = this.#shape?.records
    return (records === 'log-lines' || records === 'text-lines') && this.#otherLines === this.#recordCount
  }

  #skippedEntries(): SkippedEntries {
    const { nemesisEntries: nemesis, completionsLeftOut: completions } = this.#builder.pairing
    return { nemesis, lines: this.#otherLines, completions, cut: this.#isTruncatedAtEnd }
  }

  #finishedPart(): HistoryPart {
    if (this.#isUnrecognised())
      throw new HistoryParseError(
        fileStart,
        this.#firstLine,
        this.#options.matchLine === undefined
          ? textFor('history.expected.knownFormat')
          : textFor('logFormat.expected.matchingLine', { count: this.#otherLines }),
      )
    const { format } = this.#shape!
    const part = {
      ...this.#builder.end(),
      format,
      respelledNumber: (this.#table?.cells ?? this.#cells)?.respelledNumber ?? null,
    }
    this.#isEmpty = part.operations.length === 0
    if (this.#isEmpty)
      throw parseError(fileStart, 'history.found.noClientOperation', 'history.expected.atLeastOne')
    if ((this.#options.clockSkewMs ?? 0) > 0) this.#builder.requireTimeUnit(part, format === 'edn')
    return part
  }

  #joinParts(readers: readonly HistoryReader[]): HistoryReadResult {
    const files = readers.map((reader) => reader.#part!)
    requireMappedColumns(files, this.#options)
    const operations = mergedOperations(files)
    const { clock, order, times, columns } = files[0]!
    const faults = files.flatMap((file) => file.faults).sort((a, b) => a.call - b.call)
    if (columns?.layout === 'operations' || (files.length > 1 && clock === 'us'))
      times!.setOrigin(operations, faults)
    const lines = new Uint32Array(operations.length)
    operations.forEach((operation, index) => {
      operation.index = index
      lines[index] = operation.line
    })
    const parts = Uint32Array.from(files.length > 1 ? operations : [], ({ part }) => part!)
    const log = new ParsedLog(files, operations, this.#options)
    const given = this.#options.given ?? this.#options
    const ambiguities = findAmbiguities(files, log, {
      ...given,
      hasOwnModel: this.#options.hasOwnModel === true,
    })
    const clockSkew = (this.#options.clockSkewMs ?? 0) * 1000 + tickDifference(files)
    const { header, pairing } = this.#builder
    const { format } = this.#shape!
    // Porcupine's key-value stores hold strings, and a missing key reads as ''.
    const isStringStore = format === 'porcupine' && operations[0]!.key !== null
    const history: RecordedHistory = {
      operations,
      clock,
      order,
      initial: header?.initial ?? (isStringStore ? '' : null),
      isInitialGuessed: header?.isInitialKnown !== true && !isStringStore,
      model: header?.model ?? null,
      ...(faults.length > 0 && { faults }),
      ...(clockSkew > 0 && { clockSkew }),
    }
    const { timeFallsLine, isByTimes } = pairing
    return {
      history,
      format,
      lines,
      parts,
      ambiguities,
      whole: wholeReading(files, log, given),
      kinds: files.flatMap(({ kinds }) => kinds),
      isStandard: files[0]!.isStandard,
      skipped: readers.map((reader) => reader.#builder.skipped),
      leftOut: this.#skippedEntries(),
      timeFallsLine,
      isByTimes,
    }
  }
}

function skippedNotes({ lines, completions, cut: isTruncated }: SkippedEntries, format?: TextFormat) {
  return [
    ...(lines > 0 && format !== 'text' ? [textFor('history.logLinesSkipped', { lines })] : []),
    ...(completions > 0 ? [textFor('history.orphanCompletionsSkipped', { count: completions })] : []),
    ...(isTruncated ? [textFor('history.fileTruncated')] : []),
  ]
}
