/** The properties of a protocol that its clients depend on. */
export interface ClientContract {
  /** Whether a retry with the same sequence number is safe. */
  readonly sessions: boolean
  /** The number of matching replies that a client needs; 1 accepts the first. */
  readonly replyQuorum: number
  /** Requests are broadcast at once, instead of going to one node first and to the others after a timeout. */
  readonly broadcastsRequests: boolean
  /** The convergence time between the end of the workload and the final reads; 0 reads at once. */
  readonly restUs: number
  /** The part of `restUs` that allows for messages that are still in flight when the workload ends. */
  readonly lateMessageUs: number
}

/** The quiet period of each built-in protocol allows for messages that are this late when the workload ends. */
export const lateMessageMs = 200

/** The time by which the quiet period is postponed, if the last delayed message arrives `lateUs` after the workload. */
export function postponementUs({ restUs, lateMessageUs }: ClientContract, lateUs: number): number {
  return restUs === 0 ? 0 : Math.max(0, Math.ceil(lateUs) - lateMessageUs)
}
