/**
 * Makes the scheduled moves that wait for roles or a key moment. A move that has waited is the first event of its
 * microsecond, as a scheduled one is. The experiment with its names and times therefore gives the same trace.
 */
import type { ScheduledMove } from '../model/meaning.ts'
import { rolePollUs, roleWaitUsMax, type BoundMove, type RoleBinder } from '../driver/role-binder.ts'
import type { KeyMoment } from '../protocol/_parts/key-moment.ts'
import type { TraceEventBody } from '../trace/event.ts'
import type { EventQueue } from './event-queue.ts'
import { MomentWatch, type ReachedMoment } from './moment-watch.ts'

type Group = readonly ScheduledMove[]

export interface WaitingMovesSetup {
  readonly eventQueue: EventQueue
  readonly binder: RoleBinder
  readonly moments: readonly KeyMoment[]
  readonly make: (moves: readonly BoundMove[], reached: ReachedMoment | null) => void
}

export class WaitingMoves {
  readonly #setup: WaitingMovesSetup
  readonly #watch = new MomentWatch()
  /** The groups that wait for their moment. */
  readonly #armed = new Set<Group>()

  constructor(setup: WaitingMovesSetup) {
    this.#setup = setup
  }

  /** Takes every event, also those that the recording leaves out. */
  observe(event: TraceEventBody): void {
    this.#watch.observe(event, this.#setup.eventQueue.nowUs)
  }

  /** Called at the group's time. */
  begin(moves: Group): void {
    if (moves[0]!.atMoment === undefined) return this.#attempt(moves, null)
    this.#armed.add(moves)
    this.#updateWatch()
  }

  /** Called after each of the simulator's events. */
  onStep(): void {
    for (let reached = this.#watch.takeDurable(); reached !== null; reached = this.#watch.takeDurable())
      for (const moves of this.#armed)
        if (moves[0]!.atMoment === reached.moment && reached.reachedUs >= Math.round(1000 * moves[0]!.atMs))
          this.#setup.eventQueue.after(1, { kind: 'attempt', moves, reached })
  }

  retry(moves: Group, reached: ReachedMoment | null): void {
    const { eventQueue } = this.#setup
    if (reached !== null && !this.#armed.has(moves)) return
    if (eventQueue.isFirstNow) this.#attempt(moves, reached)
    else eventQueue.after(1, { kind: 'attempt', moves, reached })
  }

  #attempt(moves: Group, reached: ReachedMoment | null): void {
    const { eventQueue, binder, make } = this.#setup
    const bound = binder.bind(moves, eventQueue.nowUs, reached?.node ?? null)
    if (bound !== null) {
      if (this.#armed.delete(moves)) this.#updateWatch()
      make(bound, reached)
    } else if (reached === null && eventQueue.nowUs < 1000 * moves[0]!.atMs + roleWaitUsMax)
      eventQueue.after(rolePollUs, { kind: 'attempt', moves, reached })
  }

  #updateWatch(): void {
    const awaited = [...this.#armed].map(([first]) => first!.atMoment)
    this.#watch.moments = this.#setup.moments.filter(({ id }) => awaited.includes(id))
  }
}
