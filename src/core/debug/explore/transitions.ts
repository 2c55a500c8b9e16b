import { DataDigest } from '../../base/data-digest.ts'
import type { Address } from '../../model/identity.ts'
import type { Message } from '../../model/message.ts'

/** Something that may happen next. `node`: its place among the nodes. */
export type TransitionKind =
  | { readonly kind: 'arrive'; readonly node: number; readonly from: Address; readonly message: Message }
  /** `waitUs`: how long that takes at the longest. */
  | { readonly kind: 'fire'; readonly node: number; readonly timer: string; readonly waitUs: number }
  | { readonly kind: 'crash' | 'start'; readonly node: number }

/** With its number: equal ones have the same. */
export type Transition = TransitionKind & { readonly id: number }
export type TimeOut = Transition & { readonly kind: 'fire' }

/** Gives each thing that may happen one object, so that lists of them are lists of numbers. */
export class Transitions {
  readonly #digest = new DataDigest()
  readonly #ids = new Map<number, number>()
  readonly #all: Transition[] = []

  of(what: TransitionKind): Transition {
    const digest = this.#digest.of(what)
    let id = this.#ids.get(digest)
    if (id === undefined) {
      this.#ids.set(digest, (id = this.#all.length))
      this.#all.push({ ...what, id })
    }
    return this.#all[id]!
  }

  at(id: number): Transition {
    return this.#all[id]!
  }
}
