/** Tells whether a list of moves shows a failure, and rewrites such lists into ones that are easier to read. */
import type { Engine } from '../code/engine.ts'
import type { ProtocolCode } from '../code/manifest.ts'
import { settleMove, type CodeBoard, type CodeMadeMove, type FailurePlay } from '../lab/board/code-board.ts'
import { nodeIds, type ClientId } from '../model/identity.ts'
import { checkInfoOf } from '../model/results/check-table.ts'
import { finalCheckOf } from '../protocol/_user-code/code-views.ts'
import { moveNames, objectOf, parseMove, verbOf, type ListedMove } from './code-move.ts'
import { CodePlay } from './code-play.ts'

export interface Schedule {
  readonly board: CodeBoard
  readonly moves: readonly ListedMove[]
}

/** The moves that were possible; for a failure of safety, up to the one that shows it. */
export interface Trial extends Schedule {
  /** Tells failures of one check apart, such as two rules of Raft. Null if the moves show none. */
  readonly symptom: string | null
}

export type TrialRunner = (schedule: Schedule, substitutes?: boolean) => Trial

export function trialRunner(
  { check, kind }: Pick<FailurePlay, 'check' | 'kind'>,
  code: ProtocolCode,
  engine: Engine,
): TrialRunner {
  return (schedule, substitutes = false) => {
    const { board, moves } = withUsedRequests(schedule)
    const play = new CodePlay(board, code, engine, { recordsStates: false })
    try {
      const eventCounts = [play.play.trace.length]
      for (const name of moveNames(moves)) {
        play.take(name, { substitutes })
        eventCounts.push(play.play.trace.length)
      }
      const symptomAfter = (count: number): string | null =>
        kind === 'liveness' ? stallOf(play) : violationOf(play, check, count, eventCounts[count]!)
      const isCut = kind === 'safety' && symptomAfter(moves.length) !== null
      const length = isCut ? firstIndex(moves.length, (count) => symptomAfter(count) !== null) : moves.length
      const made = play.made.slice(0, length).flatMap((move, index) => (move === null ? [] : { move, index }))
      return {
        ...withUsedRequests({ board, moves: made.map(({ move, index }) => listed(move, index, moves)) }),
        symptom: symptomAfter(length),
      }
    } finally {
      play.release()
    }
  }
}

function listed({ name }: CodeMadeMove, index: number, moves: readonly ListedMove[]): ListedMove {
  const { sender, ...move } = parseMove(name)
  const id = moves[index]!.id
  return { ...move, id, sender: sender && { ...sender, move: moves[sender.move - 1]?.id ?? 0 } }
}

/** The least number up to `last` that satisfies a condition, which `last` does. */
function firstIndex(last: number, holds: (index: number) => boolean): number {
  // After shrinking, it is nearly always the last.
  if (last === 0 || !holds(last - 1)) return last
  let [low, high] = [0, last - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if (holds(middle)) high = middle
    else low = middle + 1
  }
  return high
}

function violationOf(play: CodePlay, check: string, moveCount: number, eventCount: number): string | null {
  const [violation] = play.violationsOf([check], eventCount)
  if (violation === undefined) return null
  if (check !== 'exception') return checkInfoOf(check).kind === 'execution' ? violation.sentence.key : check
  const steps = [...play.start, ...play.made.slice(0, moveCount).flatMap((made) => made?.steps ?? [])]
  return `line ${steps.find(({ failure }) => failure !== null)?.failure?.line}`
}

/** The outcome of the last request, unless it was served; after `settleMove`, whether a final invariant is violated. */
function stallOf({ play: { rules, trace }, made }: CodePlay): string | null {
  if (made.at(-1)?.name === settleMove) {
    const final = finalCheckOf(rules.experiment.code!, nodeIds(rules.experiment.nodes))
    for (const event of trace) final?.observe(event)
    return final?.finding()?.sentence.key ?? null
  }
  const invoked = trace.findLast((event) => event.kind === 'invoked')
  if (invoked === undefined || made.at(-2)?.move.kind !== 'request') return null
  const end = trace.findLast((event) => event.kind === 'completed' && event.client === invoked.client)
  if (end?.kind !== 'completed' || end.seq < invoked.seq) return 'unanswered'
  return end.outcome === 'ok' ? null : 'rejected'
}

function requestOf(move: ListedMove): string | null {
  return verbOf(move) === 'request' ? objectOf(move).split(' ')[0]! : null
}

function withUsedRequests({ board, moves }: Schedule): Schedule {
  const names = new Set(moves.flatMap((move) => requestOf(move) ?? []))
  const requests = Object.fromEntries([...names].map((name) => [name, board.requests[name]!]))
  return { board: { ...board, requests }, moves }
}

/** Every node's clock shows the board's time, and every write is durable. */
export function withoutTiming({ board, moves }: Schedule): Schedule {
  return { board, moves: moves.map((move) => ({ ...move, clock: undefined, isUnsynced: undefined })) }
}

export function withoutClocks({ board, moves }: Schedule): Schedule {
  return { board, moves: moves.map((move) => ({ ...move, clock: undefined })) }
}

/** A request is issued in the move in which it arrived. */
export function withInstantRequests({ board, moves }: Schedule): Schedule {
  if (board.automatic.includes('Request')) return { board, moves }
  const texts = new Map(moves.map(({ id, text }) => [id, text]))
  return {
    board: { ...board, automatic: ['Request', ...board.automatic] },
    moves: moves.flatMap((move) => {
      if (verbOf(move) === 'request') return []
      if (!/^\w+ c\d+>\S+ Request$/.test(move.text)) return move
      const text = verbOf(move) === 'drop' ? undefined : texts.get(move.sender!.move)
      return text === undefined ? [] : { ...move, text, sender: undefined }
    }),
  }
}

export function withInstantResponses({ board, moves }: Schedule): Schedule {
  return {
    board: { ...board, automatic: [...new Set([...board.automatic, 'Response'])] },
    moves: moves.filter(({ text }) => !/^\w+ \S+>c\d+ Response$/.test(text)),
  }
}

/** In the order of their first requests. */
export function clientsOf({ board }: Schedule): ClientId[] {
  return [...new Set(Object.values(board.requests).map(({ client }) => client))]
}

export function withClientsRenamed(
  { board, moves }: Schedule,
  rename: (client: ClientId) => ClientId,
): Schedule {
  const requests = Object.entries(board.requests).map(
    ([name, request]) => [name, { ...request, client: rename(request.client) }] as const,
  )
  const inLink = /(?<=^\w+ )c\d+(?=>\S+ Request$)|(?<=^\w+ \S+>)c\d+(?= Response$)/
  return {
    board: { ...board, requests: Object.fromEntries(requests) },
    moves: moves.map((move) => ({ ...move, text: move.text.replace(inLink, rename) })),
  }
}

/** The clients are c1, c2 and so on. */
export function withFirstClients(schedule: Schedule): Schedule {
  const clients = clientsOf(schedule)
  return withClientsRenamed(schedule, (client) => `c${clients.indexOf(client) + 1}`)
}
