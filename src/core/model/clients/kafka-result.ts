/** Reads the results of the kafka workload's successful operations, which have the form of Jepsen's micro-operations. */
import type { Json } from '../../base/json.ts'

export type Polled = { readonly [key: string]: readonly (readonly [offset: number, message: Json])[] }

export function polledIn(result: Json): Polled {
  return (result as unknown as [['poll', Polled]])[0][1]
}

export function sentOffsetIn(result: Json): number {
  return (result as unknown as [['send', string, [offset: number, message: Json]]])[0][2][0]
}
