/**
 * A node's two clocks as plain data: at the moment `realUs` of the run the monotonic one showed `ownUs`, and it goes at
 * `rate` since then.
 */
export interface ClockSetting {
  readonly realUs: number
  readonly ownUs: number
  readonly rate: number
  /** Absent: the wall clock shows the same. */
  readonly wall?: WallError
}

export const wallErrorParts = ['jumpedUs', 'offsetUs', 'driftedUs', 'drift', 'strobeUs', 'flipUs'] as const

/**
 * How far the wall clock is ahead of the monotonic one: by what it has jumped, which stays; by an offset; by what it had
 * drifted at `ownUs` and the share `drift` of the time since; and by `strobeUs` in every other span of `flipUs`.
 */
export type WallError = { readonly [part in (typeof wallErrorParts)[number]]: number }
