/** Naive counts over a whole trace. They share no code with the summaries or the measures that they check. */
import { historyOf, type HistoryOperation } from '../../../src/core/trace/history.ts'
import type { RecordedRun } from '../../../src/host/recording/recorded-run.ts'

/** An exact value, or inclusive bounds where the figure is itself a bound or an estimate. */
export type Expected = number | readonly [min: number, max: number]
export type Count = (run: RecordedRun) => Expected

interface FlatNote {
  readonly node: string
  readonly atMs: number
  readonly [field: string]: unknown
}

export function notes({ events }: RecordedRun, kind: string): readonly FlatNote[] {
  return events.flatMap((event) =>
    event.kind === 'noted' && event.note.kind === kind
      ? [{ ...event.note, node: event.node, atMs: event.timeUs / 1000 }]
      : [],
  )
}

const total = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0)
const succeeded = (run: RecordedRun, f: string): readonly HistoryOperation[] =>
  historyOf(run.events).filter(({ operation, outcome }) => outcome === 'ok' && operation.f === f)
const keyOf = ({ operation }: HistoryOperation): string => ('key' in operation ? operation.key : '')
const writtenValue = ({ operation }: HistoryOperation): unknown =>
  'value' in operation ? operation.value : 'element' in operation ? operation.element : null

export const noteCount =
  (kind: string): Count =>
  (run) =>
    notes(run, kind).length
export const eventCount =
  (kind: string): Count =>
  (run) =>
    run.events.filter((event) => event.kind === kind).length
export const distinct =
  (kind: string, field: string): Count =>
  (run) =>
    new Set(notes(run, kind).map((note) => note[field])).size

/** The time from the first crash or pause, or else the first fault, until the next node leads. */
export const failoverMs: Count = (run) => {
  const faultEvent =
    run.events.find(({ kind }) => kind === 'crashed' || kind === 'paused') ??
    run.events.find(({ kind }) => kind === 'injected')!
  const fromMs = faultEvent.timeUs / 1000
  return notes(run, 'role').find(({ leads, atMs }) => leads && atMs > fromMs)!.atMs - fromMs
}

/** Register reads whose value had been overwritten by a write that was acknowledged before they began. */
export const staleReads: Count = (run) => {
  const writes = succeeded(run, 'write')
  return succeeded(run, 'read').filter((read) => {
    const source = writes.find((write) => writtenValue(write) === read.value)
    const sinceUs = read.value === null ? -1 : (source?.returnUs ?? Infinity)
    return writes.some(
      (write) => keyOf(write) === keyOf(read) && write.callUs > sinceUs && write.returnUs! < read.callUs,
    )
  }).length
}

/** Acknowledged additions that the last read of their set does not contain. */
export const lostAdditions: Count = (run) => {
  const last = new Map(
    succeeded(run, 'read-set').map((read) => [keyOf(read), read.value as readonly unknown[]]),
  )
  return succeeded(run, 'add').filter((add) => !last.get(keyOf(add))!.includes(writtenValue(add))).length
}

/**
 * The fewest increments that add up to the amount missing from the last read. The count assumes that indeterminate
 * decrements were applied.
 */
export const lostIncrements: Count = (run) => {
  const amounts = historyOf(run.events).flatMap(({ operation, outcome }) =>
    operation.f === 'increment' && (outcome === 'ok' || (outcome === 'info' && operation.by < 0))
      ? [operation.by]
      : [],
  )
  const missing = total(amounts) - Number(succeeded(run, 'read').at(-1)!.value)
  return Math.ceil(missing / Math.max(...amounts))
}

/** Bounds the number of writes: at least one, and at most the number acknowledged between the two times. */
export const someWritesBetween =
  (fromMs: number, untilMs: number): Count =>
  (run) => [
    1,
    succeeded(run, 'write').filter(
      ({ returnUs }) => returnUs! >= fromMs * 1000 && returnUs! <= untilMs * 1000,
    ).length,
  ]

export const siblingReads: Count = (run) =>
  succeeded(run, 'read-siblings').filter(
    ({ value }) => (value as { values: readonly unknown[] }).values.length > 1,
  ).length

export const conflictingDecrees: Count = (run) => {
  const answers = historyOf(run.events).filter(({ value }) => value !== null)
  return new Set(
    answers.filter((a) => answers.some((b) => keyOf(a) === keyOf(b) && a.value !== b.value)).map(keyOf),
  ).size
}

/** The elements that occur twice in the longest version of each list. */
export const duplicateAppends: Count = (run) => {
  const longest = new Map<string, readonly number[]>()
  for (const { value } of succeeded(run, 'txn'))
    for (const [f, key, list] of value as [string, string, number[] | null][])
      if (f === 'r' && list !== null && list.length > (longest.get(key)?.length ?? 0)) longest.set(key, list)
  return total(
    [...longest.values()].map(
      (list) => new Set(list.filter((element, i) => list.includes(element, i + 1))).size,
    ),
  )
}

/** Suspicions of a node that is not crashed at that time according to the schedule. */
export const falseSuspicions: Count = (run) =>
  ['detector-silent', 'detector-unanswered', 'detector-warned']
    .flatMap((kind) => notes(run, kind))
    .filter(
      ({ peer, atMs }) =>
        !run.experiment.faults.some(
          (fault) =>
            fault.kind === 'crash' && fault.target === peer && fault.atMs <= atMs && atMs < fault.untilMs!,
        ),
    ).length

/**
 * Bounds the number of overlapping holders: at least one, and at most the number of writes made after the lock had been
 * granted to another holder.
 */
export const overlappingHolders: Count = (run) => {
  const grants = notes(run, 'granted')
  return [
    1,
    notes(run, 'writes').filter(
      ({ owner, atMs }) => grants.findLast((grant) => grant.atMs <= atMs)!['owner'] !== owner,
    ).length,
  ]
}

/** The longest time from a participant's yes vote until it decides. */
export const inDoubtMsMax: Count = (run) => {
  const decided = new Map(
    notes(run, 'decided').map(({ node, txid, atMs }) => [`${node} ${String(txid)}`, atMs]),
  )
  const waits = notes(run, 'voted').map(
    ({ node, txid, atMs }) => (decided.get(`${node} ${String(txid)}`) ?? atMs) - atMs,
  )
  return [Math.max(...waits) - 5, Math.max(...waits) + 5]
}

export const splitTransactions: Count = (run) => {
  const decided = notes(run, 'decided')
  return new Set(
    decided
      .filter((a) => decided.some((b) => a['txid'] === b['txid'] && a['decision'] !== b['decision']))
      .map(({ txid }) => txid),
  ).size
}

/** The keys that arrived at new owners with the second configuration. */
export const keysMoved: Count = (run) =>
  total(
    notes(run, 'stored')
      .filter(({ number }) => number === 2)
      .map(({ count }) => Number(count)),
  )

export const publishedDuringFault: Count = (run) => {
  const [fault] = run.experiment.faults
  return notes(run, 'published').filter(({ atMs }) => atMs >= fault!.atMs && atMs < fault!.untilMs!).length
}

/** The log rows that nodes wrote between the injection of a lost-sync fault and the crash. */
export const unsyncedRows: Count = ({ events }) => {
  const lostSyncFaults = events.flatMap((event) =>
    event.kind === 'injected' && event.faultKind === 'lost-sync' ? [event] : [],
  )
  const crash = events.find(({ kind }) => kind === 'crashed')!
  return events.flatMap((event) =>
    event.kind === 'wrote' &&
    event.seq < crash.seq &&
    lostSyncFaults.some(({ targets, seq }) => targets.includes(event.node) && seq < event.seq)
      ? event.writes
      : [],
  ).length
}

/** The number of client requests per operation. The tolerance is 5 %, because this count includes the final reads. */
export const attemptsPerOperation: Count = ({ events }) => {
  const requests = events.filter((event) => event.kind === 'sent' && event.from.startsWith('c')).length
  const ratio = requests / events.filter(({ kind }) => kind === 'invoked').length
  return [ratio * 0.95, ratio * 1.05]
}

/** The quartiles of the latency during the fault. */
export const latencyMsDuringFault: Count = ({
  events,
  experiment: {
    faults: [fault],
  },
}) => {
  const latencies = historyOf(events)
    .filter(({ callUs }) => callUs > fault!.atMs * 1000 && callUs < fault!.untilMs! * 1000)
    .map(({ callUs, returnUs }) => ((returnUs ?? Infinity) - callUs) / 1000)
    .sort((a, b) => a - b)
  return [latencies[latencies.length >> 2]!, latencies[(3 * latencies.length) >> 2]!]
}

export const faultCount: Count = ({ experiment }) => experiment.faults.length
