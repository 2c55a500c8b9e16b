/** Unpacks the presets, plays, labs, histories and example protocols into the in-memory file system. */
import { put } from '../platform/web/file-store.ts'

const texts: { readonly [path: string]: string } = import.meta.glob(
  [
    '../../resources/{presets,demonstrations,plays,labs,lab-revisions,histories}/**/*',
    '../../resources/protocols/{starter,abd,chain,raft,broadcast}.ts',
  ],
  { query: '?raw', import: 'default', eager: true },
)

export function unpackResources(): void {
  for (const [path, text] of Object.entries(texts))
    put([
      path.replace(/^.*?(?=\/resources\/)/, ''),
      { content: new TextEncoder().encode(text), writtenMs: 0 },
    ])
}
