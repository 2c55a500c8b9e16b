/** Builds boards from typed states, and reads the states back from the nodes' disks. */
import { expect } from 'vitest'
import { givenPlay } from '../../../../src/core/board/given/given-play.ts'
import { playMoves, type Play } from '../../../../src/core/board/play.ts'
import { atOnce, scriptMoves } from '../../../../src/core/board/replay.ts'
import { refusalText, type GivenPlayId } from '../../../../src/core/lab/board/given-state.ts'
import type { SavedPlay } from '../../../../src/core/lab/board/saved-play.ts'
import { formatText } from '../../../../src/core/text/format.ts'
import { findPlay } from '../../../../src/host/plays/saved-plays.ts'

export const reach = (id: GivenPlayId, text: string) => atOnce(givenPlay(id, text, findPlay))

export function savedPlayOf(id: GivenPlayId, text: string): SavedPlay {
  const reached = reach(id, text)
  if ('reason' in reached) throw new Error(`${text}: ${formatText(refusalText(id, reached), 'en')}`)
  return reached
}

export function endOf(saved: SavedPlay): Play {
  const play = playMoves(saved, scriptMoves(saved))
  expect(play.moves).toHaveLength(scriptMoves(saved).length)
  return play
}

export function refusalOf(id: GivenPlayId, text: string): string {
  const reached = reach(id, text)
  return 'reason' in reached ? `${reached.kind}: ${formatText(reached.reason, 'en')}` : 'possible'
}

export function logsOf(play: Play): number[][] {
  return play.position.nodes.map(({ node }) =>
    [...(play.diskOf(node).get('log')?.values() ?? [])].map((entry) => (entry as { term: number }).term),
  )
}

export const logsText = (logs: readonly (readonly number[])[]) =>
  logs.map((log) => log.join(' ') || '-').join('\n')

type Ballot = { round: number; node: string }

/** `2.1 1.2 A` for each acceptor: its promise, and its vote. */
export function acceptorsOf(play: Play): string[] {
  const text = (ballot?: Ballot | null) => (ballot ? `${ballot.round}.${ballot.node.slice(1)}` : '-')
  return play.position.nodes.slice(Number(play.rules.experiment.config['proposers'])).map(({ node }) => {
    const row = play.diskOf(node).get('acceptor')?.get('d1') as
      | { promised: Ballot | null; vote: { ballot: Ballot; value: string } | null }
      | undefined
    return `${text(row?.promised)} ${text(row?.vote?.ballot)} ${row?.vote?.value ?? '-'}`
  })
}
