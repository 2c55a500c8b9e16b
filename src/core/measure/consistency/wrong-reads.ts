/** Says for each workload what a wrong read is. No linearizable history has one. */
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { accountNames, openingBalance } from '../../model/clients/bank.ts'
import type { ClientId } from '../../model/identity.ts'
import type { Operation, WorkloadId } from '../../model/operation.ts'
import { dataTypes } from './client-anomalies.ts'

/** A stale value, balances with a wrong total, or a second value for a decree. */
export const wrongReadKinds = ['stale', 'total', 'decree'] as const
export type WrongReadKind = (typeof wrongReadKinds)[number]

export interface JudgedRead {
  readonly client: ClientId
  readonly callUs: number
  readonly isWrong: boolean
  /** For a stale read: the time at which the oldest write that it misses was acknowledged. */
  readonly missedUs?: number | undefined
  /** Whether it is a successful compare-and-set, which has seen the value that it replaced. */
  readonly isCas?: boolean
}

/** Whether the result of a successful operation is wrong; null if it has read nothing. Called in order of completion. */
export type ResultTest = (operation: Operation, result: Json) => boolean | null

/** Null if a single read of this workload cannot be classified as right or wrong. */
export function wrongReadKindOf(workload: WorkloadId | undefined): WrongReadKind | null {
  if (workload === 'bank') return 'total'
  if (workload === 'decree') return 'decree'
  return workload === undefined || dataTypes[workload] === null ? null : 'stale'
}

/** Null for stale reads, which `ClientAnomalies` finds. */
export function resultTestOf(kind: WrongReadKind | null, accounts: number | undefined): ResultTest | null {
  return kind === 'total' ? totalTest(accountNames(accounts)) : kind === 'decree' ? decreeTest() : null
}

function totalTest(accounts: readonly string[]): ResultTest {
  return ({ f }, result) => {
    if (f !== 'read-balances') return null
    const balances = (result ?? {}) as { readonly [account: string]: Json }
    const amounts = accounts.map((account) => balances[account])
    const total = amounts.reduce<number>(
      (sum, amount) => sum + (typeof amount === 'number' ? amount : NaN),
      0,
    )
    return total !== openingBalance * accounts.length
  }
}

function decreeTest(): ResultTest {
  const firstValues = new Map<string, string>()
  return (operation, result) => {
    // A read of null only says that the node has not learned the value yet.
    if (operation.f !== 'propose' && (operation.f !== 'read' || result === null)) return null
    const value = canonicalJson(result)
    return firstValues.getOrInsert(operation.key, value) !== value
  }
}
