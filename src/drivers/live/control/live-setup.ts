/** The parameters of a live cluster: those of a simulated one, plus a folder for its databases. */
import type { Continuation } from '../../../core/driver/continuation.ts'
import type { RunSetup } from '../../../core/driver/setup.ts'

export interface LiveSetup extends RunSetup {
  /** The cluster starts from this state, paused. */
  readonly continuation?: Continuation
  /** A folder without another run's databases, created if missing. The caller owns and deletes it. */
  readonly dataFolder: string
  /** The size limit of each node's database, in pages of 4 KiB. Unlimited by default. */
  readonly diskPagesMax?: number
  /** The initial speed, at most 1. Real time by default. */
  readonly speed?: number | undefined
  /** The run pauses by itself at this time. */
  readonly pauseAtUs?: number | undefined
  /** The nodes report their timers and reasons, for the screen. */
  readonly isWatched?: boolean
  /** The user can reach the folder, so the deletion or editing of a file is looked for, and recorded as a fault. */
  readonly isFolderShown?: boolean
  /** URL of a module that exports the protocol as `protocol`, for one that is not in the registry. */
  readonly protocolModule?: string
}
