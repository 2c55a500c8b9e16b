import { delaysPerOperation, longestOneWayMs, type Placement } from '../../model/settings/sites.ts'
import type { BackOff } from './back-off.ts'

/** The clients' handling of slow, silent or failed nodes. All clients of a run share their knowledge of a node. */
export interface ClientPolicy {
  /**
   * `adaptive`: the timeout is estimated from each node's measured latency; `timeoutMs` applies until the first
   * measurement.
   */
  readonly timeout: 'fixed' | 'adaptive'
  /** After this long without an answer an attempt counts as lost. */
  readonly timeoutMs: number
  /** After this long the operation is given up. */
  readonly giveUpMs: number
  /** The number of retries, where retrying is safe. */
  readonly retries: number
  /** The delay before each retry. */
  readonly backOff: BackOff
  /**
   * A circuit breaker per node: it opens after `failures` consecutive failures, stays open for `openMs`, then admits
   * `probes` probes. Null: none.
   */
  readonly breaker: { readonly failures: number; readonly openMs: number; readonly probes: number } | null
  /** Bulkhead: the limit on outstanding requests per node; null: no limit. */
  readonly bulkhead: number | null
  /** A read that has waited this long asks a second node too (Dean and Barroso, The Tail at Scale, 2013); null: never. */
  readonly hedgeAfterMs: number | null
  /** `leader`: the node that last replied or was hinted at. The others spread requests over all nodes. */
  readonly balance: 'leader' | 'round-robin' | 'least-loaded' | 'power-of-two'
}

/** The inclusive bounds of the settings. */
export const policyBounds = {
  timeoutMs: [1, 60_000],
  giveUpMs: [1, 600_000],
  retries: [0, 1_000],
  baseMs: [0, 60_000],
  maxMs: [0, 600_000],
  failures: [1, 1_000],
  openMs: [1, 600_000],
  probes: [1, 1_000],
  bulkhead: [1, 256],
  hedgeAfterMs: [1, 60_000],
} as const

export const breakerDefaults: NonNullable<ClientPolicy['breaker']> = { failures: 5, openMs: 1_000, probes: 1 }

export const clientPolicyDefaults: ClientPolicy = {
  timeout: 'fixed',
  timeoutMs: 500,
  giveUpMs: 2_000,
  retries: 1_000,
  backOff: { kind: 'none', baseMs: 10, maxMs: 1_000, jitter: 'full' },
  breaker: null,
  bulkhead: null,
  hedgeAfterMs: null,
  balance: 'leader',
}

/** Whether clients may abandon an operation that a healthy cluster would serve. Their failures prove no stall. */
export function failsFast({ timeout, timeoutMs, retries, breaker, bulkhead }: ClientPolicy): boolean {
  return (
    timeout === 'adaptive' ||
    timeoutMs < clientPolicyDefaults.timeoutMs ||
    retries < clientPolicyDefaults.retries ||
    breaker !== null ||
    bulkhead !== null
  )
}

/** The default timeouts, lengthened for the latencies between sites. */
export function siteClientTimeouts(placement: Placement): Pick<ClientPolicy, 'timeoutMs' | 'giveUpMs'> {
  const { timeoutMs: shortest, giveUpMs } = clientPolicyDefaults
  const timeoutMs = Math.max(
    shortest,
    100 * Math.ceil((delaysPerOperation * longestOneWayMs(placement)) / 100),
  )
  return { timeoutMs, giveUpMs: (timeoutMs * giveUpMs) / shortest }
}
