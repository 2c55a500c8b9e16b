/** The sentences that explain a stale read. */
import { byName } from '../../model/identity.ts'
import { absences, type MissedWrite } from '../../model/results/missed-write.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { nameList } from '../name-list.ts'

/** Who answered without which write, where that write was, and why it was not with them. */
export function missedWriteSentences(missed: MissedWrite): CatalogueText[] {
  const { atUs, client, key, write: text, entry, readBy, holders, answerers } = missed
  const write =
    entry === undefined
      ? textFor('comparison.quoted', { text })
      : textFor('text.quotedWith', { question: text, id: textFor('text.entry', { number: entry }) })
  const answered = textFor('why.missed.answered', {
    nodes: nameList(answerers.map(({ node }) => node).toSorted(byName)),
    client,
    key,
    time: (atUs / 1e6).toFixed(2),
    write: readBy === undefined ? write : textFor('why.missed.readBy', { write, client: readBy }),
  })
  const stored = textFor('why.missed.holders', { nodes: nameList(holders), count: holders.length })
  const reasons = absences.flatMap((absence) => {
    const nodes = answerers.filter((answerer) => answerer.absence === absence).map(({ node }) => node)
    if (nodes.length === 0) return []
    return textFor(`why.missed.absence.${absence}`, {
      nodes: nameList(nodes.toSorted(byName)),
      count: nodes.length,
    })
  })
  return [answered, stored, ...reasons]
}
