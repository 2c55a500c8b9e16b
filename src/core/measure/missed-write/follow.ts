/**
 * Explains a stale read: it finds the nodes that answered the read, and where the missed write was at that moment.
 * For example: "n1 and n2 had the write. n3 answered, and a partition had dropped the message that carried it there."
 *
 * The trace shows only later which response reached the client. So the write's location is saved whenever a node answers
 * the read, and the right one is picked at the end.
 */
import { briefAnswerText } from '../../model/results/brief-answer.ts'
import type { Response } from '../../model/envelope.ts'
import type { MissedWrite } from '../../model/results/missed-write.ts'
import type { LoggedCommand } from '../../trace/applied-logs.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { WrongRead } from './identify.ts'
import { commandOf, isInvocationOf, WriteTrail, type NodeModels, type WriteLocation } from './write-trail.ts'

export class MissedWriteFollower {
  readonly #wrongRead: WrongRead
  /** Knows where the write is, as of the last event. */
  readonly #trail: WriteTrail
  /** The read as messages name it. Null until it is invoked. */
  #readCommand: LoggedCommand | null = null
  /** The write's location when each response to the read was sent, by message id. A retried read may have several. */
  readonly #atResponses = new Map<number, WriteLocation | null>()
  /** The same for the last response that arrived, which is the one that completed the read. */
  #atLastResponse: WriteLocation | null = null
  /** In a protocol that reads from a quorum of replicas, the write's location when each such quorum was complete. */
  readonly #atQuorums: (WriteLocation | null)[] = []

  constructor(wrongRead: WrongRead, models: NodeModels) {
    this.#wrongRead = wrongRead
    this.#trail = new WriteTrail(wrongRead.write, models)
  }

  /** Takes every event from the run's start. Those from the read's completion on are ignored. */
  observe(event: TraceEvent): void {
    const { read } = this.#wrongRead
    const [, completionSeq] = read.events
    if (event.seq >= completionSeq!) return
    this.#trail.observe(event)
    if (isInvocationOf(read, event)) this.#readCommand = commandOf(event)
    if (this.#readCommand !== null) this.#saveLocation(event, this.#readCommand)
  }

  /**
   * Null unless the trace shows that every node whose state went into the answer lacked the write. A node that had it
   * and still answered otherwise, as under last-writer-wins, needs another explanation.
   */
  get missedWrite(): MissedWrite | null {
    const location = this.#locationAtAnswer()
    if (location === null) return null
    const { read, write, key, earlierRead } = this.#wrongRead
    // A read may miss an unacknowledged write, unless another read has returned it. That reader is then named.
    const wasAcknowledged = write.outcome === 'ok' && write.returnUs! <= read.callUs
    return {
      ...location,
      client: read.client,
      key,
      write: briefAnswerText(write.operation, null),
      ...(!wasAcknowledged && earlierRead !== null && { readBy: earlierRead.client }),
    }
  }

  #saveLocation(event: TraceEvent, read: LoggedCommand): void {
    if (event.kind === 'noted') {
      const quorum = this.#trail.quorumIn(event, read)
      if (quorum !== null) this.#atQuorums.push(this.#trail.location(quorum, event.timeUs))
    } else if (event.kind === 'sent' && isResultOf(read, event)) {
      this.#atResponses.set(event.id, this.#trail.location([event.from], event.timeUs))
    } else if (event.kind === 'delivered' && this.#atResponses.has(event.id)) {
      this.#atLastResponse = this.#atResponses.get(event.id)!
    }
  }

  #locationAtAnswer(): WriteLocation | null {
    // Without a quorum, the node that responded has answered from its own state.
    if (this.#atQuorums.length === 0) return this.#atLastResponse
    // If several coordinators have read a quorum, the trace does not say whose result the client got.
    return this.#atQuorums.length === 1 ? this.#atQuorums[0]! : null
  }
}

function isResultOf(read: LoggedCommand, { to, message }: EventOf<'sent'>): boolean {
  if (to !== read.client || message.type !== 'Response') return false
  const { seq, reply } = message as Response
  return seq === read.seq && reply.kind === 'done'
}
