/** HTTP downloads of run files and reports. */
import { open } from 'node:fs/promises'
import type { Readable } from 'node:stream'
import type { NamedFile } from '../file.ts'

/** The headers and body for a download. The file is streamed, so its size does not matter. */
export async function runDownload({ path, name }: NamedFile): Promise<{
  readonly headers: { readonly [name: string]: string }
  readonly body: Readable
}> {
  const file = await open(path)
  const { size } = await file.stat()
  return {
    headers: {
      'Content-Type': name.endsWith('.faultline') ? 'application/x-faultline' : 'application/octet-stream',
      'Content-Length': String(size),
      'Content-Disposition': `attachment; filename*=UTF-8''${encodeURIComponent(name)}`,
      'Cache-Control': 'no-store',
    },
    body: file.createReadStream(),
  }
}
