import { open } from 'node:fs/promises'
import type { Readable } from 'node:stream'
import type { NamedFile } from '../file.ts'

/** What a shell answers a browser that wants to keep a run file or a report: it is read while it is sent, however large it is. */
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
