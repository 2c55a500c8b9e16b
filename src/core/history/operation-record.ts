/** A record that holds a whole operation: a CSV row, a line of `history/1`, or a JSON or EDN map with a call and a return. */
import type { Outcome } from '../model/operation.ts'
import { phrase } from '../model/sentence.ts'
import type { CollectionHeader } from './collection-line.ts'
import { withoutReads, withWholeReads } from './event-pairing.ts'
import { notedOutcome, processName, type RecordContext } from './history-event.ts'
import { Misreading, shown, type TextPlace } from './history-problem.ts'
import type { OperationDraft } from './operation-draft.ts'
import type { Fields } from './record-fields.ts'

/** `at`: its position among the operations, which orders a `history/1` without times. Throws a Misreading. */
export function operationOf(
  fields: Fields,
  place: TextPlace,
  at: number,
  header: CollectionHeader | null,
  context: RecordContext,
): OperationDraft {
  const timeOf = (field: 'call' | 'return'): number | null => {
    const time = fields[field] ?? null
    const unit = context.columns.unitOf(field) ?? header?.unit ?? null
    return time === null ? null : context.times.read(time, unit, field, place)
  }
  const [call, end] = [timeOf('call'), timeOf('return')]
  const isImplied = header === null && (fields.outcome ?? null) === null
  const outcome = isImplied ? (end === null ? 'info' : 'ok') : outcomeOf(fields, place, context)
  const process = processName(fields.process ?? null, place)
  if (process === null) throw new Misreading(place, phrase`no process`, phrase`an integer or a name`)
  const lacksTime = call === null || (end === null && outcome !== 'info')
  if (lacksTime && header === null)
    throw call === null
      ? new Misreading(place, phrase`no call`, phrase`the time of the invocation`)
      : new Misreading(place, phrase`${outcome} without a return`, phrase`the time of the completion`)
  if (lacksTime && header?.order === 'realtime') context.notes.add('untimed', place.line, untimedNote)
  const isTransaction = header === null ? fields.txn !== undefined : header.kind === 'txn'
  const { f, key, input, output, outputKnown } = (isTransaction ? transaction : operation)(
    fields,
    outcome,
    place,
  )
  const start = call ?? end ?? (header?.unit === 'ns' ? at / 1000 : at)
  const returned = outcome === 'info' ? Infinity : (end ?? start)
  return {
    index: 0,
    process,
    f,
    key,
    input,
    output,
    outputKnown,
    call: start,
    return: returned,
    outcome,
    line: place.line,
  }
}

function untimedNote(count: number, line: number) {
  return phrase`operations without a call or a return time are taken as instantaneous, in line order if they have neither (${count}, first in line ${line})`
}

function outcomeOf({ outcome = null }: Fields, place: TextPlace, { notes }: RecordContext): Outcome {
  const named = notedOutcome(outcome, place, notes)
  if (named === undefined)
    throw new Misreading(place, phrase`the outcome ${shown(outcome)}`, phrase`ok, fail or info`)
  return named
}

type Content = Pick<OperationDraft, 'f' | 'key' | 'input' | 'output' | 'outputKnown'>

function operation(fields: Fields, outcome: Outcome, place: TextPlace): Content {
  const { f = null, key = null, value = null, output = null, outputKnown = true } = fields
  if (typeof f !== 'string')
    throw new Misreading(
      place,
      f === null ? phrase`no f` : phrase`the f ${shown(f)}`,
      phrase`the name of the operation`,
    )
  const isKnown = outcome === 'ok' && outputKnown !== false
  const input = f === 'txn' ? withWholeReads(value) : value
  return { f, key, input, output: isKnown ? output : null, outputKnown: isKnown }
}

function transaction({ txn = null, outputKnown }: Fields, outcome: Outcome, place: TextPlace): Content {
  if (!Array.isArray(txn)) throw new Misreading(place, phrase`the txn ${shown(txn)}`, phrase`a list of steps`)
  const isKnown = outcome === 'ok' && outputKnown !== false
  return { f: 'txn', key: null, input: withoutReads(txn), output: isKnown ? txn : null, outputKnown: isKnown }
}
