/**
 * A script is a list of moves that a driver makes one at a time. A move may wait for its roles or for a key moment, and then
 * delays the later ones by as much. The script says what is due; the driver keeps the time and makes the moves.
 */
import type { NodeId } from '../model/identity.ts'
import {
  isFaultMove,
  hasMeaning,
  startingAt,
  waitsWith,
  withoutMeaning,
  withRoles,
  type MissReason,
  type ScheduledMove,
  type ScriptMove,
  pauseGapUs,
} from '../model/meaning.ts'
import { durationSecondsMax } from '../model/settings/run-length.ts'
import type { Injection } from '../trace/injection.ts'
import type { MoveCause, MoveOrigin } from '../trace/move-row.ts'
import type { Continuation } from './continuation.ts'
import type { RunSetup } from './setup.ts'
import type { BoundMove, MomentPause, RoleBinder } from './role-binder.ts'

/** A move waits this long for its roles or its moment, and is then left out. */
export const waitUsMax = 5_000_000
const pollUs = 5_000

/** `run` is the script of an experiment, and `user` one that the user plays. See `Meaning.order` for `alone`. */
const patiences = {
  run: { roleUs: waitUsMax, momentUs: waitUsMax },
  user: { roleUs: waitUsMax, momentUs: Infinity },
  alone: { roleUs: 1_000_000, momentUs: Infinity },
}

export interface DueMove {
  /** With the names of this run. */
  readonly move: ScriptMove
  readonly cause: MoveCause
  /** Completes the move's row. A fault passes the nodes that it has hit. */
  readonly originOf: (injected?: Injection & { readonly fault: string }) => MoveOrigin
  /** Is told the id of a fault that the script ends in its turn. Without it, the driver ends the fault on time. */
  readonly onInjected?: (id: string) => void
}

/** How far a run has departed from the times of its script. */
export interface ScriptProgress {
  readonly delayUs: number
  /** The end of the workload. While a move waits, it lies beyond the longest wait. */
  readonly endUs: number
  /** Each move that was left out: as it was planned, and as the run's experiment lists it. */
  readonly missed: readonly { readonly planned: ScheduledMove; readonly listed: ScheduledMove }[]
}

export class Script {
  readonly kind: keyof typeof patiences
  readonly #binder: RoleBinder
  readonly #moves: ScriptMove[]
  readonly #plannedEndUs: number
  #progress: ScriptProgress
  /** When the next move, which waits, is tried again; null if it does not wait. */
  #retryUs: number | null = null
  /** The key moment at which the last move was made. */
  #pause: (MomentPause & { readonly plannedMs: number }) | null = null
  #last = { atUs: -Infinity, isMissed: false }
  #madeCount = 0

  constructor(
    kind: Script['kind'],
    moves: readonly ScriptMove[],
    binder: RoleBinder,
    endUs = Infinity,
    missed: ScriptProgress['missed'] = [],
  ) {
    this.kind = kind
    this.#binder = binder
    this.#moves = [...moves]
    this.#plannedEndUs = endUs
    this.#progress = { delayUs: 0, endUs, missed }
  }

  /** It is another object after each change. */
  get progress(): ScriptProgress {
    return this.#progress
  }

  get next(): ScriptMove | undefined {
    return this.#moves[0]
  }

  /** When to call `take`; Infinity if only a moment, or nothing, is left to wait for. */
  get wakeUs(): number {
    return this.#retryUs ?? (this.isInPause ? 0 : this.#dueUs)
  }

  /** The next move belongs to the key moment of the last one. */
  get isInPause(): boolean {
    return this.#pause !== null && this.#followsAtOnce && this.momentMove === null
  }

  /** The move whose moment must come first. A heal waits with a move that has its time. */
  get momentMove(): ScheduledMove | null {
    const move = this.#moves.find((candidate) => candidate.kind !== 'heal')
    if (move?.atMoment === undefined || move.atMs !== this.next!.atMs) return null
    return move.atMs === this.#pause?.plannedMs && move.atMoment === this.#pause.moment ? null : move
  }

  /** The id of the key moment to watch for now. */
  get awaitedMoment(): string | null {
    return (this.#retryUs !== null && this.momentMove?.atMoment) || null
  }

  awaits(moment: string, reachedUs: number): boolean {
    return moment === this.awaitedMoment && reachedUs >= this.#dueUs
  }

  /** The moves to make now. Call it at `wakeUs`, and with the node that has reached the awaited moment. */
  take(nowUs: number, reachedBy: NodeId | null = null): DueMove[] {
    const [next, awaited, dueUs] = [this.next!, this.momentMove, this.#dueUs]
    const isInPause = this.isInPause
    const bound = this.#bind(nowUs, reachedBy)
    if (bound === null) {
      this.#wait(nowUs)
      return []
    }
    if (awaited !== null)
      this.#pause = { moment: awaited.atMoment!, node: reachedBy!, fromUs: dueUs, plannedMs: awaited.atMs }
    else if (!isInPause) this.#pause = null
    this.#remove(next, nowUs, false)
    if (next.kind === 'heal') return [{ move: next, cause: this.#cause, originOf: () => ({}) }]
    if (this.kind !== 'alone') return [this.#dueMove(next, bound[0]!, dueUs)]
    this.#moves.length = 0
    return bound.map(({ move, origin }) => ({ move, cause: 'schedule', originOf: () => origin }))
  }

  /** Drops the moves that are left, as at the end of the workload. Those that were due, or held up, count as missed. */
  end(nowUs: number): void {
    const isHeldUp = this.#dueUs <= nowUs
    while (isHeldUp && this.next !== undefined && usOf(this.next) < this.#plannedEndUs)
      this.#miss(this.next, nowUs, 'end')
    this.#moves.length = 0
  }

  get #cause(): MoveCause {
    return this.kind === 'user' ? 'user' : 'schedule'
  }

  get #dueUs(): number {
    return this.next === undefined ? Infinity : usOf(this.next) + this.#progress.delayUs
  }

  get #followsAtOnce(): boolean {
    return this.next !== undefined && usOf(this.next) - this.#last.atUs <= pauseGapUs
  }

  /** Null if the next move must wait. */
  #bind(nowUs: number, reachedBy: NodeId | null): BoundMove[] | null {
    const [next, awaited] = [this.next!, this.momentMove]
    if (awaited !== null && reachedBy === null) return null
    if (this.kind === 'alone') return this.#binder.bind(this.#moves as ScheduledMove[], nowUs, reachedBy)
    if (next.kind === 'heal' && awaited === null) return []
    const move =
      awaited ?? withRoles(withoutMeaning(next as ScheduledMove), (next as ScheduledMove).roles ?? {})
    const mayLackNode = this.kind === 'run' || move.kind === 'addNode'
    return mayLackNode && this.#binder.lacksNode(move) ? null : this.#binder.bind([move], nowUs, reachedBy)
  }

  #wait(nowUs: number): void {
    const awaited = this.momentMove
    const { roleUs, momentUs } = patiences[this.kind]
    // The moves of one pause wait once between them.
    const hasWaited = this.#last.isMissed && this.#followsAtOnce
    const untilUs = this.#dueUs + (hasWaited ? 0 : awaited === null ? roleUs : momentUs)
    this.#pause = awaited === null && this.#pause?.plannedMs === this.next!.atMs ? this.#pause : null
    if (nowUs >= untilUs) return this.#miss(awaited ?? this.next!, untilUs, missReasonOf(awaited))
    this.#retryUs = awaited === null ? nowUs + pollUs : untilUs
    if (this.#progress.endUs <= untilUs + pollUs) this.#update({ endUs: untilUs + 2 * pollUs })
  }

  #miss(planned: ScriptMove, nowUs: number, reason: MissReason): void {
    const dueUs = this.#dueUs
    const waitedMs = this.#retryUs === null ? 0 : Math.max(0, nowUs - dueUs) / 1000
    this.#remove(planned, nowUs, true)
    if (planned.kind === 'heal') return
    const missed = { reason, waitedMs, ...(this.kind === 'user' && { isManual: true as const }) }
    const listed = { ...startingAt(planned, dueUs / 1000), missed }
    this.#update({ missed: [...this.#progress.missed, { planned, listed }] })
  }

  #update(change: Partial<ScriptProgress>): void {
    const progress = { ...this.#progress, ...change }
    this.#progress = { ...progress, endUs: Math.min(progress.endUs, 1_000_000 * durationSecondsMax) }
  }

  #remove(move: ScriptMove, nowUs: number, isMissed: boolean): void {
    if (this.#retryUs !== null || (this.#pause !== null && !isMissed)) {
      const delayUs = this.#progress.delayUs + Math.max(0, nowUs - this.#dueUs)
      this.#update({ delayUs, endUs: this.#plannedEndUs + delayUs })
    }
    this.#retryUs = null
    this.#last = { atUs: usOf(move), isMissed }
    this.#moves.splice(this.#moves.indexOf(move), 1)
  }

  #dueMove(planned: ScheduledMove, { move, origin }: BoundMove, dueUs: number): DueMove {
    const pause = planned.atMoment === undefined ? null : this.#pause
    if (this.kind === 'user') {
      const originOf: DueMove['originOf'] = (injected) => ({
        meaning: this.#binder.meaningOf(move, pause, injected),
        planned,
      })
      return { move, cause: 'user', originOf }
    }
    const meaning = {
      ...origin.meaning,
      ...(pause && { atMoment: pause.moment }),
      ...(pause && planned.momentNode !== undefined && { momentNode: pause.node }),
      fromMs: (pause?.fromUs ?? dueUs) / 1000,
      order: ++this.#madeCount,
    }
    const onInjected = (fault: string): void => {
      if (!isFaultMove(planned) || planned.untilMs === null) return
      const later = this.#moves.findIndex(({ atMs }) => atMs >= planned.untilMs!)
      this.#moves.splice(later === -1 ? Infinity : later, 0, { kind: 'heal', fault, atMs: planned.untilMs })
    }
    return { move, cause: 'schedule', originOf: () => ({ meaning, planned }), onInjected }
  }
}

/** The part of a run's setup from which its scripts are made. */
export interface ScriptSetup extends Pick<RunSetup, 'durationUs' | 'movesWaitAlone'> {
  /** The faults and interventions that are still to come. */
  readonly moves: readonly ScheduledMove[]
  readonly from: Pick<Continuation, 'atUs' | 'faults' | 'moveRows'> | undefined
}

/** The run's own script, and then one for each move, or group at one moment, that waits alone. Empty if nothing waits. */
export function scriptsOf(setup: ScriptSetup, binder: RoleBinder): Script[] {
  const { durationUs, movesWaitAlone, from } = setup
  const moves = setup.moves.filter((move) => hasMeaning(move) && move.missed === undefined)
  const isAlone = ({ order }: ScheduledMove): boolean => order === null || movesWaitAlone === true
  const groups: ScheduledMove[][] = []
  for (const move of moves.filter(isAlone)) {
    const hasGivenUp = usOf(move) + patiences.alone.roleUs < (from?.atUs ?? 0)
    if (move.atMoment === undefined && hasGivenUp) continue
    const group = groups.find(([first]) => waitsWith(first!, move))
    if (group === undefined) groups.push([move])
    else group.push(move)
  }
  const starts = moves.filter((move) => !isAlone(move)).sort((a, b) => (a.order ?? 0) - (b.order ?? 0))
  const ordered = [...scriptedHealsOf(from), ...starts].sort((a, b) => a.atMs - b.atMs)
  if (ordered.length + groups.length === 0) return []
  return [
    new Script('run', ordered, binder, durationUs),
    ...groups.map((group) => new Script('alone', group, binder)),
  ]
}

/** The ends of the faults that the script of the continued run has begun. */
export function scriptedHealsOf(from: ScriptSetup['from']): (ScriptMove & { readonly kind: 'heal' })[] {
  return (from?.moveRows ?? []).flatMap((row) => {
    if (row.kind !== 'fault' || row.meaning?.order === undefined) return []
    const atMs = from!.faults.get(row.fault)?.fault.untilMs ?? null
    return atMs === null ? [] : [{ kind: 'heal', fault: row.fault, atMs } as const]
  })
}

/**
 * The script of moves that the user plays at `nowUs`, from which their times count. It cancels the `earlier` one, and keeps
 * what that had missed until then.
 */
export function playedScript(
  moves: readonly ScriptMove[],
  nowUs: number,
  binder: RoleBinder,
  earlier: Script | null,
): Script {
  const missed = earlier?.progress.missed
  earlier?.end(nowUs)
  const timed = moves.map((move) => startingAt(move, move.atMs + nowUs / 1000))
  return new Script('user', timed, binder, Infinity, missed)
}

function usOf({ atMs }: ScriptMove): number {
  return Math.round(1000 * atMs)
}

function missReasonOf(awaited: ScheduledMove | null): MissReason {
  if (awaited === null) return 'role'
  return Object.keys(awaited.roles ?? {}).every((name) => name === awaited.momentNode) ? 'moment' : 'either'
}
