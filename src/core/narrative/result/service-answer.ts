/** Answers "Were clients served?" from the requests, and from the outages of their curve. */
import { shortestOutageUs } from '../../measure/availability/outages.ts'
import {
  countsAtEnd,
  drawnCounts,
  failedCount,
  noRequests,
  outcomesOf,
  rejectedCount,
  type Requests,
} from '../../measure/availability/request-counts.ts'
import type { ClientSpan } from '../../measure/availability/service-log.ts'
import { lengthUs, longestOf, overlapping, type Span } from '../../measure/availability/spans.ts'
import { shownOutages, timesOf } from '../../measure/curves/curve-outages.ts'
import { hasGapIn } from '../../measure/curves/steps.ts'
import type { UnservedKeys } from '../../measure/curves/unserved-keys.ts'
import type { Downtime, Measures } from '../../measure/measures.ts'
import { shownAvailability, shownMeasures } from '../../measure/shown-measures.ts'
import { isLivenessCheck } from '../../model/results/check-table.ts'
import { isQuorumKnown } from '../../moves/known-quorum.ts'
import { systemProtocol } from '../../protocol/_external/system-manifest.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { duration } from '../../protocol/_parts/key-figure.ts'
import { longestWaitSeconds } from '../../trace/processor-waits.ts'
import { nameList, textList } from '../name-list.ts'
import type { NarratedRun } from '../narrated-run.ts'
import type { ServiceAnswer } from './result.ts'
import { crashesOf, firstStatement, type Rule } from './rule.ts'

type Statement = Pick<ServiceAnswer, 'state' | 'lead' | 'detail'>

/** More clients, keys or periods than this are only counted. */
const namedMax = 3
/** A request that follows a few redirects takes up to this many times the median latency. */
const usualLatencyFactorMax = 4
/** A wait is stated beside an outage only if it is this many times as long. */
const longerWaitFactor = 1.5

interface MeasuredService extends Measures {
  readonly isRunning: boolean
  /** Most of a real system's unanswered requests did get a reply: an error, such as the abort of a transaction. */
  readonly hasErrors: boolean
  readonly canBeSimulated: boolean
}

/** A period of `impact` in an example. */
const period = { fromUs: 1_000_000, untilUs: 2_500_000, isOpen: false, clients: [] }

export const servedRules: readonly Rule<MeasuredService, Statement>[] = [
  {
    id: 'no-requests',
    example: { given: { measures: { notMeasurable: 'no-requests' } }, says: 'Unknown, 0 requests.' },
    apply: ({ notMeasurable }) =>
      notMeasurable === 'no-requests'
        ? {
            state: 'unknown',
            lead: textFor('service.noRequests'),
            detail: textFor('service.noRequests.detail'),
          }
        : null,
  },
  {
    id: 'all-on-time',
    example: { experiment: { protocol: 'dynamo' }, says: 'Yes, all … on time. None exceeded 100 ms.' },
    apply(run) {
      const { onTime, missed } = countsAtEnd(run.requests)
      if (onTime === 0 || missed > 0) return null
      const rejected = rejectedCount(run.requests)
      const name = rejected === 0 ? 'served' : rejected < onTime ? 'answered' : 'onlyRejected'
      return { state: 'served', lead: textFor(`service.${name}`, { onTime }), detail: servedDetail(run) }
    },
  },
  {
    id: 'after-startup',
    example: { experiment: { workload: { ratePerSecond: 100 } }, says: 'Yes, after start-up.' },
    apply(run) {
      if (run.impact !== null || run.notMeasurable !== null || shownAvailability(run) === null) return null
      return { state: 'served', lead: textFor('service.afterStartup'), detail: servedDetail(run) }
    },
  },
  {
    id: 'overloaded',
    example: {
      experiment: { faults: crashesOf('leader') },
      given: { measures: { processorWaits: { excused: 3, excusesAll: true } } },
      says: 'Unknown: this computer was overloaded.',
    },
    apply(run) {
      if (!run.processorWaits?.excusesAll || run.processorWaits.excused === 0) return null
      const values = { seconds: longestWaitSeconds(run.processorWaitMs ?? 0), tally: tallyOf(run) }
      const detail = textFor(`service.overloaded.${run.canBeSimulated ? 'simulate' : 'retry'}`, values)
      return { state: 'overloaded', lead: textFor('service.overloaded'), detail }
    },
  },
  {
    id: 'too-short',
    example: {
      given: { measures: { notMeasurable: 'too-short', requests: { onTime: 0 } } },
      says: 'Unknown. Too few requests were answered to tell.',
    },
    apply(run) {
      if (run.impact !== null) return null
      const first = textFor('service.tooShort')
      const hasMissed = countsAtEnd(run.requests).missed > 0
      const detail = hasMissed ? textFor('why.sentences', { first, second: tallyOf(run) }) : first
      return { state: 'unknown', lead: textFor('service.unknown'), detail }
    },
  },
  {
    id: 'keys',
    example: {
      experiment: {
        protocol: 'sharding',
        faults: crashesOf('n2'),
        workload: { kind: 'kv', ratePerSecond: 6 },
      },
      says: 'Partly: no request for … succeeded from 1.… to 2.… s.',
    },
    apply(run) {
      const longest = longestOf(run.curves?.unservedKeys ?? [])
      if (longest === undefined || shownOutages(run).length > 0) return null
      return harm(run, 'partial', keysText('service.keys', longest), longest)
    },
  },
  {
    id: 'open-outage',
    example: {
      experiment: { faults: [{ kind: 'crash', target: 'all', untilMs: null }] },
      says: 'Not from 1.… s to the end at 3.0 s.',
    },
    apply(run) {
      const outage = mainOutage(run)
      return outage?.isOpen ? harm(run, 'outage', openText('outage', outage, run)) : null
    },
  },
  {
    id: 'outage',
    example: { experiment: { faults: crashesOf('all') }, says: 'Not for 1.… s.' },
    apply(run) {
      const { impact, requests } = run
      const [outage, all] = [mainOutage(run), shownOutages(run)]
      // A much longer harm of another kind comes first.
      if (!outage || !impact || (impact.kind !== 'outage' && lengthUs(impact) > 3 * lengthUs(outage)))
        return null
      const isLongest = all.length > 1 && all.every((item) => lengthUs(item) <= lengthUs(outage))
      const values = { time: seconds(lengthUs(outage)), count: all.length }
      const state = failedCount(requests) > 0 || all.at(-1)!.isOpen ? 'outage' : 'paused'
      return harm(run, state, textFor(isLongest ? 'service.outages' : 'service.outage', values))
    },
  },
  {
    id: 'clients',
    example: {
      given: { measures: { impact: { ...period, kind: 'clients', clients: ['c2'] }, requests: { slow: 1 } } },
      says: 'Partly: c2 had no answer for 1.5 s.',
    },
    apply(run) {
      if (run.impact?.kind !== 'clients' || hasGapIn(run.curves, run.impact)) return null
      const wait = waitText(run.impact.clients, lengthUs(run.impact), run)
      return harm(run, 'partial', textFor('service.partly', { wait }))
    },
  },
  {
    id: 'reads-or-writes',
    example: {
      experiment: {
        protocol: 'erasure-coded',
        nodes: 6,
        faults: crashesOf('n1', 'n2'),
        workload: { ratePerSecond: 60 },
      },
      says: 'Partly: … of … writes not on time.',
    },
    apply(run) {
      const kind = run.impact?.kind
      if (kind !== 'reads' && kind !== 'writes') return null
      const { onTime, missed } = countsAtEnd(run.requests, kind)
      return harm(run, 'partial', textFor(`service.${kind}`, { missed, count: onTime + missed }))
    },
  },
  {
    id: 'some-unanswered',
    example: {
      given: {
        measures: {
          impact: { ...period, kind: 'scattered' },
          requests: { onTime: 5, slow: 0, unanswered: 2 },
        },
      },
      says: 'Partly: 5 of 7 requests on time.',
    },
    apply(run) {
      const { requests, impact, curves } = run
      const outcomes = outcomesOf(requests)
      if (failedCount(requests) === 0 && outcomes.slow > 0) return null
      const { onTime, slow, unanswered } = drawnCounts(requests)
      const values = { onTime: outcomes.onTime, count: onTime + slow + unanswered }
      const hasAnswers = onTime + slow > 0
      // The clients stopped asking, so this outage has no length.
      const isCutShort = impact?.kind === 'outage' && hasGapIn(curves, impact) && hasAnswers
      const state = isCutShort ? 'outage' : 'partial'
      return harm(run, state, textFor(hasAnswers ? 'service.partial' : 'service.none', values))
    },
  },
  {
    id: 'slow',
    example: {
      given: { measures: { impact: { ...period, kind: 'sustained' }, requests: { slow: 9 } } },
      says: 'Slowly, for 1.5 s. 9 requests slow',
    },
    apply(run) {
      const { impact, curves, requests } = run
      const lead =
        impact?.kind === 'sustained' && !hasGapIn(curves, impact)
          ? textFor('service.slow', { time: seconds(lengthUs(impact)) })
          : textFor('service.slow.atTimes', { count: outcomesOf(requests).slow })
      return harm(run, 'slow', lead)
    },
  },
]

export function serviceAnswer({
  experiment,
  measures,
  isRunning = false,
  verdicts = null,
}: Pick<NarratedRun, 'experiment' | 'measures' | 'isRunning'> &
  Partial<Pick<NarratedRun, 'verdicts'>>): ServiceAnswer {
  const impact = measures?.impact ?? null
  const outage = measures && mainOutage(measures)
  return {
    ...(measures === null
      ? { state: 'unknown', lead: textFor('service.unknown'), detail: null }
      : withLaterStall(
          statementOf(measures, experiment, isRunning),
          verdicts?.filter(({ atUs = 0 }) => atUs > 1_000_000 * experiment.durationSeconds) ?? [],
        )),
    ...(measures?.requests ?? { ...noRequests, reads: noRequests, writes: noRequests, refusal: null }),
    deadlineMs: measures?.deadlineMs ?? null,
    ...(outage && { outage }),
    period: impact && { fromUs: impact.fromUs, untilUs: impact.untilUs, isOpen: impact.isOpen },
    clients: impact?.clients ?? [],
    ...(measures?.processorWaits && { excused: measures.processorWaits.excused }),
  }
}

/** The metrics end with the workload, whereas the liveness monitor keeps the clients working after it. */
function withLaterStall(statement: Statement, later: NonNullable<NarratedRun['verdicts']>): Statement {
  const stall = later.find(({ check, kind }) => isLivenessCheck(check) && kind === 'unavailability')
  if (stall === undefined || (statement.state !== 'unknown' && statement.state !== 'served')) return statement
  return { ...statement, detail: textFor('service.laterStall', { stall: stall.sentence }) }
}

function statementOf(
  measures: Measures,
  experiment: NarratedRun['experiment'],
  isRunning: boolean,
): Statement {
  const hasErrors = experiment.protocol === systemProtocol
  const info = protocolInfoOf(experiment)
  const run = { ...measures, isRunning, hasErrors, canBeSimulated: info.external === undefined }
  const { statement } = firstStatement(servedRules, run)!
  // With the traffic off, the curve has no outage for a cluster that is down at the end.
  const lost = measures.quorum?.at(-1)?.state === 'lost' ? timesOf(measures.quorum, 'lost').slice(-1) : []
  const isUnstated =
    !isRunning && !shownOutages(run).at(-1)?.isOpen && lost.some((span) => hasGapIn(run.curves, span))
  if (!isUnstated || !isQuorumKnown({ experiment, info }, lost)) return statement
  return {
    ...statement,
    detail: textFor('service.endsDown', { tally: statement.detail!, time: seconds(lost[0]!.fromUs) }),
  }
}

/** The longest, unless this computer's stalls may have caused that. */
function mainOutage(measures: Measures): Downtime | undefined {
  const { impact, processorWaits } = measures
  const all = shownOutages(measures)
  const unexcused = processorWaits?.excused && impact ? overlapping(all, impact) : all
  return longestOf(unexcused)
}

function openText(key: string, { fromUs, untilUs }: Span, { isRunning }: MeasuredService): CatalogueText {
  return textFor(`service.${key}.${isRunning ? 'ongoing' : 'open'}`, {
    time: seconds(fromUs),
    end: seconds(untilUs),
  })
}

/** Says before the detail when no request succeeded, or none for some keys. The lead has already dated what it has `stated`. */
function withOutages(run: MeasuredService, detail: CatalogueText, stated?: Span): CatalogueText {
  const all = shownOutages(run)
  const ended = all.filter(({ isOpen }) => !isOpen)
  const open = all.filter((outage) => outage.isOpen && outage !== stated)
  const keySpans = run.curves?.unservedKeys?.filter((span) => span !== stated) ?? []
  // Keys that are still unserved at the end matter more than a longer time that is over.
  const keys =
    keySpans.findLast(({ untilUs }) => untilUs === run.quorum?.at(-1)?.untilUs) ?? longestOf(keySpans)
  return [
    ...(ended.length > 0
      ? [
          noSuccessText(
            ended,
            run.impact === null ? 'service.down' : 'service.noSuccess',
            all.some((outage) => outage.isOpen && outage === stated),
          ),
        ]
      : []),
    ...open.map((outage) => openText('also', outage, run)),
    ...(keys === undefined ? [] : [keysText('service.also.keys', keys)]),
    detail,
  ].reduce((first, second) => textFor('why.sentences', { first, second }))
}

/** If no request was harmed, only the nodes' state shows the outages, and `key` says so. */
function noSuccessText(outages: readonly Span[], key: string, followsOpen: boolean): CatalogueText {
  return outages.length > namedMax
    ? textFor(`${key}.many`, {
        count: outages.length,
        period: periodOf(longestOf(outages)!),
      })
    : textFor(key, { periods: textList(outages.map(periodOf)), place: followsOpen ? 'next' : 'first' })
}

function keysText(key: string, { keys, ...span }: UnservedKeys): CatalogueText {
  const names =
    keys.length > namedMax ? textFor('service.keys.count', { count: keys.length }) : nameList(keys)
  return textFor(key, { keys: names, period: periodOf(span) })
}

/** `from 2.00 to 4.66 s`, as exact as the table of steps. */
function periodOf({ fromUs, untilUs }: Span): CatalogueText {
  const [from, until] = [fromUs, untilUs].map((us) => (us / 1_000_000).toFixed(2))
  return textFor('service.period', { from: from!, until: until! })
}

/** The requests, and a wait that only a long deadline forgives. */
function servedDetail(run: MeasuredService): CatalogueText {
  const [tally, wait] = [tallyOf(run), forgivenWait(run)]
  if (wait === null) return withOutages(run, tally)
  const values = { tally, client: wait.client, time: seconds(lengthUs(wait)), from: seconds(wait.fromUs) }
  return withOutages(run, textFor('service.forgivenWait', values))
}

/** The slowest request of a run that missed no deadline, if it took far longer than usual and no stated outage explains it. */
export function forgivenWait(measures: Measures): ClientSpan | null {
  const { slowestRequest, latencyMs } = shownMeasures(measures)
  if (slowestRequest === undefined) return null
  const usualUs = usualLatencyFactorMax * 1000 * (latencyMs?.p50 ?? 0)
  const outagesUs = overlapping(shownOutages(measures), slowestRequest).map(lengthUs)
  const explainedUs = longerWaitFactor * Math.max(0, ...outagesUs)
  return lengthUs(slowestRequest) > Math.max(shortestOutageUs, usualUs, explainedUs) ? slowestRequest : null
}

/** A lead, followed by other outages, the clients that waited much longer, the requests, and this computer's part. */
function harm(
  run: MeasuredService,
  state: Statement['state'],
  lead: CatalogueText,
  keys?: UnservedKeys,
): Statement {
  const { impact, processorWaits, processorWaitMs = 0 } = run
  const outage = state === 'outage' || state === 'paused' ? mainOutage(run) : undefined
  let detail = tallyOf(run, state === 'partial' ? run.requests.refusal : null)
  const longer = impact?.kind === 'clients' ? { ...impact, us: lengthUs(impact) } : impact?.longerWait
  // The longer wait overlaps the impact, so it lies within this span.
  const around = (us: number): Span => ({ fromUs: impact!.fromUs - us, untilUs: impact!.untilUs + us })
  if (
    outage &&
    longer &&
    longer.us > longerWaitFactor * lengthUs(outage) &&
    !hasGapIn(run.curves, around(longer.us))
  )
    detail = textFor('service.longerWait', { wait: waitText(longer.clients, longer.us, run), tally: detail })
  if (processorWaits?.excused) {
    const stalls = { seconds: longestWaitSeconds(processorWaitMs), count: processorWaits.excused }
    detail = textFor('service.excused', { ...stalls, tally: detail })
  }
  return { state, lead, detail: withOutages(run, detail, keys ?? outage) }
}

/** Counts the requests that did not succeed on time. `refusal` is the reason with which all unanswered ones failed. */
function tallyOf(
  { requests, deadlineMs, hasErrors, isRunning }: MeasuredService,
  refusal: string | null = null,
): CatalogueText {
  const { atStartup, ...counts } = outcomesOf(requests)
  const deadline = deadlineText(deadlineMs)
  const kinds = (['waiting', 'unanswered', 'refused', 'slow'] as const).filter((kind) => counts[kind] > 0)
  const parts = kinds.map((kind, i) => {
    const count = counts[kind]
    const name =
      kind === 'waiting' && isRunning ? 'pending' : kind === 'unanswered' && hasErrors ? 'errors' : kind
    const some = textFor(i === 0 ? 'service.count.first' : 'service.count.next', { count })
    const part = textFor(`service.count.${name}`, { some, early: atStartup[kind], deadline })
    return kind === 'refused' ? withReasons(part, requests, refusal) : part
  })
  if (parts.length === 0) return textFor('service.served.detail', { deadline })
  const list = parts.reduce((first, second) => textFor('service.count.both', { first, second }))
  if (kinds[0] === 'slow') return textFor('service.tally.slow', { list })
  const isRestOnTime = counts.slow === 0 && counts.onTime > 0
  return textFor(isRestOnTime ? 'service.tally.rest' : 'service.tally', { list, deadline })
}

/** Adds the reasons of the rejections to the count of refused or aborted requests, or else their one `refusal`. */
function withReasons(part: CatalogueText, requests: Requests, refusal: string | null): CatalogueText {
  const codes = requests.rejected?.reasons ?? (refusal === null ? [] : [refusal])
  if (codes.length === 0) return part
  const reasons = codes
    .map((code) => textFor('service.count.code', { code }))
    .reduce((first, second) => textFor('service.count.either', { first, second }))
  const count = rejectedCount(requests)
  const areOnlySome = count > 0 && count < outcomesOf(requests).refused
  return textFor(areOnlySome ? 'service.count.someReasons' : 'service.count.reasons', {
    part,
    reasons,
    count,
  })
}

function waitText(
  names: readonly string[],
  us: number,
  { hasErrors, requests }: MeasuredService,
): CatalogueText {
  const count = names.length
  const clients = count > namedMax ? textFor('service.clients', { count }) : nameList(names)
  // Even a single client may have waited several times.
  const { missed } = countsAtEnd(requests)
  const hasRefusals = outcomesOf(requests).refused > rejectedCount(requests)
  return textFor(hasErrors || hasRefusals ? 'service.wait.errors' : 'service.wait', {
    clients,
    count,
    missed,
    time: seconds(us),
  })
}

function deadlineText(deadlineMs: number): CatalogueText {
  return textFor('story.milliseconds', { value: deadlineMs })
}

/** `0.6 s`; in milliseconds only if that would be less than 0.1 s. */
export function seconds(us: number): CatalogueText {
  return us < 100_000 ? duration(us) : textFor('story.seconds', { value: (us / 1_000_000).toFixed(1) })
}
