import { base64Of } from '#platform/bytes.ts'
import { readBytes, fileSize } from '#platform/files.ts'
import { exportFile } from '../../contract/export-formats.ts'
import type { Download, FileContent } from '../../contract/api.ts'
import { runFileAddress } from '../../contract/run.ts'
import type { NamedFile } from '../../platform/file.ts'

const inlineBytesMax = 64_000_000

/**
 * Builds the response to `runs.file`. It always has the download address, and also the content of a small file, which
 * callers of the first release expect.
 */
export function runDownload(
  id: string,
  { path, name }: NamedFile,
  inline: boolean,
): Download & Partial<FileContent> {
  const download = { address: runFileAddress(id), name }
  if (!inline || fileSize(path) > inlineBytesMax) return download
  return { ...download, ...exportFile('faultline', name, base64Of(readBytes(path))) }
}
