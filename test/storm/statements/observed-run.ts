/**
 * What happened in a run, read from its exported history and its trace by the definitions in docs/metrics.md,
 * docs/experiments.md and docs/sites.md. Like the checks beside it, this file takes only types from src/.
 */
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import type { EventOf, TraceEvent } from '../../../src/core/trace/event.ts'

export interface Period {
  readonly fromUs: number
  readonly untilUs: number
}

/** A row of the exported history. One that never returned lasts for ever. */
export interface Request extends Period {
  readonly client: string
  readonly f: string
  readonly input: {
    key?: string
    value?: unknown
    element?: number
    from?: unknown
    to?: unknown
    steps?: string[][]
  }
  readonly result: unknown
  readonly outcome: string
  readonly reason: string
  readonly isRead: boolean
  readonly keys: readonly string[]
  readonly state: 'onTime' | 'slow' | 'unanswered'
}

export type Fault = EventOf<'injected'> & { readonly action: Record<string, unknown> } & Period

/** Reports a statement that does not hold. */
export type Expect = (holds: boolean, kind: string, detail?: unknown) => void

const decisions = ['insufficient funds', 'no such account', 'declined', 'locked', 'late']

/** The leader of a shard is one too, although it does not lead the cluster. */
export const isLeaderNote = (note: Record<string, unknown>): boolean =>
  note['leads'] === true || /leader$/i.test(String(note['role']))

export const lengthUs = ({ fromUs, untilUs }: Period): number => untilUs - fromUs
export const overlaps = (a: Period, b: Period): boolean => a.fromUs <= b.untilUs && b.fromUs <= a.untilUs
export const isMissed = ({ state }: Request): boolean => state !== 'onTime'
/** An answer that shows progress: a success, or the application's own no. */
export const isSuccess = ({ outcome, reason }: Request): boolean =>
  outcome === 'ok' || ['insufficient funds', 'no such account'].includes(reason)
export const isAnswered = ({ state }: Request): boolean => state !== 'unanswered'

/** The parts of `within` that no period covers. */
export function gapsIn(within: Period, periods: readonly Period[]): Period[] {
  const gaps: Period[] = []
  let fromUs = within.fromUs
  for (const period of periods.toSorted((a, b) => a.fromUs - b.fromUs)) {
    if (period.fromUs > fromUs) gaps.push({ fromUs, untilUs: Math.min(period.fromUs, within.untilUs) })
    fromUs = Math.max(fromUs, period.untilUs)
  }
  return [...gaps, { fromUs, untilUs: within.untilUs }].filter((gap) => lengthUs(gap) > 0)
}

export function coveredUs(within: Period, periods: readonly Period[]): number {
  return gapsIn(within, periods).reduce((rest, gap) => rest - lengthUs(gap), lengthUs(within))
}

export class ObservedRun {
  readonly nodes: string[]
  readonly clients: string[]
  readonly endUs: number
  /** The requests of the workload. */
  readonly requests: Request[]
  readonly finalReads: Request[]
  readonly faults: Fault[]
  readonly experiment: Experiment
  readonly deadlineUs: number
  readonly trace: readonly TraceEvent[]
  readonly #byKind = new Map<string, TraceEvent[]>()

  constructor(experiment: Experiment, csv: string, trace: readonly TraceEvent[], deadlineMs: number) {
    this.experiment = experiment
    this.trace = trace
    this.deadlineUs = deadlineMs * 1000
    this.nodes = Array.from({ length: experiment.nodes }, (_, i) => `n${i + 1}`)
    this.clients = Array.from({ length: experiment.workload.clients }, (_, i) => `c${i + 1}`)
    this.endUs = Math.round(experiment.durationSeconds * 1e6)
    for (const event of trace) {
      if (!this.#byKind.has(event.kind)) this.#byKind.set(event.kind, [])
      this.#byKind.get(event.kind)!.push(event)
    }
    // The history gives no return time for an unknown outcome, but the trace says when the client gave up.
    const completions = new Map(
      this.events('completed').map(({ client, op, timeUs }) => [`${client} ${op}`, timeUs]),
    )
    const gaveUpUs = this.events('invoked').map(
      ({ client, op }) => completions.get(`${client} ${op}`) ?? Infinity,
    )
    const history = parseCsv(csv).map((row, i) => requestOf(row, gaveUpUs[i]!, this.deadlineUs))
    this.requests = history.filter(({ fromUs }) => fromUs < this.endUs)
    this.finalReads = history.filter(({ fromUs }) => fromUs >= this.endUs)
    this.faults = this.events('injected').map((event) => ({
      ...event,
      fromUs: event.timeUs,
      untilUs: this.events('healed').find(({ fault }) => fault === event.fault)?.timeUs ?? Infinity,
    })) as Fault[]
  }

  events<Kind extends TraceEvent['kind']>(kind: Kind): EventOf<Kind>[] {
    return (this.#byKind.get(kind) ?? []) as EventOf<Kind>[]
  }

  /** The notes of that kind, with their node and time. */
  notes(...kinds: string[]): ({ node: string; timeUs: number } & Record<string, unknown>)[] {
    return this.events('noted')
      .filter(({ note }) => kinds.includes(note.kind))
      .map(({ node, timeUs, note }) => ({ ...note, node, timeUs }))
  }

  /** How the request stood when the workload ended. One that was `inFlight` within its deadline counts neither way. */
  outcomeOf({
    state,
    outcome,
    reason,
    fromUs,
    untilUs,
  }: Request): Request['state'] | 'waiting' | 'refused' | 'inFlight' {
    if (untilUs > this.endUs) return this.endUs - fromUs > this.deadlineUs ? 'waiting' : 'inFlight'
    const hasReply = outcome === 'fail' && !/^(connection (refused|lost)|no answer in time)$/.test(reason)
    return hasReply ? 'refused' : state
  }

  /** The requests as they stood when the workload ended: without those in flight, unless they were overdue. */
  get requestsAtEnd(): Request[] {
    return this.requests.flatMap((request): Request[] => {
      const outcome = this.outcomeOf(request)
      if (outcome === 'waiting') return [{ ...request, state: 'unanswered', untilUs: Infinity }]
      return outcome === 'inFlight' ? [] : [request]
    })
  }

  /** The answers that arrived strictly inside the period. */
  answersIn({ fromUs, untilUs }: Period): Request[] {
    return this.requests.filter((item) => isAnswered(item) && item.untilUs > fromUs && item.untilUs < untilUs)
  }

  successesIn(period: Period): Request[] {
    return this.answersIn(period).filter(isSuccess)
  }

  /** The time by which every client that was ever answered has had its first answer. */
  get firstAnswerUs(): number {
    const firstOf = (id: string): number =>
      this.requests.find((item) => item.client === id && isAnswered(item))?.untilUs ?? 0
    return Math.max(...this.clients.map(firstOf))
  }

  /** The periods of the workload between two answers. */
  get silences(): Period[] {
    const answers = this.requests.filter(isAnswered).map(({ untilUs }) => ({ fromUs: untilUs, untilUs }))
    return gapsIn({ fromUs: 0, untilUs: this.endUs }, answers)
  }

  /** The periods that are outages by any reading: for over ten deadlines, every client awaits one request, of both kinds. */
  get certainOutages(): Period[] {
    return this.silences.flatMap((silence) => {
      const isWaiting = ({ fromUs, untilUs }: Request): boolean =>
        fromUs < silence.untilUs && untilUs >= silence.untilUs
      const waiting = this.requests.filter(isWaiting)
      const fromUs = Math.max(silence.fromUs, ...waiting.map((request) => request.fromUs))
      const isEveryone =
        waiting.length === this.clients.length && new Set(waiting.map(({ isRead }) => isRead)).size === 2
      return isEveryone && silence.untilUs - fromUs > 10 * this.deadlineUs ? [{ ...silence, fromUs }] : []
    })
  }

  isStopped(node: string, atUs: number): boolean {
    const last = (kind: 'started' | 'crashed' | 'paused' | 'resumed'): number =>
      this.events(kind).findLast((event) => event.node === node && event.timeUs <= atUs)?.seq ?? 0
    return last('crashed') > last('started') || last('paused') > Math.max(last('resumed'), last('started'))
  }

  /** One time in each part of the period in which the same nodes run and the same faults are active. */
  samplesOf(period: Period): number[] {
    const kinds = ['started', 'crashed', 'paused', 'resumed', 'injected', 'healed'] as const
    const changes = kinds.flatMap((kind) =>
      this.events(kind).map(({ timeUs }) => ({ fromUs: timeUs, untilUs: timeUs })),
    )
    return gapsIn(period, changes).map(({ fromUs, untilUs }) => (fromUs + untilUs) / 2)
  }

  activeFaults(atUs: number): Fault[] {
    return this.faults.filter(({ fromUs, untilUs }) => fromUs <= atUs && atUs < untilUs)
  }

  /** Whether messages can pass in both directions. */
  areLinked(a: string, b: string, atUs: number): boolean {
    return (
      a === b ||
      !this.activeFaults(atUs).some((fault) => this.blocks(fault, a, b) || this.blocks(fault, b, a))
    )
  }

  /** Whether no message passes from one address to the other while the fault is active. */
  blocks(fault: Fault, from: string, to: string): boolean {
    const { kind, behaviour, probability } = fault.action
    if (kind === 'byzantine') return behaviour === 'mute' && fault.targets.includes(from)
    if (kind === 'partition') return this.#separates(fault, from, to)
    const isHeld = kind === 'clog' && !from.startsWith('c') && !to.startsWith('c')
    return (isHeld || (kind === 'loss' && probability === 1)) && this.#isOnLink(fault, from, to)
  }

  #isOnLink({ action, targets }: Fault, from: string, to: string): boolean {
    const links = String(action['links'])
    const hasClient = from.startsWith('c') || to.startsWith('c')
    if (links === 'clients') return hasClient
    if (links.startsWith('site:')) {
      const isInside = (address: string): boolean => `site:${this.siteOf(address)}` === links
      return isInside(from) !== isInside(to)
    }
    const isNamed = [`${from}>${to}`, `${from}-${to}`, `${to}-${from}`].includes(links)
    return !hasClient && (isNamed || targets.includes(from) || targets.includes(to))
  }

  #separates(fault: Fault, from: string, to: string): boolean {
    const { action, targets } = fault
    const { shape, target, groups, clients } = action as Record<string, unknown> as {
      shape: string
      target?: string
      groups?: string[][]
      clients?: string
    }
    const site =
      (shape === 'isolate' || shape === 'one-way') && target?.startsWith('site:') ? target.slice(5) : null
    const hasClient = from.startsWith('c') || to.startsWith('c')
    const takesClients =
      site === null ? clients === 'home' && shape !== 'ring' && shape !== 'one-way' : clients !== 'everywhere'
    if (hasClient && !takesClients) return false
    const [a, b] = [from, to].map((address) =>
      address.startsWith('c') && site === null ? this.homeOf(address) : address,
    ) as [string, string]
    const isTarget = (address: string): boolean =>
      site === null ? targets.includes(address) : this.siteOf(address) === site
    const [i, j, count] = [this.nodes.indexOf(a), this.nodes.indexOf(b), this.nodes.length]
    if (shape === 'isolate') return isTarget(a) !== isTarget(b)
    if (shape === 'one-way') return !isTarget(a) && isTarget(b)
    // The trace says which nodes a selector chose.
    if (shape === 'halves' || groups?.flat().includes('all'))
      return !(fault as { sides: readonly (readonly string[])[] }).sides.some(
        (side) => side.includes(a) && side.includes(b),
      )
    if (shape === 'groups') return a !== b && !groups!.some((group) => group.includes(a) && group.includes(b))
    if (shape === 'bridge') return (i - Math.floor(count / 2)) * (j - Math.floor(count / 2)) < 0
    if (shape !== 'ring') throw new Error(`The checker does not model the shape ${shape}.`)
    // Each node keeps the fewest neighbours on both sides that make a majority.
    return 2 * (Math.min(Math.abs(i - j), count - Math.abs(i - j)) - 1) + 1 > count / 2
  }

  siteOf(address: string): string | undefined {
    const listed = this.experiment.sites?.find(({ nodes, clients }) =>
      [...nodes, ...clients].includes(address),
    )
    return (
      listed?.name ??
      (address.startsWith('c') ? this.siteOf(this.#defaultHome(address, this.nodes)) : undefined)
    )
  }

  /** The default home node if no other is nearer, and otherwise one of the nearest. */
  homeOf(client: string): string {
    const own = this.siteOf(client)
    const distance = (node: string): number =>
      this.siteOf(node) === own
        ? -1
        : this.experiment.latencies!.find(
            ({ between }) => between.includes(own!) && between.includes(this.siteOf(node)!),
          )!.oneWayMs
    const nearest = this.nodes.filter((node) => distance(node) === Math.min(...this.nodes.map(distance)))
    const defaultHome = this.#defaultHome(client, this.nodes)
    return nearest.includes(defaultHome) ? defaultHome : this.#defaultHome(client, nearest)
  }

  #defaultHome(client: string, nodes: readonly string[]): string {
    return nodes[(Number(client.slice(1)) - 1) % nodes.length]!
  }
}

function requestOf(row: Record<string, string>, gaveUpUs: number, deadlineUs: number): Request {
  const { client = '', f = '', outcome = '', reason = '' } = row
  const input = JSON.parse(row['arguments']!) as Request['input']
  const [fromUs, untilUs] = [
    Number(row['call_us']),
    row['return_us'] === '' ? gaveUpUs : Number(row['return_us']),
  ]
  const hasAnswer = outcome === 'ok' || (outcome === 'fail' && decisions.includes(reason))
  const accounts = f === 'transfer' ? [String(input.from), String(input.to)] : []
  return {
    ...{ client, f, input, outcome, reason, fromUs, untilUs },
    result: outcome === 'ok' ? JSON.parse(row['result']!) : null,
    isRead: input.steps?.every(([step]) => step === 'r') ?? f.startsWith('read'),
    keys: input.steps?.map(([, key]) => key!) ?? (input.key === undefined ? accounts : [input.key]),
    state: !hasAnswer ? 'unanswered' : untilUs - fromUs > deadlineUs ? 'slow' : 'onTime',
  }
}

/** RFC 4180, without line breaks in cells. */
function parseCsv(text: string): Record<string, string>[] {
  const cellsOf = (line: string): string[] =>
    [...`${line},`.matchAll(/(?:"((?:[^"]|"")*)"|([^,]*)),/g)].map(
      ([, quoted, plain]) => plain ?? quoted!.replaceAll('""', '"'),
    )
  const [names, ...rows] = text.trimEnd().split(/\r?\n/).map(cellsOf)
  return rows.map((cells) => Object.fromEntries(names!.map((name, i) => [name, cells[i]!])))
}
