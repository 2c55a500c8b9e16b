/** A replica's face: its place in its Raft group, and the transactions in the logs of its groups. */
import type { Mark, NodeFace, Tally } from '../../model/display/node-face.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { FaceContext } from '../contract.ts'
import { chipsRow, headOf, tallyOf, tallyRows, transactionChip } from '../_parts/face.ts'
import type { LogRow } from '../../model/display/node-view.ts'
import { electionOf } from '../raft/machine.ts'
import { roleOf } from './describe.ts'
import type { ShardedNode, Transaction } from './state.ts'

const transactionsMax = 3
const marks: { readonly [status in LogRow['status']]: Mark } = {
  tentative: 'open',
  decided: 'refused',
  applied: 'done',
}
/** The messages below `face.commit.state` for the states whose name differs. */
const states: { readonly [state: string]: string } = {
  COMMITTED: 'commit',
  ABORTED: 'abort',
  'READ ENDED': 'readEnded',
}

export function face(node: ShardedNode, { view }: FaceContext): NodeFace {
  const { part } = roleOf(node)
  const raft = part && electionOf(part.member.state)
  const voting = [...(node.coordination?.transactions.values() ?? [])].findLast(
    ({ phase }) => phase === 'voting',
  )
  const tally = voting === undefined ? (raft?.tally ?? null) : votesOf(voting)
  const chips = view.log
    .toSorted((a, b) => Number(a.status === 'tentative') - Number(b.status === 'tentative'))
    .slice(-transactionsMax)
    .map(({ index, epoch, status, isReleased }) =>
      transactionChip(String(index), states[epoch] ?? epoch.toLowerCase(), isReleased ? null : marks[status]),
    )
  const transactions = { chips, openMeaning: textFor('face.open.undecided') }
  return {
    ...headOf(view),
    tally,
    timer: voting ? `votes ${voting.txid}` : raft?.timer ? `${part!.group.name}.${raft.timer}` : null,
    rows: [chipsRow('commit.transactions', transactions, 'commit.noRecord'), ...tallyRows(tally)],
  }
}

function votesOf({ votes, participants: { length } }: Transaction): Tally {
  return tallyOf('commit.votes', [...votes.values()].filter((vote) => vote === 'yes').length, length, length)
}
