/**
 * A play that starts from a typed state. The state is not loaded into the disks: the script consists of ordinary moves
 * that lead to it, so Undo, links, rule switches and checkers treat it like any other play.
 */
import type { GivenPlayId, GivenRefusal, Outlook } from '../../lab/board/given-state.ts'
import type { SavedPlay, ScriptStep } from '../../lab/board/saved-play.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Play } from '../play.ts'
import type { Stepwise } from '../replay.ts'
import { givenPaxos } from './given-paxos.ts'
import { givenRaft } from './given-raft.ts'
import type { GivenStateSupport } from './given-state-support.ts'
import { localized } from './given-text.ts'

export const givenProtocols: { readonly [play in GivenPlayId]: GivenStateSupport } = {
  'raft-logs': givenRaft,
  'paxos-acceptors': givenPaxos,
}

/** The last step of the script is the typed state. `findPlay` returns a built-in play. */
export function* givenPlay(
  id: GivenPlayId,
  text: string,
  findPlay: (id: string) => SavedPlay,
): Stepwise<SavedPlay | GivenRefusal> {
  const protocol = givenProtocols[id]
  const path = yield* protocol.pathTo(text, findPlay(protocol.basePlayId))
  if ('kind' in path) return path
  const { board, steps, down, notes } = path
  const words = (name: string): ReturnType<typeof textFor> => textFor(`given.${id}.${name}`)
  const still = { moves: [], claims: {}, rules: [] }
  const start: ScriptStep = {
    ...still,
    heading: localized(words('start')),
    text: localized(textFor('given.oneHistory')),
  }
  const end: ScriptStep = {
    ...still,
    moves: down.map((node) => `crash ${node}`),
    heading: localized(words('possible')),
    text: localized(words('playOn'), ...notes),
    button: localized(textFor('given.toEnd')),
  }
  const script = steps.length + down.length === 0 ? [end] : [start, ...steps, end]
  return { ...board, kind: 'question', title: localized(words('title')), script }
}

export function outlookOf(play: Play): Outlook | null {
  const { given } = play.rules
  return given === undefined ? null : givenProtocols[given.play].possibleOutcomes(play)
}
