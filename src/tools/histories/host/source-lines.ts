/** Quotes the records of operations as their files have them. */
import type { OperationDraft } from '../core/history/operations/operation-draft.ts'
import { LineSplitter } from '../core/history/formats/line-splitter.ts'
import type { SourceLine } from '../core/history/reading-report.ts'
import { colourCodes } from '../core/history/formats/text-line.ts'
import type { ParsedHistory } from './history-file.ts'
import type { HistoryInput } from './history-inputs.ts'
import { encodingOf } from '../../../contract/text-file.ts'
import { decodeChunks, Gunzipped, peek } from './history-text.ts'

export type Located = Partial<Pick<OperationDraft, 'line' | 'laterLines' | 'part'>>

const textLengthMax = 400
const linesPerOperationMax = 8

/** Returns the records of each operation. It has none if the file has other operations on the same line. */
export async function sourceLinesOf(
  operations: readonly Located[],
  inputs: readonly HistoryInput[],
  { files, format, lines, parts }: Pick<ParsedHistory, 'files' | 'format' | 'lines' | 'parts'>,
): Promise<SourceLine[][]> {
  const linesOf = ({ line, laterLines = [] }: Located): number[] =>
    line === undefined ? [] : [line, ...laterLines].slice(0, linesPerOperationMax)
  const texts: Map<number, string>[] = []
  for (const [part, file] of files.entries()) {
    const counts = new Map(
      operations.flatMap((op) => ((op.part ?? 0) === part ? linesOf(op) : [])).map((it) => [it, 0]),
    )
    for (const [index, line] of lines.entries())
      if ((parts[index] ?? 0) === part && counts.has(line)) counts.set(line, counts.get(line)! + 1)
    const wanted = new Set([...counts].flatMap(([line, count]) => (count > 1 ? [] : [line])))
    const input = inputs.find(({ name }) => name === file)!
    texts.push(await recordsAt(input, wanted, format === 'json' || format === 'edn'))
  }
  return operations.map((op) =>
    linesOf(op).flatMap((line) => {
      const text = texts[op.part ?? 0]!.get(line)
      return text === undefined
        ? []
        : [{ line, ...(files.length > 1 && { file: files[op.part ?? 0]! }), text }]
    }),
  )
}

/** With `mayContinue`, a record goes on until its braces are closed, and its lines are joined. */
async function recordsAt(
  input: HistoryInput,
  wanted: ReadonlySet<number>,
  mayContinue: boolean,
): Promise<Map<number, string>> {
  const records = new Map<number, string>()
  if (wanted.size === 0) return records
  let open: number | null = null
  const add = ({ text, line }: { readonly text: string; readonly line: number }): void => {
    const start = wanted.has(line) ? line : open
    if (start === null) return
    const record = `${records.get(start) ?? ''} ${text.replace(colourCodes, '').trim()}`.trim()
    const isCut = record.length > textLengthMax
    records.set(start, isCut ? `${record.slice(0, textLengthMax)}…` : record)
    open = mayContinue && !isCut && record.split('{').length > record.split('}').length ? start : null
  }
  const { name } = input
  const splitter = new LineSplitter(add)
  const outer = await peek(input.chunks(), 16)
  const isArchive = outer.head[0] === 0x1f && outer.head[1] === 0x8b
  const { head, all } = isArchive ? await peek(new Gunzipped(outer.all, name), 16) : outer
  let hasBareReturns: boolean | undefined
  for await (const text of decodeChunks(all, name, encodingOf(head))) {
    hasBareReturns ??= !text.includes('\n') && /\r./s.test(text)
    splitter.push(hasBareReturns ? text.replaceAll('\r', '\n') : text)
    if (records.size === wanted.size && open === null) return records
  }
  const last = splitter.end()
  if (last !== null) add(last)
  return records
}
