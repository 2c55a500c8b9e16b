import { accessSync, constants, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { Refusal } from '../contract/refusal.ts'
import type { ReportFormat } from '../contract/run.ts'
import { phrase } from '../core/model/sentence.ts'
import { checkWritable, piecesOf } from '../ground/node/files.ts'
import { openRunFile } from '../host/recording/run-file.ts'

/** Seen before the work, not after it: a run that cannot be written would be lost. A run may take an earlier one's place. */
export function checkRunOut(path: string): void {
  checkPermissions(path)
  const there = statSync(path, { throwIfNoEntry: false })
  if (there === undefined) return
  try {
    if (!there.isFile()) throw new Refusal(phrase`This is no file that could be replaced.`)
    openRunFile(path, 'trusting').close()
  } catch {
    throw new Refusal(
      phrase`${path}: this file exists and is not a run file, it stays as it is; choose another name.`,
    )
  }
}

/** What every report of a format holds: by this an earlier one is known, whose place a new one may take. */
const marks: { readonly [format in ReportFormat]: readonly string[] } = {
  html: ['<!doctype html><html lang=', '<p class="product">'],
  md: ['\n\n    faultline run ', ' --driver ', ' --seed ', '\n\n```json\n{'],
  json: ['"format": 1', '"fingerprint"', '"verdicts"', '"history"'],
  csv: ['index,client,process,f,arguments,call_us,return_us,outcome,result,reason'],
  series: ['from_s,answers_per_second,p50_ms,p99_ms,availability'],
  edn: ['{:index 0, :type :invoke, :process '],
}

/** Version 0.1.0 printed another command. */
const earlierMarkdownMarks = ['    npm run -s faultline -- run ']

/** The same for a report, which never takes the place of the run that it is about, and of nothing foreign unasked. */
export function checkReportOut(path: string, run: string, format: ReportFormat, force: boolean): void {
  checkPermissions(path)
  const there = statSync(path, { throwIfNoEntry: false })
  if (there === undefined) return
  checkOther(path, run)
  if (!there.isFile())
    throw new Refusal(phrase`${path}: this exists and is not a plain file, choose another name.`)
  if (force || (format === 'md' && holdsAll(path, earlierMarkdownMarks))) return
  if (!holdsAll(path, marks[format]))
    throw new Refusal(
      phrase`${path}: this file exists and is no earlier ${format} report, it is replaced only with --force.`,
    )
}

/** Piece by piece: a report may be longer than any text can be. */
function holdsAll(path: string, wanted: readonly string[]): boolean {
  const missing = new Set(wanted)
  const overlap = Math.max(...wanted.map((mark) => mark.length))
  let end = ''
  for (const piece of piecesOf(path, 1 << 20)) {
    const text = end + Buffer.from(piece).toString('latin1')
    for (const mark of missing) if (text.includes(mark)) missing.delete(mark)
    if (missing.size === 0) return true
    end = text.slice(-overlap)
  }
  return false
}

/** A run stays as it is, whatever is made of it. */
export function checkOther(path: string, run: string): void {
  const there = statSync(path, { throwIfNoEntry: false, bigint: true })
  const source = statSync(run, { bigint: true })
  // By the file's number: another spelling of the path or a link is the same file.
  if (there !== undefined && there.dev === source.dev && there.ino === source.ino)
    throw new Refusal(phrase`${path}: this is the run itself, it stays as it is; choose another name.`)
}

function checkPermissions(path: string): void {
  checkWritable(path)
  try {
    accessSync(dirname(path), constants.W_OK)
  } catch {
    throw new Refusal(
      phrase`${path}: no file can be written there, expected a folder that exists and can be written.`,
    )
  }
}
