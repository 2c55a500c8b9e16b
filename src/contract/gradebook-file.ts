/** Decodes a gradebook's bytes as spreadsheets save them. Used by both the command line and the class view. */
import { textFor } from '../core/text/catalogue-text.ts'
import { isUnreadable } from '../core/text/unreadable.ts'
import { checkSize, decodeText, EncodingError, encodingOf, fileBytesMax, lossyText } from './text-file.ts'
import { UserError } from './user-error.ts'

/** A zip archive (.xlsx, .ods, .numbers), and a compound file (.xls, .et). */
const workbookSignatures = [
  [0x50, 0x4b, 0x03, 0x04],
  [0xd0, 0xcf, 0x11, 0xe0],
]
/** Registrars' systems export HTML or XML under the name .xls. */
const markup = /^\s*<(?:!doctype|\?xml|html|table|meta)\b/i

/** `encoding` is the one that the teacher has named. */
export function decodeGradebook(bytes: Uint8Array, encoding?: string): string {
  checkSize(bytes.length, fileBytesMax.gradebook)
  const isWorkbook =
    workbookSignatures.some((signature) => signature.every((byte, index) => bytes[index] === byte)) ||
    markup.test(lossyText(bytes.subarray(0, 512)))
  if (isWorkbook) throw new UserError(textFor('grades.isWorkbook'))
  const [isUnicode, asUtf8] = [/^utf/i.test(encodingOf(bytes, encoding)), lossyText(bytes)]
  // UTF-8 is often valid in the named encoding too, which would garble every name.
  if (!isUnicode && /\P{ASCII}/u.test(asUtf8) && !isUnreadable(asUtf8))
    throw new UserError(textFor('grades.isUtf8', { encoding: encoding! }))
  try {
    const text = decodeText(bytes, fileBytesMax.gradebook, { encoding, keepsMark: true })
    return isUnicode ? text : forSpreadsheet(text)
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error
    throw new UserError(textFor('grades.nameEncoding', { problem: error.sentence }))
  }
}

/** Adds the byte order mark without which Excel garbles every name outside ASCII. */
export function forSpreadsheet(text: string): string {
  return text.startsWith('\uFEFF') || !/\P{ASCII}/u.test(text) ? text : `\uFEFF${text}`
}
