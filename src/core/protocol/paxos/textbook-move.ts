/** Two proposers compete for one decree, and both clients are told the value that is chosen. */
import { textFor } from '../../text/catalogue-text.ts'
import { request, type TextbookMove } from '../_parts/textbook-move.ts'
import type { PaxosNote } from './messages.ts'

export const textbookMove: TextbookMove<PaxosNote> = {
  moves: ({ clientCount }) => [
    request(clientCount + 1, { f: 'propose', key: `p${clientCount + 1}`, value: 'blue' }, 'n1'),
    request(clientCount + 2, { f: 'propose', key: `p${clientCount + 1}`, value: 'red' }, 'n2'),
  ],
  outcome({ after, requests }) {
    if (requests.length < 2 || requests.some(({ outcome }) => outcome !== 'ok')) return null
    const [first, second] = requests.map(({ value }) => JSON.stringify(value)) as [string, string]
    if (first !== second) return textFor('textbook.paxos.disagree', { first, second })
    const { operation } = requests[0]!
    const preempted = after('preempted').find(
      ({ note }) => 'key' in operation && note.key === operation.key,
    )?.note
    if (preempted === undefined) return textFor('textbook.paxos.uncontested', { value: first })
    return textFor('textbook.paxos.outcome', {
      higher: preempted.by.node,
      lower: preempted.ballot.node,
      value: first,
    })
  },
}
