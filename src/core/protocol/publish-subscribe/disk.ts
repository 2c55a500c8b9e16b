/** Publish/subscribe on disk: a column for each message of each topic. */
import type { Json } from '../../base/json.ts'
import { textFor, verbatim } from '../../text/catalogue-text.ts'
import { keyLayout, writesOneOf } from '../_parts/on-disk/key-layout.ts'
import type { DiskLayout } from '../_parts/on-disk/layout.ts'
import { topicOfRow } from './durability.ts'

const messages = keyLayout({
  tables: ['entries'],
  titleOf(key) {
    const { topic, seq } = topicOfRow(key)
    return verbatim(`${topic}/${seq}`)
  },
  cellsOf: (file, key) =>
    file.cell('entries', key, (value: Json) => ({
      text: JSON.stringify(value),
      identity: JSON.stringify(value),
      status: textFor('onDisk.pubSub.stored', topicOfRow(key)),
      holds: (request) => writesOneOf(request, topicOfRow(key).topic, [value]),
    })),
})

export const disk: DiskLayout = {
  ...messages,
  /** A row's key does not follow from the request, so the message is looked for among the latest writes. */
  subjectOf(request, { files, recent }) {
    if (request.subject !== null) return request.subject
    const holdsIt = (key: string): boolean =>
      files.some((file) =>
        file.read('entries', key, (value: Json) => writesOneOf(request, topicOfRow(key).topic, [value])),
      )
    return recent.findLast(({ table, key }) => table === 'entries' && holdsIt(String(key)))?.key ?? null
  },
}
