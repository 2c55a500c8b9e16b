/** A worker's critical section as a pure state machine, independent of the lock service. */
import type { ClientId } from '../identity.ts'

/**
 * One increment: acquire the lock, read the resource with the fencing token, write the sum with the same token,
 * respond, release. There is one per lock tenure, so a duplicated write has the same value.
 */
export interface CriticalSection {
  readonly client: ClientId
  readonly seq: number
  readonly key: string
  readonly by: number
  stage: 'waiting' | 'acquiring' | 'reading' | 'writing' | 'releasing'
  token: number
  /** The value to write: the value read plus `by`. */
  value: number
  /** The time at which the pending request was last sent. */
  askedUs: number
}

export function createCriticalSection(
  client: ClientId,
  seq: number,
  key: string,
  by: number,
): CriticalSection {
  return { client, seq, key, by, stage: 'waiting', token: 0, value: 0, askedUs: 0 }
}

/** Handles the grant of the lock. False if it was not expected. */
export function onGranted(section: CriticalSection, token: number): boolean {
  if (section.stage !== 'acquiring') return false
  section.stage = 'reading'
  section.token = token
  return true
}

/** Handles the resource's value, which determines what to write. */
export function onValue(section: CriticalSection, token: number, value: number): boolean {
  if (section.stage !== 'reading' || token !== section.token) return false
  section.stage = 'writing'
  section.value = value + section.by
  return true
}

/** Handles the acknowledgement of the write. */
export function onWritten(section: CriticalSection, token: number): boolean {
  if (section.stage !== 'writing' || token !== section.token) return false
  section.stage = 'releasing'
  return true
}

/** Whether the resource may have changed, which makes the client's outcome unknown if the section ends early. */
export function mayHaveWritten(section: CriticalSection): boolean {
  return section.stage === 'writing'
}
