/** Performs a client's operation through an adapter, and validates the result. This runs in the adapter's process. */
import * as v from 'valibot'
import type { Step, System, SystemNode } from 'faultline'
import type { Json } from '../../../../core/base/json.ts'
import type { Operation, TransactionStep } from '../../../../core/model/operation.ts'
import { returned, type Shape } from './adapter-module.ts'

const number = v.pipe(v.number(), v.finite())
const registerValue: Shape<number | null> = [v.nullable(number), 'number | null']
const elements: Shape<number[]> = [v.array(number), 'number[]']
const flag: Shape<boolean> = [v.boolean(), 'boolean']
const list = v.nullable(v.array(number), () => [])

export async function performOperation(
  system: System,
  client: unknown,
  operation: Operation,
  node: SystemNode,
): Promise<Json> {
  const { register, set } = system
  if (operation.f === 'read')
    return returned('register.read', await register!.read(client, operation.key, node), registerValue)
  if (operation.f === 'read-set')
    return returned('set.read', await set!.read(client, operation.key, node), elements).sort((a, b) => a - b)
  if (operation.f === 'cas') {
    const { key, from, to } = operation
    return returned(
      'register.cas',
      await register!.cas!(client, key, from as number, to as number, node),
      flag,
    )
  }
  if (operation.f === 'txn') {
    const steps = operation.steps.map((step) => [...step] as Step)
    return returned('txn', await system.txn!(client, steps, node), stepsShape(operation.steps, node))
  }
  if (operation.f === 'write') await register!.write(client, operation.key, operation.value as number, node)
  else if (operation.f === 'add') await set!.add(client, operation.key, operation.element, node)
  else throw new Error(`An adapter has no operation ${operation.f}.`)
  return null
}

/** The same steps in the same order, with a value for each read. */
function stepsShape(steps: readonly TransactionStep[], { workload }: SystemNode): Shape<Json> {
  const [readGuard, readType] = workload === 'list-append' ? [list, 'number[]'] : registerValue
  const guards = steps.map(([f, key, value]) =>
    v.strictTuple([v.literal(f), v.literal(key), f === 'r' ? readGuard : v.literal(value as number)]),
  )
  const types = steps.map(
    ([f, key, value]) => `['${f}', '${key}', ${f === 'r' ? readType : (value as number)}]`,
  )
  return [v.strictTuple(guards), `[${types.join(', ')}]`]
}
