import * as v from 'valibot'
import { outsideChanges } from '../../core/model/fault.ts'
import type { Injection } from '../../core/trace/injection.ts'
import { faultActionGuard } from './fault-guard.ts'
import { choice, isObject, list, record, selectVariant, text } from './field.ts'

type Guard<E extends v.ObjectEntries> = v.GenericSchema<
  unknown,
  Injection & v.InferOutput<v.StrictObjectSchema<E, undefined>>
>

const nodes = list(text(40, 1), 1_000)

/**
 * A record that describes an injected fault, with these additional members. Earlier releases stored the description
 * as a string.
 */
export function injectionRecord<const E extends v.ObjectEntries>(entries: E): Guard<E> {
  const current = record({
    ...entries,
    targets: nodes,
    action: faultActionGuard,
    sides: list(nodes, 1_000),
    outside: v.exactOptional(choice(outsideChanges)),
    text: v.exactOptional(text(10_000)),
  })
  const legacy = record({ ...entries, targets: nodes, text: text(10_000) })
  const guard = selectVariant([current, legacy], (input) =>
    isObject(input) && 'text' in input && !('action' in input) ? legacy : current,
  )
  return guard as unknown as Guard<E>
}
