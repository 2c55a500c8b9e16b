/**
 * Makes the rows of the transcript, the short account of a run that stands beside the cluster. A run has thousands of
 * messages, and the transcript has room for a few rows. It lists the moves (faults, heals and interventions), a few requests
 * in full, and of everything else only what a healthy cluster never does.
 *
 * For example, Raft's leader n1 crashes, and n2 stands for election. The input has an utterance for each thing that could
 * be listed:
 *
 *   the crash of n1                         a row, because it is a move
 *   n2's request for a vote, to four nodes  one row for all four, because a healthy cluster has no elections
 *   n2's later heartbeats to n3             no row, because a healthy cluster has them too
 *
 * `lister.ts` makes these choices, and collects drafts: rows that later utterances can still join. This file cuts the
 * input off at the moment that is shown, and finishes the drafts.
 */
import { byName, type Address } from '../model/identity.ts'
import type { Draft } from './drafts.ts'
import { Lister, type ListOptions } from './lister.ts'
import { burstSeqs } from './move-lister.ts'
import type { Position } from './subjects.ts'
import { isOfRequest, toldExchanges, type ToldOptions } from './told-exchanges.ts'
import type { TranscriptRow } from './transcript.ts'
import { isLost, isOwn, type Utterance } from './utterances.ts'
import { ageExtras, lossExtra } from './weights.ts'

export interface RowOptions extends ListOptions, ToldOptions {
  /** The moment that the transcript shows. Nothing later is listed. */
  readonly until: Position
  /** The nodes that are paused at that moment. */
  readonly paused: readonly Address[]
}

/** The number of messages whose details a row keeps. */
const marksMax = 24

export function rowsOf(utterances: readonly Utterance[], options: RowOptions): TranscriptRow[] {
  const past = pastOf(utterances, options.until)
  const lister = new Lister(toldExchanges(past, options), options)
  for (const utterance of past) lister.take(utterance)
  const drafts = lister.drafts.all
  const ages = ageExtras(
    drafts.map(({ first, weight }) => ({ seq: first.event.seq, weight })),
    burstSeqs(options.moves),
  )
  return drafts.map((draft, i) => rowOf({ ...draft, weight: draft.weight + ages[i]! }, options))
}

/** The utterances up to a moment. A message has its fate (delivered or lost) only if it has ended by then. */
function pastOf(utterances: readonly Utterance[], until: Position): Utterance[] {
  const isPast = ({ seq, timeUs }: Position): boolean => seq <= until.seq && timeUs <= until.timeUs
  return utterances
    .filter(({ event }) => isPast(event))
    .map((utterance) => {
      if (utterance.kind !== 'message' || !utterance.end || !isPast(utterance.end.event)) return utterance
      const { event, fate } = utterance.end
      return { ...utterance, mark: { ...utterance.mark, endUs: event.timeUs, fate } }
    })
}

function rowOf(draft: Draft, { paused, waiting }: RowOptions): TranscriptRow {
  const { first, from, repeats, weight, marks: byLink, ...content } = draft
  const marks = [...byLink.values()]
  const to = [...new Set(marks.map((mark) => mark.to))].sort(byName)
  const missed = to.filter((node) => marks.every((mark) => mark.to !== node || isLost(mark)))
  const isWaiting = draft.kind !== 'move' && isOfRequest(first.step.exchange, waiting)
  const isNewLeader = draft.kind !== 'message' && first.step.beginsToLead === true
  return {
    ...content,
    seq: first.event.seq,
    timeUs: first.event.timeUs,
    from: [...from].sort(byName),
    to,
    missed,
    paused: paused.filter((node) => marks.some((mark) => mark.to === node && mark.fate === null)),
    marks: marks.slice(0, marksMax),
    isOwn: isOwn(first),
    ...(isWaiting && { isWaiting }),
    ...(isNewLeader && { isNewLeader }),
    repeats: Math.max(0, ...repeats.values()),
    weight: draft.kind === 'message' ? weight + lossExtra(marks, missed.length, to.length) : weight,
  }
}
