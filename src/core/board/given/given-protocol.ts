/** The functions that a protocol provides so that a play can start from a given state. */
import { assert } from '../../base/assert.ts'
import type { Prng } from '../../base/prng.ts'
import type { BoardRules } from '../../lab/board/board.ts'
import type { GivenRefusal, GivenState, Outlook } from '../../lab/board/given-state.ts'
import type { ScriptStep } from '../../lab/board/saved-play.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatText } from '../../text/format.ts'
import { inAllLanguages } from '../../text/language.ts'
import type { LocalizedText } from '../../lab/lab.ts'
import type { Play } from '../play.ts'
import type { Stepwise } from '../replay.ts'

export interface GivenProtocol {
  /** The free board whose settings it uses. */
  readonly board: string
  /** Computes the moves that lead to the typed state. */
  history(text: string, base: BoardRules): Stepwise<GivenHistory | GivenRefusal>
  outlook(play: Play): Outlook
  /** The possible answers to the protocol's question about a position without messages in flight. */
  cases(play: Play): Case[]
  /** A state that can occur, as text. Submissions are graded by it, so the same numbers must always give the same state. */
  draw(random: Prng): string
}

export interface GivenHistory {
  readonly board: BoardRules & { readonly given: GivenState }
  /** One for each term or ballot. No message is in flight after any of them. */
  readonly steps: readonly ScriptStep[]
  /** The nodes that are down in the end. */
  readonly down: readonly NodeId[]
  /** How the text was read, where that is not obvious. */
  readonly notes: readonly CatalogueText[]
}

export interface Case {
  readonly id: string
  readonly label: CatalogueText
  /** Makes the moves that try it out, and returns whether it came about. */
  readonly play: (play: Play) => boolean
}

export function make(play: Play, ...moves: readonly string[]): void {
  for (const move of moves) assert(play.take(move) !== null, `The move "${move}" is not possible.`)
}

/** Loses the messages from and to these nodes, and restarts them. */
export function crashAndRestart(play: Play, nodes: readonly NodeId[]): void {
  for (const move of ['isolate', 'restart', 'reconnect'])
    make(play, ...nodes.map((node) => `${move} ${node}`))
}

export function sentences(...texts: readonly CatalogueText[]): CatalogueText {
  return texts.reduce((first, second) => textFor('given.sentences', { first, second }))
}

export function localized(...texts: readonly CatalogueText[]): LocalizedText {
  return inAllLanguages((language) => formatText(sentences(...texts), language))
}

/** `n2 (a)`, if the text calls the node `a`. */
export function labelled(node: NodeId, labels: GivenState['labels'] = {}): string {
  return node in labels ? `${node} (${labels[node]})` : node
}

export function labelsOf(
  rows: readonly { readonly label: string | null }[],
  nodes: readonly NodeId[],
): GivenState['labels'] {
  return Object.fromEntries(
    rows.flatMap(({ label }, i) => (label === null || label === nodes[i] ? [] : [[nodes[i]!, label]])),
  )
}

/** `a, b or c`. */
export function listOf(
  items: readonly (string | CatalogueText)[],
  word: 'and' | 'or' = 'and',
): string | CatalogueText {
  if (items.length === 0) return ''
  return items.reduce((first, second, i) =>
    textFor(`given.list.${i === items.length - 1 ? word : 'comma'}`, { first, second }),
  )
}
