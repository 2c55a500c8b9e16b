/** Puts the run of a failed test on the board. */
import { withEngine, type Engine } from '../code/engine.ts'
import { violationTimeUs } from '../debug/reproduce.ts'
import type { Experiment } from '../experiment/experiment.ts'
import { deliverAll, type BoardRequest } from '../lab/board/board.ts'
import { settleMove, type CodeBoard, type FailurePlay } from '../lab/board/code-board.ts'
import { isReadOnly, type Operation } from '../model/operation.ts'
import { nodeIds, type NodeId } from '../model/identity.ts'
import { isLivenessCheck } from '../model/results/check-table.ts'
import { scriptEndOf } from '../model/settings/script-end.ts'
import { moveNames, verbOf } from './code-move.ts'
import { needsSettling } from './code-play.ts'
import {
  trialRunner,
  withFirstClients,
  withInstantRequests,
  withInstantResponses,
  withoutClocks,
  withoutTiming,
  type Schedule,
} from './failure-trial.ts'
import { runMovesOf, type RunMove, type RunMoves } from './run-moves.ts'

/** A schedule that may show the failure, and the symptom that it must then have. */
interface Draft extends Schedule {
  readonly symptom?: string
}

interface FailedRun extends RunMoves {
  readonly board: CodeBoard
  /** The time of the violation. */
  readonly atUs: number
  /** Undefined unless the run is a script. */
  readonly scriptEndUs: number | undefined
}

/** A stalled request is looked for in this time before the stall was declared. A later one may just be under way. */
const stallWindowUs = { from: 1_500_000, to: 100_000 }

/** From the board that is easiest to read to the one that follows the run exactly. */
const forms: readonly ((schedule: Schedule) => Schedule)[] = [
  (schedule) => withoutTiming(withInstantResponses(withInstantRequests(schedule))),
  (schedule) => withInstantResponses(withInstantRequests(schedule)),
  (schedule) => withoutClocks(withInstantRequests(schedule)),
  withInstantRequests,
  (schedule) => schedule,
]

/** `experiment` has code, which `engine` runs, and violates `check`. The moves are not shrunk. */
export function failurePlay(experiment: Experiment, check: string, engine: Engine): FailurePlay {
  const code = experiment.code!
  const { nodes, seed, config, mutant } = experiment
  const recorded = runMovesOf(experiment, engine)
  const run: FailedRun = {
    ...recorded,
    board: { nodes, seed, config, mutant, requests: recorded.requests, automatic: [] },
    atUs:
      violationTimeUs({ ...experiment, code: withEngine(code, engine) }, [check], recorded.trace) ?? Infinity,
    scriptEndUs: scriptEndOf(experiment)?.atUs,
  }
  const kind = isLivenessCheck(check)
    ? 'liveness'
    : needsSettling(check, code.manifest)
      ? 'convergence'
      : 'safety'
  const hasFaults =
    run.trace.some((event) => event.kind === 'injected') ||
    run.moves.some(({ event }) => event.timeUs <= (run.scriptEndUs ?? -1))
  const tryOut = trialRunner({ check, kind }, code, engine)
  const playOf = ({ board, moves }: Schedule, recurs: boolean): FailurePlay => {
    const opensAt = kind === 'liveness' ? 0 : moves.length
    return { board, moves: moveNames(moves), check, kind, opensAt, hasFaults, recurs }
  }
  const drafts = { safety: safetyDrafts, convergence: convergenceDrafts, liveness: livenessDrafts }[kind](run)
  for (const draft of drafts)
    for (const form of kind === 'safety' ? forms : forms.slice(0, 2)) {
      const trial = tryOut(form(draft))
      if (trial.symptom === null || trial.symptom !== (draft.symptom ?? trial.symptom)) continue
      const renamed = tryOut(withFirstClients(trial))
      return playOf(renamed.symptom === trial.symptom ? renamed : trial, true)
    }
  return playOf(tryOut(forms[1]!(drafts[0]!)), false)
}

/** A message that was lost may as well stay held. */
function safetyDrafts({ board, moves, atUs }: FailedRun): Draft[] {
  return [{ board, moves: moves.filter((move) => move.event.timeUs <= atUs && verbOf(move) !== 'drop') }]
}

/** The updates and the faults; then the cluster settles, and every running node is read. */
function convergenceDrafts(run: FailedRun): Draft[] {
  const isRead = ({ request }: RunMove): boolean =>
    request !== undefined && isReadOnly(run.requests[request]!.operation)
  const moves = run.moves.filter((move) => !isRead(move))
  const isCause = (move: RunMove): boolean =>
    move.request !== undefined || ['drop', 'crash', 'restart'].includes(verbOf(move))
  const lastCause = moves.findLast(isCause)?.event.timeUs ?? 0
  const reads = new Map(
    Object.values(run.requests).flatMap(({ operation }) =>
      isReadOnly(operation) ? [[JSON.stringify(operation), operation] as const] : [],
    ),
  )
  const requests = nodeIds(run.board.nodes).flatMap((node) =>
    [...reads.values()].map((operation) => ({ node, operation })),
  )
  return [...new Set([run.scriptEndUs ?? lastCause, run.atUs])].map((untilUs) =>
    withEnding(run, until(moves, untilUs), [settleMove, ...requests, deliverAll]),
  )
}

/** The run up to a request that was not served, and then that request with all that follows from it. */
function livenessDrafts(run: FailedRun): Draft[] {
  const { moves, scriptEndUs } = run
  const last = run.trace.at(-1)
  const stalled = last?.kind === 'monitored' && last.finding !== 'unavailability' ? null : stalledRequest(run)
  if (stalled === null)
    return [...new Set([scriptEndUs ?? run.atUs, run.atUs])].map((untilUs) =>
      withEnding(run, until(moves, untilUs), [settleMove]),
    )
  const { event, request, rejects } = stalled
  const ending = [
    ...cutOffNodes(run, event.seq).map((node) => `isolate ${node}`),
    { node: 'to' in event ? event.to : 'n1', operation: run.requests[request!]!.operation },
    deliverAll,
  ]
  const prefixes = [
    ...(scriptEndUs === undefined ? [] : [until(moves, scriptEndUs)]),
    moves.filter(({ id }) => id < stalled.id),
  ]
  const symptom = rejects === true ? 'rejected' : 'unanswered'
  return prefixes.map((prefix) => ({ ...withEnding(run, prefix, ending), symptom }))
}

/** The arrival of a request that was not served. One that a node has accepted says more than one that it rejected. */
function stalledRequest({ moves, servedUs, atUs }: FailedRun): RunMove | null {
  const unserved = until(moves, atUs).filter(
    ({ event, request }) =>
      event.kind === 'delivered' && request !== undefined && (servedUs.get(request) ?? Infinity) >= atUs,
  )
  const recent = unserved.filter(
    ({ event }) => event.timeUs >= atUs - stallWindowUs.from && event.timeUs <= atUs - stallWindowUs.to,
  )
  return recent.findLast(({ rejects }) => rejects !== true) ?? recent.at(-1) ?? unserved.at(-1) ?? null
}

/** The nodes that a partition or a pause keeps from the others at that event. */
function cutOffNodes({ trace }: FailedRun, seq: number): NodeId[] {
  const active = new Map<string, readonly NodeId[]>()
  for (const event of trace.slice(0, seq))
    if (event.kind === 'healed') active.delete(event.fault)
    else if (event.kind === 'injected' && ['partition', 'pause'].includes(event.faultKind))
      active.set(event.fault, event.targets)
  return [...new Set([...active.values()].flat())]
}

function until(moves: readonly RunMove[], timeUs: number): RunMove[] {
  return moves.filter(({ event }) => event.timeUs <= timeUs)
}

/** Each request of the ending has a client of its own. The result has instant requests. */
function withEnding(
  run: FailedRun,
  prefix: readonly RunMove[],
  ending: readonly (string | { readonly node: NodeId; readonly operation: Operation })[],
): Schedule {
  const { board, moves } = withInstantRequests({ board: run.board, moves: prefix })
  const requests: { [name: string]: BoardRequest } = { ...board.requests }
  let clientCount = new Set(Object.values(requests).map(({ client }) => client)).size
  const added = ending.map((item, index) => {
    const id = run.moves.length + index + 1
    if (typeof item === 'string') return { id, text: item }
    const name = `r${Object.keys(requests).length + 1}`
    requests[name] = { ...item, client: `c${++clientCount}` }
    return { id, text: `request ${name} ${item.node}` }
  })
  return { board: { ...board, requests }, moves: [...moves, ...added] }
}
