import * as v from 'valibot'
import type { Json } from '../../core/base/json.ts'
import { keyLengthMax, type Operation, type TransactionStep } from '../../core/model/operation.ts'
import { list, mapOf, problem, record, describeValue, text } from './field.ts'

/** Parsed JSON needs no further validation. */
const json = v.unknown() as v.GenericSchema<unknown, Json>

const key = text(keyLengthMax)
/** One micro-operation of a transaction. Null stands for an unwritten key, so null cannot be written. */
const step = v.custom<TransactionStep>(
  (value) =>
    Array.isArray(value) &&
    value.length === 3 &&
    ['r', 'w', 'append'].includes(value[0] as string) &&
    typeof value[1] === 'string' &&
    (value[0] === 'r') === (value[2] === null),
  (issue) => problem('experiment.notMicroOperation', { input: describeValue(issue.input) }),
)
const operations = {
  read: { key },
  write: { key, value: json },
  cas: { key, from: json, to: json },
  add: { key, element: v.number() },
  'read-set': { key },
  transfer: { from: key, to: key, amount: v.number() },
  'read-balances': {},
  increment: { key, by: v.number() },
  remove: { key, element: v.number() },
  append: { key, value: json },
  'read-log': { key },
  put: { key, value: json, context: json, over: v.array(json) },
  'read-siblings': { key },
  propose: { key, value: json },
  'read-members': {},
  txn: { steps: list(step, 1_000) },
  broadcast: { value: v.number() },
  call: { name: text(60, 1), args: mapOf(json), readOnly: v.exactOptional(v.literal(true)) },
  echo: { value: json },
  generate: {},
  send: { key, value: json },
  poll: { offsets: mapOf(v.number()) },
  assign: { keys: v.array(key), rewind: v.exactOptional(v.literal(true)) },
} satisfies { readonly [F in Operation['f']]: v.ObjectEntries }
/** A client operation. Whether the workload supports it depends on the experiment. */
export const operationGuard = v.variant(
  'f',
  Object.entries(operations).map(([f, entries]) => record({ f: v.literal(f), ...entries })) as never,
  (issue) => problem('experiment.notOperation', { input: describeValue(issue.input) }),
) as v.GenericSchema<unknown, Operation>
