/**
 * Shrinks a failure on the board, one replay at a time, so that a caller can stop or pause it anywhere. The test has
 * shrunk its run already, but one that is no script still comes to hundreds of moves.
 */
import { chunksOf, groupsOf, pairsOf, type Grouping } from '../base/removals.ts'
import type { Engine } from '../code/engine.ts'
import type { ProtocolCode } from '../code/manifest.ts'
import { settleMove, type FailurePlay } from '../lab/board/code-board.ts'
import { listedMoves, moveNames, objectOf, verbOf, type ListedMove } from './code-move.ts'
import {
  clientsOf,
  trialRunner,
  withClientsRenamed,
  withFirstClients,
  withInstantRequests,
  withInstantResponses,
  withoutClocks,
  withoutTiming,
  type Schedule,
  type Trial,
  type TrialRunner,
} from './failure-trial.ts'

/** Pauses after each replay, and returns whether the moves have changed. */
type Search = Generator<FailurePlay, boolean>

/** No request that stays unanswered proves a stall, so a script of this length keeps the causes that the test found. */
const stallMovesKeptMax = 40
/** More lost messages than this are the work of a partition, and none of them is the cause of a stall. */
const stallDropsKeptMax = 8
const repeatsMin = 6
const mergedClientsMax = 8
const pairDistanceMax = 4

/** Each value is the shortest play so far. The failure keeps its check and its symptom. */
export function* shrinkFailure(
  failure: FailurePlay,
  code: ProtocolCode,
  engine: Engine,
): Generator<FailurePlay, FailurePlay> {
  const isKept = failure.kind === 'liveness' && failure.hasFaults && failure.moves.length <= stallMovesKeptMax
  if (!failure.recurs || isKept) return failure
  const shrinker = new PlayShrinker(failure, trialRunner(failure, code, engine))
  yield* shrinker.shrink()
  return shrinker.shortest
}

class PlayShrinker {
  readonly #failure: FailurePlay
  readonly #tryOut: TrialRunner
  /** The ids of the moves without which the rest would mean something else. */
  readonly #needed: ReadonlySet<number>
  #best: Trial
  shortest: FailurePlay

  constructor(failure: FailurePlay, tryOut: TrialRunner) {
    this.#failure = this.shortest = failure
    this.#tryOut = tryOut
    this.#best = tryOut({ board: failure.board, moves: listedMoves(failure.moves) })
    this.#needed = new Set(neededMoves(failure, this.#best.moves).map(({ id }) => id))
  }

  *shrink(): Generator<FailurePlay, void> {
    if (this.#best.symptom === null) return
    yield* this.#remove(this.#best.moves)
    const current = (): readonly ListedMove[] => this.#best.moves
    for (let before = Infinity; this.#best.moves.length < before;) {
      before = this.#best.moves.length
      yield* this.#simplify()
      for (const group of groupsOf(current, groupings)) yield* this.#remove(group)
      yield* this.#foldRepeats()
      for (const { chunk, size } of chunksOf(current, ({ sender }) => sender !== undefined))
        yield* this.#remove(chunk, size > 1)
      yield* this.#lowerCounts()
      if (this.#best.moves.length === before) yield* this.#removeWithSubstitutes()
      if (this.#best.moves.length === before) yield* this.#removePairs()
    }
    yield* this.#mergeClients()
  }

  *#simplify(): Generator<FailurePlay, void> {
    const forms = [
      withoutClocks,
      withoutTiming,
      withInstantRequests,
      withInstantResponses,
      withPlainDeliveries,
    ]
    for (const form of [...forms, withOwnClients]) {
      const { board, moves } = this.#best
      const simpler = form({ board, moves })
      if (JSON.stringify(simpler) !== JSON.stringify({ board, moves })) yield* this.#try(simpler)
    }
  }

  /** A move can be needed only for a message that another also sends. */
  *#removeWithSubstitutes(): Generator<FailurePlay, void> {
    for (const move of this.#best.moves.toReversed())
      if (this.#best.moves.some(({ sender }) => sender?.move === move.id)) yield* this.#remove([move], true)
  }

  *#removePairs(): Generator<FailurePlay, void> {
    const inputs = this.#best.moves.filter(({ sender }) => sender === undefined)
    for (const pair of pairsOf(inputs, pairDistanceMax)) yield* this.#remove(pair)
  }

  /** Folds each stretch of requests and deliveries. If the order within one matters, its halves are tried. */
  *#foldRepeats(): Generator<FailurePlay, void> {
    const stretches: ListedMove[][] = [[]]
    for (const move of this.#best.moves)
      if (kindOf(move) === null || this.#needed.has(move.id)) stretches.push([])
      else stretches.at(-1)!.push(move)
    for (const stretch of stretches) {
      const ids = new Set(stretch.map(({ id }) => id))
      const folded = withRepeatsFolded(this.#best, ids)
      if (folded === null || (yield* this.#try(folded, true))) continue
      stretches.push(stretch.slice(0, stretch.length >> 1), stretch.slice(stretch.length >> 1))
    }
  }

  *#lowerCounts(): Generator<FailurePlay, void> {
    for (const { id, count = 1 } of this.#best.moves)
      for (let step = count >> 1; step > 0; step >>= 1) {
        const { board, moves } = this.#best
        const lowered = moves.map((move) =>
          move.id === id ? { ...move, count: Math.max(1, (move.count ?? 1) - step) } : move,
        )
        yield* this.#try({ board, moves: lowered }, true)
      }
  }

  *#mergeClients(): Generator<FailurePlay, void> {
    const clients = clientsOf(this.#best)
    // A checker of convergence takes each client's last read for the state of one node.
    if (clients.length <= mergedClientsMax && this.#failure.kind === 'safety')
      for (const [index, client] of clients.entries())
        for (const earlier of clients.slice(0, index)) {
          if (!clientsOf(this.#best).includes(earlier)) continue
          const merged = withClientsRenamed(this.#best, (other) => (other === client ? earlier : other))
          if (yield* this.#try(merged)) break
        }
    yield* this.#try(withFirstClients(this.#best))
  }

  *#remove(removed: readonly ListedMove[], substitutes = false): Search {
    const { board, moves } = this.#best
    const ids = new Set(removed.map(({ id }) => id).filter((id) => !this.#needed.has(id)))
    const rest = moves.filter(({ id }) => !ids.has(id))
    return rest.length < moves.length && (yield* this.#try({ board, moves: rest }, substitutes))
  }

  *#try(schedule: Schedule, substitutes = false): Search {
    const trial = this.#tryOut(schedule, substitutes)
    const isKept =
      trial.symptom === this.#best.symptom &&
      trial.moves.filter(({ id }) => this.#needed.has(id)).length === this.#needed.size
    if (isKept) {
      const { board, moves } = (this.#best = trial)
      const opensAt = this.#failure.kind === 'liveness' ? 0 : moves.length
      this.shortest = { ...this.#failure, board, moves: moveNames(moves), opensAt }
    }
    yield this.shortest
    return isKept
  }
}

/** A stall keeps its faults and its ending. */
function neededMoves({ kind }: FailurePlay, moves: readonly ListedMove[]): ListedMove[] {
  if (kind !== 'liveness') return []
  if (moves.at(-1)!.text === settleMove) return moves.slice(-1)
  const drops = moves.filter((move) => verbOf(move) === 'drop')
  return [
    ...moves.slice(0, -2).filter((move) => ['crash', 'restart', 'isolate'].includes(verbOf(move))),
    ...(drops.length <= stallDropsKeptMax ? drops : []),
    ...moves.slice(-2),
  ]
}

/** The node of a request, or the link and type of a delivery. Null if the move cannot be repeated. */
function kindOf(move: ListedMove): string | null {
  if (move.clock !== undefined || move.isUnsynced === true) return null
  return verbOf(move) === 'deliver'
    ? move.text
    : verbOf(move) === 'request'
      ? objectOf(move).split(' ')[1]!
      : null
}

const groupings: readonly Grouping<ListedMove>[] = [
  (move) => (verbOf(move) === 'fire' ? objectOf(move).replace(/^\S+ /, '') : null),
  (move) =>
    ['crash', 'restart', 'drop', 'duplicate', 'request'].includes(verbOf(move)) ? verbOf(move) : null,
  // The node that takes the step.
  (move) => /^(?:request \S+ |\w+ (?:\S+>)?)(n\d+)/.exec(move.text)?.[1] ?? null,
  (move) => (move.sender === undefined ? null : objectOf(move).split(' ')[0]!),
]

/** A message is kept in flight only if it arrives again. */
function withPlainDeliveries({ board, moves }: Schedule): Schedule {
  const keyOf = (move: ListedMove): string => `${objectOf(move)} ${move.sender?.move} ${move.sender?.nth}`
  const last = new Map(moves.map((move) => [keyOf(move), move]))
  return {
    board,
    moves: moves.map((move) =>
      verbOf(move) === 'duplicate' && last.get(keyOf(move)) === move
        ? { ...move, text: `deliver ${objectOf(move)}` }
        : move,
    ),
  }
}

/** With a client of its own, a request does not need the moves that answer the one before. */
function withOwnClients({ board, moves }: Schedule): Schedule {
  if (board.automatic.length < 2) return { board, moves }
  const requests = Object.entries(board.requests).map(
    ([name, request], index) => [name, { ...request, client: `c${index + 1}` }] as const,
  )
  return { board: { ...board, requests: Object.fromEntries(requests) }, moves }
}

/**
 * A bug behind a batch of 100 entries needs 100 requests, but any will do. So among these moves, those of one kind become
 * repeats of the first. Null if no kind is frequent.
 */
function withRepeatsFolded({ board, moves }: Schedule, ids: ReadonlySet<number>): Schedule | null {
  const countOf = (group: readonly ListedMove[]): number =>
    group.reduce((sum, { count = 1 }) => sum + count, 0)
  const candidates = moves.filter(({ id }) => ids.has(id))
  const groups = [...Map.groupBy(candidates, kindOf).values()].filter(
    (group) => group.length > 1 && countOf(group) >= repeatsMin,
  )
  if (groups.length === 0) return null
  const places = new Map(
    groups.flatMap((group) => group.map(({ id }, index) => [id, { group, index }] as const)),
  )
  // Each repeat is taken to send one message on a link.
  const renamed = ({ move, nth }: NonNullable<ListedMove['sender']>) => {
    const { group, index = 0 } = places.get(move) ?? {}
    return group === undefined
      ? { move, nth }
      : { move: group[0]!.id, nth: nth + countOf(group.slice(0, index)) }
  }
  return {
    board,
    moves: moves.flatMap((move) => {
      const { group = [move], index = 0 } = places.get(move.id) ?? {}
      return index > 0 ? [] : { ...move, count: countOf(group), sender: move.sender && renamed(move.sender) }
    }),
  }
}
