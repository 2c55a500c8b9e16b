import { supersedes } from './incarnation-order.ts'
import type { MemberUpdate } from './message.ts'
import type { DetectorSettings } from './settings.ts'
import { phiOf, type PhiTail } from './phi.ts'

/** The decisions that failure detection depends on. */
export interface DetectorRules {
  /** Heartbeat detector: the silence after which a peer is suspected. */
  timeoutMs(settings: DetectorSettings): number
  /**
   * The time at which a heartbeat counts as received. Both times are on the receiver's monotonic clock; `sentUs` is
   * accurate only if the wall clocks agree.
   */
  heardUs(arrivedUs: number, sentUs: number): number
  /** Whether a peer that was never heard from can be suspected. */
  readonly monitorsUnheardPeers: boolean
  /** Whether a heartbeat ends a suspicion. */
  readonly revokesSuspicion: boolean
  readonly phi: (deviations: number, tail: PhiTail) => number
  /** Whether an update overrides the known state. */
  supersedes(
    update: Pick<MemberUpdate, 'state' | 'incarnation'>,
    current: Pick<MemberUpdate, 'state' | 'incarnation'>,
  ): boolean
  readonly asksHelpers: boolean
  readonly refutes: boolean
  /** Whether a member is suspected for a while before it is declared dead. */
  readonly suspectsBeforeDead: boolean
  /** Whether an answer from a suspect raises its incarnation on its behalf. */
  readonly incrementsPeerIncarnation: boolean
  /** Whether each restart gets a new incarnation number. */
  readonly persistsIncarnation: boolean
}

export const correctDetectorRules: DetectorRules = {
  timeoutMs: ({ timeoutMs }) => timeoutMs,
  heardUs: (arrivedUs) => arrivedUs,
  monitorsUnheardPeers: true,
  revokesSuspicion: true,
  phi: phiOf,
  supersedes,
  asksHelpers: true,
  refutes: true,
  suspectsBeforeDead: true,
  incrementsPeerIncarnation: false,
  persistsIncarnation: true,
}
