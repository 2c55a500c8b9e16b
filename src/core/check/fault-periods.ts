/**
 * Divides a history into periods by the records of its nemesis. Only a partition whose record lists its sides or the
 * links that it cut is interpreted. Other records are quoted, because a name such as `start` begins a fault in one test
 * and ends it in another.
 */
import { countWhile } from '../base/count-while.ts'
import { isJsonObject, type Json } from '../base/json.ts'
import { valueText } from '../history/value-text.ts'
import type { FaultRecord, RecordedHistory } from '../history/recorded-history.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { timeText } from './time-text.ts'

/** Jepsen's description of a partition: for each node, the nodes whose messages it drops. */
type Grudge = { readonly [node: string]: readonly Json[] }

interface Partition {
  readonly grudge: Grudge
  readonly start: FaultRecord
  /** Infinity if no record ends it. */
  until: number
}

const valueLengthMax = 40

export class FaultPeriods {
  readonly #records: readonly FaultRecord[]
  readonly #clock: RecordedHistory['clock']
  /** Per record, the partition that is in force after it. */
  readonly #partitions: (Partition | null)[] = []

  constructor({ faults = [], clock }: RecordedHistory) {
    this.#records = faults
    this.#clock = clock
    let open: Partition | null = null
    for (const record of faults) {
      const grudge = grudgeOf(record)
      if (open !== null && !repeats(record, open.start) && (grudge !== null || mayEnd(record, open.start))) {
        open.until = Math.min(open.until, record.call)
        open = null
      }
      if (grudge !== null)
        open ??= { grudge, start: record, until: record.return > record.call ? record.return : Infinity }
      this.#partitions.push(open)
    }
  }

  /** Whether the records show that a fault was in force at this time. */
  isFaulty(time: number): boolean {
    const position = this.#positionAt(time)
    return position >= 0 && (this.#partitionAt(time) !== null || time < this.#records[position]!.return)
  }

  /** Returns a clause that says when, among the faults, something happened on a node; null if there are no records. */
  describe(time: number, node: string | undefined): CatalogueText | null {
    const position = this.#positionAt(time)
    const [last, next] = [this.#records[position], this.#records[position + 1]]
    if (last === undefined) return next === undefined ? null : textFor('place.before', this.#quote(next))
    const partition = this.#partitionAt(time)
    const others = this.cutOffAt(time, node)
    if (partition !== null && others.length > 0) {
      const { start, until } = partition
      const cut = { node: node!, others: others.join(', '), time: this.#format(start.call) }
      return until === Infinity
        ? textFor('place.cutOffSince', cut)
        : textFor('place.cutOff', { ...cut, time2: this.#format(until) })
    }
    if (time < last.return)
      return textFor('place.during', { ...this.#quote(last), time2: this.#format(last.return) })
    if (next === undefined) return textFor('place.after', this.#quote(last))
    const { record, time: time2 } = this.#quote(next)
    return textFor('place.between', { ...this.#quote(last), next: record, time2 })
  }

  /** The nodes from which this one was cut off at this time. */
  cutOffAt(time: number, node: string | undefined): string[] {
    const partition = this.#partitionAt(time)
    return partition === null || node === undefined ? [] : cutOffFrom(node, partition.grudge)
  }

  #partitionAt(time: number): Partition | null {
    const partition = this.#partitions[this.#positionAt(time)] ?? null
    return partition !== null && time < partition.until ? partition : null
  }

  #positionAt(time: number): number {
    return countWhile(this.#records, ({ call }) => call <= time) - 1
  }

  #quote({ f, value, call }: FaultRecord): { record: string; time: string } {
    const text = typeof value === 'string' ? value : JSON.stringify(value)
    const isShown = value !== null && text !== '' && text.length <= valueLengthMax
    return { record: isShown ? `${f} ${text}` : f, time: this.#format(call) }
  }

  #format(time: number): string {
    return timeText(time, this.#clock)
  }
}

/**
 * Jepsen completes the start of a partition with `[:isolated grudge]`, and formerly with the text `Cut off grudge`.
 * Other programs list the sides.
 */
function grudgeOf({ f, value }: FaultRecord): Grudge | null {
  const items = Array.isArray(value) ? (value as readonly Json[]) : []
  if (f.includes('partition') && !mayHeal(f) && items.length > 1 && items.every(Array.isArray)) {
    const sides = items as readonly (readonly Json[])[]
    const others = (side: readonly Json[]): Json[] => sides.flat().filter((node) => !side.includes(node))
    return Object.fromEntries(sides.flatMap((side) => side.map((node) => [valueText(node), others(side)])))
  }
  if (typeof value === 'string' && /^"?Cut off \{/.test(value)) {
    const names = (text: string): string[] => text.match(/[\w.-]+/g) ?? []
    const entries = [...value.matchAll(/([\w.-]+)\W{0,2} #\{([^}]*)\}/g)]
    return Object.fromEntries(entries.map(([, node, others]) => [node!, names(others!)]))
  }
  const [tag, grudge] = items
  return tag === 'isolated' && isJsonObject(grudge) && Object.values(grudge).every(Array.isArray)
    ? (grudge as Grudge)
    : null
}

/** The nodes with which this one can exchange messages in neither direction. */
function cutOffFrom(node: string, grudge: Grudge): string[] {
  const droppedBy = (name: string): string[] => (Object.hasOwn(grudge, name) ? grudge[name]!.map(String) : [])
  return droppedBy(node)
    .filter((other) => droppedBy(other).includes(node))
    .sort()
}

function repeats(record: FaultRecord, start: FaultRecord): boolean {
  return record.f === start.f && JSON.stringify(record.value) === JSON.stringify(start.value)
}

/** `start-x` is ended by `stop-x`, and not by `stop-y`. A partition of any name is ended by healing the network. */
function mayEnd({ f, value }: FaultRecord, start: FaultRecord): boolean {
  const stop = start.f.replace('start', 'stop')
  return value === 'network-healed' || (f === stop && f !== start.f) || mayHeal(f)
}

function mayHeal(f: string): boolean {
  return /^(?:stop$|heal|stop-partition)/.test(f)
}
