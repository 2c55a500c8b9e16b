/** Any system that an adapter describes, as a cluster of local processes behind a proxy. */
import { statfsSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import type { ModuleLaunch } from '../../../contract/launch.ts'
import { reasonOf, UserError } from '../../../contract/user-error.ts'
import type { Sides } from '../../../core/fault/partition.ts'
import type { Span } from '../../../core/measure/availability/spans.ts'
import { isPermanent } from '../../../core/model/fault.ts'
import { clientIds, type ClientId, type NodeId } from '../../../core/model/identity.ts'
import type { Input } from '../../../core/model/input.ts'
import type { NodeView } from '../../../core/model/node-view.ts'
import type { Operation, Reply } from '../../../core/model/operation.ts'
import type { StderrNote } from '../../../core/model/process-note.ts'
import { lockStallMs } from '../../../core/model/system-bounds.ts'
import type { SystemNote } from '../../../core/model/system-note.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { EventOf, TraceEvent } from '../../../core/trace/event.ts'
import type { Injection } from '../../../core/trace/injection.ts'
import {
  withRedactedPaths,
  type ExternalSystem,
  type PushEffects,
  type SystemContext,
} from '../external-system.ts'
import { LoopbackNetwork, proxyMethod } from '../network/loopback-network.ts'
import { loopback } from '../network/ports.ts'
import type { NetworkRules } from '../network/tcp-proxy.ts'
import { PowerSupply } from '../power/power-supply.ts'
import { reachesDescendants } from '../process-signals.ts'
import type { Ports } from './adapter-calls.ts'
import { AdapterNode, failureText, pollMs, type Cluster } from './adapter-node.ts'
import { AdapterError, AdapterProcess, within } from './adapter-process.ts'
import { FailureLog } from './failure-log.ts'
import { PinnedClients } from './pinned-clients.ts'

/** A request that the adapter is working on. */
interface Request {
  readonly node: AdapterNode
  readonly member: string
}

/** The rate of a workload without a limit. Its clients need the shared schedule too, which skips idle nodes. */
const ratePerSecondMax = 1_000_000
const pingMs = 1_000
/** A disk with less room than this counts as full. */
const freeBytesMin = 64 * 1024

const members: { readonly [f in Operation['f']]?: string } = {
  read: 'register.read',
  write: 'register.write',
  cas: 'register.cas',
  add: 'set.add',
  'read-set': 'set.read',
}

export class AdapterSystem implements ExternalSystem {
  readonly setup: NonNullable<ExternalSystem['setup']>
  readonly #context: SystemContext
  readonly #adapter: AdapterProcess
  readonly #clients: PinnedClients
  readonly #power: PowerSupply
  readonly #clientIds: readonly ClientId[]
  readonly #nodes = new Map<NodeId, AdapterNode>()
  readonly #requests = new Map<ClientId, Request>()
  readonly #lastCompleted = new Map<ClientId, number>()
  readonly #invokedUs = new Map<ClientId, number>()
  readonly #failures = new FailureLog<AdapterNode>()
  readonly #actions = new Set<Promise<void>>()
  readonly #closing = new AbortController()
  /** The sides of each permanent partition. Of equally large sides, the last is preferred. */
  readonly #lastingSides = new Map<string, Sides>()
  /** The nodes that stay cut off for the final reads. Empty until the workload has ended. */
  #cutOff: readonly NodeId[] = []
  /** The actions and rolling restarts under way, each with the targets that it has not finished. */
  readonly #underWay = new Map<string, { readonly step: string; readonly nodes: Set<NodeId> }>()
  #opening: Promise<void> | null = null
  #forming: Promise<void> | null = null
  #cluster: Cluster | null = null
  #actionCount = 0
  #lastFailed: AdapterNode | null = null

  constructor({ path }: ModuleLaunch, context: SystemContext) {
    const { experiment, nodes } = context
    const { workload } = experiment
    this.#context = context
    this.#adapter = new AdapterProcess(path, {
      onLog: (line) => context.note(nodes[0]!, { kind: 'stderr', line: `[adapter] ${line}` } as StderrNote),
      onExec: (node, command) => this.#nodes.get(node)!.exec(command),
      onNote: (note) => context.note(nodes[0]!, note),
    })
    this.#power = new PowerSupply(context)
    this.#clientIds = clientIds(workload.clients)
    // While no node leads, all clients try, so that the outage is measured.
    const isWorthAsking = (node: NodeId): boolean =>
      this.#serves(this.#nodes.get(node)!) || this.#leaders.length === 0
    this.#clients = new PinnedClients(experiment, nodes, isWorthAsking)
    this.setup = {
      operations: (index) => this.#clients.sourceOf(index),
      sharesSchedule: true,
      workload: { ...workload, ratePerSecond: workload.ratePerSecond ?? ratePerSecondMax },
    }
  }

  /** The first start waits for the whole cluster. A restart does not: the node may be cut off from its peers. */
  async start(id: NodeId, push: PushEffects): Promise<void> {
    await (this.#opening ??= this.#open())
    const started = this.#nodes.get(id)!.start(push)
    await Promise.all([started, (this.#forming ??= started.then(() => this.#form()))])
    await this.#power.onStarted(this.#nodes.get(id)!)
  }

  input(id: NodeId, input: Input): void {
    const node = this.#nodes.get(id)!
    if (input.kind === 'administered' && input.command.kind === 'action') this.#act(node, input.command.name)
    // A request may have waited for the node's start until its client gave up.
    if (input.kind !== 'requested' || input.seq <= (this.#lastCompleted.get(input.client) ?? 0)) return
    const { client, seq, operation } = input
    const { push } = node
    const answer = (reply: Reply): void => push?.([{ kind: 'reply', client, seq, reply }])
    this.#cancel(client)
    // A request that is not sent fails definitely, which keeps the history easy to check.
    if (!node.hasConnected) return answer({ kind: 'redirected', reason: 'the node is starting', to: null })
    if (!this.#serves(node)) return answer({ kind: 'redirected', reason: 'not the leader', to: null })
    const isLock = this.#context.experiment.workload.kind === 'lock'
    const request = { node, member: isLock ? 'lock' : (members[operation.f] ?? operation.f) }
    this.#requests.set(client, request)
    this.#adapter.call('perform', id, client, operation).then(
      (reply) => {
        if (this.#requests.get(client) !== request) return
        this.#requests.delete(client)
        if (reply.kind === 'done') this.#failures.succeeded(request.member)
        else if (reply.kind !== 'redirected') this.#countFailure(request, reply.reason, null)
        answer(reply)
      },
      (error: unknown) => node.abort(reasonOf(error)),
    )
  }

  observe(event: TraceEvent): void {
    this.#power.observe(event)
    if (event.kind === 'completed') this.#onCompleted(event)
    else if (event.kind === 'invoked') this.#invokedUs.set(event.client, event.timeUs)
    else if (event.kind === 'crashed') this.#clients.onKill()
    else if (event.kind === 'starved') this.#failures.stalled(event)
    else if (event.kind === 'started') this.#finishStep('restart', event.node)
    else if (event.kind === 'injected' && 'action' in event) this.#onInjected(event.fault, event)
    else if (event.kind === 'healed') {
      this.#lastingSides.delete(event.fault)
      this.#underWay.delete(event.fault)
    }
  }

  async signal(id: NodeId, signal: 'kill' | 'pause' | 'resume'): Promise<void> {
    const node = this.#nodes.get(id)!
    const processes = await (signal === 'kill' ? this.#power.kill(node) : node.signal(signal))
    if (signal === 'resume') return
    this.#note(id, { kind: 'signalled', signal, processes })
    if (!reachesDescendants()) this.#note(id, { kind: 'unobserved', what: 'processes' })
  }

  wipe(id: NodeId): void {
    this.#nodes.get(id)!.wipe()
    this.#power.onWiped(id)
    this.#note(id, { kind: 'signalled', signal: 'wipe', processes: 0 })
  }

  links(rules: NetworkRules): void {
    this.#cluster?.network.setRules(rules)
  }

  describe(id: NodeId): Partial<NodeView> {
    const leaders = this.#leaders
    return this.#nodes.get(id)?.role?.leads === false && leaders.length === 1
      ? { leader: leaders[0]!.id }
      : {}
  }

  /** A deposed leader discards its writes only when it learns of its successor. An earlier read would hide the loss. */
  async settle(): Promise<void> {
    const { description, network } = this.#cluster!
    this.#checkDisk()
    for (const { member, count, node, reason, isExcused } of this.#failures.neverSucceeded()) {
      const problem = textFor('adapter.neverSucceeded', { member, count, reason })
      if (!isExcused) return node.abort(problem)
      this.#warn(node, problem)
    }
    await Promise.all(this.#actions)
    for (const sides of this.#lastingSides.values()) {
      const size = (side: readonly NodeId[]): number =>
        this.#running.filter(({ id }) => side.includes(id)).length
      this.#cutOff = [
        ...this.#cutOff,
        ...sides
          .toSorted((a, b) => size(a) - size(b))
          .slice(0, -1)
          .flat(),
      ]
    }
    const deadlineMs = performance.now() + description.startTimeoutMs + description.settleMs
    const [first] = this.#context.nodes as [NodeId]
    let stable = { leader: undefined as AdapterNode | undefined, sinceMs: performance.now() }
    for (;;) {
      await this.#pause(pollMs)
      const nowMs = performance.now()
      const [leader] = this.#leaders
      if (!this.#isHealthy || leader !== stable.leader) stable = { leader, sinceMs: nowMs }
      if (this.#isHealthy && nowMs - stable.sinceMs >= description.settleMs) break
      if (nowMs < deadlineMs) continue
      const unready = this.#unready.map(({ id }) => id).join(', ')
      const [node] = this.#unready
      const seconds = description.startTimeoutMs / 1000
      if (node !== undefined)
        this.#warn(node, textFor('adapter.notReady', { seconds, problem: node.problem! }))
      return this.#note(first, { kind: 'unsettled', leaders: this.#leaders.length, unready })
    }
    await network.findBypasses()
    this.#clients.readFinallyAt(this.#running.filter((node) => this.#serves(node)).map(({ id }) => id))
    this.#note(first, { kind: 'settled' })
  }

  async close(): Promise<void> {
    this.#closing.abort()
    for (const node of this.#nodes.values()) node.stopWatching()
    this.#adapter.close()
    await this.#opening?.catch(() => undefined)
    await this.#cluster?.network.close()
  }

  /** The running nodes, without those that stay cut off. */
  get #running(): AdapterNode[] {
    return [...this.#nodes.values()].filter(({ id, push }) => push !== null && !this.#cutOff.includes(id))
  }

  get #unready(): AdapterNode[] {
    return this.#running.filter(({ problem }) => problem !== null)
  }

  get #leaders(): AdapterNode[] {
    return this.#running.filter(({ role }) => role?.leads === true)
  }

  get #isHealthy(): boolean {
    return this.#unready.length === 0 && (!this.#cluster!.description.hasRoles || this.#leaders.length === 1)
  }

  #serves({ role }: AdapterNode): boolean {
    return this.#cluster!.description.serves === 'any' || role?.leads === true
  }

  #note(node: NodeId, note: SystemNote): void {
    this.#context.note(node, note)
  }

  #warn(node: AdapterNode, problem: CatalogueText): void {
    this.#note(node.id, { kind: 'nodeProblem', text: withRedactedPaths(node.error(problem).sentence) })
  }

  /** Rejects once the run has ended, which ends every loop that waits. */
  #pause(ms: number): Promise<void> {
    return delay(ms, undefined, { signal: this.#closing.signal }).catch(() => {
      throw UserError.stopped()
    })
  }

  async #open(): Promise<void> {
    const context = this.#context
    const { nodes, config, processes, experiment } = context
    const [first] = nodes as [NodeId]
    const description = await this.#adapter.load(processes, config)
    const network = await LoopbackNetwork.open({
      nodes,
      ports: description.ports,
      seed: experiment.seed,
      method: proxyMethod(description.addressing),
      processesOf: (node) => processes.pidsOf(node),
      onEvidence: (evidence) => context.note(first, evidence),
      onFailure: (error) => context.abort(first, textFor('proxy.failed', { reason: reasonOf(error) })),
    })
    this.#cluster = { context, adapter: this.#adapter, description, network }
    for (const id of nodes) this.#nodes.set(id, new AdapterNode(id, this.#cluster))
    const byName = (portOf: (name: string) => number): Ports =>
      Object.fromEntries(description.ports.map((name) => [name, portOf(name)]))
    await this.#adapter.call('setLayout', {
      host: loopback,
      config,
      workload: experiment.workload.kind,
      lockStallMs: lockStallMs(experiment.workload.policy),
      nodes: [...this.#nodes.values()].map(({ id, folder }) => ({
        name: id,
        folder,
        listen: byName((name) => network.listenPort(id, name)),
        dial: nodes.map((peer) => byName((name) => network.dialPort(id, peer, name))),
      })),
    })
  }

  /** Waits until all nodes connect, forms the cluster, and opens the clients' connections before the clock starts. */
  async #form(): Promise<void> {
    const { description } = this.#cluster!
    const nodes = [...this.#nodes.values()]
    const [first] = nodes as [AdapterNode]
    const seconds = description.startTimeoutMs / 1000
    /** `blocker` returns the node that is in the way, and why. */
    const waitFor = async (
      blocker: () => Promise<readonly [AdapterNode, CatalogueText] | null>,
    ): Promise<void> => {
      const deadlineMs = performance.now() + description.startTimeoutMs
      for (let found = await blocker(); found !== null; found = await blocker()) {
        const [node, problem] = found
        if (performance.now() > deadlineMs)
          throw node.error(textFor('adapter.notReady', { seconds, problem }))
        await this.#pause(pollMs)
      }
    }
    const blockerAmong = (unready: readonly AdapterNode[]): [AdapterNode, CatalogueText] | null =>
      unready[0] === undefined ? null : [unready[0], unready[0].problem ?? textFor('adapter.notStarted')]
    const attempt = (member: 'form' | 'connect', node: AdapterNode, user: string) => async () => {
      try {
        await within(description.startTimeoutMs, this.#adapter.call(member, node.id, user))
        return null
      } catch (error) {
        if (error instanceof AdapterError) return [node, failureText(member, error)] as const
        throw node.error(reasonOf(error))
      }
    }
    await waitFor(async () => blockerAmong(nodes.filter(({ hasConnected }) => !hasConnected)))
    if (description.hasForm) await waitFor(attempt('form', first, 'operator'))
    await Promise.all(
      this.#clientIds.map((client, index) =>
        waitFor(attempt('connect', nodes[index % nodes.length]!, client)),
      ),
    )
    await waitFor(async () =>
      this.#isHealthy
        ? null
        : (blockerAmong(this.#unready) ?? [
            first,
            textFor('adapter.leaderCount', { count: this.#leaders.length }),
          ]),
    )
    this.#watchAdapter().catch((error: unknown) => first.abort(reasonOf(error)))
  }

  /** A synchronous loop in the adapter would otherwise look like an outage of the system. */
  async #watchAdapter(): Promise<never> {
    const limitMs = Math.max(10_000, this.#cluster!.description.startTimeoutMs / 2)
    for (; ; await this.#pause(pingMs)) {
      this.#checkDisk()
      await within(limitMs, this.#adapter.call('ping')).catch((error: unknown) => {
        throw error instanceof AdapterError
          ? new UserError(textFor('adapter.blocked', { seconds: limitMs / 1000 }))
          : error
      })
    }
  }

  /** A system that outlives a full disk refuses writes, which would look like the effect of a fault. */
  #checkDisk(): void {
    const node = this.#lastFailed
    if (node === null) return
    const { blocks, bsize, bfree, bavail } = statfsSync(this.#context.processes.folder)
    // Some file systems report no size, and root may use the reserved blocks.
    if (blocks > 0 && bsize * (process.getuid?.() === 0 ? bfree : bavail) < freeBytesMin)
      node.abort(textFor('adapter.diskFull'))
  }

  #act(node: AdapterNode, name: string): void {
    const call = this.#adapter.call('act', node.id, `action ${++this.#actionCount}`, name)
    const done = within(this.#cluster!.description.startTimeoutMs, call).then(
      () => this.#note(node.id, { kind: 'action', name, error: null }),
      (error: unknown) =>
        error instanceof AdapterError
          ? this.#note(node.id, { kind: 'action', name, error: error.message })
          : node.abort(reasonOf(error)),
    )
    this.#actions.add(done.then(() => this.#finishStep(`action ${name}`, node.id)))
  }

  #onInjected(fault: string, { action, targets, sides }: Extract<Injection, { action: unknown }>): void {
    // The target is the first side of `isolate`, and the second of `one-way`.
    if (action.kind === 'partition' && isPermanent(action))
      this.#lastingSides.set(fault, action.shape === 'one-way' ? sides.toReversed() : sides)
    if (action.kind === 'rolling-restart')
      this.#underWay.set(fault, { step: 'restart', nodes: new Set(targets) })
    if (action.kind === 'action') {
      const nodes = new Set(targets.filter((id) => this.#nodes.get(id)!.push !== null))
      this.#underWay.set(fault, { step: `action ${action.name}`, nodes })
      if (nodes.size === 0) this.#context.heal(fault)
    }
  }

  /** An action ends when it has returned, and a rolling restart when its last node starts. */
  #finishStep(name: string, node: NodeId): void {
    for (const [fault, { step, nodes }] of this.#underWay) {
      // Another fault may restart a node before its turn.
      const isDue = step === name && (name !== 'restart' || [...nodes][0] === node)
      if (isDue && nodes.delete(node) && nodes.size === 0) this.#context.heal(fault)
    }
  }

  /** If the client gave up, its request is cancelled. */
  #onCompleted({ client, op, outcome, reason, timeUs }: EventOf<'completed'>): void {
    this.#lastCompleted.set(client, op)
    if (outcome === 'ok') return
    const request = this.#requests.get(client)
    const wait = { fromUs: this.#invokedUs.get(client)!, untilUs: timeUs }
    if (request !== undefined) this.#countFailure(request, reason ?? '', wait)
    this.#cancel(client)
    this.#clients.onFailure(this.#clientIds.indexOf(client))
  }

  #cancel(client: ClientId): void {
    const request = this.#requests.get(client)
    this.#requests.delete(client)
    if (request !== undefined) this.#adapter.tell('cancel', request.node.id, client)
  }

  #countFailure({ member, node }: Request, reason: string, timeout: Span | null): void {
    this.#lastFailed = node
    this.#failures.failed(member, node, reason, timeout)
  }
}
