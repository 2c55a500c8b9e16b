import type { ClockSetting, WallError } from '../model/settings/clock-setting.ts'
import type { Input, UntimedInput } from '../model/input.ts'

/** A change to a node's clocks. An omitted member means that the clock has no error of that kind. */
export interface ClockChange extends Partial<Omit<WallError, 'jumpedUs' | 'driftedUs'>> {
  /** The rate of both clocks; 1 is correct. */
  readonly rate: number
  /** A one-time forward jump of both clocks. */
  readonly leapUs?: number
  /** A one-time jump of the wall clock in either direction. */
  readonly jumpUs?: number
}

export const accurateClock: ClockSetting = { realUs: 0, ownUs: 0, rate: 1 }

/** The monotonic clock's reading, in whole microseconds if the input is. It never decreases. */
export function monotonicTime({ realUs, ownUs, rate }: ClockSetting, nowUs: number): number {
  return rate === 1 ? ownUs + (nowUs - realUs) : ownUs + Math.floor((nowUs - realUs) * rate)
}

/** Converts a duration on the node's own clock to real time. The result is never negative. */
export function realSpan({ rate }: ClockSetting, spanUs: number): number {
  return Math.max(0, rate === 1 ? spanUs : Math.ceil(spanUs / rate))
}

/** Adds the timestamps to an input, given that the monotonic clock reads `nowUs`. */
export function withTimestamps(input: UntimedInput, clock: ClockSetting, nowUs: number): Input {
  if (clock.wall === undefined) return withNowUs(input, nowUs)
  const { jumpedUs, offsetUs, strobeUs, flipUs } = clock.wall
  const flippedUs = flipUs > 0 && Math.floor(nowUs / flipUs) % 2 === 1 ? strobeUs : 0
  return {
    ...input,
    nowUs,
    wallUs: nowUs + jumpedUs + offsetUs + accumulatedDriftUs(clock, nowUs) + flippedUs,
  }
}

/** Copying a frequent input member by member takes a fraction of the time of a spread. */
function withNowUs(input: UntimedInput, nowUs: number): Input {
  if (input.kind === 'received') return { kind: input.kind, from: input.from, message: input.message, nowUs }
  if (input.kind === 'fired') return { kind: input.kind, timer: input.timer, nowUs }
  if (input.kind === 'persisted') return { kind: input.kind, done: input.done, nowUs }
  if (input.kind !== 'requested') return { ...input, nowUs }
  const { kind, client, seq, operation, more } = input
  return more ? { kind, client, seq, operation, more, nowUs } : { kind, client, seq, operation, nowUs }
}

/** Returns the clock setting after a change. When the wall clock stops drifting, its accumulated drift is removed. */
export function applyClockChange(clock: ClockSetting, realUs: number, change: ClockChange): ClockSetting {
  const { rate, leapUs = 0, jumpUs = 0, offsetUs = 0, drift = 0, strobeUs = 0, flipUs = 0 } = change
  const ownUs = monotonicTime(clock, realUs) + Math.max(0, leapUs)
  const jumpedUs = (clock.wall?.jumpedUs ?? 0) + jumpUs
  const driftedUs = drift === 0 ? 0 : accumulatedDriftUs(clock, ownUs)
  const wall = { jumpedUs, offsetUs, driftedUs, drift, strobeUs, flipUs }
  return withWallError({ realUs, ownUs, rate }, wall)
}

/** Omits `wall` if the wall clock has no error, so that such runs keep their fingerprints. */
export function withWallError(clock: ClockSetting, wall: WallError): ClockSetting {
  return Object.values(wall).every((part) => part === 0) ? clock : { ...clock, wall }
}

function accumulatedDriftUs({ ownUs, wall }: ClockSetting, nowUs: number): number {
  return wall === undefined ? 0 : wall.driftedUs + Math.floor((nowUs - ownUs) * wall.drift)
}
