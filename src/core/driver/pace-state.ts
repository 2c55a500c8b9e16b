import type { NodeId } from '../model/identity.ts'

/** How the run's clock advances. */
export interface PaceState {
  /** Seconds of run time per real second. */
  readonly speed: number
  /** The real time for which a live run's clock has stood still, because the computer slept or stalled. */
  readonly sleptUs?: number
  /** The id of the protocol's key moment at which the run pauses by itself. */
  readonly pauseWhen?: string | null
  /** The key moment that the user's script waits for. */
  readonly awaitedMoment?: string | null
  /** The node that has reached a key moment, while the run is paused there. */
  readonly pausedAt?: { readonly node: NodeId; readonly moment: string } | null
}
