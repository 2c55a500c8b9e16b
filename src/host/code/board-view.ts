/** Replays moves on a user's source, and computes the board's screen. It runs the code, so it belongs on a thread. */
import type {
  CodeBoardView,
  CodeReplay,
  CodeReplayRequest,
  CodeViewRequest,
  ListedMove,
  NodeChange,
  Refusal,
} from '../../contract/code-board.ts'
import { manifestOf } from '../../contract/guard/code-guard.ts'
import { CodePlay, emptyBoard } from '../../core/board/code-play.ts'
import type { Engine } from '../../core/code/engine.ts'
import { sourceLengthMax, type ProtocolCode } from '../../core/code/manifest.ts'
import { stateChanges, stateTree } from '../../core/code/node-state.ts'
import { createStateCodec } from '../../core/code/state-codec.ts'
import { singleMoves } from '../../core/lab/board/board.ts'
import type { CodeBoard, CodeMadeMove, CodeStep } from '../../core/lab/board/code-board.ts'
import { withRequirements } from '../../core/lab/program.ts'
import { nodeIds, type NodeId } from '../../core/model/identity.ts'
import type { EventOf } from '../../core/trace/event.ts'
import { loadMarkedSandbox } from '../../drivers/code/load-code.ts'
import { readSource } from './read-source.ts'

interface Loaded {
  readonly kind: 'code'
  /** Identifies the code and the board. */
  readonly key: string
  /** A sandbox that has exceeded a limit is replaced. */
  readonly engine: Engine
  readonly board: CodeBoard
  readonly start: () => CodePlay
}

/** The effects of one move, or of the start. */
interface MoveRecord {
  readonly made: CodeMadeMove | null
  readonly steps: readonly CodeStep[]
  readonly changes: readonly NodeChange[]
  readonly endUs: number
}

/** A play that can be continued. The first record is that of the start. */
interface Recording {
  readonly loaded: Loaded
  readonly play: CodePlay
  readonly moves: string[]
  readonly records: MoveRecord[]
  /** Each node's disk, encoded like a state. */
  readonly disks: Map<NodeId, string>
}

interface Ending extends CodeReplay {
  readonly records: readonly MoveRecord[]
}

const listedChangesMax = 6
/** Enough for every kept play, before and after an edit. */
const endingsMax = 16

/** The play on the board, so that the next move need not replay the others. */
let shown: Recording | null = null
const endings = new Map<string, Ending>()

export async function replayCode(request: CodeReplayRequest): Promise<CodeReplay | Refusal> {
  const loaded = await load(request)
  if (loaded.kind === 'refused') return loaded
  const { kind, violation, skippedCount } = endingOf(loaded, request.moves, request.check)
  return { kind, violation, skippedCount }
}

export async function viewCode(request: CodeViewRequest): Promise<CodeBoardView | Refusal> {
  const { check, next, before } = request
  const loaded = await load(request)
  if (loaded.kind === 'refused') return loaded
  const earlier = before === null ? null : await load({ ...request, source: before })
  const recording = show(loaded, [...request.moves.slice(0, request.at), ...(next === null ? [] : [next])])
  const { play, records, disks } = recording
  const at = recording.moves.length
  const { made: latest, steps, changes } = records[at]!
  const isBranch = next !== null && recording.moves.at(-1) !== request.moves[at - 1]
  const moves = isBranch ? [...recording.moves] : request.moves
  const { records: all, ...ending } = endingOf(loaded, moves, check, at === moves.length ? recording : null)
  const plain = earlier?.kind === 'code' ? endingOf(earlier, moves, check).records : null
  const states = play.states()
  return {
    ...ending,
    board: loaded.board,
    rules: play.play.rules,
    moves,
    at,
    listed: all.slice(1).map(listed),
    position: play.play.position,
    legalMoves: play.legalMoves(),
    nodes: Object.fromEntries(
      [...disks].map(([node, disk]) => [node, { state: states[node] ?? null, disk: stateTree(disk) }]),
    ),
    latest,
    steps,
    changes,
    busiestFields: busiestFields(all),
    edit: plain && {
      differsAt: firstDifference(plain, all),
      changes: plain[at]!.changes,
      sent: sentIn(plain[at]!.made),
    },
  }
}

/** A source that loads needs only the sandbox that marks lines. For any other, `readSource` words the error. */
async function load({ file, source, requirements, board }: CodeReplayRequest): Promise<Loaded | Refusal> {
  try {
    if (source.length > sourceLengthMax) throw new RangeError('The source is too long.')
    const engine = await loadMarkedSandbox(source)
    const own: ProtocolCode = { file, source, manifest: manifestOf(engine.call('describe')) }
    const code = requirements === null ? own : withRequirements(own, requirements)
    const chosen = board ?? emptyBoard(code)
    const key = JSON.stringify([code, chosen])
    return { kind: 'code', key, engine, board: chosen, start: () => new CodePlay(chosen, code, engine) }
  } catch (error) {
    const read = await readSource(file, source)
    if (read.kind === 'refused') return read
    throw error
  }
}

/** Only the last move links its changes to lines, which is slow. It is therefore always made anew. */
function show(loaded: Loaded, moves: readonly string[]): Recording {
  const kept = shown
  shown = null
  const continues =
    kept?.loaded.key === loaded.key &&
    kept.loaded.engine === loaded.engine &&
    kept.moves.length < moves.length &&
    kept.moves.every((move, index) => move === moves[index])
  if (!continues) kept?.play.release()
  const recording = continues ? kept : begin(loaded)
  for (let index = recording.moves.length; index < moves.length; index++)
    record(recording, moves[index]!, index === moves.length - 1)
  return (shown = recording)
}

/** `finished` has made exactly these moves. */
function endingOf(
  loaded: Loaded,
  moves: readonly string[],
  check: string | null,
  finished: Recording | null = null,
): Ending {
  const key = loaded.key + JSON.stringify([moves, check])
  let ending = endings.get(key)
  if (ending === undefined) {
    const recording = finished ?? begin(loaded)
    try {
      for (const move of moves.slice(recording.moves.length)) record(recording, move, false)
      const violations = recording.play.violations(check ?? undefined)
      const gravest = ['exception', check].flatMap((name) => violations.filter((one) => one.check === name))
      ending = {
        kind: 'replayed',
        violation: gravest[0] ?? violations[0] ?? null,
        skippedCount: recording.play.made.filter((made) => made === null).length,
        records: [...recording.records],
      }
    } finally {
      if (finished === null) recording.play.release()
    }
  }
  endings.delete(key)
  endings.set(key, ending)
  if (endings.size > endingsMax) endings.delete(endings.keys().next().value!)
  return ending
}

function begin(loaded: Loaded): Recording {
  const play = loaded.start()
  const disks = new Map(nodeIds(loaded.board.nodes).map((node) => [node, diskOf(play, node)]))
  const records = [{ made: null, steps: play.start, changes: changesOf(play.start), endUs: 0 }]
  return { loaded, play, moves: [], records, disks }
}

function record({ play, moves, records, disks }: Recording, move: string, linksLines: boolean): void {
  const eventCount = play.play.trace.length
  const made = play.take(move, { linksLines })
  const steps = made?.steps ?? []
  const synced = play.play.trace
    .slice(eventCount)
    .flatMap((event) => (event.kind === 'synced' ? event.node : []))
  const writes = [...new Set(synced)].flatMap((node) => {
    const before = disks.get(node)!
    disks.set(node, diskOf(play, node))
    return stateChanges(before, disks.get(node)!).map((change) => {
      const [key = ''] = change.path
      const label = change.label.replace(`[${JSON.stringify(key)}]`, () => key)
      return { ...change, label, node, isOnDisk: true }
    })
  })
  moves.push(made?.name ?? move)
  records.push({
    made,
    steps,
    changes: [...changesOf(steps), ...writes],
    endUs: play.play.trace.at(-1)!.timeUs,
  })
}

function changesOf(steps: readonly CodeStep[]): NodeChange[] {
  return steps.flatMap(({ node, changes }) => changes.map((change) => ({ ...change, node, isOnDisk: false })))
}

function diskOf({ play }: CodePlay, node: NodeId): string {
  const rows = Object.fromEntries(play.diskOf(node).get('data') ?? [])
  return createStateCodec().encode(rows, 'disk')
}

function listed({ made, changes, endUs }: MoveRecord): ListedMove {
  return {
    move: made?.move ?? null,
    count: made?.count ?? 1,
    changes: changes.slice(0, listedChangesMax),
    changeCount: changes.length,
    endUs,
  }
}

/** Of two fields that change equally often, the one that changed last comes first. */
function busiestFields(records: readonly MoveRecord[]): string[] {
  const counts = new Map<string, number>()
  for (const { changes } of records.slice(1).reverse())
    for (const field of new Set(changes.flatMap(({ path, isOnDisk }) => (isOnDisk ? [] : path.slice(0, 1)))))
      counts.set(field, (counts.get(field) ?? 0) + 1)
  return [...counts].sort(([, a], [, b]) => b - a).map(([field]) => field)
}

/** The start comes last, since a new field in the state says less than what the edit does with it. */
function firstDifference(before: readonly MoveRecord[], after: readonly MoveRecord[]): number | null {
  const differs = (index: number): boolean => effectsOf(before[index]!) !== effectsOf(after[index]!)
  return [...after.keys()].slice(1).find(differs) ?? (differs(0) ? 0 : null)
}

function sentIn(made: CodeMadeMove | null): EventOf<'sent'>[] {
  const events = singleMoves(made === null ? [] : [made]).flatMap((part) => part.events)
  return events.filter((event) => event.kind === 'sent')
}

/** Lines are left out, since an edit moves them. */
function effectsOf({ made, steps, changes }: MoveRecord): string {
  return JSON.stringify([
    made === null,
    changes.map(({ node, isOnDisk, path, after }) => [node, isOnDisk, path, after]),
    sentIn(made).map(({ from, to, message }) => [from, to, message]),
    steps.flatMap(({ failure }) => failure?.message ?? []),
  ])
}
