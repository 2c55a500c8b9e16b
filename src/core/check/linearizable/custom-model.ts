import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { SpecificationError } from '../../model/clients/specification.ts'
import type { Model, Move } from './model.ts'
import type { TimedOperation } from './timed-operation.ts'

/** One operation as a user's model sees it. */
export interface CustomOperation {
  /** The index in the history. */
  readonly index: number
  /** The invoking process, for a model that is `ownerAware`; empty for all others. */
  readonly process: string
  readonly f: string
  readonly key: Json
  readonly input: Json
  /** The result; null if `outputKnown` is false. */
  readonly output: Json
  /** False if the result is unknown, so the model must accept any. */
  readonly outputKnown: boolean
}

/**
 * A user-defined sequential specification: its initial state and its transitions. States are immutable JSON values.
 * Exactly one of `step` and `steps` must be given.
 */
export interface CustomModel {
  readonly name: string
  readonly init: Json
  /**
   * Returns the state after the operation, or undefined if the operation cannot have returned its result in this state.
   */
  readonly step?: (state: Json, operation: CustomOperation) => Json | undefined
  /** For a nondeterministic object: returns all possible next states, or none if the operation is impossible. */
  readonly steps?: (state: Json, operation: CustomOperation) => readonly Json[]
  /**
   * Returns the operation's partition; different partitions are checked independently. Default: the operation's key.
   */
  readonly partition?: (operation: CustomOperation) => string | number
  /** Describes the operation for a counterexample. `state` is null if no state applies. */
  readonly describe?: (operation: CustomOperation, state: Json) => string
  /** Returns a string that is equal for equivalent states. Default: the state's canonical JSON. */
  readonly key?: (state: Json) => string
  /** Returns null if the model supports the operation, or else a description of the expected form. */
  readonly expected?: (operation: CustomOperation) => string | null
  /** A one-line description of the supported operations. */
  readonly operations?: string
  /** True if the invoking process matters, as for a lock that only its holder may release. */
  readonly ownerAware?: boolean
}

/** A failure of a user's function. It is thrown inside the search and reported as the reason for an unknown verdict. */
export class CustomModelError extends Error {
  readonly part: string
  readonly index: number | null

  constructor(part: string, index: number | null, message: string) {
    super(message)
    this.part = part
    this.index = index
  }
}

const optionalFunctions = ['step', 'steps', 'partition', 'describe', 'key', 'expected'] as const

/** The reason why a value is not a `CustomModel`, as the end of a sentence; null if it is one. */
export function validateCustomModel(value: unknown): string | null {
  if (typeof value !== 'object' || value === null) return 'a model is an object with name, init and step'
  const model = value as { readonly [name: string]: unknown }
  if (typeof model['name'] !== 'string' || model['name'] === '') return 'name must be a non-empty string'
  if (!('init' in model) || !isJson(model['init'])) return 'init must be a JSON value'
  for (const part of optionalFunctions) {
    if (model[part] !== undefined && typeof model[part] !== 'function') return `${part} must be a function`
  }
  if ((model['step'] === undefined) === (model['steps'] === undefined))
    return 'exactly one of step and steps is required'
  if (model['operations'] !== undefined && typeof model['operations'] !== 'string')
    return 'operations must be a string'
  if (model['ownerAware'] !== undefined && typeof model['ownerAware'] !== 'boolean')
    return 'ownerAware must be true or false'
  return null
}

/** The maximum nesting depth of a state. */
const depthMax = 100

function isJson(value: unknown, depth = 0): value is Json {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true
  if (typeof value === 'number') return Number.isFinite(value)
  if (typeof value !== 'object' || depth === depthMax) return false
  if (Array.isArray(value)) return value.every((item) => isJson(item, depth + 1))
  const prototype: unknown = Object.getPrototypeOf(value)
  if (prototype !== Object.prototype && prototype !== null) return false
  return Object.values(value).every((item) => item === undefined || isJson(item, depth + 1))
}

type States = readonly Json[]

/**
 * Adapts a user's model to the search. The adapted state is the list of all possible states, so that a
 * nondeterministic object is checked like any other. `operation` looks up an operation by its index.
 */
export function toSearchModel(
  custom: CustomModel,
  operation: (index: number) => CustomOperation,
  isReadOnly: (index: number) => boolean = () => false,
): Model<States> {
  const keyOfState = (state: Json): string => {
    if (custom.key === undefined) return canonicalJson(state)
    const text: unknown = callUserFunction('key', null, () => custom.key?.(state))
    if (typeof text !== 'string') throw new CustomModelError('key', null, 'it did not return a string')
    return text
  }
  return {
    name: custom.name,
    initial: [deepFreeze(custom.init)],
    key: (states) =>
      states.length === 1 ? keyOfState(states[0]!) : JSON.stringify(states.map(keyOfState).sort()),
    move: (timed) => ({
      ...moveOf(custom, withResultIfKnown(operation(timed.index), timed), keyOfState),
      isReadOnly: isReadOnly(timed.index),
    }),
  }
}

/**
 * Removes the result of an operation that is uncertain, as background operations are while a counterexample is shrunk.
 */
function withResultIfKnown(
  operation: CustomOperation,
  { certain, outputKnown }: TimedOperation,
): CustomOperation {
  return certain && outputKnown ? operation : deepFreeze({ ...operation, output: null, outputKnown: false })
}

function moveOf(
  custom: CustomModel,
  operation: CustomOperation,
  keyOfState: (state: Json) => string,
): Omit<Move<States>, 'isReadOnly'> {
  const apply = (states: States): States | undefined => {
    const next = new Map<string, Json>()
    for (const state of states) {
      for (const nextState of nextStates(custom, state, operation)) next.set(keyOfState(nextState), nextState)
    }
    return next.size === 0 ? undefined : [...next.values()]
  }
  const { process, f, key, input, output, outputKnown } = operation
  return { apply, effectKey: canonicalJson([process, f, key, input, output, outputKnown]) }
}

function nextStates(custom: CustomModel, state: Json, operation: CustomOperation): States {
  if (custom.steps !== undefined) {
    const result: unknown = callUserFunction('steps', operation.index, () => custom.steps?.(state, operation))
    if (!Array.isArray(result))
      throw new CustomModelError('steps', operation.index, 'it did not return a list')
    return result.map((nextState: unknown) => validateState('steps', operation.index, nextState))
  }
  const result: unknown = callUserFunction('step', operation.index, () => custom.step?.(state, operation))
  return result === undefined ? [] : [validateState('step', operation.index, result)]
}

function validateState(part: string, index: number, state: unknown): Json {
  if (!isJson(state)) throw new CustomModelError(part, index, 'it returned a state that is not a JSON value')
  return deepFreeze(state)
}

/** Calls a user's function. `index`: the operation it is called for, null for none. */
export function callUserFunction<T>(part: string, index: number | null, call: () => T): T {
  try {
    return call()
  } catch (error) {
    if (error instanceof SpecificationError) throw error
    throw new CustomModelError(part, index, error instanceof Error ? error.message : String(error))
  }
}

/** Freezes a value recursively, so that a model that mutates its state throws instead of corrupting the search. */
export function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value
  for (const item of Object.values(value)) deepFreeze(item)
  return Object.freeze(value)
}
