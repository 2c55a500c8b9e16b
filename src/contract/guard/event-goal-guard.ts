/** The shape of a goal that asks for an event, in a run's checks and in a puzzle. */
import * as v from 'valibot'
import type { Json } from '../../core/base/json.ts'
import { faultKinds } from '../../core/fault/kinds/index.ts'
import type { EventPattern, NodeWords } from '../../core/lab/events/event-goal.ts'
import { choice, flag, mapOf, record, text, unknownChoice, wholeNumber } from './field.ts'

const name = text(100, 1)
const optionalName = v.exactOptional(name)
const json = v.unknown() as v.GenericSchema<unknown, Json>
const nodeWords: v.GenericSchema<unknown, NodeWords> = record({
  node: optionalName,
  from: optionalName,
  to: optionalName,
})

const pattern: v.GenericSchema<unknown, EventPattern> = v.variant(
  'kind',
  [
    record({
      kind: v.literal('request'),
      operation: mapOf(json),
      outcome: choice(['ok', 'fail', 'info']),
      value: v.exactOptional(json),
      node: optionalName,
    }),
    record({ kind: v.literal('moment'), moment: name, node: optionalName }),
    record({ kind: v.literal('role'), role: name, node: optionalName }),
    record({ kind: v.literal('decision'), decision: choice(['commit', 'abort']), node: optionalName }),
    record({
      kind: v.literal('sent'),
      type: name,
      fields: v.exactOptional(mapOf(json)),
      rule: optionalName,
      from: optionalName,
      to: optionalName,
    }),
    record({ kind: v.literal('overwrite'), node: optionalName }),
    record({ kind: v.literal('split') }),
    record({ kind: v.literal('lost'), type: name, from: optionalName, to: optionalName }),
    record({ kind: v.literal('fault'), fault: choice(faultKinds), node: optionalName, after: optionalName }),
    record({ kind: v.literal('heal'), fault: choice(faultKinds), node: optionalName }),
  ],
  unknownChoice([
    'request',
    'moment',
    'role',
    'decision',
    'overwrite',
    'split',
    'sent',
    'lost',
    'fault',
    'heal',
  ]),
)

export const eventGoalFields = {
  kind: v.literal('event'),
  event: pattern,
  letters: v.exactOptional(nodeWords),
  nodes: v.exactOptional(nodeWords),
  anyOrder: v.exactOptional(flag()),
  lastsFor: v.exactOptional(wholeNumber(0, 100)),
  countMax: v.exactOptional(wholeNumber(1, 1_000)),
  occurrence: v.exactOptional(wholeNumber(2, 1_000)),
}
