import type { Json } from '../../../../../core/base/json.ts'
import { parseError, quoted, describeValue, type TextLocation } from '../history-problem.ts'
import type { ReadingNotes } from '../reading-notes.ts'
import { timeUnits, type TimeUnit } from '../reading-report.ts'
import type { FaultDraft, OperationDraft } from './operation-draft.ts'

type Notation = 'number' | 'zoned' | 'local'

/** Decimal places from a unit down to nanoseconds. Numbers without a unit keep nine places, like seconds. */
const decimalPlacesOf = { ns: 0, us: 3, ms: 6, s: 9, none: 9 } as const
const decimal = /^([+-]?)(?=\.?\d)(\d{0,40})(?:\.(\d{0,40}))?(?:e([+-]?\d{1,2}))?$/i
const iso =
  /^(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d)(?:[.,](\d{1,9}))? ?(Z|UTC|[+-]\d\d(?::?\d\d)?)?(?:(?<=[+-]\d{4}) [A-Z]{2,5}(?: m=[+-][\d.]+)?)?$/i
const exactMax = 2n ** 52n
/** Times are counted in billionths of a nanosecond, because a `time` without a unit may really be in seconds. */
const subunitDecimalPlaces = 9
const subunitsPerNs = 10n ** BigInt(subunitDecimalPlaces)
const microsecondsOf = { ns: 1e-3, us: 1, ms: 1e3, s: 1e6 } as const

/**
 * Reads the times of one file as microseconds, or as plain positions where they have no unit. A double cannot hold
 * nanoseconds since 1970, so wall-clock times are counted from the first one, in integer arithmetic.
 */
export class TimeScale {
  readonly #notes: ReadingNotes
  #notation: Notation | null = null
  #unit: TimeUnit | 'none' = 'none'
  /** The time origin, in billionths of a nanosecond; null if times are small enough as they are. */
  #base: bigint | null = null

  /** The base as a double, where the file's times are doubles themselves. */
  #baseNumber: number | null = null
  /** The unit of numbers whose column names none; undefined until one was read. */
  #assumed: TimeUnit | null | undefined
  /** The first time of the file as a plain number; NaN before it, and for a date. */
  firstTime = NaN
  hasTimes = false
  /** Whether a unit was only assumed, as Jepsen's nanoseconds are. */
  isUnitAssumed = false

  /** `earlier`: the scale of the file before this one in the same history. */
  constructor(notes: ReadingNotes, earlier: TimeScale | null = null) {
    this.#notes = notes
    if (earlier === null) return
    this.#notation = earlier.#notation
    this.#unit = earlier.#unit
    this.#base = earlier.#base
    this.#baseNumber = earlier.#baseNumber
    this.#assumed = earlier.#assumed
    this.isUnitAssumed = earlier.isUnitAssumed
  }

  /**
   * Infers the unit of a column that names none, from its first time. If that time is a plausible Unix time, and it has
   * a fraction or `mayBeUnix` is set, returns the unit of that Unix time. Otherwise returns `defaultUnit`.
   */
  unitFor(time: Json, defaultUnit: TimeUnit | null, mayBeUnix: boolean): TimeUnit | null {
    if (this.#assumed !== undefined) return this.#assumed
    const value = Number(time)
    const unit = mayBeUnix || !Number.isInteger(value) ? unixUnitOf(value) : null
    this.isUnitAssumed = unit === null && !Number.isNaN(value)
    return (this.#assumed = unit === null || (defaultUnit === null && !mayBeUnix) ? defaultUnit : unit)
  }

  /** Converts a duration to the scale of the times that were read; null if only one of the two has a known unit. */
  scaleDuration(duration: number, unit: TimeUnit | null): number | null {
    if (unit === null) return this.isTimed ? null : duration
    return this.isTimed ? duration * microsecondsOf[unit] : null
  }

  /** The length, on the scale of the results, of the unit in which the times are written. Dates are in seconds. */
  get unitLength(): number {
    return this.#notation === 'number' ? this.#scaled(1) : microsecondsOf.s
  }

  /** Whether the times are dates, or Unix times too large for a clock that started with the program. */
  get isWallClock(): boolean {
    const unit = unixUnitOf(this.firstTime)
    return this.#notation === 'number' ? unit !== null && (unit !== 's' || this.#unit === 's') : this.hasTimes
  }

  /** Whether the results are microseconds. */
  get isTimed(): boolean {
    return this.#unit !== 'none'
  }

  /** Converts a time. Throws a HistoryParseError if it is invalid. All numbers of a file must have the same unit. */
  read(time: Json, unit: TimeUnit | null, field: string, location: TextLocation): number {
    const isFirst = this.#notation === null
    if (!this.hasTimes) [this.hasTimes, this.firstTime] = [true, Number(time)]
    // The difference of two such doubles is exact, and their spacing is above a tenth of a microsecond.
    if (this.#baseNumber !== null && typeof time === 'number' && unit === this.#unit)
      return Math.round(this.#scaled(time - this.#baseNumber) * 10) / 10
    const isFastPath = this.#notation === 'number' && this.#base === null && this.#unit === (unit ?? 'none')
    if (isFastPath && typeof time === 'number') return this.#scaled(time)
    const text = typeof time === 'number' || typeof time === 'string' ? String(time) : ''
    const digits = decimal.exec(text)
    const isTimeOfDay = digits === null && /^\d\d:\d\d:/.test(text)
    if (isTimeOfDay) this.#notes.add('logFormat.timesOfOneDay')
    const date = digits === null ? iso.exec(isTimeOfDay ? `1970-01-01T${text}Z` : text) : null
    const ns = digits !== null ? nanosecondsOf(digits, unit ?? 'none') : date && instantOf(date)
    if (ns === null)
      throw parseError(location, 'history.found.fieldTime', 'history.expected.time', {
        field,
        time: describeValue(time),
      })
    const notation = date === null ? 'number' : date[8] === undefined ? 'local' : 'zoned'
    this.#checkConsistent(notation, date === null ? (unit ?? 'none') : 'ns', text, location)
    if (typeof time === 'string' && /^\d(?:\.\d{0,8})?E\+[1-9]\d$/.test(text))
      this.#notes.count('history.timesRoundedBySpreadsheet', location.line, { time: text })
    const isLarge =
      date !== null || magnitude(ns) >= (this.isTimed ? 2n * exactMax : 10n ** 18n) * subunitsPerNs
    if (isFirst && isLarge) this.#base = ns
    const isUnixNumber = typeof time === 'number' && unit === unixUnitOf(time) && unit !== 'ns'
    if (isFirst && isUnixNumber && unit === this.#assumed) this.#baseNumber = time
    if (this.#base === null && text.length < 16) return this.#scaled(Number(text))
    return this.#elapsed(ns - (this.#base ?? 0n), location)
  }

  /**
   * Sets the origin of the operations' times. Restores the file's own origin if a double holds the resulting times
   * exactly; otherwise shifts the times so that none is negative.
   */
  setOrigin(operations: readonly OperationDraft[], faults: readonly FaultDraft[]): void {
    if (this.#base === null && this.#baseNumber === null) return
    const divisor = (this.isTimed ? 1000n : 10n ** 9n) * subunitsPerNs
    const base = Number((this.#base ?? 0n) / divisor)
    const isExact = (time: number): boolean =>
      time === Infinity || (Number.isInteger(time) && Number.isSafeInteger(time + base))
    const isRestored =
      this.#base !== null &&
      this.#unit !== 'ns' &&
      this.#base % divisor === 0n &&
      operations.every((op) => isExact(op.call) && isExact(op.return))
    const shift = isRestored ? base : -operations.reduce((min, { call }) => Math.min(min, call), 0)
    for (const records of [operations, faults])
      for (const record of records) {
        record.call += shift
        record.return += shift
      }
  }

  #checkConsistent(notation: Notation, unit: TimeUnit | 'none', text: string, location: TextLocation): void {
    if (this.#notation === null) [this.#notation, this.#unit] = [notation, unit]
    if (notation !== this.#notation)
      throw parseError(location, 'history.found.time', 'history.expected.sameTimeNotation', {
        time: quoted(text),
      })
    if (unit !== this.#unit)
      throw parseError(location, 'history.found.twoTimeUnits', 'history.expected.oneTimeUnit')
    if (notation === 'local') this.#notes.add('history.timesReadAsUtc')
  }

  #scaled(time: number): number {
    if (this.#unit === 'ns') return time / 1000
    return this.#unit === 'ms' ? time * 1e3 : this.#unit === 's' ? time * 1e6 : time
  }

  #elapsed(ns: bigint, location: TextLocation): number {
    const divisor = (this.isTimed ? 1000n : 10n ** 9n) * subunitsPerNs
    if (magnitude(ns) <= exactMax * subunitsPerNs)
      return (
        (Number(ns / subunitsPerNs) + Number(ns % subunitsPerNs) / Number(subunitsPerNs)) /
        Number(divisor / subunitsPerNs)
      )
    const [whole, rest] = [ns / divisor, ns % divisor]
    if (rest !== 0n || magnitude(whole) > 2n * exactMax)
      this.#notes.count('history.timeRounded', location.line)
    return Number(whole) + Number(rest) / Number(divisor)
  }
}

/** The unit in which a number is a date between 2011 and 2049, or null. */
function unixUnitOf(time: number): TimeUnit | null {
  return timeUnits.find((unit) => Math.abs(time * microsecondsOf[unit] - 1.9e15) < 0.6e15) ?? null
}

function magnitude(value: bigint): bigint {
  return value < 0n ? -value : value
}

function nanosecondsOf(found: RegExpExecArray, unit: TimeUnit | 'none'): bigint {
  const [, sign, whole, fraction = '', exponent = '0'] = found
  const digits = BigInt(`${sign}0${whole}${fraction}`)
  const places = decimalPlacesOf[unit] + subunitDecimalPlaces + Number(exponent) - fraction.length
  return places >= 0 ? digits * 10n ** BigInt(places) : digits / 10n ** BigInt(-places)
}

/** Billionths of a nanosecond since 1970, or null for a date that does not exist. */
function instantOf(found: RegExpExecArray): bigint | null {
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = found.slice(1, 7).map(Number)
  const ms = Date.UTC(year, month - 1, day, hour, minute, second)
  const isDay = month >= 1 && month <= 12 && day >= 1 && ms < Date.UTC(year, month)
  if (!isDay || hour > 23 || minute > 59 || second > 59) return null
  const [, sign, hours = '0', minutes = '0'] = /([+-])(\d\d):?(\d\d)?/.exec(found[8] ?? '') ?? []
  const offsetMs = (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000
  return (BigInt(ms - offsetMs) * 1_000_000n + BigInt((found[7] ?? '').padEnd(9, '0'))) * subunitsPerNs
}
