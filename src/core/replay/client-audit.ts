import { jsonDifference } from '../base/json-difference.ts'
import type { ClientContract } from '../model/clients/client-contract.ts'
import type { Request, Response } from '../model/envelope.ts'
import { isClient, type Address } from '../model/identity.ts'
import type { Message } from '../model/message.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'

interface Pending {
  readonly invoked: EventOf<'invoked'>
  /** The results that have been delivered for it. */
  readonly results: unknown[]
}

/** Compares the clients' operations in a trace with their messages. A replay verifies only the nodes. */
export class ClientAudit {
  readonly #takesFirstReply: boolean
  readonly #pending = new Map<Address, Pending>()
  /** The messages in flight to clients, by id. */
  readonly #responses = new Map<number, Message>()

  constructor({ replyQuorum }: Pick<ClientContract, 'replyQuorum'>) {
    this.#takesFirstReply = replyQuorum === 1
  }

  /** Whether the event follows from those before it. */
  accepts(event: TraceEvent): boolean {
    if (event.kind === 'invoked') {
      if (this.#pending.has(event.client)) return false
      this.#pending.set(event.client, { invoked: event, results: [] })
    } else if (event.kind === 'sent') {
      if (isClient(event.from)) return this.#isInvoked(event)
      if (isClient(event.to)) this.#responses.set(event.id, event.message)
    } else if (event.kind === 'delivered' && isClient(event.to)) this.#onDelivered(event)
    return event.kind !== 'completed' || this.#isAnswered(event)
  }

  #isInvoked({ from, message }: EventOf<'sent'>): boolean {
    const { seq, operation } = message as Partial<Request>
    const invoked = this.#pending.get(from)?.invoked
    return (
      invoked !== undefined && invoked.op === seq && jsonDifference(invoked.operation, operation) === null
    )
  }

  #onDelivered({ id, to, message }: EventOf<'delivered'>): void {
    const { seq, reply } = (message ?? this.#responses.get(id) ?? {}) as Partial<Response>
    this.#responses.delete(id)
    const pending = this.#pending.get(to)
    if (reply?.kind === 'done' && pending?.invoked.op === seq) pending?.results.push(reply.value)
  }

  #isAnswered({ client, op, outcome, value }: EventOf<'completed'>): boolean {
    const pending = this.#pending.get(client)
    this.#pending.delete(client)
    if (pending?.invoked.op !== op) return false
    return outcome === 'ok'
      ? pending.results.some((result) => jsonDifference(result, value) === null)
      : pending.results.length === 0 || !this.#takesFirstReply
  }
}
