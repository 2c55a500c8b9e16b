import { objectModel } from './object-model.ts'
import { listShape, orNull, type ValueShape } from '../../../../../core/check/objects/operation-shape.ts'

const listOrText: ValueShape = {
  matches: (value) => listShape.matches(value) || typeof value === 'string',
  name: 'a list or a string',
}

/**
 * One append-only list, or several if the operations have keys. The object is a string if the initial value or any
 * result is a string.
 */
export const appendObject = objectModel({
  id: 'append',
  operations: { append: {}, read: { output: orNull(listOrText) } },
  initialShape: listOrText,
  object({ initial, operations }) {
    if (typeof initial === 'string') return { kind: 'append', initial }
    if (operations.some((op) => typeof op.output === 'string')) return { kind: 'append', initial: '' }
    return { kind: 'list', initial: Array.isArray(initial) ? initial : [] }
  },
})
