/** The plays that start from a typed state. They are computed from its text, so the latest are kept. */
import { UserError } from '../../contract/user-error.ts'
import { hashOf } from '../../core/base/hash.ts'
import { givenPlay, givenProtocols } from '../../core/board/given/given-play.ts'
import { localized } from '../../core/board/given/given-text.ts'
import {
  defaultGiven,
  givenPlayIds,
  refusalText,
  type GivenPlayId,
  type GivenRefusal,
} from '../../core/lab/board/given-state.ts'
import type { PlayEntry, SavedPlay } from '../../core/lab/board/saved-play.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { inSlices } from './in-slices.ts'
import { findPlay, revisionLength } from './saved-plays.ts'

const keptMax = 4
/** The oldest first. */
const kept = new Map<string, SavedPlay | GivenRefusal>()

export function givenEntries(protocol: string): PlayEntry[] {
  return givenPlayIds
    .filter((id) => findPlay(givenProtocols[id].basePlayId).experiment.protocol === protocol)
    .map((id) => ({
      id,
      kind: 'given',
      title: localized(textFor(`given.${id}.listed`)),
      label: localized(textFor(`given.${id}.label`)),
      keywords: [localized(textFor(`given.${id}.keywords`))],
      refutes: [],
    }))
}

export async function reachGiven(id: GivenPlayId, text: string): Promise<SavedPlay | GivenRefusal> {
  const key = `${id} ${text}`
  const reached = kept.get(key) ?? (await inSlices(givenPlay(id, text, findPlay)))
  kept.set(key, reached)
  if (kept.size > keptMax) kept.delete(kept.keys().next().value!)
  return reached
}

/** A later release may find other moves to the same state. The revision tells a link that its own moves may not fit. */
export async function givenRevision(
  id: GivenPlayId,
  text = defaultGiven(id),
): Promise<{ readonly play: SavedPlay; readonly revision: string }> {
  const play = await reachGiven(id, text)
  if ('reason' in play) throw new UserError(refusalText(id, play))
  const moves = JSON.stringify(play.script.map((step) => step.moves))
  return { play, revision: hashOf(moves).slice(0, revisionLength) }
}
