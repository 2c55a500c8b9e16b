/** Any system that an adapter describes, as a cluster of local processes behind a proxy. */
import { statfsSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import type { ModuleLaunch } from '../../../../contract/launch.ts'
import { reasonOf, UserError } from '../../../../contract/user-error.ts'
import type { Health } from '../../core/experiment/health.ts'
import type { Sides } from '../../../../core/fault/partition.ts'
import type { Span } from '../../../../core/measure/availability/spans.ts'
import { isPermanent } from '../../../../core/model/fault.ts'
import { clientIds, type ClientId, type NodeId } from '../../../../core/model/identity.ts'
import type { Input } from '../../../../core/model/input.ts'
import type { NodeView } from '../../../../core/model/display/node-view.ts'
import {
  isAcknowledgedWrite,
  isReadOnly,
  type Operation,
  type Reply,
} from '../../../../core/model/operation.ts'
import { isDecision } from '../../../../core/model/clients/rejection.ts'
import type { StderrNote } from '../../../../core/model/external/process-note.ts'
import { lockStallMs } from '../../../../core/model/external/system-bounds.ts'
import type { SystemNote } from '../../../../core/model/external/system-note.ts'
import type { SystemRound } from '../../../../core/model/external/system-round.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import type { EventOf, TraceEvent } from '../../../../core/trace/event.ts'
import type { Injection } from '../../../../core/trace/injection.ts'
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
import { EpisodeDriver } from './episode-driver.ts'
import { ErrorCounts, FailureLog } from './failure-log.ts'
import { HealthProbe } from './health-probe.ts'
import { PinnedClients } from './pinned-clients.ts'

/** A request that the adapter is working on. */
interface Request {
  readonly node: AdapterNode
  readonly member: string
}

/** The rate of a workload without a limit. Its clients need the shared schedule too, which skips idle nodes. */
const ratePerSecondMax = 1_000_000
const pingMs = 1_000
/** The attempts at the final reads. */
const settlesMax = 5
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
  readonly #health: HealthProbe
  readonly #round: SystemRound | undefined
  readonly #episodes = new EpisodeDriver()
  readonly #clientIds: readonly ClientId[]
  readonly #nodes = new Map<NodeId, AdapterNode>()
  readonly #requests = new Map<ClientId, Request>()
  readonly #lastCompleted = new Map<ClientId, number>()
  readonly #invokedUs = new Map<ClientId, number>()
  readonly #failures = new FailureLog<AdapterNode>()
  readonly #errors = new ErrorCounts<AdapterNode>()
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
  #wasHealthy = false
  #settleCount = 0
  #hasHadFault = false
  #healedUs = 0
  /** The first node that has died. */
  #dead: AdapterNode | null = null
  /** Whether the episodes have already waited in vain for the cluster to get healthy. */
  #isGivenUp = false

  constructor({ path, round }: ModuleLaunch, context: SystemContext) {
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
    this.#round = round
    this.#health = new HealthProbe(experiment, round !== undefined, {
      nodes: () => this.#running,
      serves: (node) => this.#serves(node),
      reads: () => this.#clients.readsOfEveryKey(),
    })
    this.setup = {
      operations: (index) => this.#clients.sourceOf(index),
      sharesSchedule: true,
      resetsLater: true,
      // The leader may change just after the cluster was found healthy.
      repeatsFinalReads: () =>
        this.#clients.hasUnreadKeys && this.#dead === null && this.#settleCount < settlesMax,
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

  begin(): void {
    if (this.#dead !== null) this.#context.schedule.finish()
    else if (this.#round !== undefined) void this.#playEpisodes(this.#round)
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
        if (reply.kind === 'done' && isAcknowledgedWrite(operation, reply.value)) node.writeCount++
        this.#errors.add(node, reply.kind === 'done' || isDecision(reply.reason) ? null : reply.reason)
        if (!this.#hasHadFault && isReadOnly(operation))
          this.#health.onEarlyRead(node, operation, reply.kind === 'done')
        answer(reply)
      },
      (error: unknown) => node.abort(reasonOf(error)),
    )
  }

  observe(event: TraceEvent): void {
    this.#power.observe(event)
    this.#hasHadFault ||= event.kind === 'injected'
    if (this.#health.writes.observe(event)) this.#episodes.onWrite()
    if (event.kind === 'completed') this.#onCompleted(event)
    else if (event.kind === 'invoked') this.#invokedUs.set(event.client, event.timeUs)
    else if (event.kind === 'crashed') this.#clients.retireRegisters()
    else if (event.kind === 'starved') this.#failures.stalled(event)
    else if (event.kind === 'started') this.#finishStep('restart', event.node)
    else if (event.kind === 'injected' && 'action' in event) this.#onInjected(event.fault, event)
    else if (event.kind === 'healed') {
      this.#healedUs = event.timeUs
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
    // The adapter first passes on the answers that the node gave before it died.
    if (signal === 'kill') await this.#adapter.call('ping')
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
    this.#clients.readFinallyAt([])
    if (++this.#settleCount > 1) return this.#awaitFinalHealth()
    this.#checkDisk()
    // Requests to a node that has died say nothing about the adapter.
    for (const { member, count, node, reason, isExcused } of this.#dead
      ? []
      : this.#failures.neverSucceeded()) {
      const problem = textFor('adapter.neverSucceeded', { member, count, reason })
      if (!isExcused) return node.abort(problem)
      this.#warn(node, problem)
    }
    for (const { node, ...values } of this.#errors.frequent())
      this.#note(node.id, {
        kind: 'nodeProblem',
        text: withRedactedPaths(textFor('adapter.frequentError', { node: node.id, ...values })),
      })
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
    await this.#awaitFinalHealth()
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

  get #leaders(): AdapterNode[] {
    return this.#running.filter(({ role }) => role?.leads === true)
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

  async #playEpisodes(round: SystemRound): Promise<void> {
    const cluster = this.#cluster!
    const { schedule, nodes } = this.#context
    const sleep = async (ms: number): Promise<void> => {
      await this.#pause(ms)
      if (!schedule.isOpen()) throw UserError.stopped()
    }
    try {
      const end = await this.#episodes.run(cluster, [...this.#nodes.values()], round, {
        awaitHealth: (limitMs) => {
          this.#clients.retireRegisters()
          return this.#health.await(cluster, sleep, limitMs, 0, (health) => {
            const [{ id }, reason] = this.#problemOf(health)
            const text = textFor('episode.waiting.health', {
              node: id,
              reason,
              seconds: Math.round(limitMs / 1000),
              kind: health.kind,
            })
            this.#note(id, { kind: 'waiting', text: withRedactedPaths(text) })
          })
        },
        hasStaleRead: () => this.#health.writes.hasStaleRead,
        holdWrites: (isHeld) => (this.#clients.areWritesHeld = isHeld),
      })
      this.#isGivenUp = end === 'unhealthy'
      schedule.finish()
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      if (schedule.isOpen()) this.#context.abort(nodes[0]!, error.sentence)
    }
  }

  /** Lets the final reads begin, or notes why there are none. */
  async #awaitFinalHealth(): Promise<void> {
    const cluster = this.#cluster!
    const { startTimeoutMs, settleMs } = cluster.description
    const [first] = this.#context.nodes as [NodeId]
    const sleep = async (ms: number): Promise<void> => {
      await this.#pause(ms)
      if (this.#dead !== null) throw UserError.stopped()
    }
    const outcome = await this.#health
      .await(cluster, sleep, this.#isGivenUp ? 0 : startTimeoutMs, settleMs)
      .catch((error: unknown) => {
        if (this.#dead === null) throw error
      })
    const unsettled = (reason: CatalogueText, unready: readonly NodeId[]): void =>
      this.#note(first, {
        kind: 'unsettled',
        leaders: this.#leaders.length,
        unready: unready.join(', '),
        reason: withRedactedPaths(reason),
      })
    if (outcome === undefined || this.#dead !== null)
      return unsettled(textFor('system.dead', { node: this.#dead!.id }), [this.#dead!.id])
    const seconds = startTimeoutMs / 1000
    // Under a permanent fault, replicas may have no way to agree.
    if (
      outcome.kind === 'unsettled' ||
      (outcome.kind === 'diverged' && this.#running.length < this.#nodes.size)
    ) {
      const { health } = outcome
      const [node, problem] = this.#problemOf(health)
      const unready = health.kind === 'unready' ? health.problems.map(([id]) => id) : []
      if (unready.length === 0) return unsettled(problem, [])
      this.#warn(node, textFor('adapter.notReady', { seconds, problem }))
      return unsettled(textFor('system.notServing', { nodes: unready.join(', '), seconds, problem }), unready)
    }
    if (outcome.kind === 'diverged') {
      const { key, nodes } = outcome.health
      this.#note(nodes[0], {
        kind: 'diverged',
        other: nodes[1],
        key,
        seconds: Math.floor(this.#context.nowMs() / 1000 - this.#healedUs / 1_000_000),
      })
    }
    for (const { node, reason, isExplained } of outcome.health.kind === 'healthy'
      ? outcome.health.silent
      : []) {
      this.#note(node, { kind: 'silent' })
      if (!isExplained)
        this.#note(node, {
          kind: 'gap',
          reason: withRedactedPaths(textFor('system.gap.silent', { node, reason })),
        })
    }
    await cluster.network.findBypasses()
    this.#clients.readFinallyAt(this.#running.filter((node) => this.#serves(node)).map(({ id }) => id))
    this.#note(first, { kind: 'settled' })
  }

  /** Why the cluster is not healthy, and the node whose log may explain it. */
  #problemOf(health: Health): readonly [AdapterNode, CatalogueText] {
    if (health.kind === 'unready') return [this.#nodes.get(health.problems[0]![0])!, health.problems[0]![1]]
    const [first] = this.#nodes.values()
    if (health.kind === 'leaders') return [first!, textFor('adapter.leaderCount', { count: health.count })]
    if (health.kind !== 'differing') return [first!, textFor('adapter.stillChanging')]
    const [node, other] = health.nodes
    return [first!, textFor('adapter.replicasDiffer', { node, other, key: health.key })]
  }

  /** Until the cluster has been healthy, the likely cause of an exit is the adapter's command. */
  #onExit(node: AdapterNode, problem: CatalogueText): void {
    if (!this.#wasHealthy) return node.abort(problem)
    this.#lastFailed = node
    this.#checkDisk()
    if (this.#dead !== null || this.#closing.signal.aborted) return
    this.#dead = node
    const reason = textFor(node.isRestarting ? 'system.died.restarting' : 'system.died.running', {
      node: node.id,
      problem,
    })
    this.#note(node.id, { kind: 'died', reason: withRedactedPaths(reason), log: node.lastLines })
    this.#context.schedule.finish()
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
    const onExit = (node: AdapterNode, problem: CatalogueText): void => this.#onExit(node, problem)
    this.#cluster = { context, adapter: this.#adapter, description, network, onExit }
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
    const health = await this.#health.awaitStart(this.#cluster!, (ms) => this.#pause(ms))
    if (health !== null) {
      const [node, problem] = this.#problemOf(health)
      throw node.error(textFor('adapter.notReady', { seconds, problem }))
    }
    this.#wasHealthy = true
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
    const end = (error: string | null): void => {
      this.#note(node.id, { kind: 'action', name, error })
      node.actionEnd = error === null ? 'returned' : 'failed'
    }
    const done = within(this.#cluster!.description.startTimeoutMs, call).then(
      () => end(null),
      (error: unknown) => (error instanceof AdapterError ? end(error.message) : node.abort(reasonOf(error))),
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
