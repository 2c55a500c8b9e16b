/**
 * Makes the user's moves (faults, heals and interventions) one at a time, so that the trace and the experiment have them in the
 * same order. Some moves are posted to another thread, which records them. The next move then waits for that record.
 */
import { setTimeout } from 'node:timers/promises'

const pollMs = 1
/** A thread that is stuck, as on a slow disk, holds up the next move for this many polls, or about two seconds. */
const pollsMax = 2_000
/** A paused run is stepped at most this often for one move. Inputs that were due already may use up the first steps. */
const stepsMax = 20

export interface MoveQueueSetup {
  /** Moves the run's clock to its next microsecond. */
  readonly tick: () => void
  /** Lets a paused run advance by one step, as the Step button does. False if it is not paused. */
  readonly step: () => Promise<boolean>
}

/** A move that another thread records. */
export interface PostedMove {
  /** True until it is recorded. */
  readonly isAwaited: () => boolean
  /** The move goes to a node, which takes it only on its next turn. In a paused run, that requires a step. */
  readonly needsTurn: boolean
}

export interface MoveOptions {
  /** Runs before the move gets its time. */
  readonly prepare?: () => Promise<void>
  /**
   * No step may be taken before this move, because it is aimed at a message in flight, which a step could deliver. If the
   * previous move is waiting for a node's turn, this one therefore goes ahead without it.
   */
  readonly forbidsStep?: boolean
}

export class MoveQueue {
  readonly #setup: MoveQueueSetup
  #last: Promise<unknown> = Promise.resolve()
  #posted: PostedMove | null = null

  constructor(setup: MoveQueueSetup) {
    this.#setup = setup
  }

  /** Makes the move in a microsecond of its own, once the earlier ones are recorded. */
  make<T>(move: () => T | Promise<T>, { prepare, forbidsStep = false }: MoveOptions = {}): Promise<T> {
    const made = this.#last.then(async () => {
      const previous = this.#posted
      this.#posted = null
      if (previous !== null) {
        const goesAhead = forbidsStep && previous.needsTurn
        if (!goesAhead) await this.#awaitRecord(previous)
      }
      await prepare?.()
      this.#setup.tick()
      return move()
    })
    this.#last = made.catch(() => undefined)
    return made
  }

  /** Called when a move has been handed to another thread, so that the next one waits for it. */
  onPosted(move: PostedMove): void {
    this.#posted = move
  }

  async #awaitRecord({ isAwaited, needsTurn }: PostedMove): Promise<void> {
    let steps = 0
    for (let polls = 0; polls < pollsMax && steps < stepsMax && isAwaited(); polls++) {
      const hasStepped = needsTurn && (await this.#setup.step())
      if (hasStepped) steps++
      else await setTimeout(pollMs)
    }
  }
}
