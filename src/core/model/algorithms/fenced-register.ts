import type { Json } from '../../base/json.ts'

/**
 * A lock-protected resource with fencing: numbers by key, each with the highest fencing token presented for it
 * (Kleppmann, How to do distributed locking, 2016). A holder presents its token on reads as well as writes.
 * Checking it on the read fences the previous holder, whose delayed write could otherwise land between this
 * holder's read and write.
 */
export interface FencedRegister {
  readonly values: Map<string, number>
  readonly highest: Map<string, number>
}

/** The resource's decisions that injected bugs change. */
export interface FenceRules {
  /** Whether a token below the highest token is rejected. The fencing invariant (L3) depends on this. */
  readonly checksTokens: boolean
  /** Whether a read raises the highest token. The fencing invariant (L3) depends on this too. */
  readonly marksReads: boolean
}

export const correctFenceRules: FenceRules = { checksTokens: true, marksReads: true }

export function createRegister(): FencedRegister {
  return { values: new Map(), highest: new Map() }
}

/** The value, or the higher token that fenced the request. */
export type FencedAnswer =
  | { readonly kind: 'accepted'; readonly value: number; readonly marked: boolean }
  | { readonly kind: 'fenced'; readonly highest: number }

/** Reads with a token. `marked`: the highest token rose and must be persisted. */
export function readFenced(
  register: FencedRegister,
  rules: FenceRules,
  key: string,
  token: number,
): FencedAnswer {
  const highest = register.highest.get(key) ?? 0
  if (rules.checksTokens && token < highest) return { kind: 'fenced', highest }
  const marked = rules.marksReads && token > highest
  if (marked) register.highest.set(key, token)
  return { kind: 'accepted', value: valueOf(register, key), marked }
}

/** Writes with a token. The write is an absolute value, so it is idempotent. */
export function writeFenced(
  register: FencedRegister,
  rules: FenceRules,
  key: string,
  token: number,
  value: number,
): FencedAnswer {
  const highest = register.highest.get(key) ?? 0
  if (rules.checksTokens && token < highest) return { kind: 'fenced', highest }
  register.values.set(key, value)
  register.highest.set(key, Math.max(highest, token))
  return { kind: 'accepted', value, marked: true }
}

export function valueOf(register: FencedRegister, key: string): number {
  return register.values.get(key) ?? 0
}

/** A key's durable row. The value and the highest token share it, so that they are written atomically. */
export function registerRow(register: FencedRegister, key: string, withMark = true): Json {
  return { value: valueOf(register, key), highest: withMark ? (register.highest.get(key) ?? 0) : 0 }
}

export function restoreRegister(
  rows: Iterable<readonly [string | number, Json]>,
  withMarks: boolean,
): FencedRegister {
  const register = createRegister()
  for (const [key, row] of rows) {
    const { value, highest } = row as { value: number; highest: number }
    register.values.set(String(key), value)
    if (withMarks) register.highest.set(String(key), highest)
  }
  return register
}
