import type { RecordedHistory } from '../../history/recorded-history.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import { limitReached } from '../limit-messages.ts'
import type { CheckBudget } from '../check-budget.ts'
import { analyse, type Analysis } from './analysis.ts'
import { impliedAnomalies, violationKindOf, type Anomaly } from './anomaly.ts'
import type { AnomalyExample } from './anomaly-collector.ts'
import {
  impliedLevels,
  isConfirmed,
  isolationLevel,
  isolationLevels,
  isRefuted,
  strongestOf,
  weakestOf,
  type IsolationLevel,
} from './isolation-level.ts'
import { isDecidedByCycles, keepsSessionOrder, type LevelSearch } from './level-search.ts'
import { noAssumptions, type OrderAssumptions } from './register-order.ts'
import { aborted } from './transaction.ts'
import { undecided, type Undecided } from '../../model/results/finding.ts'

export interface TransactionsOptions {
  /** The required level. If null, the strongest level that the recording can refute is used. */
  readonly level: string | null
  /** The assumptions about the version order of registers. */
  readonly assumed?: OrderAssumptions
  /** For registers, decides the cases that cycle detection leaves open. Without it, `ok` means that no cycle was found. */
  readonly search?: LevelSearch
  /** Whether registers certainly began with the history's initial value, so that reading an unwritten one is a violation. */
  readonly isInitialKnown?: boolean
  readonly budget: CheckBudget
  readonly progress: (part: number) => void
}

const check = 'transactions'

/**
 * Checks a history for anomalies that the requested isolation level forbids: those of single steps, and dependency
 * cycles (Adya 1999; Kingsbury and Alvaro 2020). `illegal` is proved. `ok` means that none was found, which is
 * nearly complete for lists, and for registers covers the versions that could be ordered.
 */
export function checkTransactions(
  history: RecordedHistory,
  kind: 'list' | 'register',
  {
    level: requestedLevel,
    assumed = noAssumptions,
    search,
    isInitialKnown,
    budget,
    progress,
  }: TransactionsOptions,
): Verdict {
  const level = requestedLevel === null ? strongestFor(history.order) : isolationLevel(requestedLevel)
  if (level === null) {
    const values = { level: requestedLevel!, levels: isolationLevels.join(', ') }
    return unknownVerdict(undecided('unsupported', 'transactions.no-such-level', values))
  }
  const { order } = history
  const analysis = analyse(
    history,
    kind,
    assumed,
    budget,
    progress,
    kind === 'list' || isInitialKnown === true,
  )
  const violation = provenAnomalies(analysis).find((item) => isRefuted(level, [item]))
  const unknownReason = violation === undefined ? reasonForUnknown(analysis, order, level, budget) : null
  const usableSearch = search !== undefined && isSearchable(analysis, order) ? search : null
  // A read of an unwritten value is an anomaly if sessions are recorded from the first write on, as in session
  // histories. The search decides that case, and also a history whose repeated values were never read.
  const isOpenToSearch =
    unknownReason?.kind === 'unknown-initial-value' ||
    (unknownReason?.kind === 'ambiguous' && impliedLevels(strongestFor(order)).has(level))
  const isUndecided = violation === undefined && (unknownReason === null || isOpenToSearch)
  const areCyclesEnough = isDecidedByCycles(level, order) && unknownReason?.kind !== 'ambiguous'
  const needsSearch = isUndecided && search !== undefined && !areCyclesEnough
  // The requested level is searched first, so that it gets the whole budget.
  const searchResult = needsSearch
    ? (search.proveReadCommitted(level) ?? usableSearch?.decideRequested(level) ?? null)
    : null
  const data = dataOf(analysis, order, level, usableSearch)
  const passes = (item: IsolationLevel): boolean =>
    kind === 'list'
      ? passesOnLists(item, [...provenAnomalies(analysis), ...analysis.undecided], order)
      : isDecidedByCycles(item, order) || usableSearch?.holds(item) === true
  const levels = (): CatalogueText => levelsText(level, order, data, passes)
  if (violation !== undefined) return illegalVerdict(analysis, history, violation, levels(), data)
  if (searchResult !== null) return searchVerdict(searchResult, level, levels, data)
  const reason =
    unknownReason ??
    (needsSearch ? undecided('inconclusive', 'transactions.undecided', { level }) : null) ??
    (kind === 'list' && !passes(level)
      ? undecided(
          'inconclusive',
          passesOnLists(level, provenAnomalies(analysis), order)
            ? 'transactions.undecided'
            : 'transactions.partly-checked',
          { level },
        )
      : null)
  if (reason !== null) return { ...unknownVerdict(reason), witness: { ...noWitness, data } }
  const messageKey = analysis.unorderedKeyCount > 0 ? 'transactions.ok.partly' : 'transactions.ok'
  const { count, keysOpen } = data
  return {
    check,
    answer: 'ok',
    sentence: textFor(messageKey, { level, count, keys: keysOpen }),
    witness: { ...noWitness, data },
  }
}

/** A level that includes the order of each session follows only from a level that does too. */
function passesOnLists(
  level: IsolationLevel,
  found: readonly Anomaly[],
  order: RecordedHistory['order'],
): boolean {
  const needsSessions = keepsSessionOrder(level) && order !== 'completions'
  const cycleOfProcess = level === 'prefix' ? 'G-nonadjacent-process' : 'G-single-process'
  const implied = impliedAnomalies(found)
  return (
    isConfirmed(level, found) &&
    !(needsSessions && (implied.has(cycleOfProcess) || implied.has('G1c-process')))
  )
}

/**
 * The anomalies that refute levels. An unwritten value may be a register's initial value; in a list it would also
 * be a prefix of every other read.
 */
function provenAnomalies({ isInitialKnown, collector }: Analysis): Anomaly[] {
  return collector.kinds.filter((item) => isInitialKnown || item !== 'unexpected-read')
}

/**
 * Whether a search for an order is useful. It is useless if a single read is already anomalous.
 * Session histories are searched despite an anomalous read, because there it violates every level.
 */
function isSearchable({ collector, isFinished }: Analysis, order: RecordedHistory['order']): boolean {
  if (!isFinished) return false
  const faults: readonly Anomaly[] = ['G1a', 'G1b', 'internal', 'future-read', 'unexpected-read']
  return order === 'session' || !faults.some((item) => collector.has(item))
}

/** The verdict of a search for the requested level. */
function searchVerdict(
  found: Verdict,
  level: IsolationLevel,
  others: () => CatalogueText,
  data: TransactionsData,
): Verdict {
  const { answer, witness } = found
  const values = { ...found.sentence.values, level }
  const needsSessions = ![...data.refuted, ...data.alsoRefuted].includes(level) && keepsSessionOrder(level)
  const levels = needsSessions ? textFor('transactions.sessions', { level }) : others()
  return {
    ...found,
    check,
    // A level that holds because a stronger one does is reported under its own name.
    sentence: answer === 'ok' ? textFor(found.sentence.key, values) : found.sentence,
    witness: {
      ...witness,
      reasons: answer === 'illegal' ? [levels, ...witness.reasons, ...sqlLevelText(data)] : witness.reasons,
      data: { ...data, search: witness.data },
    },
  }
}

/** The strongest level that a recording of this order can refute. */
function strongestFor(order: RecordedHistory['order']): IsolationLevel {
  if (order === 'realtime') return 'strict-serializable'
  return order === 'session' ? 'strong-session-serializable' : 'serializable'
}

/** The reason why the verdict is unknown although no anomaly was found, or null. */
function reasonForUnknown(
  { writers, describer, transactions, collector, dependencies, isFinished }: Analysis,
  order: RecordedHistory['order'],
  level: IsolationLevel,
  budget: CheckBudget,
): Undecided | null {
  if (!isFinished) return limitReached(budget)
  if (writers.repeated !== null) {
    const { version, transactionIds } = writers.repeated
    const key = transactions.key.find(
      (_, s) => transactions.owner[s] === transactionIds[1] && transactions.version[s] === version,
    )
    return undecided('ambiguous', 'transactions.repeated-write', {
      first: describer.transaction(transactionIds[0]),
      second: describer.transaction(transactionIds[1]),
      value: describer.version(version),
      key: describer.key(key ?? 0),
    })
  }
  if (collector.has('unexpected-read'))
    return {
      answer: 'unknown',
      kind: 'unknown-initial-value',
      sentence: collector.example('unexpected-read').sentence,
    }
  if (!impliedLevels(strongestFor(order)).has(level))
    return undecided('no-real-time', 'transactions.no-times', { level })
  return dependencies === 0 && hasWriteConflict(transactions)
    ? undecided('incomplete-history', 'transactions.no-order')
    : null
}

/** Whether two transactions wrote the same key, so that there is something to be ordered. */
function hasWriteConflict({ keys, owner, isWrite, key, status }: Analysis['transactions']): boolean {
  const writer = new Int32Array(keys.length).fill(-1)
  return owner.some((t, s) => {
    if (isWrite[s] === 0 || status[t] === aborted) return false
    const before = writer[key[s]!]!
    writer[key[s]!] = t
    return before !== -1 && before !== t
  })
}

interface TransactionsData {
  readonly level: string
  readonly count: number
  readonly dependencies: number
  /** The number of keys whose versions have no total order. */
  readonly keysOpen: number
  readonly anomalies: { readonly [name: string]: number }
  /**
   * The weakest levels that are ruled out, the other ruled-out levels, and the strongest levels that the history may
   * still satisfy.
   */
  readonly refuted: readonly string[]
  readonly alsoRefuted: readonly string[]
  readonly possible: readonly string[]
  readonly [name: string]: string | number | readonly string[] | { readonly [name: string]: number }
}

function dataOf(
  analysis: Analysis,
  order: RecordedHistory['order'],
  level: IsolationLevel,
  search: LevelSearch | null,
): TransactionsData {
  const { transactions, collector, dependencies, unorderedKeyCount } = analysis
  const kinds = provenAnomalies(analysis)
  const checkedLevels = impliedLevels(strongestFor(order))
  const byCycles = isolationLevels.filter((item) => isRefuted(item, kinds))
  const bySearch = search?.findViolated([...checkedLevels].filter((item) => !byCycles.includes(item))) ?? []
  const refuted = isolationLevels.filter(
    (item) => byCycles.includes(item) || bySearch.some((weaker) => impliedLevels(item).has(weaker)),
  )
  const weakest = weakestOf(refuted)
  const possible = strongestRemaining(
    isolationLevels.filter(
      (item) => checkedLevels.has(item) && !refuted.includes(item) && !isUndecidable(item, refuted),
    ),
    search,
  )
  return {
    level,
    count: transactions.status.reduce((sum, status) => sum + (status === aborted ? 0 : 1), 0),
    dependencies,
    keysOpen: unorderedKeyCount,
    anomalies: Object.fromEntries(collector.kinds.map((item) => [item, collector.count(item)])),
    refuted: weakest,
    alsoRefuted: refuted.filter((item) => !weakest.includes(item)),
    possible,
  }
}

/** The strongest of these levels, without those that the order of the sessions rules out. */
function strongestRemaining(levels: readonly IsolationLevel[], search: LevelSearch | null): IsolationLevel[] {
  const strongest = strongestOf(levels)
  const violated = strongest.find((level) => search?.violatesSessions(level))
  return violated === undefined
    ? strongest
    : strongestRemaining(
        levels.filter((level) => level !== violated),
        search,
      )
}

/**
 * Whether the search cannot decide the level. Only a cycle of updates violates `update-serializable`, and the search
 * cannot distinguish such a cycle from a cycle through a read-only transaction.
 */
function isUndecidable(level: IsolationLevel, refuted: readonly IsolationLevel[]): boolean {
  return level === 'update-serializable' && refuted.includes('serializable')
}

function illegalVerdict(
  analysis: Analysis,
  { operations }: RecordedHistory,
  violation: Anomaly,
  levels: CatalogueText,
  data: TransactionsData,
): Verdict {
  const { collector } = analysis
  const main = collector.example(violation)
  const others = provenAnomalies(analysis).filter((item) => item !== violation)
  const cycleKind =
    main.cycle === undefined ? others.find((item) => provesSame(collector.example(item), main)) : undefined
  const proof = cycleKind === undefined ? main : collector.example(cycleKind)
  // Another anomaly is described only if it rules out a further level.
  const shown = [violation, ...(cycleKind === undefined ? [] : [cycleKind])]
  const described: AnomalyExample[] = []
  for (const item of others) {
    if (!isolationLevels.some((weaker) => isRefuted(weaker, [item]) && !isRefuted(weaker, shown))) continue
    shown.push(item)
    described.push(collector.example(item))
  }
  const unmentioned = others.filter((item) => !impliedAnomalies(shown).has(item))
  const cited = [main, proof, ...described].flatMap(({ transactions, sources = [] }) => [
    ...transactions,
    ...sources,
  ])
  return {
    check,
    answer: 'illegal',
    kind: violationKindOf(violation),
    sentence: main.sentence,
    witness: {
      events: [],
      operations: [...new Set(cited.map((t) => operations[t]!.index))].sort((a, b) => a - b),
      reasons: [
        levels,
        ...(main.reasons ?? []),
        ...(proof.cycle ?? []).map((edge) => edge.sentence),
        ...described.map((item) => item.sentence),
        ...(unmentioned.length === 0
          ? []
          : [textFor('transactions.also', { anomalies: unmentioned.join(', ') })]),
        ...sqlLevelText(data),
      ],
      data,
      ...(proof.cycle === undefined ? {} : { cycle: proof.cycle }),
    },
  }
}

/** Names the strongest level of SQL databases that remains, if repeatable read does not. */
function sqlLevelText({ refuted, alsoRefuted }: TransactionsData): CatalogueText[] {
  const remains = (level: IsolationLevel): boolean => !refuted.includes(level) && !alsoRefuted.includes(level)
  if (remains('repeatable-read') || !remains('read-uncommitted')) return []
  if (remains('snapshot-isolation')) return [textFor('transactions.sql.snapshot-isolation')]
  return [
    textFor('transactions.sql', { name: remains('read-committed') ? 'READ COMMITTED' : 'READ UNCOMMITTED' }),
  ]
}

/** Names the weakest levels that are ruled out, and the strongest that pass. The others are not decided. */
function levelsText(
  level: IsolationLevel,
  order: RecordedHistory['order'],
  { refuted, alsoRefuted }: TransactionsData,
  passes: (level: IsolationLevel) => boolean,
): CatalogueText {
  const checked = impliedLevels(strongestFor(order))
  const remains = (item: IsolationLevel): boolean => !refuted.includes(item) && !alsoRefuted.includes(item)
  const possible = strongestOf(
    isolationLevels.filter((item) => checked.has(item) && remains(item) && passes(item)),
  )
  const values = { level, refuted: refuted.join(', '), possible: possible.join(', ') }
  if (possible.length === 0) return textFor('transactions.levels.none', values)
  // If no other level is ruled out, the violated one is the strongest there is.
  return textFor(alsoRefuted.length === 0 ? 'transactions.levels.strongest' : 'transactions.levels', values)
}

/** Whether an example is a cycle over the transactions of another, such as a lost update. */
function provesSame({ cycle, transactions }: AnomalyExample, other: AnomalyExample): boolean {
  return (
    cycle !== undefined && transactions.slice(0, cycle.length).every((t) => other.transactions.includes(t))
  )
}

function unknownVerdict(reason: Undecided): Verdict {
  return { check, ...reason, witness: noWitness }
}
