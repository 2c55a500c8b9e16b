/** Shrinks a script over its single messages, timers, requests and restarts, in the untimed model. */
import { chunksOf, groupsOf, pairsOf, type Grouping } from '../base/removals.ts'
import { playScript, type UntimedRun } from './play-script.ts'
import type { Action, ScriptRules } from './script.ts'
import type { UntimedSetup } from './untimed-setup.ts'

/** Receives the cost of each attempt in inputs, and answers whether to go on. */
export type Continues = (inputs: number) => boolean | Promise<boolean>

/** Whether a run shows the failure. */
export type Fails = (run: UntimedRun) => boolean

export function violatesAll(checks: readonly string[]): Fails {
  return ({ violations }) => checks.every((check) => violations.includes(check))
}

/** The smallest run found that fails. Null if the script itself does not. */
export function shrinkScript(
  setup: UntimedSetup,
  rules: ScriptRules,
  script: readonly Action[],
  fails: Fails,
  continues: Continues,
): Promise<UntimedRun | null> {
  return new ScriptShrinker(
    (actions, substitutes) => playScript(setup, rules, actions, substitutes),
    fails,
    continues,
  ).shrink(script)
}

type Play = (actions: readonly Action[], substitutes: boolean) => UntimedRun

class ScriptShrinker {
  readonly #play: Play
  readonly #fails: Fails
  readonly #continues: Continues
  #script: readonly Action[] = []
  #smallest: UntimedRun | null = null
  #isStopped = false

  constructor(play: Play, fails: Fails, continues: Continues) {
    this.#play = play
    this.#fails = fails
    this.#continues = continues
  }

  async shrink(script: readonly Action[]): Promise<UntimedRun | null> {
    // A script gives its requests to other clients, which can already rename a timer.
    if (!(await this.#try(script)) && !(await this.#try(script, true))) return null
    const current = (): readonly Action[] => this.#script
    for (let before = Infinity; this.#script.length < before && !this.#isStopped;) {
      before = this.#script.length
      for (const group of groupsOf(current, groupings)) await this.#remove(group)
      for (const { chunk } of chunksOf(current, ({ kind }) => kind === 'deliver')) await this.#remove(chunk)
      if (this.#script.length === before) await this.#removeWithSubstitutes()
      if (this.#script.length === before) await this.#removePairs()
    }
    await this.#deliverOwnAtOnce()
    return this.#smallest
  }

  /** A node's message to itself reads as part of the step that sent it, unless the node takes another step in between. */
  async #deliverOwnAtOnce(): Promise<void> {
    for (const { id } of this.#script) {
      const index = this.#script.findIndex((action) => action.id === id)
      const action = this.#script[index]
      if (action?.kind !== 'deliver' || action.message.from !== action.node) continue
      let earliest = this.#script.findIndex((other) => other.id === action.message.cause) + 1
      while (earliest < index && isOwnMessage(this.#script[earliest]!)) earliest++
      if (earliest < index)
        await this.#try(this.#script.toSpliced(index, 1).toSpliced(earliest, 0, action), false, 0)
    }
  }

  /** An action can be needed only for a message that another also sends, as a read is for a leader's next append. */
  async #removeWithSubstitutes(): Promise<void> {
    for (const action of this.#script.toReversed()) await this.#remove([action], true)
  }

  async #removePairs(): Promise<void> {
    const inputs = this.#script.filter(({ kind }) => kind === 'fire' || kind === 'request')
    for (const pair of pairsOf(inputs, pairDistanceMax)) await this.#remove(pair)
  }

  async #remove(actions: readonly Action[], substitutes = false): Promise<void> {
    if (this.#isStopped) return
    const removed = new Set(actions.map(({ id }) => id))
    const rest = this.#script.filter(({ id }) => !removed.has(id))
    if (rest.length < this.#script.length) await this.#try(rest, substitutes)
  }

  /** Keeps the script if it violates the checks and saves steps. A timer that was removed may become due by itself. */
  async #try(script: readonly Action[], substitutes = false, savedMin = 1): Promise<boolean> {
    if (this.#isStopped) return false
    const run = this.#play(script, substitutes)
    this.#isStopped = !(await this.#continues(run.inputCount))
    if (run.steps.length + savedMin > (this.#smallest?.steps.length ?? Infinity) || !this.#fails(run))
      return false
    this.#smallest = run
    this.#script = run.steps.map(({ action }) => action)
    return true
  }
}

function isOwnMessage(action: Action): boolean {
  return action.kind === 'deliver' && action.message.from === action.node
}

const pairDistanceMax = 6

const groupings: readonly Grouping<Action>[] = [
  (action) => (action.kind === 'fire' ? action.timer : action.kind === 'deliver' ? null : action.kind),
  (action) => (action.kind === 'request' && 'key' in action.operation ? action.operation.key : null),
  (action) => (action.kind === 'request' ? action.operation.f : null),
  ({ node }) => node,
]
