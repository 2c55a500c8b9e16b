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
}

export const leaderElected: KeyMoment = { id: 'leaderElected', when: { kind: 'role', leads: true } }
export const writeOnDisk: KeyMoment = { id: 'writeOnDisk', when: { kind: 'put' } }

/** A protocol that declares none, such as a user's, can pause at its writes. */
export function keyMomentsOf(info: { readonly keyMoments?: readonly KeyMoment[] }): readonly KeyMoment[] {
  return info.keyMoments ?? [writeOnDisk]
}

export function isReachedBy({ when, isRow }: KeyMoment, output: Note | DurableWrite): boolean {
  return (
    Object.entries(when).every(([field, value]) => Reflect.get(output, field) === value) &&
    (isRow?.(Reflect.get(output, 'value') as Json) ?? true)
  )
}
