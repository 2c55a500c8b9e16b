/** The rows of the channel tables. */
import type * as v from 'valibot'
import { problemAt, textFor } from '../core/text/catalogue-text.ts'
import { validateWith } from './guard/validate.ts'
import { UserError } from './user-error.ts'

/** A parameter of a channel: its name in error messages, and the guard that validates it. */
export type Parameter<T = unknown> = readonly [name: string, guard: v.GenericSchema<unknown, T>]

type ValueOf<P> = P extends Parameter<infer T> ? T : never

/** The arguments for a list of parameters. Trailing parameters that accept `undefined` are optional. */
type Arguments<P extends readonly unknown[]> = P extends readonly [infer First, ...infer Rest]
  ? undefined extends ValueOf<First>
    ? [ValueOf<First>?, ...Arguments<Rest>]
    : [ValueOf<First>, ...Arguments<Rest>]
  : []

export interface ChannelRow<Handler> {
  readonly parameters: readonly Parameter[]
  /** Never set: it only carries the type of the channel's handler. */
  readonly handler?: Handler
}

/** Defines a channel: `channel(['id', id]).returns<RunDetail>()`. */
export function channel<const P extends readonly Parameter[]>(...parameters: P) {
  return {
    returns: <Result>(): ChannelRow<(...args: Arguments<P>) => Promise<Result>> => ({ parameters }),
  }
}

/** A parameter with a declared type instead of an inferred one. The guard's output must be assignable to it. */
export function parameter<T>(name: string, guard: v.GenericSchema<unknown, T>): Parameter<T> {
  return [name, guard]
}

/**
 * Declares a parameter whose guard checks only the shape. The handler must validate the rest, for example with
 * `validExperiment`.
 */
export function shapeOf<T>(name: string, guard: v.GenericSchema): Parameter<T> {
  return [name, guard as v.GenericSchema<unknown, T>]
}

/** Validates the parameters of a request by its channel's row. */
export function validateRow(
  name: string,
  { parameters: expected }: ChannelRow<unknown>,
  input: unknown,
): unknown[] {
  if (!Array.isArray(input))
    throw new UserError(problemAt(name, textFor('channel.expectedParameterList', { count: expected.length })))
  const requiredCount = expected.findLastIndex(([, schema]) => schema.type !== 'optional') + 1
  if (input.length < requiredCount || input.length > expected.length)
    throw new UserError(
      problemAt(
        name,
        textFor('channel.wrongParameterCount', { count: input.length, expected: expected.length }),
      ),
    )
  return expected
    .slice(0, input.length)
    .map(([path, schema], index) => validateWith(schema, input[index], path))
}
