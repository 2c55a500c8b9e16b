/** Answers Faultline's calls with an adapter's functions, and owns its connections. This runs in the adapter's process. */
import * as v from 'valibot'
import type { Address, System, SystemNode, SystemWorkload } from 'faultline'
import { UserError } from '../../../../contract/user-error.ts'
import type { ProbeResult } from '../../core/experiment/health.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import { isReadOnly, type Operation, type Reply } from '../../../../core/model/operation.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import type { AdapterCalls, AdapterMessage, CallMessage, ClusterLayout, Ports } from './adapter-calls.ts'
import { describeAdapter, errorText, loadAdapter, locatedErrorText, returned } from './adapter-module.ts'
import { performOperation } from './adapter-operations.ts'
import { LockWorkload, ReleaseError } from './lock-workload.ts'

type Handlers = {
  readonly [K in keyof AdapterCalls]: (
    ...args: Parameters<AdapterCalls[K]>
  ) => null extends ReturnType<AdapterCalls[K]>
    ? unknown
    : ReturnType<AdapterCalls[K]> | Promise<ReturnType<AdapterCalls[K]>>
}

interface Connection {
  readonly opened: Promise<unknown>
  readonly sinceMs: number
  /** The call in progress. */
  call: { isSent: boolean } | null
}

interface ServedNode {
  readonly node: SystemNode
  readonly onConnected: () => void
  readonly connections: Map<string, Connection>
}

/** An attempt to connect outlives a cancelled call, unless it is older than this. */
const connectMsMax = 10_000

const word = v.pipe(v.union([v.string(), v.number()]), v.transform(String))
const commandGuard = v.pipe(v.array(word), v.minLength(1))
const commandsGuard = v.pipe(
  v.array(v.strictObject({ command: commandGuard, env: v.optional(v.record(v.string(), word)) })),
  v.minLength(1),
)
const roleGuard = v.nullable(
  v.object({ leads: v.boolean(), epoch: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0)), 0) }),
)

export class AdapterServer {
  readonly #path: string
  readonly #send: (message: AdapterMessage) => void
  readonly #nodes = new Map<NodeId, ServedNode>()
  readonly #execs: ((error: string | null) => void)[] = []
  #system!: System
  /** Null in every other workload. */
  #lock: LockWorkload | null = null

  readonly #handlers: Handlers = {
    ping: () => null,
    describe: async (config) => describeAdapter((this.#system ??= await loadAdapter(this.#path)), config),
    setLayout: (layout) => this.#setLayout(layout),
    prepare: (name) => withoutResult(this.#system.prepare?.(this.#nodes.get(name)!.node)),
    commands: async (name) =>
      returned('start', await Promise.resolve(this.#system.start(this.#nodes.get(name)!.node)), [
        commandsGuard,
        '{ command: (string | number)[], env? }[]',
      ]),
    connect: (name, user) => this.#use(name, user, () => null),
    form: (name, user) =>
      withoutResult(this.#use(name, user, (client, node) => this.#system.form!(client, node))),
    role: async (name, user) =>
      returned('role', await this.#use(name, user, (client, node) => this.#system.role!(client, node)), [
        roleGuard,
        '{ leads: boolean, epoch?: number } | null',
      ]),
    act: (name, user, action) =>
      withoutResult(this.#use(name, user, (client, node) => this.#system.actions![action]!(client, node))),
    perform: (name, user, operation) => this.#perform(name, user, operation),
    probe: (name, user, read) => this.#probe(name, user, read),
    cancel: (name, user) => {
      const connection = this.#nodes.get(name)!.connections.get(user)
      if (connection === undefined || connection.call === null) return
      if (connection.call.isSent || performance.now() - connection.sinceMs > connectMsMax)
        this.#close(name, user)
      connection.call = null
    },
    disconnect: (name) => {
      for (const user of this.#nodes.get(name)!.connections.keys()) this.#close(name, user)
    },
    finishExec: (id, error) => this.#execs[id]!(error),
  }

  constructor(path: string, send: (message: AdapterMessage) => void) {
    this.#path = path
    this.#send = send
  }

  async answer([id, name, ...args]: CallMessage): Promise<void> {
    try {
      const value: unknown = await (this.#handlers[name] as (...all: unknown[]) => unknown)(...args)
      this.#send({ kind: 'returned', id, value: value ?? null })
    } catch (error) {
      if (error instanceof UserError) return this.#send({ kind: 'invalid', id, problem: error.sentence })
      const reason = locatedErrorText(error, this.#path)
      if (isBug(error)) this.#send({ kind: 'invalid', id, problem: textFor('adapter.hasBug', { reason }) })
      else this.#send({ kind: 'threw', id, error: reason })
    }
  }

  #setLayout({ host, config, workload, lockStallMs, nodes }: ClusterLayout): void {
    if (workload === 'lock')
      this.#lock = new LockWorkload(this.#system.lock!, lockStallMs, (note) =>
        this.#send({ kind: 'note', note }),
      )
    const addresses = (ports: Ports): Record<string, Address> =>
      Object.fromEntries(
        Object.entries(ports).map(([name, port]) => [
          name,
          { host, port, toString: () => `${host}:${port}` },
        ]),
      )
    const all: SystemNode[] = []
    for (const [index, { name, folder, listen, dial }] of nodes.entries()) {
      let onConnected!: () => void
      const node: SystemNode = {
        name,
        index,
        folder,
        all,
        settings: { ...this.#system.settings, ...config },
        workload: workload as SystemWorkload,
        listen: addresses(listen),
        addressOf: (peer) => addresses(dial[peer.index]!),
        exec: (command) => this.#exec(name, command),
        connected: new Promise((resolve) => (onConnected = resolve)),
      }
      all.push(node)
      this.#nodes.set(name, { node, onConnected, connections: new Map() })
    }
  }

  #exec(node: NodeId, given: unknown): Promise<void> {
    return new Promise((resolve, reject) => {
      if (!v.is(commandGuard, given)) throw new TypeError('exec takes a list: a program and its arguments')
      const id = this.#execs.push((error) => (error === null ? resolve() : reject(new Error(error)))) - 1
      this.#send({ kind: 'exec', id, node, command: v.parse(commandGuard, given) })
    })
  }

  async #perform(name: NodeId, user: string, operation: Operation): Promise<Reply> {
    let wasSent = false
    try {
      return await this.#operate(name, user, operation, () => (wasSent = true))
    } catch (error) {
      if (error instanceof UserError || isBug(error)) throw error
      const reason = errorText(error)
      if (!wasSent) return { kind: 'redirected', reason, to: null }
      return { kind: isReadOnly(operation) || this.#hadNoEffect(error) ? 'rejected' : 'unknown', reason }
    }
  }

  async #probe(name: NodeId, user: string, read: Operation): Promise<ProbeResult> {
    try {
      const reply = await this.#operate(name, user, read)
      return reply.kind === 'done' ? reply : { kind: 'refused', reason: reply.reason }
    } catch (error) {
      if (error instanceof UserError || isBug(error)) throw error
      return { kind: this.#hadNoEffect(error) ? 'refused' : 'failed', reason: errorText(error) }
    }
  }

  #operate(name: NodeId, user: string, operation: Operation, onSent?: () => void): Promise<Reply> {
    return this.#use(name, user, async (client, node, isCancelled): Promise<Reply> => {
      onSent?.()
      if (this.#lock !== null) return this.#lock.perform(operation, { user, client, node, isCancelled })
      return { kind: 'done', value: await performOperation(this.#system, client, operation, node) }
    })
  }

  /** Calls `work` with the user's connection. Any error of unknown effect replaces the connection. */
  async #use<T>(
    name: NodeId,
    user: string,
    work: (client: unknown, node: SystemNode, isCancelled: () => boolean) => T | Promise<T>,
  ): Promise<T> {
    const { node, connections, onConnected } = this.#nodes.get(name)!
    const connection = connections.getOrInsertComputed(user, () => ({
      opened: Promise.resolve().then((): unknown => this.#system.connect(node)),
      sinceMs: performance.now(),
      call: null,
    }))
    const call: Connection['call'] = { isSent: false }
    connection.call = call
    try {
      const client = await connection.opened
      onConnected()
      if (connection.call !== call) throw new Error('cancelled')
      call.isSent = true
      return await work(client, node, () => connection.call !== call)
    } catch (error) {
      const isUsable = call.isSent && this.#hadNoEffect(error)
      if (connection.call === call && !isUsable) this.#close(name, user)
      throw error
    } finally {
      if (connection.call === call) connection.call = null
    }
  }

  /** An error without the members that the adapter expects proves nothing. */
  #hadNoEffect(error: unknown): boolean {
    if (error instanceof ReleaseError) return false
    try {
      return this.#system.hadNoEffect?.(error) === true
    } catch (failure) {
      if (isBug(failure)) throw failure
      return false
    }
  }

  #close(name: NodeId, user: string): void {
    const { connections } = this.#nodes.get(name)!
    const connection = connections.get(user)!
    connections.delete(user)
    connection.call = null
    // Closing a broken connection may fail or hang, and nothing depends on it.
    connection.opened.then((client) => this.#system.close?.(client)).catch(() => undefined)
  }
}

/** The result of an adapter's function may not be JSON. */
async function withoutResult(work: unknown): Promise<void> {
  await work
}

/** No state of the system explains an undefined name. A `TypeError` is no proof: `fetch` throws one. */
function isBug(error: unknown): boolean {
  return error instanceof ReferenceError
}
