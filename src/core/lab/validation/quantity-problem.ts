/** Validates the quantities and bounds in a lab's checks. */
import type { NoteTable } from '../../model/note.ts'
import { prefixed, problemAt, textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Bounds } from '../lab.ts'
import type { NoteQuantity, Quantity } from '../run/quantity.ts'

/** Returns why no run of that protocol can have this quantity, or null. `notes` are the notes that its nodes write. */
export function quantityProblem(quantity: Quantity, notes: NoteTable): CatalogueText | null {
  if ('measure' in quantity) return null
  const { note, where = {}, take = 'count', field, percentOf } = quantity
  const fields = Object.hasOwn(notes, note) ? notes[note]! : null
  if (fields === null)
    return problemAt('note', textFor('labFile.unknownNote', { note, notes: formatNames(notes) }))
  for (const [name, value] of Object.entries(where)) {
    const type = fields[name]
    if (type === undefined)
      return problemAt(
        `where.${name}`,
        textFor('labFile.noteLacksField', { note, fields: formatNames(fields) }),
      )
    if (type !== typeOf(value))
      return problemAt(
        `where.${name}`,
        textFor('validation.wrongType', { value: JSON.stringify(value), type }),
      )
  }
  const { reaches } = quantity
  if (reaches !== undefined && fields[reaches] !== 'text')
    return problemAt(
      'reaches',
      textFor('labFile.unknownNoteField', { note, field: reaches, fields: formatNames(fields) }),
    )
  const afterProblem = quantity.after === undefined ? null : quantityProblem(quantity.after, notes)
  if (afterProblem !== null) return prefixed('after.', afterProblem)
  const takesField = take === 'sum' || take === 'max' || takesOneNote(take)
  if (!takesField)
    return field === undefined && percentOf === undefined
      ? null
      : problemAt('take', textFor('labFile.unexpectedFactField', { take }))
  if (field === undefined)
    return problemAt('field', textFor('labFile.missingFactField', { take, fields: formatNames(fields) }))
  return (
    fieldProblem('field', field, quantity, fields) ??
    (percentOf === undefined ? null : fieldProblem('percentOf', percentOf, quantity, fields))
  )
}

function fieldProblem(
  key: 'field' | 'percentOf',
  name: string,
  { note, take }: NoteQuantity,
  fields: NoteTable[string],
): CatalogueText | null {
  const type = fields[name]
  if (type === undefined)
    return problemAt(
      key,
      textFor('labFile.unknownNoteField', { note, field: name, fields: formatNames(fields) }),
    )
  if (type === 'number' || (type === 'text' && takesOneNote(take) && key === 'field')) return null
  return problemAt(key, textFor('labFile.noteFieldNotNumeric', { field: name, note }))
}

/** Whether the quantity is a number, as opposed to node names or a text. */
export function isNumber(quantity: Quantity, notes: NoteTable): boolean {
  if ('measure' in quantity) return true
  const { note, take, field } = quantity
  return take !== 'nodes' && !(takesOneNote(take) && notes[note]?.[field!] === 'text')
}

export function boundsProblem({ min, max }: Bounds): CatalogueText | null {
  if (min === undefined && max === undefined) return problemAt('min', textFor('labFile.missingBounds'))
  return min === undefined || max === undefined || min <= max
    ? null
    : problemAt('min', textFor('validation.minAboveMax', { min, max }))
}

function takesOneNote(take: NoteQuantity['take']): boolean {
  return take === 'first' || take === 'last'
}

function typeOf(value: string | number | boolean): 'number' | 'text' | 'flag' {
  return typeof value === 'number' ? 'number' : typeof value === 'string' ? 'text' : 'flag'
}

function formatNames(names: object): CatalogueText | string {
  return Object.keys(names).join(', ') || textFor('validation.none')
}
