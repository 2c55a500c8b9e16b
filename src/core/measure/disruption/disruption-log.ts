/**
 * Finds a run's disruptions and their causes. The requests show when something was wrong and for whom; the cluster's
 * states show why. It reads only events that a light recording has.
 */
import { inferredBlame } from '../../model/blame.ts'
import type { ClientId } from '../../model/identity.ts'
import type { Operation } from '../../model/operation.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { isAnswer } from '../availability/answer.ts'
import { shortestOutageUs } from '../availability/outages.ts'
import type { NotMeasurable, Service } from '../availability/service-log.ts'
import { countBefore, lengthUs, union, type Span } from '../availability/spans.ts'
import type { FaultReport, Measures } from '../measures.ts'
import { affectedClass } from './affected-class.ts'
import { ClusterHistory } from './cluster-history.ts'
import { changesState, clusterStates } from './cluster-states.ts'
import type { Disruption, DisruptionEnding } from '../../model/disruption.ts'
import { addLostSpares, addPredecessors, addMaskedFaults, addTriggers } from './contributing-faults.ts'
import { episodesOf, type Episode, type ClientRequestSpan } from './episodes.ts'
import { explanationOf } from './explanation.ts'
import { processorWaitEvidence } from './processor-waits.ts'
import {
  blocksAll,
  splitAroundOutages,
  splitAtCauseChange,
  withoutCoincidentalFaults,
} from './split-episodes.ts'
import type { Interference } from './interference.ts'
import { quorumTrack } from './quorum-track.ts'
import { unexplained } from './degradation-analyzer.ts'
import type { SystemModel } from './system-model.ts'

type Figures = Pick<Measures, 'disruptions' | 'quorum'>

/** The number of initial operations that are taken as a sample of the workload. */
const sampleSize = 100
/** A fault under which this many requests in a row met the deadline is not blamed for merely being active. */
const harmlessCountMin = 40

export class DisruptionLog {
  readonly #model: SystemModel
  readonly #deadlineUs: number
  readonly #events: TraceEvent[] = []
  readonly #pending = new Map<ClientId, { readonly fromUs: number; readonly operation: Operation }>()
  readonly #sample: Operation[] = []
  readonly #misses: ClientRequestSpan[] = []
  /** In order of completion. */
  readonly #timely: ClientRequestSpan[] = []
  readonly #timelyUntilUs: number[] = []
  readonly #processorWaits: Span[] = []

  constructor(model: SystemModel, deadlineUs: number) {
    this.#model = model
    this.#deadlineUs = deadlineUs
  }

  /** Consumes an event of the workload phase. */
  observe(event: TraceEvent): void {
    const { kind } = event
    if (kind === 'invoked') {
      this.#pending.set(event.client, { fromUs: event.timeUs, operation: event.operation })
      if (this.#sample.length < sampleSize) this.#sample.push(event.operation)
    } else if (kind === 'completed') {
      const { client, timeUs: untilUs } = event
      const pending = this.#pending.get(client)
      if (pending === undefined) return
      this.#pending.delete(client)
      const { fromUs, operation } = pending
      const request = {
        fromUs,
        untilUs,
        client,
        operation,
        isAnswered: isAnswer(event),
        reason: event.reason,
      }
      if (!request.isAnswered || untilUs - fromUs > this.#deadlineUs) this.#misses.push(request)
      else this.#timelyUntilUs[this.#timely.push(request) - 1] = untilUs
    } else if (kind === 'starved')
      this.#processorWaits.push({ fromUs: event.timeUs - event.waitedUs, untilUs: event.timeUs })
    else if (changesState(event, this.#model.hasLeader)) this.#events.push(event)
  }

  /** `faults` are the candidate causes. */
  figures(
    service: Service | NotMeasurable,
    faults: readonly FaultReport[],
    interferences: readonly Interference[],
    endUs: number,
  ): Figures {
    const events = this.#events
    const started = (): string[] => [
      ...new Set(events.flatMap((item) => (item.kind === 'started' ? item.node : []))),
    ]
    const nodes = this.#model.nodes.length > 0 ? this.#model.nodes : started()
    const states = clusterStates({
      events,
      faults,
      interferences,
      nodes,
      sites: this.#model.sites,
      deadlineUs: this.#deadlineUs,
      endUs,
    })
    const history = new ClusterHistory(states, { ...this.#model, nodes }, this.#sample)
    const quorum = quorumTrack(history)
    if (typeof service === 'string') return { disruptions: [], quorum }
    const { period, outages } = service
    const misses = this.#missesIn(period)
    const reports = new Map(faults.map((report, index) => [report.fault, { ...report, place: index }]))
    const injectedUs = (fault: string): number =>
      (reports.get(fault) ?? interferences.find(({ id }) => id === fault)!).fromUs
    const missesFromUs = misses.map(({ fromUs }) => fromUs)
    const wasHarmless = (fault: string, timeUs: number): boolean => {
      const fromUs = injectedUs(fault)
      // A request that was in flight at the injection may be the first request that the fault affected.
      const firstUs = missesFromUs[countBefore(missesFromUs, fromUs - this.#deadlineUs)] ?? timeUs
      const untilUs = Math.min(firstUs, timeUs)
      const count = countBefore(this.#timelyUntilUs, untilUs) - countBefore(this.#timelyUntilUs, fromUs)
      const persists = history.states[history.indexAt(timeUs)]!.impairments.some(
        (item) => item.fault === fault && (item.isTotal || item.severity < 1),
      )
      return persists && count >= harmlessCountMin && untilUs - fromUs > this.#model.recoveryUs / 2
    }
    const found = episodesOf(misses, history, wasHarmless).flatMap((item) =>
      splitAtCauseChange(withoutCoincidentalFaults(item, history), history),
    )
    for (const episode of found) {
      // A request that was in flight when the first fault began was not disrupted until then.
      const onsetUs = episode.explanation.faults.reduce(
        (first, fault) => Math.min(first, injectedUs(fault)),
        Infinity,
      )
      episode.fromUs = Math.max(episode.fromUs, period.fromUs, onsetUs === Infinity ? 0 : onsetUs)
    }
    this.#discountBackground(found, misses, period, injectedUs)
    const blocked = union(found.filter((item) => blocksAll(item) && lengthUs(item) > shortestOutageUs))
    const candidates = found.flatMap((item) => splitAroundOutages(item, blocked))
    for (const episode of candidates)
      episode.isSporadic = this.#timelyIn(episode).length > 2 * episode.misses.size
    candidates.sort((a, b) => a.fromUs - b.fromUs)
    addTriggers(candidates, injectedUs, this.#model.retryUs)
    // A disruption ends with its own cause, so endings are computed before masked faults are added.
    const endings = new Map(
      candidates.map((episode): [Episode, DisruptionEnding] => {
        const ending = endingOf(episode, history)
        return [
          episode,
          endsInTimeout(episode, ending, faults, this.#deadlineUs) ? { kind: 'timeout' } : ending,
        ]
      }),
    )
    addMaskedFaults(candidates, history, injectedUs)
    addLostSpares(candidates, history)
    addPredecessors(candidates)
    extendOverOutages(candidates, outages)
    const episodes = candidates.filter((episode) => lengthUs(episode) > shortestOutageUs)
    const disruptions = episodes.map((episode): Disruption => {
      const { fromUs, explanation } = episode
      const isOpen = this.#isOpen(episode, history, period, blocked.at(-1))
      const timely = this.#timelyIn(episode)
      const intervention = interferences.find(({ id }) => explanation.faults.includes(id))?.rule
      const ending = endings.get(episode)!
      const { cause, evidence } = explanationOf(episode, history)
      const processorWait =
        cause === 'unexplained' &&
        processorWaitEvidence(episode.misses, this.#processorWaits, this.#deadlineUs)
      const blamed = explanation.faults
        .filter((id) => reports.has(id))
        .sort((a, b) => reports.get(a)!.place - reports.get(b)!.place)
      return {
        fromUs,
        untilUs: isOpen ? period.untilUs : episode.untilUs,
        isOpen,
        ...affectedClass(episode, timely, history),
        cause,
        evidence: {
          ...evidence,
          ...(intervention && { intervention }),
          ...(processorWait && { processorWait }),
        },
        faults: blamed,
        blame: inferredBlame(blamed),
        missed: episode.misses.size,
        // A request without a reason was still waiting when the workload ended.
        late: [...episode.misses].filter((item) => item.isAnswered || item.reason === undefined).length,
        timely: this.#timelyIn({ ...episode, clearedUs: null }).length,
        ending: isOpen ? { kind: 'open' } : ending,
      }
    })
    return {
      disruptions: disruptions.map((item) =>
        isSuperseded(item, disruptions) ? { ...item, ending: { kind: 'superseded' } } : item,
      ),
      quorum,
    }
  }

  /**
   * The missed requests that ended after startup or are overdue, in order of invocation. Startup does not count as
   * waiting.
   */
  #missesIn(period: Span): ClientRequestSpan[] {
    const open = [...this.#pending].map(([client, item]) => ({
      ...item,
      client,
      untilUs: period.untilUs,
      isAnswered: false,
    }))
    const isLate = ({ fromUs, untilUs }: Span): boolean =>
      untilUs - Math.max(fromUs, period.fromUs) > this.#deadlineUs
    return [
      ...this.#misses.filter((item) => item.untilUs > period.fromUs && (!item.isAnswered || isLate(item))),
      ...open.filter(isLate),
    ]
      .map((item) => (item.fromUs < period.fromUs ? { ...item, fromUs: period.fromUs } : item))
      .sort((a, b) => a.fromUs - b.fromUs)
  }

  /** The timely requests that lie within the episode, up to the end of its blocker. */
  #timelyIn({
    fromUs,
    untilUs,
    clearedUs,
  }: Pick<Episode, 'fromUs' | 'untilUs' | 'clearedUs'>): ClientRequestSpan[] {
    const [first, end] = [fromUs, clearedUs ?? untilUs].map((timeUs) =>
      countBefore(this.#timelyUntilUs, timeUs),
    )
    return this.#timely.slice(first, end).filter((request) => request.fromUs >= fromUs)
  }

  /** A fault that merely coincides with failures is not their cause if they were as frequent before any fault. */
  #discountBackground(
    episodes: readonly Episode[],
    misses: readonly ClientRequestSpan[],
    period: Span,
    injectedUs: (fault: string) => number,
  ): void {
    const untilUs = episodes.reduce(
      (first, { explanation }) => Math.min(first, ...explanation.faults.map(injectedUs)),
      period.untilUs,
    )
    const missed = misses.filter((miss) => miss.untilUs < untilUs).length
    if (missed < 3) return
    const backgroundRate =
      missed / (missed + this.#timelyIn({ fromUs: period.fromUs, untilUs, clearedUs: null }).length)
    for (const episode of episodes) {
      const missRate = episode.misses.size / (episode.misses.size + this.#timelyIn(episode).length)
      if (episode.clearedUs === null && missRate <= 1.5 * backgroundRate) episode.explanation = unexplained
    }
  }

  /**
   * Whether the episode is still open: its blocker or one of its requests lasted to the end, or requests were still
   * failing as often as before.
   */
  #isOpen(episode: Episode, history: ClusterHistory, period: Span, lastBlocked: Span | undefined): boolean {
    const { fromUs, untilUs, clearedUs, misses, explanation } = episode
    if (untilUs >= period.untilUs) return true
    if (clearedUs !== null) return false
    // A later outage accounts for the lack of timely requests.
    if (lastBlocked !== undefined && lastBlocked.fromUs > fromUs && lastBlocked.untilUs > untilUs)
      return false
    const { impairments } = history.states.at(-1)!
    const persists = explanation.faults.every((fault) => impairments.some((item) => item.fault === fault))
    const timelyAfter = this.#timely.length - countBefore(this.#timelyUntilUs, untilUs + 1)
    if (timelyAfter === 0)
      return (
        persists &&
        ![...misses].some((item) => item.isAnswered && item.untilUs === untilUs && misses.size === 1)
      )
    return persists && misses.size > 2 && timelyAfter <= (3 * this.#timelyIn(episode).length) / misses.size
  }
}

/** Whether the disruption ended without a repair, because a disruption of all requests replaced it. */
function isSuperseded({ ending, fromUs, untilUs }: Disruption, all: readonly Disruption[]): boolean {
  const follows = (other: Disruption): boolean =>
    other.fromUs > fromUs && other.fromUs <= untilUs && other.untilUs > untilUs
  return ending.kind === 'served' && all.some((other) => other.affects === 'all' && follows(other))
}

/** Extends episodes so that no outage outlasts the episodes that it overlaps. */
function extendOverOutages(episodes: readonly Episode[], outages: readonly Span[]): void {
  let next = 0
  let last: Episode | undefined
  for (const { fromUs, untilUs } of outages) {
    for (; next < episodes.length && episodes[next]!.fromUs < untilUs; next++)
      if (last === undefined || episodes[next]!.untilUs > last.untilUs) last = episodes[next]
    if (last !== undefined && last.untilUs >= fromUs) last.untilUs = Math.max(last.untilUs, untilUs)
  }
}

function endingOf(
  { fromUs, untilUs, clearedUs, explanation }: Episode,
  history: ClusterHistory,
): DisruptionEnding {
  const { cause, faults, evidence } = explanation
  if (cause === 'recovery') return { kind: 'served' }
  if (evidence.successor !== undefined && cause === 'failover')
    return { kind: 'leader', node: evidence.successor }
  const { recoveryUs, retryUs } = history.model
  const endUs = clearedUs ?? untilUs
  // A degradation may heal shortly after the last request that it delayed.
  const slackUs = clearedUs === null ? retryUs : 1
  const near = { fromUs: Math.max(fromUs, endUs - recoveryUs - slackUs), untilUs: endUs + slackUs }
  const repairs = history.during(near).flatMap((state) => (state.fromUs >= near.fromUs ? state.repairs : []))
  const direct = history
    .during(near)
    .flatMap(({ impairments }) => impairments.filter((item) => item.cause === cause))
  const healings = repairs.flatMap((item) =>
    item.kind === 'healed' && faults.includes(item.fault) ? [item] : [],
  )
  const isDirect = ({ fault }: { readonly fault: string }): boolean =>
    direct.some((item) => item.fault === fault)
  const healed = (clearedUs === null ? healings.findLast(isDirect) : undefined) ?? healings.at(-1)
  const restarted = repairs.findLast(
    (item) => item.kind === 'restarted' && evidence.nodes.includes(item.node),
  )
  const leaderAt = (timeUs: number): string | null => history.leader(history.states[history.indexAt(timeUs)]!)
  const node =
    evidence.successor ??
    (leaderAt(endUs) === leaderAt(fromUs) || cause === 'unexplained' ? null : leaderAt(endUs))
  const elected = node === null ? undefined : ({ kind: 'leader', node } as const)
  return healed ?? restarted ?? elected ?? { kind: 'served' }
}

/**
 * Whether the episode ended because a request gave up waiting, while the repair or election that `ending` names
 * happened at another time.
 */
function endsInTimeout(
  { untilUs, clearedUs, misses }: Episode,
  ending: DisruptionEnding,
  faults: readonly FaultReport[],
  deadlineUs: number,
): boolean {
  if (ending.kind === 'served') return false
  const healed = ending.kind === 'healed' ? faults.find(({ fault }) => fault === ending.fault) : undefined
  const eventUs = clearedUs ?? healed?.untilUs ?? -Infinity
  const last = [...misses].filter((miss) => miss.untilUs === untilUs)
  return (
    Math.abs(untilUs - eventUs) > shortestOutageUs &&
    last.length > 0 &&
    last.every((miss) => !miss.isAnswered && lengthUs(miss) > deadlineUs)
  )
}
