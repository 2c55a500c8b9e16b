/** An erasure code on disk: each node's fragment of each key's latest version. */
import { textFor, verbatim } from '../../text/catalogue-text.ts'
import { keyLayout } from '../_parts/on-disk/key-layout.ts'
import type { CellLook } from '../_parts/on-disk/layout.ts'
import { compareTags, fragmentWith, highestTag, tagText } from './fragments.ts'
import type { Share } from './state.ts'

/** More than any cell has room for. */
const digitsMax = 200

export const disk = keyLayout({
  tables: ['fragments'],
  legend: { done: textFor('onDisk.legend.finalized'), open: textFor('onDisk.legend.preWritten') },
  cellsOf: (file, key) => file.cell('fragments', key, shareLook),
})

/** Each node holds another fragment by design, so the files are compared by their versions. */
function shareLook({ finalized, fragments }: Share): CellLook | null {
  const tag = highestTag([finalized, ...fragments.map((fragment) => fragment.tag)])
  if (tag === null) return null
  const [, client, seq] = tag
  const version = { note: `v${tagText(tag)}`, identity: tag.join() }
  const data = fragmentWith(fragments, tag)?.data
  if (data === undefined)
    return { ...version, text: '?', mark: 'refused', status: textFor('onDisk.erasure.missing') }
  const isFinal = compareTags(tag, finalized) === 0
  return {
    ...version,
    // Unlike a plain string, it takes only the room that the other keys leave.
    text: verbatim(data.length > digitsMax ? `${data.slice(0, digitsMax)}…` : data),
    mark: isFinal ? 'done' : 'open',
    status: textFor(isFinal ? 'onDisk.erasure.finalized' : 'onDisk.erasure.preWritten'),
    request: { client, seq },
  }
}
