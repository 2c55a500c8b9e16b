import type { Fault } from '../model/fault.ts'
import { isClient, type NodeId } from '../model/identity.ts'
import { isIdleAt } from '../model/external/idle-clients.ts'
import { isWorkloadChange, type Intervention } from '../model/intervention.ts'
import type { MaelstromWorkload } from '../model/external/maelstrom-settings.ts'
import { isCommandRejectedNote, isRebalancedNote, isRoleNote } from '../model/note.ts'
import type { Topology } from '../model/settings/sites.ts'
import { systemNoteOf } from '../model/external/system-note.ts'
import { linkConditions, LinkMatcher } from '../moves/links.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { isAnswer } from './availability/answer.ts'
import { availabilityFigures, availabilitySeries } from './availability/availability.ts'
import { ClientGroups } from './availability/client-groups.ts'
import { degradedPeriod, impactBesideStalls, impactOf } from './availability/impact.ts'
import { RequestLog } from './availability/request-log.ts'
import { ServiceLog } from './availability/service-log.ts'
import { union } from './availability/spans.ts'
import { ConsistencyMeter, type ConsistencyOptions } from './consistency/consistency-meter.ts'
import { wrongReadKindOf } from './consistency/wrong-reads.ts'
import { timesOf } from './curves/curve-outages.ts'
import { ReadCurveLog } from './curves/read-curve.ts'
import { ServedCurve } from './curves/served-curve.ts'
import { withinGaps } from './curves/steps.ts'
import { UpToDateCurve } from './curves/up-to-date-curve.ts'
import type { DiskOptions } from '../trace/replica-disks.ts'
import { DamageCounter } from './damage-count.ts'
import { DisruptionLog } from './disruption/disruption-log.ts'
import { excuseOf } from './disruption/excused-requests.ts'
import { unknownSystem, type SystemModel } from './disruption/system-model.ts'
import { EpisodeLog } from './episode-log.ts'
import { FaultLog } from './fault-log.ts'
import { Histogram, latencyMsOf } from './histogram.ts'
import { admittedNodes, InterventionLog } from './intervention-log.ts'
import { LiveMeter } from './live-figures.ts'
import { TrafficCounter } from './maelstrom-traffic.ts'
import type { Leadership, Measures } from './measures.ts'
import { metrics } from './metrics.ts'
import { NoteLog, type NoteText, type Said } from './note-log.ts'
import { recoveriesOf } from './recovery.ts'
import { Windows } from './windows.ts'
import { SiteMeter } from './site-measures.ts'
import { lacksQuorum } from './disruption/quorum-track.ts'

/** No default deadline is shorter: below it, a live run would measure the machine's scheduling. */
export const shortestDefaultDeadlineMs = 100

/** The cluster's expected performance without faults; see `baselineOf`. */
export interface Baseline {
  readonly deadlineMs: number
  /** The time that startup may take; null if the cluster is already running when the trace begins. */
  readonly startupMsMax: number | null
}

export interface MeterOptions extends Partial<Baseline> {
  /** Width of the windows of the series; default 100 ms. */
  readonly windowUs?: number
  /** The end of the workload phase, if known. The final reads after it are not measured. Default: the last completion. */
  readonly workUntilUs?: number
  /** The scheduled faults that are link conditions. */
  readonly links?: readonly Fault[]
  /** The scheduled interventions, some of which may leave no event. */
  readonly interventions?: readonly Intervention[]
  /** The trace lacks the messages between nodes, so they are not counted. */
  readonly hidesNodeMessages?: boolean
  /** Default: true. False saves what only charts and rows show: the curves, latency by window, the Quorum track and the clients' causes. */
  readonly charted?: boolean
  /** If omitted, consistency is not measured. */
  readonly consistency?: ConsistencyOptions
  /** Without it, the nodes that are up to date are not counted. */
  readonly upToDate?: DiskOptions | null
  /** Whether the clients begin by sending only the requests that interventions ask for. */
  readonly isTrafficOff?: boolean
  /** Default: true. False if the nodes may count a quorum otherwise than `system` says. */
  readonly isQuorumKnown?: boolean
  /** If omitted, disruptions are explained only by causes that hold for any protocol. */
  readonly system?: SystemModel
  /** If omitted, the faults are taken to treat all clients alike. */
  readonly topology?: Topology
  /** For a cluster whose shards have their own leaders: their role, and the number of shards. */
  readonly shardLeaders?: { readonly role: string; readonly count: number }
  /** The protocol has a fixed leader or no lasting one. */
  readonly hasNoElections?: boolean
  /** If omitted, or unless `charted`, the nodes' notes are not collected. */
  readonly noteText?: NoteText
  /** If set, messages are also counted as Maelstrom counts them. */
  readonly maelstrom?: MaelstromWorkload
}

/** The options for a run of that experiment. */
export function meterOptions(
  experiment: {
    readonly durationSeconds: number
    readonly faults: readonly Fault[]
    readonly deeds?: readonly Intervention[]
  },
  baseline: Baseline,
): MeterOptions {
  return {
    ...baseline,
    workUntilUs: Math.round(experiment.durationSeconds * 1_000_000),
    links: linkConditions(experiment),
    interventions: experiment.deeds ?? [],
  }
}

/** Measures a trace incrementally. */
export interface Meter {
  /** Consumes the next event of the trace. */
  observe(event: TraceEvent): void
  /** Lets time pass without an event. No later event may be earlier. Returns whether the measures' time has moved. */
  advance(timeUs: number): boolean
  /** Moves the end of the workload phase. Returns false if a later event has already been measured. */
  workUntil(timeUs: number): boolean
  /** Returns all measures as of the last event. */
  snapshot(): Measures
  /** The lost writes, as `seq` of their `invoked` events. */
  lostWrites(): ReadonlySet<number>
}

export function createMeter(options: MeterOptions = {}): Meter {
  return new RunMeter(options)
}

class RunMeter implements Meter {
  #workUntilUs: number
  readonly #deadlineMs: number
  readonly #hidesNodeMessages: boolean
  readonly #isCharted: boolean
  readonly #windows: Windows
  readonly #requests: RequestLog
  readonly #groups: ClientGroups
  readonly #service: ServiceLog
  readonly #faults: FaultLog
  readonly #interventions: InterventionLog
  readonly #disruptions: DisruptionLog
  readonly #notes: NoteLog | null
  readonly #consistency: ConsistencyMeter
  readonly #served: ServedCurve | null
  readonly #isQuorumKnown: boolean
  readonly #reads: ReadCurveLog | null
  readonly #upToDate: UpToDateCurve | null
  readonly #sites: SiteMeter
  readonly #live = new LiveMeter()
  readonly #episodes = new EpisodeLog()
  readonly #silentNodes = new Set<NodeId>()
  readonly #latency = new Histogram()
  readonly #leaders: Leadership[] = []
  /** The latest leader, until it steps down or crashes. */
  #currentLeader: string | null = null
  /** The homes of the clients, if they are idle at nodes that do not lead, and the nodes that claim to. */
  readonly #idleHomes: Topology['homes'] | null
  readonly #claimants = new Set<NodeId>()
  /** New epochs that a leader began without having lost its role. */
  #renewals = 0
  /** A wiped leader can be elected for the same epoch again, which `#leaders` does not list twice. */
  #isLastLeaderWiped = false
  #repeatedEpochs = 0
  /** Null until a node changes its role after the end of the workload. */
  #leaderChangesAtEnd: number | null = null
  readonly #hasNoElections: boolean
  readonly #shardLeaders: MeterOptions['shardLeaders']
  /** The node and epoch of each leadership of a shard. */
  readonly #shardTenures = new Set<string>()
  #nowUs = 0
  #lastEventUs = 0
  #firstInvokedUs: number | null = null
  #lastCompletedUs = 0
  #operations = { ok: 0, fail: 0, info: 0 }
  #servedCount = 0
  #okInTime = 0
  #messages: number | null = null
  #attempts = 0
  readonly #rebalanced = { keys: 0, moved: 0 }
  #processorWaitMs = 0
  #slowestSpeed = 1
  readonly #damage = new DamageCounter()
  readonly #traffic: TrafficCounter | null
  readonly #folds = Object.values(metrics)
    .filter(({ fold }) => fold !== undefined)
    .map(({ fold }) => ({ key: fold!.key, fold: fold!.create() }))
  #isWorkOver = false
  /** Null until an operation of the workload is acknowledged after its end. */
  #atEnd: Pick<Measures, 'latencyAtEndMs'> | null = null
  /** The start of the final reads, if the liveness monitor prolonged the workload beyond the measured time. */
  #finalReadsUs: number | null = null

  constructor(options: MeterOptions) {
    const { windowUs = 100_000, workUntilUs = Infinity, links = [] } = options
    const { deadlineMs = shortestDefaultDeadlineMs, startupMsMax = 0 } = options
    this.#windows = new Windows(windowUs)
    this.#traffic = options.maelstrom === undefined ? null : new TrafficCounter(options.maelstrom)
    this.#workUntilUs = workUntilUs
    this.#deadlineMs = deadlineMs
    this.#hidesNodeMessages = options.hidesNodeMessages ?? false
    this.#isCharted = options.charted ?? true
    this.#served = this.#isCharted ? new ServedCurve(options.isTrafficOff ?? false, deadlineMs * 1000) : null
    this.#isQuorumKnown = options.isQuorumKnown ?? true
    const readKind = this.#isCharted ? wrongReadKindOf(options.consistency?.workload) : null
    const reads = readKind === null ? null : new ReadCurveLog(readKind, windowUs)
    this.#reads = reads
    this.#consistency = new ConsistencyMeter(
      options.consistency ?? {},
      windowUs,
      reads === null ? undefined : (read, nowUs) => reads.add(read, nowUs, nowUs >= this.#workUntilUs),
    )
    this.#upToDate = this.#isCharted && options.upToDate ? new UpToDateCurve(options.upToDate) : null
    this.#interventions = new InterventionLog(options.interventions ?? [])
    const system = options.system ?? unknownSystem
    this.#idleHomes = system.idlesClients === true ? system.homes : null
    this.#sites = new SiteMeter(system.sites ?? [])
    this.#faults = new FaultLog(new LinkMatcher(links), system.timeoutUs, options.consistency?.isSystem)
    this.#disruptions = new DisruptionLog(system, deadlineMs * 1000, this.#isCharted)
    this.#notes = this.#isCharted && options.noteText !== undefined ? new NoteLog(options.noteText) : null
    this.#hasNoElections = options.hasNoElections ?? false
    this.#shardLeaders = options.shardLeaders
    this.#requests = new RequestLog(deadlineMs * 1000, windowUs)
    this.#groups = new ClientGroups(options.topology ?? null, system.isPinned)
    this.#service = new ServiceLog(
      { deadlineUs: deadlineMs * 1000, startupUsMax: startupMsMax === null ? null : startupMsMax * 1000 },
      this.#groups,
      ({ fromUs, untilUs }) =>
        this.#disruptions.setbackUs(fromUs, {
          faults: this.#faults.suspects(),
          interferences: this.#interventions.interferences(),
          admitted: admittedNodes(this.#interventions.reports(this.#workUntilUs)),
          endUs: untilUs,
        }),
    )
  }

  observe(event: TraceEvent): void {
    this.#traffic?.observe(event)
    const { kind, timeUs } = event
    const isTraffic = kind === 'sent' || kind === 'delivered' || kind === 'fired'
    if (isTraffic) this.#consistency.advance(timeUs)
    else this.#consistency.observe(event)
    this.#lastEventUs = timeUs
    this.#nowUs = Math.min(timeUs, this.#workUntilUs)
    this.#windows.advance(this.#nowUs)
    // An operation that completes at the last instant is within the workload phase, but an operation that begins at
    // that instant is not.
    if (timeUs > this.#workUntilUs || (timeUs === this.#workUntilUs && kind !== 'completed'))
      this.#isWorkOver = true
    this.#interventions.observe(event, this.#isWorkOver)
    if (!this.#isWorkOver) for (const { fold } of this.#folds) fold.observe(event)
    if (kind === 'sent' || (kind === 'delivered' && this.#isCharted)) return this.#onMessage(event, kind)
    if (isTraffic) return
    if (!this.#isWorkOver) this.#upToDate?.observe(event)
    if (kind === 'synced' || (kind === 'started' && !this.#isWorkOver)) this.#live.observe(event)
    if (kind === 'wrote' || kind === 'synced') return
    this.#disruptions.observe(event, this.#isWorkOver)
    if (!this.#isWorkOver) this.#notes?.observe(event)
    switch (kind) {
      case 'invoked':
        if (this.#isWorkOver) return
        this.#firstInvokedUs ??= event.timeUs
        this.#served?.sent(event.client, timeUs, event.operation)
        return this.#service.sent(event.client, event.timeUs, this.#requests.invoked(event))
      case 'completed':
        return this.#onCompleted(event)
      case 'injected':
        this.#windows.faultsChanged()
        this.#faults.injected(event)
        this.#groups.injected(event)
        if (!this.#faults.isLinkCondition(event.fault)) this.#service.faultInjected(timeUs)
        return
      case 'intervened':
        if (event.deed.kind === 'traffic')
          this.#served?.trafficChanged(timeUs, event.deed.ratePerSecond === 0)
        if (!isWorkloadChange(event.deed)) this.#service.faultInjected(timeUs)
        return
      case 'administered':
        return this.#faults.commands.administered(event)
      case 'healed':
        this.#windows.faultsChanged()
        this.#groups.healed(event)
        return this.#faults.healed(event)
      case 'monitored':
        this.#finalReadsUs = event.workloadEndUs
        return
      case 'paced':
        this.#slowestSpeed = Math.min(this.#slowestSpeed, event.speed)
        return
      case 'starved':
        this.#processorWaitMs = Math.max(this.#processorWaitMs, event.waitedUs / 1000)
        return
      case 'crashed':
        if (event.node === this.#currentLeader) this.#currentLeader = null
        return this.#onClaim(event.node, false, timeUs)
      case 'wiped':
        this.#isLastLeaderWiped ||= event.node === this.#leaders.at(-1)?.node
        return
      case 'damaged':
        return this.#damage.damaged(event)
      case 'noted':
        return this.#onNoted(event)
      default:
        return
    }
  }

  advance(timeUs: number): boolean {
    if (timeUs <= this.#lastEventUs || timeUs >= this.#workUntilUs) return false
    this.#consistency.advance(timeUs)
    this.#lastEventUs = this.#nowUs = timeUs
    this.#windows.advance(timeUs)
    return true
  }

  workUntil(timeUs: number): boolean {
    if (this.#isWorkOver || this.#nowUs >= timeUs) return false
    this.#workUntilUs = timeUs
    return true
  }

  snapshot(): Measures {
    const { ok, fail, info } = this.#operations
    const damage = this.#damage.count
    const live = this.#live.figures
    const ended = ok + fail + info
    const misses = this.#requests.misses(this.#nowUs)
    const service = this.#service.service(this.#nowUs, this.#isWorkOver, misses)
    const period = typeof service === 'string' ? { fromUs: 0, untilUs: this.#nowUs } : service.period
    const requests = this.#requests.totals(misses, period, this.#lastEventUs)
    const countedRequests = requests.onTime + requests.slow + requests.unanswered
    const load = this.#windows.series(this.#nowUs)
    const figures = availabilityFigures(service)
    const sites = this.#sites.snapshot(service)
    const interventions = this.#interventions.reports(this.#workUntilUs)
    const { idleQuorum, ...disruptions } = this.#disruptions.figures(
      service,
      this.#faults.suspects(),
      this.#interventions.interferences(),
      this.#nowUs,
      admittedNodes(interventions),
    )
    const consistency = this.#consistency.snapshot(this.#finalReadsUs ?? this.#workUntilUs)
    const isWorking = this.#isWorkOver || this.#requests.pendingCount > 0
    const workloadUs = (isWorking ? this.#nowUs : this.#lastCompletedUs) - (this.#firstInvokedUs ?? 0)
    const faults = this.#faults.reports()
    const series = {
      ...load,
      ...consistency.series,
      availability: availabilitySeries(service, load.windowUs, load.throughput.length),
      requests: this.#requests.series(misses, load.throughput.length),
      bands: this.#faults.bands(this.#nowUs),
    }
    const deadlineUs = this.#deadlineMs * 1000
    const waits = this.#disruptions.processorWaits
    const beside =
      waits.length === 0
        ? null
        : impactBesideStalls(
            service,
            misses,
            requests,
            deadlineUs,
            excuseOf(waits, disruptions.disruptions, deadlineUs),
          )
    const messages = this.#hidesNodeMessages ? null : this.#messages
    const { keys, moved } = this.#rebalanced
    const leaderChanges = this.#leaderChanges()
    const leaderChangesAtEnd = this.#leaderChangesAtEnd ?? leaderChanges
    const impact = beside?.impact ?? impactOf(service, misses, requests, deadlineUs)
    const track = this.#isQuorumKnown ? (disruptions.quorum ?? idleQuorum ?? []) : []
    const lost = timesOf(track, 'lost')
    // The other shards serve while one has no leader.
    const blocked = union([...lost, ...(this.#shardLeaders ? [] : timesOf(disruptions.quorum, 'no-leader'))])
    const evidence = { service, misses, impact, track: disruptions.quorum, lost, blocked, deadlineUs }
    const settledUs = this.#served?.settledUs(evidence, this.#nowUs, this.#service.isStarting) ?? Infinity
    const availabilityCurve = this.#served?.curve(evidence, this.#nowUs) ?? { served: [] }
    const noQuorum = withinGaps(union(track.filter(lacksQuorum)), availabilityCurve.served)
    const said = this.#said({ impact, startupMs: figures.startupMs, faults, interventions })
    return {
      operations: { ok, fail, info: info + this.#requests.pendingCount },
      requests,
      impact,
      ...(said !== null && { said }),
      throughputPerSecond: workloadUs > 0 ? (this.#okInTime * 1_000_000) / workloadUs : 0,
      latencyMs: latencyMsOf(this.#latency),
      ...this.#atEnd,
      ...figures,
      ...disruptions,
      deadlineMs: this.#deadlineMs,
      rejections: this.#servedCount - ok,
      served: countedRequests === 0 ? null : this.#servedCount / countedRequests,
      recoveries: recoveriesOf({ ...figures, ...disruptions, faults, series }),
      messagesPerOperation: messages === null || ended === 0 ? null : messages / ended,
      ...(messages !== null && this.#servedCount > 0 && { messagesPerAnswer: messages / this.#servedCount }),
      ...(keys > 0 && { keysMovedShare: moved / keys }),
      attemptsPerOperation: this.#messages === null || ended === 0 ? null : this.#attempts / ended,
      leaders: [...this.#leaders],
      leaderChanges,
      ...(leaderChangesAtEnd !== leaderChanges && { leaderChangesAtEnd }),
      ...(this.#hasNoElections && { hasNoElections: true }),
      faults,
      ...(this.#episodes.reports.length > 0 && { episodes: this.#episodes.reports }),
      ...(this.#silentNodes.size > 0 && { silentNodes: [...this.#silentNodes] }),
      ...(sites.length > 0 && { sites }),
      ...(interventions.length > 0 && { interventions }),
      ...(this.#slowestSpeed < 1 && { slowestSpeed: this.#slowestSpeed }),
      ...(this.#processorWaitMs > 0 && { processorWaitMs: this.#processorWaitMs }),
      ...(beside !== null && {
        processorWaits: { periods: [...waits], excused: beside.excused, excusesAll: beside.impact === null },
      }),
      ...(damage !== null && { damage }),
      ...(live !== null && { live }),
      ...(this.#traffic !== null && { maelstrom: this.#traffic.traffic }),
      ...(this.#folds.length > 0 && {
        folded: Object.fromEntries(this.#folds.map(({ key, fold }) => [key, fold.value()])),
      }),
      consistency: consistency.totals,
      ...(this.#served !== null && {
        curves: {
          ...availabilityCurve,
          ...(noQuorum.length > 0 && { noQuorum }),
          ...(settledUs < this.#nowUs && !this.#isWorkOver && { settledUs }),
          reads: this.#reads?.curve(this.#finalReadsUs ?? this.#workUntilUs) ?? null,
          upToDate: this.#upToDate?.steps(this.#nowUs) ?? null,
        },
      }),
      series,
    }
  }

  lostWrites(): ReadonlySet<number> {
    const losses = this.#consistency.losses(this.#finalReadsUs ?? this.#workUntilUs)
    return new Set(losses.flatMap(({ calls }) => calls.map(({ seq }) => seq)))
  }

  #leaderChanges(): number {
    const shardLeaderChanges = Math.max(0, this.#shardTenures.size - (this.#shardLeaders?.count ?? 0))
    const elections = Math.max(0, this.#leaders.length - 1 - this.#renewals) + this.#repeatedEpochs
    return this.#hasNoElections ? 0 : elections + shardLeaderChanges
  }

  #said(run: Required<Pick<Measures, 'impact' | 'startupMs' | 'faults' | 'interventions'>>): Said | null {
    if (this.#notes === null || run.impact === null) return null
    const { fromUs, untilUs } = degradedPeriod(run)
    const disturbedUs = Math.min(
      run.impact.fromUs,
      run.faults.find(({ fault }) => !this.#faults.isLinkCondition(fault))?.fromUs ?? Infinity,
      run.interventions.find(({ action }) => !isWorkloadChange(action))?.atUs ?? Infinity,
    )
    return this.#notes.saidIn(
      { fromUs, untilUs: Math.min(untilUs, this.#nowUs) },
      { fromUs: run.startupMs! * 1000, untilUs: disturbedUs },
    )
  }

  /** Most events are messages between nodes. They have many shapes, so each fold that reads their fields is slow. */
  #onMessage(event: EventOf<'sent' | 'delivered'>, kind: 'sent' | 'delivered'): void {
    if (kind === 'sent') this.#messages ??= 0
    if (this.#isWorkOver) return
    const isRequest = kind === 'sent' && isClient(event.from)
    if (isRequest) this.#attempts++
    if (!isRequest && !isClient(event.to)) {
      if (kind === 'sent') this.#messages!++
    } else if (this.#isCharted) this.#disruptions.observe(event, false)
  }

  #onCompleted(event: EventOf<'completed'>): void {
    const { client, outcome, timeUs } = event
    const request = this.#requests.completed(event, this.#isWorkOver)
    if (request === null) return
    const latencyUs = timeUs - request.fromUs
    const served = isAnswer(event)
    this.#operations[outcome]++
    if (outcome === 'ok') {
      if (this.#isWorkOver) this.#atEnd ??= { latencyAtEndMs: latencyMsOf(this.#latency) }
      this.#latency.add(latencyUs)
      this.#sites.acknowledged(client, latencyUs)
    }
    if (served) this.#servedCount++
    if (this.#isWorkOver) return
    this.#lastCompletedUs = timeUs
    this.#served?.completed(request, event)
    this.#service.completed(client, request, request.isRead, served)
    if (!served) this.#endIdleWaits(timeUs)
    if (outcome !== 'ok') return
    this.#okInTime++
    if (this.#isCharted) this.#windows.acknowledged(latencyUs)
  }

  #onClaim(node: NodeId, leads: boolean, timeUs: number): void {
    if (leads) this.#claimants.add(node)
    else this.#claimants.delete(node)
    this.#endIdleWaits(timeUs)
  }

  #endIdleWaits(timeUs: number): void {
    if (this.#idleHomes === null || this.#isWorkOver) return
    for (const [client, home] of this.#idleHomes)
      if (isIdleAt(home, [...this.#claimants])) this.#service.idled(client, timeUs)
  }

  #onNoted(event: EventOf<'noted'>): void {
    const { node, note, timeUs } = event
    if (isCommandRejectedNote(note)) this.#faults.commands.refused(note)
    if (isRebalancedNote(note)) {
      this.#rebalanced.keys += note.keys
      this.#rebalanced.moved += note.moved
    }
    this.#damage.noted(event)
    const evidence = systemNoteOf(note)
    if (evidence !== null) this.#faults.noted(evidence)
    if (evidence !== null) this.#episodes.noted(evidence, timeUs)
    if (evidence?.kind === 'silent') this.#silentNodes.add(node)
    if (!isRoleNote(note)) return
    if (this.#isWorkOver) this.#leaderChangesAtEnd ??= this.#leaderChanges()
    this.#onClaim(node, note.leads, timeUs)
    if (note.role === this.#shardLeaders?.role) this.#shardTenures.add(`${node} ${note.epoch}`)
    const isIncumbent = node === this.#currentLeader
    if (note.leads || isIncumbent) this.#currentLeader = note.leads ? node : null
    if (!note.leads) return
    const last = this.#leaders.at(-1)
    const isSameEpoch = last?.node === node && last.epoch === note.epoch
    if (isSameEpoch && this.#isLastLeaderWiped) this.#repeatedEpochs++
    this.#isLastLeaderWiped = false
    if (isSameEpoch) return
    if (isIncumbent) this.#renewals++
    this.#leaders.push({ timeUs, node, epoch: note.epoch })
  }
}
