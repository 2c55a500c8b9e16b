import { canonicalJson } from '../../../../../core/base/canonical-json.ts'
import { IntList } from '../../../../../core/base/int-list.ts'
import type { Json } from '../../../../../core/base/json.ts'
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import type { Ambiguity } from '../ambiguity/ambiguity.ts'
import { timing } from '../explanation.ts'
import { HistoryParseError, parseError, describeValue, type TextLocation } from '../history-problem.ts'
import { standardName } from '../mapping/standard-names.ts'
import type { ReadingNotes } from '../reading-notes.ts'
import { EventClock } from './event-clock.ts'
import { nemesis, type HistoryEvent } from './history-event.ts'
import type { DraftHistory, FaultDraft, OperationDraft } from './operation-draft.ts'
import { isRead } from './operation-repairs.ts'

/**
 * The source of the event order: the `entries` as listed, or their `times`. `auto` uses the entries, with two
 * exceptions in which it uses the times:
 * - Each operation was logged on completion, with its call and end together, so the entry order does not show overlaps.
 * - Several logs were concatenated.
 */
export type EventOrder = 'auto' | 'entries' | 'times'
export const eventOrders: readonly EventOrder[] = ['auto', 'entries', 'times']

/** The process of records that name none. Sequential operations can still be paired. */
const defaultProcess = 'p?'

export interface PairingOptions {
  /** Tolerates errors: unmatched completions are dropped, and a process that continues after `info` becomes a new one. */
  readonly lenient: boolean
  /** If true, a failed cas observed another value, as in Porcupine's logs of etcd. Otherwise it just had no effect. */
  readonly failedCasAnswers: boolean
  readonly order: EventOrder
  readonly notes: ReadingNotes
}

/** A process's pending operation, or the line at which an indeterminate outcome retired it. */
type ProcessState =
  | { readonly operation: number }
  | { readonly retired: number; readonly mayContinue: boolean }

/**
 * Pairs log entries into operations: a process's invocation is completed by its next entry. As in Jepsen's own
 * checkers, the entry order is the order of calls and returns.
 *
 * The entries' times become the clock if every entry has a time and the times never decrease. (Jepsen's times may
 * decrease, since a thread reads its clock before it logs.) The times are also used if they are more informative than
 * the entry order (see `EventOrder`).
 */
export class EventPairing {
  readonly #options: PairingOptions
  readonly #operations: OperationDraft[] = []
  readonly #processStates = new Map<string, ProcessState | undefined>()
  /** The generation of each process name, which increases when the name is reused. */
  readonly #generation = new Map<string, number>()
  readonly #clock = new EventClock()
  /** Per invoked operation, the positions of its two events. The operations hold the times until `end` is called. */
  readonly #positions = new IntList()
  #entries = 0
  #indexLast = -Infinity
  #invocations = 0
  /**
   * The first completion that precedes every invocation. Either the log has no invocations, or this completion is
   * invalid.
   */
  #firstUnmatched: TextLocation | null = null
  /** The entries of the nemesis. One without a time has that of the entry before it. */
  readonly #faults: { f: string; value: Json; position: number; timeUs: number }[] = []
  #lastTimeUs = 0
  #skippedCompletions = 0
  /**
   * Whether every completion so far directly followed its invocation. `#lastInvoked` is the operation that the last
   * entry began.
   */
  #areCompletionsAdjacent = true
  #lastInvoked: number | null = null
  #isIndexInvalid = false
  #isJoined = false

  constructor(options: PairingOptions) {
    this.#options = options
  }

  get nemesisEntries(): number {
    return this.#faults.length
  }

  get completionsLeftOut(): number {
    return this.#skippedCompletions
  }

  /** The line from which the recorded times cannot serve as the clock, or null. */
  get timeFallsLine(): number | null {
    return this.#clock.firstRegressionLine
  }

  /** Whether the times order the operations although they go back between entries. */
  get isByTimes(): boolean {
    const { order } = this.#options
    if (this.#clock.firstRegressionLine === null || order === 'entries' || !this.#clock.hasAllTimes)
      return false
    return order === 'times' || this.#isLoggedOnCompletion || this.#isJoined
  }

  get #isLoggedOnCompletion(): boolean {
    return this.#areCompletionsAdjacent && this.#clock.areEndsMonotonic
  }

  /** Whether the log numbers its events, as Jepsen does when it puts them in order. */
  get #isIndexed(): boolean {
    return this.#indexLast > -Infinity && !this.#isIndexInvalid
  }

  /** Returns the ambiguity if line order and times disagree and nothing shows which is right. Call it after `end`. */
  ambiguity(isWallClock: boolean): Ambiguity | null {
    const { firstRegressionLine, tieLine, hasAllTimes, isJitter } = this.#clock
    if (this.#options.order !== 'auto' || !hasAllTimes || this.#invocations === 0) return null
    if (firstRegressionLine !== null) {
      if ((this.#isIndexed && isJitter) || this.#isLoggedOnCompletion) return null
      // Processes that count from their own start may also have run one after another.
      if (this.isByTimes && isWallClock) return null
      const orders = this.isByTimes ? (['times', 'entries'] as const) : (['entries', 'times'] as const)
      const question = textFor('logFormat.question.eventOrder', { line: firstRegressionLine })
      return { question, readings: orders.map((order) => ({ order })), needsRereading: false }
    }
    // If the clock is coarser than the operations, line order is more informative than the times.
    const instantCount = tieLine === null ? 0 : this.#operations.filter((op) => op.call === op.return).length
    if (instantCount <= this.#operations.length / 10) return null
    const question = textFor('logFormat.question.tieOrder', { line: tieLine! })
    const readings = [{ order: 'times' }, { order: 'entries' }] as const
    return { question, readings, needsRereading: false, weakest: 0 }
  }

  /** Whether time goes far back, but never within a process, as in files joined with `cat`. */
  #hasJoinedLogs(): boolean {
    if (this.#clock.firstRegressionLine === null || this.#clock.isJitter || this.#isIndexed) return false
    return this.#operations.every((op) => op.call <= op.return) && timing(this.#operations).overlaps === 0
  }

  /** Returns the operation that the event completes, or null. */
  observe(event: HistoryEvent): OperationDraft | null {
    this.#checkIndex(event)
    const position = this.#entries++
    this.#lastTimeUs = event.timeUs ?? this.#lastTimeUs
    if (event.process === nemesis) {
      this.#faults.push({
        f: event.f ?? nemesis,
        value: event.value ?? event.key ?? null,
        position,
        timeUs: this.#lastTimeUs,
      })
      return null
    }
    const timeUs = this.#clock.observe(event)
    if (event.type !== 'invoke') return this.#complete(event, position, timeUs)
    this.#invoke(event, position, timeUs)
    return null
  }

  end(): DraftHistory {
    const operations = this.#operations
    const { order } = this.#options
    if (order === 'times' && !this.#clock.hasAllTimes)
      throw parseError(
        this.#clock.firstMissingTime!,
        'history.found.eventWithoutTime',
        'logFormat.expected.timeToOrder',
      )
    this.#isJoined = this.#hasJoinedLogs()
    const areTimesUsable =
      this.#clock.firstRegressionLine === null
        ? this.#clock.hasAllTimes && order !== 'entries'
        : this.isByTimes
    const clock = areTimesUsable && this.#invocations > 0 ? 'us' : 'index'
    if (clock === 'index' && this.#invocations > 0) this.#usePositions()
    if (this.isByTimes) operations.sort((a, b) => a.call - b.call)
    const faults = this.#faults.map(({ f, value, position, timeUs }): FaultDraft => {
      const time = clock === 'us' ? timeUs : position
      return { f, value, call: time, return: time }
    })
    return {
      operations,
      faults,
      clock,
      order: this.#firstUnmatched === null || this.#invocations > 0 ? 'realtime' : 'completions',
    }
  }

  #usePositions(): void {
    const { items } = this.#positions
    for (const [position, operation] of this.#operations.entries()) {
      operation.call = items[2 * position]!
      if (operation.return !== Infinity) operation.return = items[2 * position + 1]!
    }
  }

  #invoke(event: HistoryEvent, position: number, timeUs: number): void {
    if (this.#invocations++ === 0 && this.#firstUnmatched !== null)
      this.#dropUnmatchedCompletions(this.#firstUnmatched)
    const name = event.process ?? defaultProcess
    const state = this.#processStates.get(name)
    if (state !== undefined) this.#reuseProcess(name, state, event.location)
    const operation = this.#operations.length
    this.#processStates.set(name, { operation })
    this.#operations.push(this.#draft(event, timeUs, Infinity))
    this.#positions.push(position)
    this.#positions.push(-1)
    this.#lastInvoked = operation
  }

  /**
   * Drops the completions that preceded the first invocation. They are usable only in a log without any invocations.
   */
  #dropUnmatchedCompletions(first: TextLocation): void {
    if (!this.#options.lenient) throw unmatchedCompletionError(first)
    this.#skippedCompletions += this.#operations.length
    this.#operations.length = 0
  }

  /**
   * Handles a process that invokes while an operation is pending, or after an unknown outcome. Jepsen's processes never
   * do.
   */
  #reuseProcess(name: string, state: ProcessState, location: TextLocation): void {
    if (!this.#options.lenient && !('retired' in state && state.mayContinue)) {
      if (name === defaultProcess)
        throw parseError(
          location,
          'history.found.overlapWithoutProcess',
          'history.expected.processInEveryEvent',
        )
      const found =
        'retired' in state
          ? textFor('history.found.invocationAfterInfo', { process: name, line: state.retired })
          : textFor('history.found.overlappingInvocation', {
              process: name,
              line: this.#operations[state.operation]!.line,
            })
      throw new HistoryParseError(location, found, textFor('history.expected.sequentialProcess'))
    }
    this.#options.notes.count('history.overlapStartsNewProcess', location.line)
    this.#generation.set(name, (this.#generation.get(name) ?? 1) + 1)
  }

  #complete(event: HistoryEvent, position: number, timeUs: number): OperationDraft | null {
    const name = event.process ?? defaultProcess
    const state = this.#processStates.get(name)
    if (state === undefined || 'retired' in state) {
      if (this.#invocations === 0) return this.#completeWithoutInvocation(event, position)
      if (!this.#options.lenient) throw unmatchedCompletionError(event.location)
      this.#skippedCompletions++
      return null
    }
    const operation = this.#operations[state.operation]!
    if (this.#lastInvoked !== state.operation) this.#areCompletionsAdjacent = false
    this.#lastInvoked = null
    this.#checkName(event, operation)
    operation.outcome = event.type === 'invoke' ? 'info' : event.type
    if (event.rest !== undefined) operation.rest = { ...operation.rest, ...event.rest }
    operation.isImplied = event.isImplied === true
    if (event.node !== undefined) operation.node = event.node
    if (event.isFinal === true) operation.isFinal = true
    if (event.type === 'info') {
      this.#processStates.set(name, { retired: event.location.line, mayContinue: operation.isImplied })
      return operation
    }
    // Deleting would rehash the map again and again.
    this.#processStates.set(name, undefined)
    operation.return = timeUs
    this.#positions.items[2 * state.operation + 1] = position
    applyResult(operation, event, this.#options)
    return operation
  }

  /** Elle's examples may contain only completions. Each is an operation whose call time is unknown. */
  #completeWithoutInvocation(event: HistoryEvent, position: number): OperationDraft {
    this.#firstUnmatched ??= event.location
    const draft = this.#draft(event, position, event.type === 'info' ? Infinity : position)
    draft.process = event.process ?? `${defaultProcess}${position}`
    draft.outcome = event.type === 'invoke' ? 'info' : event.type
    if (draft.f === 'txn') draft.input = withoutReadResults(draft.input)
    else if (draft.f === 'read') draft.input = null
    applyResult(draft, event, this.#options)
    this.#operations.push(draft)
    return draft
  }

  #draft(event: HistoryEvent, call: number, end: number): OperationDraft {
    const { process, f, key, value, location, rest, transaction } = event
    const name = process ?? defaultProcess
    const generation = this.#generation.get(name) ?? 1
    const operation = operationName(f, value, key)
    const draft: OperationDraft = {
      index: 0,
      process: generation === 1 ? name : `${name}/${generation}`,
      f: operation,
      key: key ?? null,
      input: operation === 'txn' ? withReadPlaceholders(value) : value,
      output: null,
      outputKnown: false,
      call,
      return: end,
      outcome: 'info',
      line: location.line,
      rest,
      isImplied: false,
    }
    if (event.node !== undefined) draft.node = event.node
    if (event.isFinal === true) draft.isFinal = true
    if (transaction !== undefined) draft.transaction = transaction
    return draft
  }

  #checkIndex({ index, location, timeUs }: HistoryEvent): void {
    if (index === null) return
    if (index <= this.#indexLast) {
      const { lenient, order, notes } = this.#options
      this.#isIndexInvalid = true
      if (!lenient && order === 'auto')
        throw new HistoryParseError(
          location,
          textFor('history.found.indexOutOfOrder', { index, previous: this.#indexLast }),
          timeUs === null
            ? textFor('history.expected.increasingIndexes')
            : textFor('logFormat.expected.increasingIndexes'),
          // A field that the program never set.
          index === this.#indexLast && this.#entries === 1 ? [{ map: { index: 'ignore' } }] : [],
        )
      notes.count('history.indexesIgnored', location.line)
    }
    this.#indexLast = index
  }

  #checkName({ f, value, key, location }: HistoryEvent, operation: OperationDraft): void {
    const name = f === null ? operation.f : operationName(f, value, key)
    if (name !== operation.f)
      throw new HistoryParseError(
        location,
        textFor('history.found.completionOf', { f: name, process: operation.process }),
        textFor('history.expected.pendingCompletion', { f: operation.f, line: operation.line }),
      )
    if (key !== undefined && key !== null && operation.key !== null && !isSame(key, operation.key))
      throw new HistoryParseError(
        location,
        textFor('history.found.completionWithKey', { key: describeValue(key) }),
        textFor('history.expected.keyOfInvocation', {
          key: describeValue(operation.key),
          line: operation.line,
        }),
      )
    operation.key ??= key ?? null
  }
}

function unmatchedCompletionError(location: TextLocation): HistoryParseError {
  return parseError(location, 'history.found.orphanCompletion', 'history.expected.invocationFirst')
}

/** Porcupine's key-value logs say get and put; Elle's examples do not name transactions. */
function operationName(f: string | null, value: Json, key: Json | undefined): string {
  if (f === null) return Array.isArray(value) ? 'txn' : 'unnamed'
  if (f === ':txn') return 'txn'
  if (key !== undefined && f === 'get') return 'read'
  return key !== undefined && f === 'put' ? 'write' : f
}

/** Takes an operation's result from its completion. */
function applyResult(operation: OperationDraft, event: HistoryEvent, options: PairingOptions): void {
  const { type, value, output } = event
  if (operation.f === 'cas' && type === 'fail' && options.failedCasAnswers) {
    operation.outcome = 'ok'
    operation.output = false
    operation.outputKnown = true
  } else if (type === 'ok') {
    const defaultOutput = outputOf(operation, value)
    // A separate output field is used if the value carries no information; a cas without a result defaults to true.
    const isUninformative =
      defaultOutput === null || defaultOutput === '' || (defaultOutput === true && isCas(operation))
    operation.output = isUninformative && output !== null ? output : defaultOutput
    operation.outputKnown = true
  }
  // Knossos's examples put a read's result in its invocation.
  if (operation.f === 'read' && (operation.input === null || typeof operation.input !== 'object'))
    operation.input = null
}

function outputOf(operation: OperationDraft, value: Json): Json {
  const { f, input } = operation
  if (f === 'read' || f === 'txn') return f === 'txn' ? withoutColons(value) : value
  if (f === 'write' && !operation.isImplied) return null
  if (isCas(operation))
    return typeof value === 'boolean' || (f !== 'cas' && value !== null && !Array.isArray(value))
      ? value
      : true
  // Jepsen's clients complete an update with its argument.
  return isSame(value, input) && (value === null || !isRead(operation)) ? null : value
}

function isCas({ f, input }: OperationDraft): boolean {
  return f === 'cas' || (Array.isArray(input) && standardName(f) === 'cas')
}

function isSame(a: Json, b: Json): boolean {
  if (a === b || a === null || b === null || typeof a !== 'object' || typeof b !== 'object') return a === b
  const areLists = Array.isArray(a) && Array.isArray(b) && a.length === b.length
  return (
    (areLists && a.every((item, position) => item === b[position])) || canonicalJson(a) === canonicalJson(b)
  )
}

/** A read may be requested as `[:r key]`, without the nil that stands for its result. */
export function withReadPlaceholders(recorded: Json): Json {
  const txn = withoutColons(recorded)
  const isShort = (step: Json): boolean =>
    Array.isArray(step) && step.length === 2 && (step[0] === 'r' || step[0] === 'read')
  if (!Array.isArray(txn) || !txn.some(isShort)) return txn
  return txn.map((step: Json) => (isShort(step) ? [...(step as readonly Json[]), null] : step))
}

/** Steps that were converted from EDN to JSON may have kept the colon of their keyword. */
export function withoutColons(txn: Json): Json {
  const hasColon = (step: Json): step is [string, ...Json[]] =>
    Array.isArray(step) && typeof step[0] === 'string' && step[0][0] === ':'
  if (!Array.isArray(txn) || !hasColon(txn[0] as Json)) return txn
  return txn.map((step: Json) => (hasColon(step) ? [step[0].slice(1), ...step.slice(1)] : step))
}

/** A transaction as invoked: its reads have no results. */
export function withoutReadResults(txn: Json): Json {
  if (!Array.isArray(txn)) return txn
  return txn.map((step: Json) =>
    Array.isArray(step) && (step[0] === 'r' || step[0] === 'read') ? [step[0], step[1] ?? null, null] : step,
  )
}
