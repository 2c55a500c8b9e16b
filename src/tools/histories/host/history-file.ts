import { joinPath, createFileWriter } from '#platform/files.ts'
import { temporaryFolder } from '#platform/folders.ts'
import { encodingOf } from '../../../contract/text-file.ts'
import { UserError } from '../../../contract/user-error.ts'
import { suggestKey } from '../../../contract/guard/nearest-key.ts'
import type { ColumnSurvey } from '../core/history/mapping/column-survey.ts'
import { mapTargets } from '../core/history/mapping/field-names.ts'
import type { EventOrder } from '../core/history/operations/event-pairing.ts'
import type { HistoryFormat } from '../core/history/formats/history-format.ts'
import type { HistoryPart } from '../core/history/history-part.ts'
import { problemText, type HistoryProblem } from '../core/history/history-problem.ts'
import { HistoryReader, type HistoryReadResult } from '../core/history/history-reader.ts'
import type { Keyed } from '../core/history/operations/independent-keys.ts'
import type { Mapping } from '../core/history/mapping/mapping.ts'
import { emptyReport, type ColumnMap, type ReadingReport } from '../core/history/reading-report.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { shortNames, type HistoryInput } from './history-inputs.ts'
import { decodeChunks, Gunzipped, peek, type Chunks } from './history-text.ts'
import { lineMatcher } from './line-pattern.ts'
import { tracedHistory } from './traced-history.ts'
import { textParsers } from './text-parsers.ts'
import { diskProblem } from '../../../platform/disk-problem.ts'

export interface HistoryReadOptions extends Mapping {
  readonly clockSkewMs?: number
  /** Whether the inputs are only the start of their files. */
  readonly isSample?: boolean
  /** Whether the user's own model interprets the operations and their results. */
  readonly hasOwnModel?: boolean
  /** The user's own part of the mapping, if the rest was guessed. */
  readonly given?: Mapping
  /** Whether the log is known not to keep to a declared format. */
  readonly hasOwnFormat?: boolean
  /** If set, it receives the records, and none is interpreted. */
  readonly survey?: ColumnSurvey
  readonly format: HistoryFormat | 'auto'
  readonly keyed: Keyed
  readonly lenient: boolean
  readonly order: EventOrder
  readonly map: ColumnMap
}

/** A history as parsed from its files. A run file has no line numbers. */
export type ParsedHistory = Omit<HistoryReadResult, 'format'> & {
  readonly format: HistoryFormat
  /** The names that `parts` refers to. */
  readonly files: readonly string[]
  readonly report: ReadingReport
}

/** A parse error, with a report on what was read before it. */
export class UnreadableHistory extends UserError {
  readonly file: string
  readonly problem: HistoryProblem
  readonly report: ReadingReport
  /** The guesses from the data, beyond the user's mapping. */
  readonly suggested: Mapping

  constructor(name: string, problem: HistoryProblem, report: ReadingReport, suggested: Mapping = {}) {
    super(problemAt(name, problemText(problem)))
    this.file = name
    this.problem = problem
    this.report = report
    this.suggested = suggested
  }

  /** Whether the log is well-formed as far as it was read, and only lacks a mapping. */
  get isUnmapped(): boolean {
    return this.problem.repairs !== undefined || this.report.missing.length > 0
  }

  with(change: Partial<HistoryProblem>, suggested: Mapping): UnreadableHistory {
    return new UnreadableHistory(this.file, { ...this.problem, ...change }, this.report, suggested)
  }
}

export interface ReadProgress {
  /** The bytes read so far, before decompression. */
  readonly bytes: number
  /** The total size, or null if it is unknown. */
  readonly bytesTotal: number | null
  readonly records: number
}

/**
 * The estimated heap use per input character. In V8, JSON lines take from about 1.8 bytes (register writes) to 4.5
 * (transactions).
 */
const heapBytesPerCharacter = 4

/** Reads the files of a history, gzipped or not, in chunks. Throws a `UserError` with the position of any problem. */
export async function readHistory(
  inputs: readonly HistoryInput[],
  options: HistoryReadOptions,
  progress: (progress: ReadProgress, estimatedBytes: number) => void = () => undefined,
): Promise<ParsedHistory> {
  const unknownField = Object.values(options.map).find((target) => !mapTargets.includes(target))
  if (unknownField !== undefined)
    throw new UserError(
      problemAt(
        '--map',
        textFor('history.unknownField', { field: unknownField, hint: suggestKey(unknownField, mapTargets) }),
      ),
    )
  const hasSeveralFiles = inputs.length > 1
  const { clockSkewMs = 0 } = options
  if (options.order === 'entries' && (hasSeveralFiles || clockSkewMs > 0))
    throw new UserError(problemAt('--order', textFor('logFormat.orderNeedsTimestamps')))
  const bytesTotal = inputs.reduce<number | null>(
    (sum, input) => (sum === null || input.bytesTotal === null ? null : sum + input.bytesTotal),
    0,
  )
  const names = shortNames(inputs)
  const matchLine = options.patterns === undefined ? undefined : await lineMatcher(options.patterns)
  const files: TextFile[] = []
  const empty: string[] = []
  let earlier: HistoryPart | null = null
  let [bytes, characters] = [0, 0]
  async function* counted(chunks: Chunks): Chunks {
    for await (const chunk of chunks) {
      bytes += chunk.length
      const records = files.reduce((sum, { reader }) => sum + reader.recordCount, 0)
      progress({ bytes, bytesTotal, records }, heapBytesPerCharacter * characters)
      yield chunk
    }
  }
  for (const [index, input] of inputs.entries()) {
    const { name } = input
    const outer = await peek(counted(input.chunks()), 16)
    const archive = outer.head[0] === 0x1f && outer.head[1] === 0x8b ? new Gunzipped(outer.all, name) : null
    const { head, all } = archive === null ? outer : await peek(archive, 16)
    if (decodeLatin1(head).startsWith('SQLite format 3')) {
      if (!hasSeveralFiles) return readRun(name, all, options)
      throw new UserError(
        problemAt(
          name,
          textFor('history.foundRunFile', { expected: textFor('logFormat.expected.mergeableLog') }),
        ),
      )
    }
    if (options.format === 'run') throw new UserError(problemAt(name, textFor('runFile.expected')))
    rejectKnownArchives(name, head)
    const part = hasSeveralFiles ? { part: { name: names[index]!, earlier } } : {}
    const reader: HistoryReader = new HistoryReader({
      ...options,
      ...part,
      format: options.format,
      parsers: textParsers,
      matchLine,
    })
    const file = { name, reader, encoding: encodingOf(head) }
    files.push(file)
    for await (const text of decodeChunks(all, name, file.encoding)) {
      characters += text.length
      if (reader.push(text) !== null) break
    }
    const partResult = reader.endPart(archive?.isTruncated)
    if (reader.departsFromDefinition) return readHistory(inputs, { ...options, hasOwnFormat: true }, progress)
    if ('operations' in partResult) earlier = partResult
    // A client that never got to run leaves a log without records.
    else if (hasSeveralFiles && reader.isEmpty && (earlier !== null || index < inputs.length - 1))
      empty.push(files.pop()!.name)
    else throw unreadable(file, partResult)
  }
  const reading = HistoryReader.join(files.map(({ reader }) => reader))
  if (!('history' in reading)) throw unreadable(files[reading.part ?? 0]!, reading)
  const report = hasSeveralFiles ? mergedReport(files, empty, clockSkewMs > 0) : reportOf(files[0]!)
  const notes = [
    ...report.notes,
    ...(clockSkewMs > 0 ? [textFor('logFormat.intervalsWidened', { clockSkewMs })] : []),
    ...((reading.history.clockSkew ?? 0) > clockSkewMs * 1000 ? [textFor('logFormat.ticksDiffer')] : []),
  ]
  return { ...reading, files: files.map(({ name }) => name), report: { ...report, notes } }
}

interface TextFile {
  readonly name: string
  readonly reader: HistoryReader
  readonly encoding: string
}

function reportOf({ reader, encoding }: TextFile): ReadingReport {
  return { ...reader.report, encoding: encoding.toLowerCase() }
}

function unreadable(file: TextFile, problem: HistoryProblem): UnreadableHistory {
  return new UnreadableHistory(file.name, problem, reportOf(file))
}

/**
 * Merges the reports of several files: the first file's report with the notes of all files. A note that only some files
 * have is prefixed with the first such file.
 */
function mergedReport(files: readonly TextFile[], empty: readonly string[], hasSkew: boolean): ReadingReport {
  const reports = files.map(reportOf)
  const all = reports.flatMap(({ notes }, index) => notes.map((note) => ({ note, file: files[index]!.name })))
  const notes = [...Map.groupBy(all, ({ note }) => JSON.stringify(note)).values()].map((group) =>
    group.length === files.length ? group[0]!.note : problemAt(group[0]!.file, group[0]!.note),
  )
  return {
    ...reports[0]!,
    ignored: [...new Set(reports.flatMap(({ ignored }) => ignored))],
    notes: [
      hasSkew
        ? textFor('logFormat.filesMerged', { count: files.length })
        : textFor('logFormat.filesMergedAssumingClocks', { count: files.length }),
      ...(empty.length === 0 ? [] : [textFor('logFormat.emptyFilesSkipped', { files: empty.join(', ') })]),
      ...notes,
    ],
  }
}

/** Decodes one character per byte. */
function decodeLatin1(bytes: Uint8Array): string {
  return String.fromCharCode(...bytes)
}

/** Refuses common wrong file types, recognized by their first bytes. */
function rejectKnownArchives(name: string, head: Uint8Array): void {
  const magic = decodeLatin1(head)
  const problem = magic.startsWith('PK\x03\x04')
    ? textFor('history.zipArchive')
    : magic.startsWith('(\xb5/\xfd')
      ? textFor('history.zstdArchive')
      : null
  if (problem !== null)
    throw new UserError(problemAt(name, textFor('history.foundAtStart', { found: problem })))
}

/** SQLite needs a file, so a chunked input is written to one first. */
async function readRun(name: string, chunks: Chunks, { format }: HistoryReadOptions): Promise<ParsedHistory> {
  if (format !== 'auto' && format !== 'run')
    throw new UserError(problemAt(name, textFor('history.foundRunFile', { expected: format })))
  const folder = temporaryFolder()
  const path = joinPath(folder.path, 'history.faultline')
  try {
    const file = await createFileWriter(path)
    try {
      for await (const chunk of chunks) await file.write(chunk)
    } finally {
      await file.close()
    }
    // Loaded on demand, because it imports every protocol.
    const { openRunFile } = await import('../../../host/recording/run-file.ts')
    const run = openRunFile(path)
    const { kind, accounts } = run.record.experiment.workload
    const history = tracedHistory(run.trace, kind, accounts)
    run.close()
    return {
      history,
      format: 'run',
      lines: new Uint32Array(0),
      parts: new Uint32Array(0),
      files: [name],
      ambiguities: [],
      whole: { mapping: {}, guesses: [], discardedReads: [] },
      kinds: [],
      skipped: [],
      isStandard: true,
      leftOut: { nemesis: 0, lines: 0, completions: 0, cut: false },
      timeFallsLine: null,
      isByTimes: false,
      report: { ...emptyReport, format: 'run' },
    }
  } catch (error) {
    if (error instanceof UserError) throw error.withFileName(path, name)
    throw diskProblem(error, name)
  } finally {
    folder.remove()
  }
}
