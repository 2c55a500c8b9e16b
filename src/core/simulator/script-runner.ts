/**
 * Runs the scripts of a simulation. A move of a script gets a microsecond without any other event, as one by hand does, so
 * the experiment with its names and times gives the same trace.
 */
import type { DueMove, Script } from '../driver/script.ts'
import type { KeyMoment } from '../protocol/_parts/key-moment.ts'
import type { TraceEventBody } from '../trace/event.ts'
import type { EventQueue } from './event-queue.ts'
import { MomentWatch, type ReachedMoment } from './moment-watch.ts'
import type { ScheduledEvent } from './scheduled-event.ts'

export class ScriptRunner {
  readonly #eventQueue: EventQueue
  readonly #moments: readonly KeyMoment[]
  readonly #make: (moves: readonly DueMove[], reached: ReachedMoment | null) => void
  readonly #watch = new MomentWatch()
  /** The scripts that wait for a moment. */
  readonly #armed = new Set<Script>()
  /** The moment at which each script has last made a move. */
  readonly #reached = new Map<Script, ReachedMoment>()

  constructor(
    eventQueue: EventQueue,
    moments: readonly KeyMoment[],
    make: (moves: readonly DueMove[], reached: ReachedMoment | null) => void,
  ) {
    this.#eventQueue = eventQueue
    this.#moments = moments
    this.#make = make
  }

  /** Takes every event, also those that the recording leaves out. */
  observe(event: TraceEventBody): void {
    this.#watch.observe(event, this.#eventQueue.nowUs)
  }

  /** Called after each of the simulator's events. */
  onStep(): void {
    for (let reached = this.#watch.takeDurable(); reached !== null; reached = this.#watch.takeDurable())
      for (const script of this.#armed)
        if (script.awaits(reached.moment, reached.reachedUs))
          this.#eventQueue.after(1, { kind: 'script', script, reached })
  }

  /** Schedules the script's next turn, and not before `fromUs`. */
  schedule(script: Script, fromUs: number): void {
    const delayUs = Math.max(script.wakeUs, fromUs) - this.#eventQueue.nowUs
    if (delayUs === Infinity) return
    const event = { kind: 'script', script, reached: null } as const
    if (script.kind === 'alone') this.#eventQueue.after(delayUs, event)
    else this.#eventQueue.first(delayUs, event)
  }

  /** `begins`: a move that waits alone has reached its own time, at which it is made like any scheduled one. */
  run(event: ScheduledEvent & { readonly kind: 'script' }): void {
    const { script, reached, begins } = event
    const { nowUs, nextAtUs, isFirstNow } = this.#eventQueue
    const isOutdated =
      reached === null ? nowUs < script.wakeUs : !script.awaits(reached.moment, reached.reachedUs)
    if (isOutdated) return
    const mayMove = reached !== null || script.momentMove === null
    if (mayMove && begins !== true && !isFirstNow) return this.#eventQueue.after(1, event)
    // It skips a microsecond, so that two scripts cannot keep each other waiting.
    if (mayMove && script.kind !== 'alone' && nextAtUs === nowUs) return this.#eventQueue.after(2, event)
    const pause = reached ?? (script.isInPause ? this.#reached.get(script)! : null)
    const moves = script.take(nowUs, reached?.node)
    if (script.awaitedMoment === null) this.#armed.delete(script)
    else this.#armed.add(script)
    const awaited = [...this.#armed].map(({ awaitedMoment }) => awaitedMoment)
    this.#watch.moments = this.#moments.filter(({ id }) => awaited.includes(id))
    if (moves.length > 0) {
      if (pause !== null) this.#reached.set(script, pause)
      this.#make(moves, pause)
    } else if (reached !== null && script.awaitedMoment !== null) return
    this.schedule(script, nowUs + 1)
  }
}
