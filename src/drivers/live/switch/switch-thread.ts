/** The switch: the thread that relays messages on links between sites, and on links affected by a fault or an intervention. */
import { required } from '../../../core/base/assert.ts'
import { PriorityQueue } from '../../../core/base/priority-queue.ts'
import { prng, type Prng } from '../../../core/base/prng.ts'
import { unreachable } from '../../../core/base/unreachable.ts'
import { Network } from '../../../core/fault/network.ts'
import { link, type Link } from '../../../core/fault/partition.ts'
import { isClient } from '../../../core/model/identity.ts'
import type { Message } from '../../../core/model/message.ts'
import type { MessageSnapshot } from '../../../core/driver/run-snapshot.ts'
import type { DropReason } from '../../../core/trace/event.ts'
import { AddressBook } from '../cross-thread/address-book.ts'
import type { SingleMessage, InFlightMessage, MessageBatch } from '../cross-thread/message-batch.ts'
import { Ports } from '../cross-thread/ports.ts'
import { Recorder } from '../cross-thread/recorder.ts'
import { RunAlarms } from '../cross-thread/run-alarm.ts'
import { runClock } from '../cross-thread/run-clock.ts'
import { SharedState } from '../cross-thread/shared-state.ts'
import { SwitchInterventions, type QueuedMessage } from './switch-interventions.ts'
import type { SwitchCommand, SwitchReport, ThreadData, Wire } from '../cross-thread/thread-message.ts'
import { siteLatenciesUs } from '../../../core/fault/site-links.ts'

/**
 * Owns the network rules, their random choices and the timers of delayed messages. It sets a link's flag, which
 * routes messages here, only after the rule is in effect. It never blocks: while the run is paused it delivers
 * nothing, but still serves interventions.
 */
export class SwitchThread {
  readonly #data: ThreadData
  readonly #report: (message: SwitchReport) => void
  readonly #addressBook: AddressBook
  readonly #shared: SharedState
  readonly #network: Network<SingleMessage>
  readonly #random: Prng
  readonly #ports: Ports
  readonly #waiting = new PriorityQueue<QueuedMessage>(
    (a, b) => a.dueUs < b.dueUs || (a.dueUs === b.dueUs && a.order < b.order),
  )
  readonly #interventions: SwitchInterventions
  #recorder: Recorder | null = null
  /** The refusals of requests that are in flight. */
  #refusals: RunAlarms | null = null
  /** Own clients share their flags, so all their messages pass through here. */
  #ownLinks: readonly Link[] = []
  #order = 0
  #alarm: NodeJS.Timeout | null = null

  constructor(data: ThreadData, report: (message: SwitchReport) => void) {
    this.#data = data
    this.#report = report
    this.#addressBook = new AddressBook(data.nodes, data.clients)
    this.#shared = new SharedState(data.shared)
    this.#ports = new Ports(this.#shared)
    this.#network = new Network(
      siteLatenciesUs(data.placement, this.#addressBook.nodes, this.#addressBook.clients),
    )
    this.#random = prng(data.seed, 'network')
    this.#interventions = new SwitchInterventions({
      addressBook: this.#addressBook,
      waiting: this.#waiting,
      nowUs: () => this.#nowUs,
      isHalted: () => this.#shared.halt.isPaused,
      stoppedUs: () => this.#shared.halt.stoppedUs,
      record: (event, report) => this.#recorder?.record(event, report),
      drop: (single, reason) => this.#drop(single, reason),
      schedule: (single, dueUs) => this.#schedule(single, dueUs),
      takeOver: (inFlight) => this.#takeOver(inFlight),
      linksChanged: () => this.#markLinks(),
    })
    this.#markLinks()
  }

  onCommand(command: SwitchCommand): void {
    switch (command.kind) {
      case 'start': {
        const { halt } = this.#shared
        const clock = runClock(command.startNs, halt)
        this.#recorder = new Recorder(this.#data.ring, clock, this.#data.recording)
        this.#refusals = new RunAlarms({ clock, halt })
        for (const wire of command.wires) this.#connect(wire)
        return
      }
      case 'refresh':
        return this.#runTurn(() => this.#refusals?.arm())
      case 'connect':
        return this.#connect(command.wire)
      case 'addRule':
        this.#network.add(command.id, command.rule)
        return this.#markLinks()
      case 'setLinks':
        this.#network.setLinks(command.id, command.links)
        return this.#markLinks()
      case 'place': {
        const { client, home } = command
        this.#network.place(client, home)
        this.#ownLinks = this.#addressBook.nodes.flatMap((node) => [link(client, node), link(node, client)])
        return this.#markLinks()
      }
      case 'removeRule': {
        const counts = this.#network.remove(command.id)
        this.#runTurn(() => this.#network.flush().forEach((single) => this.#schedule(single, this.#nowUs)))
        this.#markLinks()
        return this.#report({ kind: 'counted', id: command.id, counts })
      }
      case 'continue':
        this.#interventions.continueFrom(command.rules)
        return this.#runTurn(() => command.messagesInFlight.forEach((inFlight) => this.#adopt(inFlight)))
      case 'act':
        return this.#runTurn(() => {
          const done = this.#interventions.act(command.intervention, command.move, command.pausedState)
          this.#report({ kind: 'acted', number: command.number, result: done })
        })
      case 'list':
        return this.#runTurn(() => {
          const messages = this.#interventions.inFlight(command.pausedState)
          this.#report({ kind: 'listed', number: command.number, messages })
        })
      case 'resume':
        this.#refusals?.arm()
        return this.#runTurn(() => this.#interventions.resume())
      case 'releaseHeld':
        return this.#runTurn(() => this.#interventions.releaseHeld())
      default:
        return unreachable(command)
    }
  }

  get #nowUs(): number {
    return this.#recorder?.nowUs ?? 0
  }

  #markLinks(): void {
    const links = new Set([...this.#network.faultyLinks(), ...this.#interventions.links, ...this.#ownLinks])
    // A message on a direct channel would overtake those that wait here when a fault ends.
    const ordered = this.#data.hasFifoLinks ? this.#addressBook.nodes : []
    for (const from of ordered) for (const to of ordered) if (from !== to) links.add(link(from, to))
    this.#shared.setFaultyLinks(links, this.#addressBook)
  }

  #connect(wire: Wire): void {
    this.#ports.connect(wire)
    wire.port.on('message', (inFlight: Exclude<InFlightMessage, MessageBatch>) => {
      if (inFlight.kind === 'messages')
        this.#runTurn(() => inFlight.messages.forEach((single) => this.#route(single)))
    })
  }

  #runTurn(work: () => void): void {
    const recorder = this.#recorder
    if (recorder === null) return
    recorder.begin()
    recorder.stamp()
    this.#forwardDue()
    work()
    recorder.end()
    this.#arm()
  }

  #route(single: SingleMessage): void {
    const read = (): Message => JSON.parse(single.text) as Message
    const route = this.#network.route(single.from, single.to, this.#random, this.#nowUs, read)
    if (route.kind === 'dropped') return this.#drop(single, route.reason)
    const text = route.damaged === undefined ? single.text : JSON.stringify(route.damaged)
    const isRestated = text !== single.text || route.delaysUs.length > 1
    const sent: SingleMessage = isRestated ? { ...single, text, repeatsContent: isRestated } : single
    const how = this.#interventions.handlingFor(single)
    for (const [copy, delayUs] of route.delaysUs.entries()) {
      const earliestUs = this.#nowUs + delayUs
      const dueUs = this.#data.hasFifoLinks ? this.#network.inOrder(single, earliestUs, copy > 0) : earliestUs
      if (how === null) this.#schedule(sent, dueUs)
      else this.#interventions.handle(sent, dueUs, how)
    }
  }

  #schedule(single: SingleMessage, dueUs: number): void {
    if (dueUs <= this.#nowUs && !this.#shared.halt.isPaused) this.#forward(single)
    else this.#waiting.push({ dueUs, order: this.#order++, message: single })
  }

  #forward(single: SingleMessage): void {
    const thread = this.#addressBook.threadOf(single.to)
    if (thread === undefined) return
    // A partition also drops messages that were in flight when it began.
    if (this.#network.isCut(single.from, single.to)) return this.#drop(single, 'cut')
    if (this.#network.holdIfClogged(single)) return
    const isDown = thread !== this.#addressBook.clientThread && !this.#shared.isUp(thread)
    if (!isDown) return this.#ports.post(thread, { kind: 'messages', messages: [single] })
    this.#drop(single, 'down')
    if (isClient(single.from)) this.#refuse(single)
  }

  /** Tells a client that the receiver of its request is down, which takes the latency between their sites. */
  #refuse(single: SingleMessage): void {
    const post = (): void =>
      this.#ports.post(this.#addressBook.clientThread, { kind: 'returned', messages: [single] })
    const latencyUs = this.#network.latencyUs(single.to, single.from)
    if (latencyUs === 0) post()
    else this.#refusals?.at(this.#nowUs + latencyUs, post)
  }

  #drop({ id, from, to }: SingleMessage, reason: DropReason): void {
    this.#recorder?.dropped(id, from, to, reason)
  }

  /** Takes over a message that waits in a direct channel of the paused run. */
  #takeOver({ id, from, to, message, as }: MessageSnapshot): SingleMessage {
    const receiver = required(this.#addressBook.threadOf(to), `${to} is there.`)
    const sender = required(this.#addressBook.threadOf(from), `${from} is there.`)
    this.#ports.post(receiver, { kind: 'skip', id })
    const incarnation = sender === this.#addressBook.clientThread ? 1 : this.#shared.incarnation(sender)
    const impersonation = as === undefined ? {} : { as }
    return { id, from, to, incarnation, text: JSON.stringify(message), isReplacement: true, ...impersonation }
  }

  /** Queues a message of another run. */
  #adopt({ id, from, to, message, as, dueUs = this.#nowUs }: MessageSnapshot): void {
    const incarnation = isClient(from) ? 1 : this.#shared.incarnation(this.#addressBook.threadOf(from)!)
    const text = JSON.stringify(message)
    const single: SingleMessage = { id, from, to, incarnation, text, repeatsContent: true, ...(as && { as }) }
    if (dueUs === null) return this.#schedule(single, Infinity)
    this.#schedule(single, this.#data.hasFifoLinks ? this.#network.inOrder(single, dueUs, false) : dueUs)
  }

  #arm(): void {
    const dueUs = this.#waiting.peek()?.dueUs ?? Infinity
    if (dueUs === Infinity || this.#shared.halt.isPaused) return
    if (this.#alarm !== null) clearTimeout(this.#alarm)
    this.#alarm = setTimeout(
      () => {
        this.#alarm = null
        this.#runTurn(() => undefined)
      },
      Math.max(0, (dueUs - this.#nowUs) / this.#shared.halt.rateAt(this.#nowUs) / 1000),
    )
  }

  #forwardDue(): void {
    if (this.#shared.halt.isPaused) return
    for (
      let next = this.#waiting.peek();
      next !== undefined && next.dueUs <= this.#nowUs;
      next = this.#waiting.peek()
    ) {
      this.#waiting.pop()
      this.#forward(next.message)
    }
  }
}
