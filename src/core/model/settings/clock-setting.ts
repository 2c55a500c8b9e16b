/**
 * A node's monotonic and wall clocks as plain data. At run time `realUs` the monotonic clock read `ownUs`, and it
 * has advanced at `rate` since.
 */
export interface ClockSetting {
  readonly realUs: number
  readonly ownUs: number
  readonly rate: number
  /** The wall clock's error. Omitted if the wall clock equals the monotonic clock. */
  readonly wall?: WallError
}

export const wallErrorParts = ['jumpedUs', 'offsetUs', 'driftedUs', 'drift', 'strobeUs', 'flipUs'] as const

/**
 * The wall clock's lead over the monotonic clock. It is the sum of permanent jumps, an offset, the drift
 * accumulated at `ownUs`, `drift` times the time since, and `strobeUs` during every other period of `flipUs`.
 */
export type WallError = { readonly [part in (typeof wallErrorParts)[number]]: number }
