/** Answers "Were clients served?" from the requests alone. */
import type { RequestCounts } from '../../measure/availability/answer.ts'
import { lengthUs, type Span } from '../../measure/availability/spans.ts'
import { hasGapIn } from '../../measure/curves/steps.ts'
import type { Measures } from '../../measure/measures.ts'
import { isLivenessCheck } from '../../model/results/check-table.ts'
import { systemProtocol } from '../../protocol/external/system-manifest.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { duration } from '../../protocol/key-figure.ts'
import { longestWaitSeconds } from '../../trace/processor-waits.ts'
import { nameList } from '../name-list.ts'
import type { NarratedRun } from '../narrated-run.ts'
import type { ServiceAnswer } from './result.ts'
import { crashesOf, firstStatement, type Rule } from './rule.ts'

type Statement = Pick<ServiceAnswer, 'state' | 'lead' | 'detail'>

/** More clients than this are only counted. */
const namedMax = 3
const none: RequestCounts = { onTime: 0, slow: 0, unanswered: 0 }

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
    apply({ requests: { onTime, slow, unanswered }, deadlineMs }) {
      if (onTime === 0 || slow + unanswered > 0) return null
      const detail = textFor('service.served.detail', { deadline: deadlineText(deadlineMs) })
      return { state: 'served', lead: textFor('service.served', { onTime }), detail }
    },
  },
  {
    id: 'after-startup',
    example: { experiment: { workload: { ratePerSecond: 100 } }, says: 'Yes, after start-up.' },
    apply: (run) =>
      run.impact === null && run.notMeasurable === null && run.requests.onTime > 0
        ? { state: 'served', lead: textFor('service.afterStartup'), detail: tallyOf(run) }
        : null,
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
      says: 'Unknown. The run is too short to tell.',
    },
    apply: ({ impact }) =>
      impact === null
        ? { state: 'unknown', lead: textFor('service.unknown'), detail: textFor('service.tooShort') }
        : null,
  },
  {
    id: 'unasked',
    example: {
      given: {
        measures: {
          impact: { ...period, kind: 'clients', clients: ['c2'] },
          requests: { onTime: 5, slow: 0, unanswered: 1 },
          curves: { served: [{ fromUs: 1_100_000, value: null }] },
        },
      },
      says: 'Partly: 5 of 6 requests on time.',
    },
    apply(run) {
      const { impact, requests, curves } = run
      const { onTime, slow, unanswered } = requests
      if (unanswered === 0 || onTime + slow === 0 || !hasGapIn(curves, impact!)) return null
      if (impact!.kind !== 'outage' && impact!.kind !== 'clients') return null
      const state = impact!.kind === 'outage' ? 'outage' : 'partial'
      return harm(run, state, 'partial', { onTime, count: total(requests) })
    },
  },
  {
    id: 'open-outage',
    example: {
      experiment: { faults: [{ kind: 'crash', target: 'all', untilMs: null }] },
      says: 'Not from 1.… s to the end at 3.0 s.',
    },
    apply(run) {
      const { kind, isOpen, fromUs, untilUs } = run.impact!
      if (kind !== 'outage' || !isOpen) return null
      const key = run.isRunning ? 'outage.ongoing' : 'outage.open'
      return harm(run, 'outage', key, { time: seconds(fromUs), end: seconds(untilUs) })
    },
  },
  {
    id: 'outage',
    example: { experiment: { faults: crashesOf('all') }, says: 'Not for 1.… s.' },
    apply(run) {
      const { impact, downtimes, requests } = run
      if (impact?.kind !== 'outage') return null
      // This computer's stalls may have caused a longer one.
      const isLongest = downtimes.length > 1 && downtimes.every((item) => lengthUs(item) <= lengthUs(impact))
      const values = { time: seconds(lengthUs(impact)), count: downtimes.length }
      return harm(
        run,
        requests.unanswered > 0 ? 'outage' : 'paused',
        isLongest ? 'outages' : 'outage',
        values,
      )
    },
  },
  {
    id: 'clients',
    example: {
      given: { measures: { impact: { ...period, kind: 'clients', clients: ['c2'] }, requests: { slow: 1 } } },
      says: 'Partly: c2 had no answer for 1.5 s.',
    },
    apply(run) {
      if (run.impact?.kind !== 'clients') return null
      const wait = waitText(run.impact.clients, lengthUs(run.impact), run)
      return harm(run, 'partial', 'partly', { wait })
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
      const { kind } = run.impact!
      if (kind !== 'reads' && kind !== 'writes') return null
      const count = total(run.requests[kind])
      return harm(run, 'partial', kind, { missed: count - run.requests[kind].onTime, count })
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
    apply: (run) =>
      run.requests.unanswered > 0
        ? harm(run, 'partial', 'partial', { onTime: run.requests.onTime, count: total(run.requests) })
        : null,
  },
  {
    id: 'slow',
    example: {
      given: { measures: { impact: { ...period, kind: 'sustained' }, requests: { slow: 9 } } },
      says: 'Slowly, for 1.5 s. 9 requests slow',
    },
    apply: (run) =>
      harm(
        run,
        'slow',
        run.impact!.kind === 'sustained' && !hasGapIn(run.curves, run.impact!) ? 'slow' : 'slow.atTimes',
        {
          time: seconds(lengthUs(run.impact!)),
        },
      ),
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
  return {
    ...(measures === null
      ? { state: 'unknown', lead: textFor('service.unknown'), detail: null }
      : withLaterStall(
          statementOf(measures, experiment, isRunning),
          verdicts?.filter(({ atUs = 0 }) => atUs > 1_000_000 * experiment.durationSeconds) ?? [],
        )),
    ...(measures?.requests ?? { ...none, reads: none, writes: none, refusal: null }),
    deadlineMs: measures?.deadlineMs ?? null,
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
  const canBeSimulated = protocolInfoOf(experiment).external === undefined
  return firstStatement(servedRules, { ...measures, isRunning, hasErrors, canBeSimulated })!.statement
}

/** A lead, followed by the clients that waited much longer than it says, the requests, and this computer's part. */
function harm(
  run: MeasuredService,
  state: Statement['state'],
  key: string,
  values: CatalogueText['values'],
): Statement {
  const { impact, processorWaits, processorWaitMs = 0 } = run
  let detail = tallyOf(run, state === 'partial' ? run.requests.refusal : null)
  // The longer wait overlaps the outage, so it lies within this span.
  const around = (us: number): Span => ({ fromUs: impact!.fromUs - us, untilUs: impact!.untilUs + us })
  if (impact?.longerWait !== undefined && !hasGapIn(run.curves, around(impact.longerWait.us))) {
    const wait = waitText(impact.longerWait.clients, impact.longerWait.us, run)
    detail = textFor('service.longerWait', { wait, tally: detail })
  }
  if (processorWaits?.excused) {
    const stalls = { seconds: longestWaitSeconds(processorWaitMs), count: processorWaits.excused }
    detail = textFor('service.excused', { ...stalls, tally: detail })
  }
  return { state, lead: textFor(`service.${key}`, values), detail }
}

/** Counts the requests that were not on time. `refusal` is the reason with which all unanswered ones failed. */
function tallyOf(
  { requests, deadlineMs, hasErrors }: MeasuredService,
  refusal: string | null = null,
): CatalogueText {
  const { onTime, slow, unanswered, atStartup = none } = requests
  const early = { earlySlow: atStartup.slow, earlyUnanswered: atStartup.unanswered }
  const values = { slow, unanswered, ...early, deadline: deadlineText(deadlineMs) }
  if (refusal !== null)
    return textFor(`service.tally.${hasErrors ? 'errors.' : ''}refused`, { ...values, refusal })
  if (unanswered === 0) return textFor('service.tally.slow', values)
  if (hasErrors) return textFor('service.tally.errors', values)
  return textFor(`service.tally.${slow > 0 ? 'both' : onTime > 0 ? 'unanswered' : 'none'}`, values)
}

function waitText(
  names: readonly string[],
  us: number,
  { hasErrors, requests }: MeasuredService,
): CatalogueText {
  const count = names.length
  const clients = count > namedMax ? textFor('service.clients', { count }) : nameList(names)
  // Even a single client may have waited several times.
  const missed = requests.slow + requests.unanswered
  return textFor(hasErrors ? 'service.wait.errors' : 'service.wait', {
    clients,
    count,
    missed,
    time: seconds(us),
  })
}

function deadlineText(deadlineMs: number): CatalogueText {
  return textFor('story.milliseconds', { value: deadlineMs })
}

function total({ onTime, slow, unanswered }: RequestCounts): number {
  return onTime + slow + unanswered
}

/** `0.6 s`; in milliseconds only if that would be less than 0.1 s. */
export function seconds(us: number): CatalogueText {
  return us < 100_000 ? duration(us) : textFor('story.seconds', { value: (us / 1_000_000).toFixed(1) })
}
