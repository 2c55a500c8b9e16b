import { streamFile } from '#platform/files.ts'

/** The number of characters shown of a long line, around the column. */
const excerptLengthMax = 160
const beforeColumn = 60

/**
 * Returns a line of a text file for display, truncated around the column if it is long. Line and column are 1-based.
 * Returns null if there is no such line or it is not printable text. Reads no further than that line.
 */
export async function lineOfFile(path: string, line: number, column: number): Promise<string | null> {
  let current = 1
  let text = ''
  const lengthMax = column + excerptLengthMax
  const decoder = new TextDecoder()
  for await (const bytes of streamFile(path)) {
    const chunk = decoder.decode(bytes, { stream: true })
    let at = 0
    while (current < line) {
      const end = chunk.indexOf('\n', at)
      if (end === -1) break
      at = end + 1
      current++
    }
    if (current < line) continue
    const end = chunk.indexOf('\n', at)
    text += chunk.slice(at, end === -1 ? at + lengthMax - text.length : end)
    if (end !== -1 || text.length >= lengthMax) return excerptOf(text, column)
  }
  return current === line && text !== '' ? excerptOf(text, column) : null
}

function excerptOf(text: string, column: number): string | null {
  const line = text.replace(/\r$/, '')
  // Invalid UTF-8 decodes to replacement characters, and control characters cannot be displayed.
  // oxlint-disable-next-line no-control-regex
  if (/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\ufffd]/.test(line)) return null
  const from = line.length > excerptLengthMax ? Math.max(0, column - beforeColumn) : 0
  const part = line.slice(from, from + excerptLengthMax)
  return `${from > 0 ? '…' : ''}${part}${from + excerptLengthMax < line.length ? '…' : ''}`
}
