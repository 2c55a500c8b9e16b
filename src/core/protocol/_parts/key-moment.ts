/** The moments of a protocol at which a run can pause by itself. */
import type { Json } from '../../base/json.ts'
import type { DurableWrite } from '../../model/durable.ts'
import type { Note } from '../../model/effect.ts'

/** A moment is reached when a node issues a note or a write with all the fields of `when`. */
export interface KeyMoment {
  /** Its text is `moment.<id>`, which completes "Pause when". An id such as `chain.tailFails` keeps it in the protocol's file. */
  readonly id: string
  readonly when: { readonly kind: string; readonly [field: string]: string | boolean }
  /** A further condition on the row that is written. */
  readonly isRow?: (value: Json) => boolean
  /** Its text says whose moment it is, as "a backup takes over" does. */
  readonly namesNode?: true
  /**
   * The kind of moment that other protocols have too. There, a move waits for that one. At a `decision`, the
   * outcome of a request is final; at a `vote`, a participant has promised to commit.
   */
  readonly shared?: 'write' | 'vote' | 'decision' | 'election' | 'takeover'
}

export const leaderElected: KeyMoment = {
  id: 'leaderElected',
  when: { kind: 'role', leads: true },
  shared: 'takeover',
}
export const writeOnDisk: KeyMoment = { id: 'writeOnDisk', when: { kind: 'put' }, shared: 'write' }

/** A protocol that declares none, such as a user's, can pause at its writes. */
export function keyMomentsOf(info: { readonly keyMoments?: readonly KeyMoment[] }): readonly KeyMoment[] {
  return info.keyMoments ?? [writeOnDisk]
}

/** The moment of `other` that corresponds to the one with this id in `own`. */
export function correspondingMoment(
  id: string,
  own: Parameters<typeof keyMomentsOf>[0],
  other: Parameters<typeof keyMomentsOf>[0],
): KeyMoment | undefined {
  const { shared } = keyMomentsOf(own).find((moment) => moment.id === id) ?? {}
  const moments = keyMomentsOf(other)
  return (
    moments.find((moment) => moment.id === id) ?? moments.find((moment) => shared && moment.shared === shared)
  )
}

export function isReachedBy({ when, isRow }: KeyMoment, output: Note | DurableWrite): boolean {
  return (
    Object.entries(when).every(([field, value]) => Reflect.get(output, field) === value) &&
    (isRow?.(Reflect.get(output, 'value') as Json) ?? true)
  )
}
