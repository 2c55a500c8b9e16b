import {
  byEnd,
  byStart,
  canApplyAll,
  applyTransfer,
  canCoverDifference,
  affectsAccount,
  type BankRead,
  type BankTransfer,
} from './bank-ledger.ts'
import type { CheckBudget } from '../check-budget.ts'

export type BankOrder =
  | { readonly kind: 'found' }
  /** The budget ran out, or overdrafts prevented a result, before an order was found or excluded. */
  | { readonly kind: 'bound' }
  /** No order exists. The best attempt placed `placed` reads. */
  | { readonly kind: 'none'; readonly placed: number }

/**
 * Searches for an order of all operations, consistent with real time, in which every read reflects the transfers
 * before it and no transfer overdraws. An indeterminate transfer may be left out.
 *
 * Transfers commute except for overdrafts, so the search goes from read to read and chooses only the transfers
 * between two of them: those that returned before the read began must be included, and those that began before it
 * returned may be. A read that matches the current balances is placed at once, since any valid order stays valid if
 * it is moved here. Dead ends are memoized by the set of placed operations (Wing and Gong 1993, Lowe 2017, with
 * transfers in bundles).
 */
export function searchBankOrder(
  opening: readonly number[],
  transfers: readonly BankTransfer[],
  reads: readonly BankRead[],
  budget: CheckBudget,
): BankOrder {
  const search = new OrderSearch(opening, transfers, reads, budget)
  return search.run()
}

/** The number of transfers that `#likelySubsets` varies after each prefix. */
const likelyWindow = 8

interface Frame {
  readonly moves: Iterator<BankMove>
  undo: (() => void) | null
}

/** One step of the search: place a bundle (a set of transfers, in some valid order), and then the read. */
interface BankMove {
  readonly transfers: readonly number[]
  readonly read: number
}

class OrderSearch {
  readonly #transfers: readonly BankTransfer[]
  readonly #reads: readonly BankRead[]
  readonly #budget: CheckBudget
  /** Transfers from this index on have an unknown outcome. */
  readonly #acknowledgedCount: number
  readonly #balances: number[]
  readonly #done: { readonly transfers: Uint8Array; readonly reads: Uint8Array }
  readonly #deadEnds = new Set<string>()
  /** All operations before these indexes are placed. Transfers of unknown outcome need not be placed. */
  #firstTransfer = 0
  #firstRead = 0
  #placed = 0
  /** True if a bundle was abandoned because of an overdraft. */
  #overdrawn = false
  #placedMax = -1

  constructor(
    opening: readonly number[],
    transfers: readonly BankTransfer[],
    reads: readonly BankRead[],
    budget: CheckBudget,
  ) {
    this.#balances = [...opening]
    // Acknowledged transfers come first, so that uncertain ones do not hold back the index of the first unplaced
    // transfer.
    const acknowledged = transfers.filter(({ end }) => Number.isFinite(end)).sort(byStart)
    const uncertain = transfers.filter(({ end }) => !Number.isFinite(end)).sort(byStart)
    this.#transfers = [...acknowledged, ...uncertain]
    this.#acknowledgedCount = acknowledged.length
    this.#reads = [...reads].sort(byStart)
    this.#budget = budget
    this.#done = { transfers: new Uint8Array(transfers.length), reads: new Uint8Array(reads.length) }
  }

  run(): BankOrder {
    const stack: Frame[] = [{ moves: this.#moves(), undo: null }]
    for (let frame = stack.at(-1); frame !== undefined; frame = stack.at(-1)) {
      frame.undo?.()
      frame.undo = null
      if (this.#placed === this.#reads.length && this.#canFinish()) return { kind: 'found' }
      if (!this.#budget.spend()) return { kind: 'bound' }
      const next = frame.moves.next()
      if (next.done === true) {
        if (this.#budget.stopped !== null) return { kind: 'bound' }
        this.#deadEnds.add(this.#key())
        stack.pop()
        continue
      }
      frame.undo = this.#place(next.value)
      if (this.#deadEnds.size > 0 && this.#deadEnds.has(this.#key())) continue
      const moves = this.#moves()
      stack.push({ moves, undo: null })
    }
    return this.#overdrawn ? { kind: 'bound' } : { kind: 'none', placed: this.#placedMax }
  }

  /** Every possible move: the next read, and the transfers placed before it. */
  *#moves(): Generator<BankMove> {
    const next = this.#nextReads()
    this.#placedMax = Math.max(this.#placedMax, this.#placed)
    const limit = next.reduce((min, index) => Math.min(min, this.#reads[index]!.end), Infinity)
    const pending = this.#unplacedTransfers(limit)
    for (const read of next) {
      const { begin, balances } = this.#reads[read]!
      const isRequired = (index: number): boolean => this.#transfers[index]!.end < begin
      if (balances.every((balance, i) => balance === this.#balances[i]) && !pending.some(isRequired)) {
        yield { transfers: [], read }
        return
      }
    }
    for (const read of next) yield* this.#movesTo(read, pending)
  }

  *#movesTo(read: number, pending: readonly number[]): Generator<BankMove> {
    const { begin, balances } = this.#reads[read]!
    const required = pending.filter((index) => this.#transfers[index]!.end < begin)
    const optionalIndexes = pending
      .filter((index) => this.#transfers[index]!.end >= begin)
      .sort((a, b) => byEnd(this.#transfers[a]!, this.#transfers[b]!))
    const missing = balances.map((balance, i) => balance - this.#balances[i]!)
    for (const index of required) applyTransfer(missing, this.#transfers[index]!, -1)
    for (const chosen of this.#subsets(optionalIndexes, missing)) {
      const bundle = [...required, ...chosen]
      if (this.#canApply(bundle, [])) yield { transfers: bundle, read }
      if (this.#budget.stopped !== null) return
    }
  }

  /** The reads that may come next, because no other unplaced one returned before they began. Ordered by return time. */
  #nextReads(): number[] {
    const found: number[] = []
    let limit = Infinity
    for (let index = this.#firstRead; index < this.#reads.length; index++) {
      const { begin, end } = this.#reads[index]!
      if (begin > limit) break
      if (this.#done.reads[index] === 1) continue
      found.push(index)
      limit = Math.min(limit, end)
    }
    return found
      .filter((index) => this.#reads[index]!.begin <= limit)
      .sort((a, b) => this.#reads[a]!.end - this.#reads[b]!.end)
  }

  /** Returns the unplaced transfers that began by `limit`. */
  #unplacedTransfers(limit: number): number[] {
    const found: number[] = []
    const collect = (first: number, end: number): void => {
      for (let index = first; index < end && this.#transfers[index]!.begin <= limit; index++) {
        if (this.#done.transfers[index] === 0) found.push(index)
      }
    }
    collect(this.#firstTransfer, this.#acknowledgedCount)
    collect(this.#acknowledgedCount, this.#transfers.length)
    return found
  }

  /** Yields the bundles of transfers that add up to the missing difference, those with the fewest picks first. */
  *#subsets(optionalIndexes: readonly number[], missing: readonly number[]): Generator<number[]> {
    if (missing.every((amount) => amount === 0)) yield []
    if (
      !canCoverDifference(
        optionalIndexes.map((index) => this.#transfers[index]!),
        missing,
      )
    )
      return
    yield* this.#likelySubsets(optionalIndexes, [...missing])
    for (let picks = 1; picks <= optionalIndexes.length && this.#budget.stopped === null; picks++) {
      yield* this.#choose(optionalIndexes, [...missing], picks, [])
    }
  }

  /**
   * Transfers usually take effect in return order, which is the order of `optionalIndexes`. This yields its prefixes,
   * varying a few transfers near the end.
   */
  *#likelySubsets(optionalIndexes: readonly number[], remaining: number[]): Generator<number[]> {
    for (let first = 0; first < optionalIndexes.length && this.#budget.spend(); first++) {
      const nearby = optionalIndexes
        .slice(first, first + likelyWindow)
        .map((index) => this.#transfers[index]!)
      for (const chosen of matchingSubsets(nearby, remaining)) {
        const bundle = [
          ...optionalIndexes.slice(0, first),
          ...chosen.map((position) => optionalIndexes[first + position]!),
        ]
        if (this.#isClosed(bundle, optionalIndexes)) yield bundle
      }
      applyTransfer(remaining, this.#transfers[optionalIndexes[first]!]!, -1)
    }
  }

  /**
   * Yields the bundles that take exactly `picks` picks. A pick is a transfer that affects an account whose balance
   * differs, plus the transfers that returned before it began. Bundles with no net effect are skipped, since they can
   * be placed later.
   */
  *#choose(
    optionalIndexes: readonly number[],
    missing: number[],
    picks: number,
    chosen: readonly number[],
  ): Generator<number[]> {
    if (!this.#budget.spend()) return
    const differingAccount = missing.findIndex((amount) => amount !== 0)
    if (differingAccount === -1 && picks === 0) yield [...chosen]
    if (differingAccount === -1 || picks === 0) return
    let rest = optionalIndexes
    for (const index of optionalIndexes) {
      if (!affectsAccount(this.#transfers[index]!, differingAccount)) continue
      const bundle = this.#withEarlier(index, optionalIndexes, chosen)
      // A transfer that was already tried is excluded from then on, since all bundles with it have been seen.
      if (bundle.every((other) => rest.includes(other))) {
        for (const other of bundle) applyTransfer(missing, this.#transfers[other]!, -1)
        yield* this.#choose(
          rest.filter((other) => !bundle.includes(other)),
          missing,
          picks - 1,
          [...chosen, ...bundle],
        )
        for (const other of bundle) applyTransfer(missing, this.#transfers[other]!, 1)
      }
      rest = rest.filter((other) => other !== index)
      if (this.#budget.stopped !== null) return
    }
  }

  /** Whether the bundle includes every transfer that returned before one of its members began. */
  #isClosed(bundle: readonly number[], optionalIndexes: readonly number[]): boolean {
    const last = bundle.reduce((last, index) => Math.max(last, this.#transfers[index]!.begin), -Infinity)
    return optionalIndexes.every((index) => this.#transfers[index]!.end >= last || bundle.includes(index))
  }

  /** Returns a transfer with the unplaced ones that returned before it began. */
  #withEarlier(index: number, optionalIndexes: readonly number[], chosen: readonly number[]): number[] {
    const { begin } = this.#transfers[index]!
    const isEarlier = (other: number): boolean =>
      this.#transfers[other]!.end < begin && !chosen.includes(other)
    return [...optionalIndexes.filter(isEarlier), index]
  }

  /** Whether the transfers after the last read can be applied without an overdraft. */
  #canFinish(): boolean {
    const rest = this.#unplacedTransfers(Infinity)
    return this.#canApply(
      rest.filter((index) => index < this.#acknowledgedCount),
      rest.filter((index) => index >= this.#acknowledgedCount),
    )
  }

  #canApply(bundle: readonly number[], optional: readonly number[]): boolean {
    const transfersAt = (indexes: readonly number[]): BankTransfer[] =>
      indexes.map((index) => this.#transfers[index]!)
    const possible = canApplyAll(this.#balances, transfersAt(bundle), transfersAt(optional), this.#budget)
    // Other transfers in between that cancel out might have funded the bundle; the search does not try them all.
    if (!possible) this.#overdrawn = true
    return possible
  }

  #place({ transfers, read }: BankMove): () => void {
    const before = { first: this.#firstTransfer, firstReading: this.#firstRead }
    for (const index of transfers) {
      this.#done.transfers[index] = 1
      applyTransfer(this.#balances, this.#transfers[index]!, 1)
    }
    this.#done.reads[read] = 1
    this.#placed++
    while (this.#firstTransfer < this.#acknowledgedCount && this.#done.transfers[this.#firstTransfer] === 1)
      this.#firstTransfer++
    while (this.#done.reads[this.#firstRead] === 1) this.#firstRead++
    return () => {
      for (const index of transfers) {
        this.#done.transfers[index] = 0
        applyTransfer(this.#balances, this.#transfers[index]!, -1)
      }
      this.#done.reads[read] = 0
      this.#placed--
      this.#firstTransfer = before.first
      this.#firstRead = before.firstReading
    }
  }

  /** The set of placed operations, as a string. */
  #key(): string {
    const after = (done: Uint8Array, first: number): string => {
      const placed: number[] = []
      for (let index = done.indexOf(1, first); index !== -1; index = done.indexOf(1, index + 1))
        placed.push(index)
      return `${first}+${placed.join(',')}`
    }
    return `${after(this.#done.transfers, this.#firstTransfer)}/${after(this.#done.reads, this.#firstRead)}`
  }
}

/** Returns the subsets of a few transfers, as indexes, that add up to the difference. */
function matchingSubsets(transfers: readonly BankTransfer[], missing: readonly number[]): number[][] {
  const found: number[][] = []
  const remaining = [...missing]
  const chosen: number[] = []
  const visit = (position: number): void => {
    const transfer = transfers[position]
    if (transfer === undefined) {
      if (remaining.every((amount) => amount === 0)) found.push([...chosen])
      return
    }
    visit(position + 1)
    applyTransfer(remaining, transfer, -1)
    chosen.push(position)
    visit(position + 1)
    chosen.pop()
    applyTransfer(remaining, transfer, 1)
  }
  visit(0)
  return found
}
