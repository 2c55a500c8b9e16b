/** The operations that a user's protocol defines for itself, and their sequential specification. */
import type { Json } from '../../base/json.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'
import type { ClientId } from '../identity.ts'
import type { Operation } from '../operation.ts'

export type CustomCall = Extract<Operation, { readonly f: 'call' }>

/** How clients draw an operation: each argument is one of a list, or a number that no other operation has. */
export interface OperationShape {
  readonly args: { readonly [name: string]: readonly Json[] | 'unique' }
  readonly readOnly: boolean
}
export type OperationShapes = { readonly [name: string]: OperationShape }

export interface Transition {
  /** The serialized state after the operation. */
  readonly state: string
  readonly result: Json
  /** False if every client would have got the same state and result. */
  readonly readsClient: boolean
}

export interface Specification {
  /** `state` is null for the initial state. Throws a `SpecificationError` if the user's code fails. */
  apply(state: string | null, operation: CustomCall, client: ClientId): Transition
}

/** The specification could not be evaluated, which says nothing about the protocol. */
export class SpecificationError extends Error {
  readonly sentence: CatalogueText

  constructor(sentence: CatalogueText) {
    super('The specification could not be evaluated.')
    this.sentence = sentence
  }
}
