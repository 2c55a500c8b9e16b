/** Selects the steps that explain a violation. */
import { jsonDifference } from '../../base/json-difference.ts'
import { isClient, type Address } from '../../model/identity.ts'
import { isReadOnly } from '../../model/operation.ts'
import type { TraceStep } from './trace-steps.ts'
import { lastChanges, reversals } from './turning-points.ts'

export interface Selection {
  /** In event order. */
  readonly steps: readonly TraceStep[]
  /** The steps that belong among them, but for which there is no room. */
  readonly omitted: readonly TraceStep[]
}

/** Messages without a visible effect are added while a sequence is shorter than this. */
const stepsFilledMax = 20
/** All messages with new content are listed if the sequence is then no longer than this. */
const stepsCompleteMax = 36
const stepsMax = 60
/** A stall has no causal past to narrow the steps down, and is explained mostly by the messages that repeat. */
const stallStepsMax = 30
/** The steps shown of a node that failed to do something. */
const accusedStepsMax = 10
/** The longest chain of messages without a visible effect that is followed back. */
const chainMax = 4
/** A message that arrives this often over one link with the same content is periodic, such as a heartbeat. */
const periodicCountMin = 3
const recentContentsMax = 4
const silentTimersMax = 3
/** How often a step is shown that recurs during a stall. */
const recurrencesMax = 2
const lossesMax = 5

/** Selects the marked steps and the faults. A real system replies later, so its last input need not be a reply's cause. */
export function selectProof(all: readonly TraceStep[]): Selection {
  const selected = new Set(all.filter((step) => step.isMarked || isFault(step)))
  return bounded(all, selected, { countMax: stepsMax, preferred: [] })
}

/**
 * Selects from the causal past of the marked steps (Lamport 1978): the steps with a visible effect, the messages that
 * led to them, and all faults, which act through what they prevent.
 */
export function selectCausalPast(all: readonly TraceStep[]): Selection {
  const past = causalPast(all)
  const news = newMessages(past)
  const selected = new Set<TraceStep>()
  for (const step of past)
    if (step.isMarked || isFault(step) || hasEffect(step) || isUnusualInput(step))
      addWithCauses(selected, step)
  // A duplicate is shown with the first delivery of its message.
  const repeated = new Set([...selected].flatMap(({ sent, isDuplicate }) => (isDuplicate ? [sent!.id] : [])))
  for (const step of past) if (step.sent !== null && repeated.has(step.sent.id)) addWithCauses(selected, step)
  addQuorumMessages(selected, past, news)
  // A node that answers from its own state, as under a lease, relies on the last thing that it heard.
  const request = past.findLast(({ isMarked }) => isMarked)?.cause
  if (request?.sent && isClient(request.sent.from)) {
    const heard = [...news].findLast(
      ({ lane, event }) => lane === request.lane && event.seq < request.event.seq,
    )
    if (heard !== undefined) addWithCauses(selected, heard)
  }
  // A node's state is more than its view, so any delivery may have changed it. Those with new content go first.
  const idle = idleMessages(past, selected)
  const deliveries = past.filter(({ sent }) => sent !== null && !isClient(sent.from) && !isClient(sent.to))
  const complete = new Set(selected)
  for (const step of news) if (!idle.has(step)) addWithCauses(complete, step)
  if (complete.size <= stepsCompleteMax) for (const step of complete) selected.add(step)
  for (const step of [...deliveries, ...news].reverse())
    if (selected.size < stepsFilledMax && !idle.has(step)) addWithCauses(selected, step)
  for (const step of silentTimers(past, all).slice(-silentTimersMax)) selected.add(step)
  addQuorumMessages(selected, past, news)
  for (const step of rejections(all, selected)) addWithCauses(selected, step)
  return bounded(all, selected, { countMax: stepsMax, preferred: reversals(past) })
}

/**
 * For something that a node failed to do: the steps that obliged it, the faults up to the deadline, and the first things
 * that happened at the node since the operation began. `accused` are all its steps since then.
 */
export function selectOmission(all: readonly TraceStep[], accused: readonly TraceStep[]): Selection {
  const { steps, omitted } = selectCausalPast(all)
  // A long causal past explains what the other nodes did, which is not in question.
  const selected = new Set(steps.length <= stepsFilledMax ? steps : steps.filter(isFault))
  for (const step of steps) if (step.isMarked) addWithCauses(selected, step)
  const news = newMessages(accused.filter(({ event }) => event.kind === 'delivered'))
  const relevant = accused.filter((step) => hasEffect(step) || news.has(step))
  const lost = accused.filter(({ event }) => event.kind === 'dropped')
  for (const step of [...relevant.slice(0, accusedStepsMax), ...lost.slice(0, recurrencesMax)])
    selected.add(step)
  const dropped = new Set([...steps, ...omitted, ...relevant])
  return {
    steps: all.filter((step) => selected.has(step)),
    omitted: all.filter((step) => dropped.has(step) && !selected.has(step)),
  }
}

/** The time of the earliest step that led to a marked one. */
export function earliestCauseUs(all: readonly TraceStep[]): number {
  let fromUs = all.at(-1)?.event.timeUs ?? 0
  for (const marked of all.filter(({ isMarked }) => isMarked))
    for (let step: TraceStep | null = marked; step !== null; step = step.cause)
      fromUs = Math.min(fromUs, step.event.timeUs)
  return fromUs
}

/**
 * Selects the faults and the steps with an effect. Of too many, it prefers those that led to the nodes' final views, and
 * takes only the first few of those that recur after the last fault.
 */
export function selectBeforeStall(all: readonly TraceStep[]): Selection {
  const lastFaultSeq = all.findLast(isFault)?.event.seq ?? 0
  const counts = new Map<string, number>()
  const selected = new Set<TraceStep>()
  const recurring = new Set<TraceStep>()
  for (const step of all) {
    if (step.isMarked) selected.add(step)
    if (!isFault(step) && !hasEffect(step)) continue
    const kind = `${step.lane} ${step.sent?.message.type ?? step.event.kind}`
    if (step.event.seq > lastFaultSeq) counts.set(kind, (counts.get(kind) ?? 0) + 1)
    if ((counts.get(kind) ?? 0) <= recurrencesMax) addWithCauses(selected, step)
    else recurring.add(step)
  }
  const preferred = [...fewLosses(all), ...reversals(all), ...lastChanges(all)]
  const { steps, omitted } = bounded(all, new Set([...selected, ...preferred]), {
    countMax: stallStepsMax,
    preferred,
  })
  const [shown, dropped] = [new Set(steps), new Set([...omitted, ...recurring])]
  return { steps, omitted: all.filter((step) => dropped.has(step) && !shown.has(step)) }
}

/** The messages between nodes that were dropped, if they are few. A stall then often waits for one of them. */
function fewLosses(all: readonly TraceStep[]): TraceStep[] {
  const lost = all.filter(
    ({ event }) => event.kind === 'dropped' && !isClient(event.from) && !isClient(event.to),
  )
  return lost.length <= lossesMax ? lost : []
}

/** The steps that happened before a marked one, and the faults. A client passes nothing on from one node to another. */
function causalPast(all: readonly TraceStep[]): TraceStep[] {
  const hasMarks = all.some(({ isMarked }) => isMarked)
  const frontiers = new Map<Address | null, number>()
  const past: TraceStep[] = []
  for (const step of all.toReversed()) {
    const { event, lane, sent, isMarked } = step
    if (event.kind === 'dropped' && !isMarked) continue
    if (isMarked && lane !== null && !isClient(lane)) frontiers.set(lane, Infinity)
    const isPast = isMarked || !hasMarks || event.seq <= (frontiers.get(lane) ?? 0)
    if (isPast || isFault(step)) past.push(step)
    if (isPast && sent !== null && !isClient(sent.from))
      frontiers.set(sent.from, Math.max(sent.seq, frontiers.get(sent.from) ?? 0))
  }
  return past.reverse()
}

/**
 * The failures of the updates whose requests are selected, each with the response that caused it. Without them, those
 * updates would seem free to take effect.
 */
function rejections(all: readonly TraceStep[], selected: ReadonlySet<TraceStep>): TraceStep[] {
  const causes = new Set([...selected].map(({ cause }) => cause))
  return all.flatMap((step, index) => {
    const { completion, cause, lane, event } = step
    if (completion?.completed.outcome !== 'fail' || isReadOnly(completion.invoked.operation)) return []
    if (!causes.has(cause)) return []
    const before = all[index - 1]!
    const isResponse = before.lane === lane && before.sent !== null && before.event.timeUs === event.timeUs
    return isResponse ? [before, step] : [step]
  })
}

function isFault({ event, lane }: TraceStep): boolean {
  if (event.kind === 'started') return event.incarnation > 1
  return lane === null || ['crashed', 'wiped', 'damaged', 'refused', 'paused', 'resumed'].includes(event.kind)
}

/** A duplicate, or a delivery or timer that shrinking kept: each may change a state that no view shows. */
function isUnusualInput({ event, isDuplicate, isForced }: TraceStep): boolean {
  return isForced || (isDuplicate && event.kind === 'delivered')
}

/** The timers that are not periodic and lead to no message, such as an expiry: they can only change their node's state. */
function silentTimers(past: readonly TraceStep[], all: readonly TraceStep[]): TraceStep[] {
  const causes = new Set(all.map(({ cause }) => cause))
  const timers = Map.groupBy(
    past.filter(({ event }) => event.kind === 'fired'),
    ({ event, lane }) => `${lane} ${event.kind === 'fired' ? event.timer : ''}`,
  )
  return [...timers.values()]
    .flatMap((firings) => (firings.length < periodicCountMin ? firings : []))
    .filter((step) => !causes.has(step))
    .sort((a, b) => a.event.seq - b.event.seq)
}

export function hasEffect({ event, views, changesState, rows, notes }: TraceStep): boolean {
  if (event.kind === 'started') return false
  return (
    changesState === true ||
    views !== null ||
    notes.some(({ note }) => note.kind !== 'log' && note.kind !== 'discarded') ||
    rows.some(({ before, after }) => jsonDifference(before, after) !== null)
  )
}

/** A timer or an invocation that only sends is implied by its message. */
function addWithCauses(selected: Set<TraceStep>, step: TraceStep): void {
  selected.add(step)
  let { cause } = step
  for (
    let length = 0;
    cause !== null && cause.sent !== null && length < chainMax;
    length++, cause = cause.cause
  )
    selected.add(cause)
}

/** The deliveries between nodes that differ from the previous one of their type and link. */
function newMessages(steps: readonly TraceStep[]): Set<TraceStep> {
  const previous = new Map<string, TraceStep>()
  const news = new Set<TraceStep>()
  for (const step of steps) {
    const { sent } = step
    if (sent === null || isClient(sent.from) || isClient(sent.to)) continue
    const key = `${sent.from} ${sent.to} ${sent.message.type}`
    if (jsonDifference(previous.get(key)?.sent!.message, sent.message) !== null) news.add(step)
    previous.set(key, step)
  }
  return news
}

/**
 * The deliveries of periodic messages. The first with each content is left out of them if it may tell something about its
 * sender: if the content changes, or follows a selected step of the sender.
 */
function idleMessages(steps: readonly TraceStep[], selected: ReadonlySet<TraceStep>): Set<TraceStep> {
  const series = new Map<string, TraceStep[][]>()
  for (const step of steps) {
    const { sent } = step
    if (sent === null) continue
    const key = `${sent.from} ${sent.message.type}`
    const groups = series.getOrInsert(key, [])
    // A reply alternates between a few contents, one for each peer.
    const same = groups
      .slice(-recentContentsMax)
      .find(([first]) => jsonDifference(first!.sent!.message, sent.message) === null)
    if (same === undefined) groups.push([step])
    else same.push(step)
  }
  const isPeriodic = (group: readonly TraceStep[]): boolean =>
    [...Map.groupBy(group, ({ lane }) => lane).values()].some(({ length }) => length >= periodicCountMin)
  const followsSelected = ({ sent }: TraceStep): boolean =>
    [...selected].some(({ lane, event }) => lane === sent!.from && event.seq < sent!.seq)
  return new Set(
    [...series.values()].flatMap((groups) =>
      groups
        .filter(isPeriodic)
        .flatMap((group) => (groups.length > 1 || followsSelected(group[0]!) ? group.slice(1) : group)),
    ),
  )
}

/** Adds the messages of the quorums on which the selected steps acted, and in turn those that led to these. */
function addQuorumMessages(
  selected: Set<TraceStep>,
  past: readonly TraceStep[],
  news: ReadonlySet<TraceStep>,
): void {
  for (let size = 0; size < selected.size;) {
    size = selected.size
    for (const step of quorumMessages(past, selected, news)) addWithCauses(selected, step)
  }
}

/**
 * A node often acts on the last of several messages, such as the vote that completes a quorum, and counts the others in
 * state that no view shows. Returns those: the answers to the same step, and the latest of that type from each sender since
 * the node last acted on one, if it was new or is the same message.
 */
function quorumMessages(
  past: readonly TraceStep[],
  selected: ReadonlySet<TraceStep>,
  news: ReadonlySet<TraceStep>,
): TraceStep[] {
  const causes = new Set([...selected].map(({ cause }) => cause))
  const arrivals = Map.groupBy(
    past.filter(({ sent }) => sent !== null && !isClient(sent.from)),
    ({ lane, sent }) => `${lane} ${sent!.message.type}`,
  )
  const found: TraceStep[] = []
  for (const steps of arrivals.values()) {
    const silent = new Map<Address, TraceStep>()
    const answers = new Map<TraceStep, TraceStep[]>()
    for (const step of steps) {
      const question = step.cause?.cause?.lane === step.lane ? step.cause.cause : null
      const earlierAnswers = (question && answers.get(question)) ?? []
      const hasActed = hasEffect(step) || causes.has(step) || step.isMarked
      if (hasActed && selected.has(step))
        found.push(...[...silent.values(), ...earlierAnswers].filter((other) => isSameRound(other, step)))
      if (hasActed) silent.clear()
      else if (news.has(step)) {
        silent.set(step.sent!.from, step)
        if (question !== null) answers.set(question, [...earlierAnswers, step])
      }
    }
  }
  return found
}

/** Whether two messages to a node are from different senders, or the later one repeats the earlier. */
function isSameRound({ sent }: TraceStep, later: TraceStep): boolean {
  return sent!.from !== later.sent!.from || jsonDifference(sent!.message, later.sent!.message) === null
}

/** Adds the lost messages of the selected steps. Of too many steps, keeps the marked ones, the faults, the preferred ones and then the latest. */
function bounded(
  all: readonly TraceStep[],
  selected: ReadonlySet<TraceStep>,
  { countMax, preferred }: { readonly countMax: number; readonly preferred: readonly TraceStep[] },
): Selection {
  // A partition or a crash has its own step, which accounts for the messages that it drops.
  const isLost = ({ event, cause }: TraceStep): boolean =>
    event.kind === 'dropped' &&
    ['loss', 'hand'].includes(event.reason) &&
    cause !== null &&
    selected.has(cause)
  const steps = all.filter((step) => selected.has(step) || isLost(step))
  const kept = new Set<TraceStep>()
  for (const step of steps.filter(({ isMarked }) => isMarked).slice(-stepsMax / 6)) addWithCauses(kept, step)
  const others = steps.length > countMax ? withoutInnerRequests(steps) : steps
  for (const step of [...steps.filter(isFault).slice(-stepsMax / 6), ...preferred, ...others.toReversed()])
    if (kept.size < countMax) kept.add(step)
  return { steps: steps.filter((step) => kept.has(step)), omitted: steps.filter((step) => !kept.has(step)) }
}

/** Of consecutive requests to one node, such as those that fill a log, keeps the first and the last. */
function withoutInnerRequests(steps: readonly TraceStep[]): TraceStep[] {
  const receivers = steps.map(({ sent }) => (sent !== null && isClient(sent.from) ? sent.to : null))
  return steps.filter(
    (_, i) => receivers[i] === null || receivers[i - 1] !== receivers[i] || receivers[i + 1] !== receivers[i],
  )
}
