/** Answers "Were clients served?": first the run's time lost, then its harm, and then the counts of its requests. */
import { sum } from 'd3-array'
import { meanOver } from '../../measure/account/curve.ts'
import { harmOf, strandedOf, type Harm } from '../../measure/account/harm.ts'
import { shortestOutageUs } from '../../measure/account/outages.ts'
import {
  countsAtEnd,
  failedCount,
  noRequests,
  outcomesOf,
  rejectedCount,
  singledOutKind,
  type Requests,
} from '../../measure/availability/request-counts.ts'
import { lengthUs, longestOf, type Span } from '../../measure/availability/spans.ts'
import { hasGapIn } from '../../measure/curves/steps.ts'
import { timesOf } from '../../measure/disruption/quorum-track.ts'
import type { Measures } from '../../measure/measures.ts'
import { isLivenessCheck } from '../../model/results/check-table.ts'
import { isQuorumKnown } from '../../moves/known-quorum.ts'
import { systemProtocol } from '../../protocol/_external/system-manifest.ts'
import { duration, percent } from '../../protocol/_parts/key-figure.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { inSeconds, secondsText } from '../../text/seconds.ts'
import { longestWaitSeconds } from '../../trace/processor-waits.ts'
import { nameList, textList } from '../name-list.ts'
import { readerSentence } from '../own-client-name.ts'
import type { NarratedRun } from '../narrated-run.ts'
import { endsWithoutService } from '../../measure/recovery.ts'
import type { ServiceAnswer } from './result.ts'
import { firstStatement, joined, type Rule } from './rule.ts'

type Statement = Pick<ServiceAnswer, 'state' | 'lead' | 'detail'>
type Unserved = Span & { readonly kind?: string; readonly keys?: readonly string[] }

/** More clients, keys or outages than this are only counted. */
const namedMax = 3
/** A request that follows a few redirects takes up to this many times the median latency. */
const usualLatencyFactorMax = 4
/** A wait is stated beside an outage only if it is this many times as long. */
const longerWaitFactor = 1.5

interface MeasuredService extends Measures {
  readonly harm: Harm | null
  readonly isRunning: boolean
  /** Most of a real system's unanswered requests did get a reply: an error, such as the abort of a transaction. */
  readonly hasErrors: boolean
  readonly canBeSimulated: boolean
}

export const servedRules: readonly Rule<MeasuredService, Statement>[] = [
  {
    id: 'no-requests',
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
    id: 'unharmed',
    apply(run) {
      const { onTime, missed } = countsAtEnd(run.requests)
      if (run.harm !== null || (run.notMeasurable !== null && (onTime === 0 || missed > 0))) return null
      const lostUs = 1000 * (run.lostMs ?? 0)
      const values = { time: seconds(lostUs), loss: lostUs > 0 ? 'some' : missed > 0 ? 'startup' : 'none' }
      const detail = joined([...noneSucceeded(run), tallyOf(run), ...forgivenWait(run)])
      return { state: 'served', lead: textFor('service.served', values), detail }
    },
  },
  {
    id: 'overloaded',
    apply(run) {
      if (!run.processorWaits?.excusesAll || run.processorWaits.excused === 0) return null
      const values = { seconds: longestWaitSeconds(run.processorWaitMs ?? 0), tally: tallyOf(run) }
      const detail = textFor(`service.overloaded.${run.canBeSimulated ? 'simulate' : 'retry'}`, values)
      return { state: 'overloaded', lead: textFor('service.overloaded'), detail }
    },
  },
  {
    id: 'too-short',
    apply(run) {
      if (run.harm !== null) return null
      const tally = countsAtEnd(run.requests).missed > 0 ? [tallyOf(run)] : []
      const detail = joined([textFor('service.tooShort'), ...tally])
      return { state: 'unknown', lead: textFor('service.unknown'), detail }
    },
  },
  { id: 'harmed', apply: (run) => harmStatement(run, run.harm!) },
]

export function serviceAnswer({
  experiment,
  measures,
  isRunning = false,
  verdicts = null,
}: Pick<NarratedRun, 'experiment' | 'measures' | 'isRunning'> &
  Partial<Pick<NarratedRun, 'verdicts'>>): ServiceAnswer {
  const [worst, harm] = [measures?.worst ?? null, measures && harmOf(measures)]
  const outage =
    measures && (measures.outages.find((one) => isHarm(one, harm)) ?? longestOf(measures.outages))
  return {
    ...(measures === null
      ? { state: 'unknown', lead: textFor('service.unknown'), detail: null }
      : withLaterStall(
          statementOf({ ...measures, harm, isRunning }, experiment),
          verdicts?.filter(({ atUs = 0 }) => atUs > 1_000_000 * experiment.durationSeconds) ?? [],
        )),
    ...(measures?.requests ?? { ...noRequests, reads: noRequests, writes: noRequests, refusal: null }),
    deadlineMs: measures?.deadlineMs ?? null,
    harm,
    ...(outage && { outage }),
    period: worst && { fromUs: worst.fromUs, untilUs: worst.untilUs, isOpen: worst.isOpen },
    clients: (measures && strandedOf(measures)?.clients) ?? [],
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
  measures: Omit<MeasuredService, 'hasErrors' | 'canBeSimulated'>,
  experiment: NarratedRun['experiment'],
): Statement {
  const hasErrors = experiment.protocol === systemProtocol
  const info = protocolInfoOf(experiment)
  const run = { ...measures, hasErrors, canBeSimulated: info.external === undefined }
  const { statement } = firstStatement(servedRules, run)!
  // With the traffic off, the curve has no outage for a cluster that is down at the end.
  const lost = run.quorum?.at(-1)?.state === 'lost' ? timesOf(run.quorum, 'lost').slice(-1) : []
  const isUnstated =
    !run.isRunning && !run.outages.at(-1)?.isOpen && lost.some((span) => hasGapIn(run.curves, span))
  if (!isUnstated || !isQuorumKnown({ experiment, info }, lost)) return statement
  const endsDown = textFor('service.endsDown', { time: seconds(lost[0]!.fromUs) })
  return { ...statement, detail: joined([statement.detail!, endsDown]) }
}

/** The harm, then what else went wrong, the requests, and this computer's part. */
function harmStatement(run: MeasuredService, harm: Harm): Statement {
  const { requests, outages, processorWaits, processorWaitMs = 0 } = run
  const isOutage = harm.kind === 'outage'
  const hasFailed = failedCount(requests) > 0
  const isSlow =
    harm.kind === 'any' && !hasFailed && outcomesOf(requests).slow > 0 && singledOutKind(requests) === null
  const waitsLonger = isOutage && (strandedOf(run)?.us ?? 0) > longerWaitFactor * lengthUs(harm)
  const stalls = { seconds: longestWaitSeconds(processorWaitMs), count: processorWaits?.excused ?? 0 }
  const end = !run.isRunning && endsWithoutService(run) && isHarm(outages.at(-1)!, harm) ? 'down' : 'up'
  const isPause = !hasFailed && !outages.at(-1)?.isOpen
  return {
    state: isOutage ? (isPause ? 'paused' : 'outage') : isSlow ? 'slow' : 'partial',
    lead: textFor('service.lost', { time: seconds(1000 * run.lostMs!), end: run.lostMs ? end : 'none' }),
    detail: joined([
      ...harmTexts(run, harm),
      ...(waitsLonger ? [strandedText(run)] : []),
      ...otherHarms(run, harm),
      ...(isOutage && !waitsLonger && !run.isRunning ? lossBeside(run) : []),
      tallyOf(run, isOutage ? null : requests.refusal),
      ...(stalls.count > 0 ? [textFor('service.excused', stalls)] : []),
    ]),
  }
}

function harmTexts(run: MeasuredService, harm: Harm): CatalogueText[] {
  if (harm.kind === 'outage') return [outageText(harm, run)]
  if (harm.kind === 'clients') return [strandedText(run)]
  if (harm.kind !== 'any') return [unservedText([{ ...harm, keys: harm.subjects }])]
  const [none, kind] = [noneSucceeded(run), singledOutKind(run.requests)]
  const share = meanOver(run.curves?.served ?? [], harm)
  // A shorter span, such as that of a refusal, has no times to tell apart.
  if (none.length > 0 || share === null || lengthUs(harm) < shortestOutageUs) return none
  const mean = textFor('service.share', { period: periodsOf([harm]), share: percent(share) })
  if (kind === null) return [mean]
  const { onTime, missed } = countsAtEnd(run.requests, kind)
  return [mean, textFor(`service.${kind}`, { missed, count: onTime + missed })]
}

/** The other outages, and all times of the other requests that went unserved longest. */
function otherHarms(run: MeasuredService, harm: Harm): CatalogueText[] {
  const outages = run.outages.filter((outage) => !isHarm(outage, harm))
  const ended = outages.filter(({ isOpen }) => !isOpen)
  const spans: Unserved[] = [...(run.unservedKinds ?? []), ...(run.unservedKeys ?? [])].filter(
    (span) => harm.kind === 'outage' || span.fromUs !== harm.fromUs,
  )
  // Requests that are still unserved at the end matter more than a longer time that is over.
  const unserved =
    spans.findLast(({ untilUs }) => untilUs === run.quorum?.at(-1)?.untilUs) ?? longestOf(spans)
  const whom = ({ kind, keys }: Unserved): string => kind ?? keys!.join()
  return [
    ...(ended.length > 0 ? [endedText(ended, harm.kind === 'outage' ? 'beside' : 'alone')] : []),
    ...outages.filter(({ isOpen }) => isOpen).map((outage) => outageText(outage, run)),
    ...(unserved ? [unservedText(spans.filter((span) => whom(span) === whom(unserved)))] : []),
  ]
}

/** The time lost outside the outages, if the lead's figure would otherwise seem to contradict them. */
function lossBeside({ lostMs, outages }: Measures): CatalogueText[] {
  const [lostUs, outageUs] = [1000 * lostMs!, sum(outages, lengthUs)]
  const time = secondsText(lostUs - outageUs, 2)
  const isSame = Number(time) <= 0 || secondsText(lostUs, 1) === secondsText(outageUs, 1)
  return isSame ? [] : [textFor('service.lossBeside', { time, count: outages.length })]
}

function endedText(outages: readonly Span[], place: string): CatalogueText {
  const areFew = outages.length < namedMax
  const periods = periodsOf(areFew ? outages : [longestOf(outages)!])
  return textFor(`service.outages.${areFew ? 'few' : 'many'}`, { count: outages.length, periods, place })
}

function isHarm(outage: Span, harm: Harm | null): boolean {
  return harm?.kind === 'outage' && harm.fromUs === outage.fromUs
}

function outageText(outage: Span, { outages, isRunning }: MeasuredService): CatalogueText {
  if (!outages.some(({ fromUs, isOpen }) => isOpen && fromUs === outage.fromUs))
    return textFor('service.outage', { period: periodsOf([outage]), time: seconds(lengthUs(outage)) })
  const values = { time: seconds(outage.fromUs), end: seconds(outage.untilUs) }
  return textFor(`service.outage.${isRunning ? 'ongoing' : 'open'}`, values)
}

function unservedText(spans: readonly Unserved[]): CatalogueText {
  const { kind = 'keys', keys = [] } = spans[0]!
  const many = { count: spans.length, last: periodsOf(spans.slice(-1)) }
  const period = spans.length > namedMax ? textFor('service.periods', many) : periodsOf(spans)
  const names =
    keys.length > namedMax ? textFor('service.keys.count', { count: keys.length }) : nameList(keys)
  return textFor(`service.unserved.${kind}`, { period, ...(kind === 'keys' && { keys: names }) })
}

function strandedText({ worst, requests }: MeasuredService): CatalogueText {
  const { clients: names, us, span } = worst!.stranded!
  const count = names.length
  const clients = count > namedMax ? textFor('service.clients', { count }) : nameList(names)
  // Even a single client may have waited several times.
  const values = { clients, count, missed: countsAtEnd(requests).missed, time: seconds(us) }
  return textFor('service.wait', { ...values, when: span ? periodsOf([span], 'service.between') : '' })
}

function noneSucceeded({ requests }: Measures): CatalogueText[] {
  const { onTime, slow } = outcomesOf(requests)
  return onTime + slow === 0 ? [textFor('service.none')] : []
}

/** `from 2.00 to 4.66 s`, as exact as the table of periods. */
function periodsOf(spans: readonly Span[], key = 'service.period'): CatalogueText {
  const exact = (us: number): string => secondsText(us, 2)
  return textList(spans.map((span) => textFor(key, { from: exact(span.fromUs), until: exact(span.untilUs) })))
}

/** The slowest request of a run that missed no deadline, if it took far longer than usual. */
function forgivenWait({ slowestRequest: wait, latencyMs }: Measures): CatalogueText[] {
  const usualUs = usualLatencyFactorMax * 1000 * (latencyMs?.p50 ?? 0)
  if (wait === undefined || lengthUs(wait) <= Math.max(shortestOutageUs, usualUs)) return []
  const values = { client: wait.client, time: seconds(lengthUs(wait)), from: seconds(wait.fromUs) }
  return [readerSentence(textFor('service.forgivenWait', values))]
}

/** Counts the requests that did not succeed on time. `refusal` is the reason with which all unanswered ones failed. */
function tallyOf(
  { requests, deadlineMs, hasErrors, isRunning }: MeasuredService,
  refusal: string | null = null,
): CatalogueText {
  const { atStartup, ...counts } = outcomesOf(requests)
  const deadline = textFor('story.milliseconds', { value: deadlineMs })
  const kinds = (['waiting', 'unanswered', 'refused', 'slow'] as const).filter((kind) => counts[kind] > 0)
  const parts = kinds.map((kind, i) => {
    const count = counts[kind]
    const name =
      kind === 'waiting' && isRunning ? 'pending' : kind === 'unanswered' && hasErrors ? 'errors' : kind
    const some = textFor(i === 0 ? 'service.count.first' : 'service.count.next', { count })
    const part = textFor(`service.count.${name}`, { some, early: atStartup[kind], deadline })
    return kind === 'refused' ? withReasons(part, requests, refusal) : part
  })
  if (parts.length === 0) return textFor('service.tally.onTime', { count: counts.onTime, deadline })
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
  return textFor(`service.count.${areOnlySome ? 'someReasons' : 'reasons'}`, { part, reasons, count })
}

/** `0.6 s`; in milliseconds only if that would be less than 0.1 s. */
export function seconds(us: number): CatalogueText {
  return us < 100_000 ? duration(us) : inSeconds(us, 1)
}
