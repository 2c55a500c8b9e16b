import { ballotText, compareBallots } from '../../model/algorithms/ballot.ts'
import { row, type DiskImage } from '../../model/durable.ts'
import type { Message } from '../../model/message.ts'
import type { DurabilityRule } from '../../trace/durability-rule.ts'
import type { MessageOf } from './messages.ts'
import type { AcceptorRow } from './state.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'

/**
 * PAXOS-14, Lamport's "stable storage". Client replies have no rule: a chosen value is durable on a majority, which
 * P7 checks. Nack, Query and Pull depend on no durable state.
 */
export const durability: readonly DurabilityRule[] = [
  { message: 'Prepare', rule: 'PAXOS-14', missing: roundMissing },
  { message: 'Accept', rule: 'PAXOS-14', missing: roundMissing },
  { message: 'Promise', rule: 'PAXOS-14', missing: promiseMissing },
  { message: 'Accepted', rule: 'PAXOS-14', missing: voteMissing },
  { message: 'Chosen', rule: 'PAXOS-14', missing: learnedRowMissing },
]

function roundMissing(message: Message, disk: DiskImage): CatalogueText | null {
  const { key, ballot } = message as MessageOf<'Prepare' | 'Accept'>
  const maxRound = (row(disk, 'proposer', key) as { readonly maxRound: number } | null)?.maxRound ?? 0
  return maxRound >= ballot.round
    ? null
    : textFor('durable-state.keyRound', { a: key, b: maxRound, c: ballot.round, d: ballotText(ballot) })
}

function acceptorRow(disk: DiskImage, key: string): AcceptorRow {
  return (row(disk, 'acceptor', key) as AcceptorRow | null) ?? { promised: null, vote: null }
}

function promiseMissing(message: Message, disk: DiskImage): CatalogueText | null {
  const { key, ballot } = message as MessageOf<'Promise' | 'Accepted'>
  const { promised } = acceptorRow(disk, key)
  return compareBallots(promised, ballot) >= 0
    ? null
    : textFor('durable-state.keyPromised', { a: key, b: ballotText(promised), c: ballotText(ballot) })
}

function voteMissing(message: Message, disk: DiskImage): CatalogueText | null {
  const { key, ballot } = message as MessageOf<'Accepted'>
  const { vote } = acceptorRow(disk, key)
  if (compareBallots(vote?.ballot ?? null, ballot) >= 0) return promiseMissing(message, disk)
  return textFor('durable-state.keyVote', {
    a: key,
    b: ballotText(vote?.ballot ?? null),
    c: ballotText(ballot),
  })
}

function learnedRowMissing(message: Message, disk: DiskImage): CatalogueText | null {
  const { upTo } = message as MessageOf<'Chosen'>
  if (upTo === null || row(disk, 'learned', upTo) !== null) return null
  return textFor('durable-state.learned', { a: upTo })
}
