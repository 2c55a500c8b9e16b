/** A data node crashes, and a read decodes its value with parity. */
import { textFor } from '../../text/catalogue-text.ts'
import { fault, request, type TextbookMove } from '../_parts/textbook-move.ts'
import type { ErasureNote } from './messages.ts'

export const textbookMove: TextbookMove<ErasureNote> = {
  moves: ({ nodes, clientCount }) => [
    fault({ kind: 'crash', target: 'n1' }),
    request(clientCount + 1, { f: 'read', key: Object.keys(nodes[1]?.view?.store ?? {})[0] ?? 'k1' }, 'n2'),
  ],
  outcome({ after, requests: [read] }) {
    if (read?.outcome !== 'ok' || !('key' in read.operation)) return null
    const { key } = read.operation
    const degraded = after('degraded').find(({ note }) => note.key === key)
    return degraded === undefined
      ? null
      : textFor('textbook.erasure-coded.outcome', { node: degraded.node, key })
  },
}
