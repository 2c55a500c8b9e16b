/** A report's file: JSON with the author's texts, and the packed content of each part. */
import { bytesOf } from '#platform/bytes.ts'
import { fileSize, readBytes } from '#platform/files.ts'
import { formatOf, refuseNewerFormat } from '../../contract/guard/newer-format.ts'
import { format1ReportGuard, reportFileGuard, savedPartGuard } from '../../contract/guard/report-guard.ts'
import { validateWith } from '../../contract/guard/validate.ts'
import { reportKind } from '../../contract/report.ts'
import { checkSize, decodeText, fileBytesMax } from '../../contract/text-file.ts'
import { UserError } from '../../contract/user-error.ts'
import type { SavedPart, SavedReport } from '../../core/report/saved-report.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { diskReadProblem, withDiskErrors } from '../../platform/disk-problem.ts'
import { storedFormats } from '../stored-formats.ts'
import { format1Style } from './format-1-style.ts'
import { checkPartCount } from './joined-reports.ts'
import { packed, withChecksum } from './part-checksum.ts'

/** The JSON of each part, so that a letter in one text does not encode the others again. */
const encodedParts = new WeakMap<SavedPart, Uint8Array>()

/** The content of its parts is validated when they are unpacked. Errors call the file `name`. */
export function readReportFile(path: string, name = path): SavedReport {
  return parsedReport(readReportBytes(path, name), name)
}

export function readReportBytes(path: string, name = path): Uint8Array {
  function read(): Uint8Array {
    checkSize(fileSize(path), fileBytesMax.report)
    return readBytes(path)
  }
  return inFile(name, () => withDiskErrors(path, read, diskReadProblem))
}

export function parsedReport(bytes: Uint8Array, name: string): SavedReport {
  return inFile(name, () => {
    const value = JSON.parse(decodeText(bytes, fileBytesMax.report)) as { readonly kind?: unknown } | null
    if (value?.kind !== reportKind) throw new SyntaxError()
    refuseNewerFormat(value, storedFormats.report)
    const {
      kind: _kind,
      format: _format,
      ...report
    } = formatOf(value) === 1 ? fromFormat1(value) : validateWith(reportFileGuard, value)
    if (new Set(report.parts.map((one) => one.id)).size < report.parts.length) throw new SyntaxError()
    return report
  })
}

/** Refuses a report that could not be read again. */
export function reportFileBytes(report: SavedReport): Uint8Array {
  checkPartCount(report.parts.length)
  const stored = { kind: reportKind, format: storedFormats.report, ...report, parts: [] }
  const head = JSON.stringify(validateWith(reportFileGuard, stored)).slice(0, -']}'.length)
  const comma = encoded(',')
  const parts = report.parts.flatMap((part, i) => (i > 0 ? [comma, encodedPart(part)] : encodedPart(part)))
  const pieces = [encoded(head), ...parts, encoded(']}\n')]
  const length = pieces.reduce((total, piece) => total + piece.length, 0)
  checkSize(length, fileBytesMax.report)
  const bytes = new Uint8Array(length)
  let offset = 0
  for (const piece of pieces) {
    bytes.set(piece, offset)
    offset += piece.length
  }
  return bytes
}

export function reportFileText(report: SavedReport): string {
  return new TextDecoder().decode(reportFileBytes(report))
}

function encodedPart(part: SavedPart): Uint8Array {
  return encodedParts.getOrInsertComputed(part, () =>
    encoded(JSON.stringify(validateWith(savedPartGuard, part))),
  )
}

function encoded(text: string): Uint8Array {
  return bytesOf(text, 'utf8')
}

/** Its parts have no style sheet and no checksum, and do not say from which results they were made. */
function fromFormat1(value: unknown): SavedReport & { kind: string; format: number } {
  const report = validateWith(format1ReportGuard, value)
  const added = { figures: [], runNames: [], style: packed(format1Style) }
  return { ...report, parts: report.parts.map((part) => withChecksum({ ...part, ...added })) }
}

function inFile<T>(name: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (error instanceof SyntaxError) throw new UserError(problemAt(name, textFor('reports.notReport')))
    throw error instanceof UserError ? new UserError(problemAt(name, error.sentence)) : error
  }
}
