/** The stored form of a move on a user's protocol, such as `deliver n1>n3 Appended [@7.0]`. */

export interface CodeMove {
  /** The text of a `Move`. With `sender`, it has no number. */
  readonly text: string
  /**
   * The move that sent the message (from 1; 0 is the start), and the number of messages with the same link and type that
   * this move had sent before.
   */
  readonly sender?: { readonly move: number; readonly nth: number } | undefined
  /** The move is made this often. A delivery goes on with the next messages of its link and type. */
  readonly count?: number | undefined
  /** See `CodeStep.isUnsynced`. */
  readonly isUnsynced?: true | undefined
  /** Sets the clocks of the node that takes the step. A restart also sets the seed of its random numbers. */
  readonly clock?: readonly [nowUs: number, wallUs: number, random?: number] | undefined
}

const suffix =
  / \[(?=[@xuc])(?:@(?<move>\d+)\.(?<nth>\d+) ?)?(?:x(?<count>[1-9]\d{0,3}) ?)?(?<unsynced>unsynced ?)?(?:clock (?<clock>-?\d+(?:\/-?\d+){1,2}))?\]$/

export function parseMove(name: string): CodeMove {
  const match = suffix.exec(name)
  if (match === null) return { text: name }
  const { move, nth, count, unsynced, clock } = match.groups!
  return {
    text: name.slice(0, match.index),
    sender: move === undefined ? undefined : { move: Number(move), nth: Number(nth) },
    count: count === undefined ? undefined : Number(count),
    isUnsynced: unsynced === undefined ? undefined : true,
    clock: clock?.split('/').map(Number) as CodeMove['clock'],
  }
}

export function moveName({ text, sender, count = 1, isUnsynced, clock }: CodeMove): string {
  const parts = [
    ...(sender === undefined ? [] : [`@${sender.move}.${sender.nth}`]),
    ...(count === 1 ? [] : [`x${count}`]),
    ...(isUnsynced === true ? ['unsynced'] : []),
    ...(clock === undefined ? [] : [`clock ${clock.join('/')}`]),
  ]
  return parts.length === 0 ? text : `${text} [${parts.join(' ')}]`
}

/** The first word, such as `deliver`. */
export function verbOf({ text }: CodeMove): string {
  return text.split(' ', 1)[0]!
}

/** The rest: `n1>n3 Appended` for a message, `r1 n3` for a request. */
export function objectOf({ text }: CodeMove): string {
  return text.slice(text.indexOf(' ') + 1)
}

/** A move in a list that is being rearranged. Its `sender` holds the id of a move instead of its position. */
export interface ListedMove extends CodeMove {
  readonly id: number
}

export function listedMoves(names: readonly string[]): ListedMove[] {
  return names.map((name, index) => ({ ...parseMove(name), id: index + 1 }))
}

/** A move whose sender is not in the list names itself, and so no message. */
export function moveNames(moves: readonly ListedMove[]): string[] {
  const positions = new Map(moves.map(({ id }, index) => [id, index + 1])).set(0, 0)
  return moves.map(({ sender, ...move }, index) =>
    moveName({ ...move, sender: sender && { ...sender, move: positions.get(sender.move) ?? index + 1 } }),
  )
}
