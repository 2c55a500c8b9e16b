/** Names the messages that a board holds by the moves that sent them. */
import type { TraceEvent } from '../trace/event.ts'
import type { CodeMove } from './code-move.ts'

type Sender = NonNullable<CodeMove['sender']>

export class HeldMessages {
  /** The ids of the held messages, oldest first, by link and type, such as `n1>n3 Appended`. */
  readonly #held = new Map<string, number[]>()
  readonly #sent = new Map<number, { readonly link: string; readonly sender: Sender }>()
  /** The number of messages that the latest move has sent, by link and type. */
  readonly #counts = new Map<string, number>()
  #move = 0

  /** `keptId` is a message of which only a copy was delivered. */
  observe(events: readonly TraceEvent[], move: number, keptId?: number): void {
    if (move !== this.#move) this.#counts.clear()
    this.#move = move
    for (const event of events)
      if (event.kind === 'sent') {
        const link = `${event.from}>${event.to} ${event.message.type}`
        const nth = this.#counts.get(link) ?? 0
        this.#counts.set(link, nth + 1)
        this.#sent.set(event.id, { link, sender: { move, nth } })
        this.#held.getOrInsert(link, []).push(event.id)
      } else if ((event.kind === 'delivered' || event.kind === 'dropped') && event.id !== keptId) {
        const ids = this.#held.get(this.#sent.get(event.id)!.link)!
        if (ids.includes(event.id)) ids.splice(ids.indexOf(event.id), 1)
      }
  }

  nameOf(id: number): { readonly link: string; readonly sender: Sender } {
    return this.#sent.get(id)!
  }

  /**
   * The message as the text of a `Move` names it. Null if it is not held. With `substitutes`, the newest message of its
   * link and type then takes its place.
   */
  textOf(link: string, { move, nth }: Sender, substitutes: boolean): string | null {
    const ids = this.#held.get(link) ?? []
    const found = ids.findIndex((id) => {
      const { sender } = this.nameOf(id)
      return sender.move === move && sender.nth === nth
    })
    const index = found === -1 && substitutes ? ids.length - 1 : found
    return index === -1 ? null : index === 0 ? link : `${link} #${index + 1}`
  }
}
