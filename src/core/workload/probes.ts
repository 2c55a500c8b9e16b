/** The operations that a cluster must serve again after a script: one of each kind, for each key or choice of arguments. */
import type { Operation } from '../model/operation.ts'
import type { OperationShapes } from '../model/clients/specification.ts'
import { counterPrefix, keyNames } from './key-names.ts'
import type { WorkloadSettings } from './workload.ts'

/** Makes the operation from a number that no other operation has. */
export type Probe = (unique: number) => Operation

/** The probes' unique numbers begin above any that a script can have. */
export const probeValueOffset = 10_000

/** The most kinds of operation that a calm ending repeats. Each key, or each choice of arguments, is a kind. */
const probesMax = 12

/** Empty for a workload that no user's protocol has. Compare-and-set is left out, since it need not be supported. */
export function probesOf({ kind, keys, opening, operations = {} }: WorkloadSettings): Probe[] {
  const forKeys = (prefix: string, probes: (key: string) => Probe[]): Probe[] =>
    keyNames(prefix, keys).flatMap(probes).slice(0, probesMax)
  const register = (key: string): Probe[] => [
    () => ({ f: 'read', key }),
    (value) => ({ f: 'write', key, value }),
  ]
  if (kind === 'register') return register('x')
  if (kind === 'kv') return forKeys('k', register)
  if (kind === 'counter')
    return forKeys(counterPrefix(opening), (key) => [
      () => ({ f: 'read', key }),
      () => ({ f: 'increment', key, by: 1 }),
    ])
  if (kind === 'set')
    return forKeys('s', (key) => [() => ({ f: 'read-set', key }), (element) => ({ f: 'add', key, element })])
  if (kind === 'decree') return forKeys('d', (key) => [(value) => ({ f: 'propose', key, value })])
  if (kind === 'list-append')
    return forKeys('k', (key) => [(value) => ({ f: 'txn', steps: [['append', key, value]] })])
  if (kind === 'broadcast') return [(value) => ({ f: 'broadcast', value })]
  return customProbes(operations).slice(0, Math.max(probesMax, Object.keys(operations).length))
}

/** Every operation with the first choice of each argument, then every one that has a second choice, and so on. */
function customProbes(shapes: OperationShapes): Probe[] {
  const probes: Probe[] = []
  for (let index = 0; index < probesMax; index++)
    for (const [name, { args, readOnly }] of Object.entries(shapes)) {
      const choices = Object.entries(args)
      if (index > 0 && choices.every(([, list]) => list === 'unique' || list.length <= index)) continue
      probes.push((unique) => {
        const values = choices.map(
          ([argument, list]) => [argument, list === 'unique' ? unique : list[index % list.length]!] as const,
        )
        return { f: 'call', name, args: Object.fromEntries(values), ...(readOnly && { readOnly }) }
      })
    }
  return probes
}
