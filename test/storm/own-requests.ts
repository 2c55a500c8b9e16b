/** Random requests as a user types them, with keys of their own and values that repeat. */
import { prng, type Prng } from '../../src/core/base/prng.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import type { Intervention } from '../../src/core/model/intervention.ts'
import type { Operation, WorkloadId } from '../../src/core/model/operation.ts'
import { typedOperation } from '../unit/workload/typed-operation.ts'

const ownKeys = ['y', 'apple', '苹果', '7', 'a/b', 'a.b:c', 'constructor', '__proto__']
const ownValues = [
  '1',
  '2',
  '3',
  '0',
  '-1',
  '0.5',
  'hello',
  '"1"',
  'true',
  'false',
  '""',
  'null',
  '[1]',
  '[]',
  '{"a":1}',
]
const ownNumbers = ['1', '2', '3', '10', '0', '-5', '0.1', '0.7', '1000000']

/** Adds the requests at random times, half from own clients. Each run draws from a few keys and values, so that they collide. */
export function withOwnRequests(experiment: Experiment, count: number): Experiment {
  const { seed, workload, durationSeconds, deeds = [] } = experiment
  const random = prng(seed, `own requests ${experiment.protocol} ${workload.kind}`)
  const texts = typedRequests(workload.kind, random)
  const requests = Array.from({ length: count }, (_, i): Intervention => ({
    kind: 'ask',
    client: `c${random.integer(1, workload.clients)}`,
    ...(i % 2 === 1 && { client: `u${i}`, home: `n${1 + ((i >> 1) % experiment.nodes)}` }),
    operation: operationOf(random.pick(texts()), workload.kind),
    byUser: true,
    atMs: random.integer(0, durationSeconds * 1000 - 1),
  }))
  return { ...experiment, format: 5, deeds: [...deeds, ...requests].sort((a, b) => a.atMs - b.atMs) }
}

/** Send refuses an unknown account or a fraction, but an experiment file may have them. */
function operationOf(text: string, workload: WorkloadId): Operation {
  const [f, from = '', to = '', amount] = text.split(' ')
  return f === 'transfer' ? { f, from, to, amount: Number(amount) } : typedOperation(text, workload)!
}

function typedRequests(workload: WorkloadId, random: Prng): () => string[] {
  const few = (items: readonly string[], count: number): (() => string) => {
    const chosen = random.shuffle([...items]).slice(0, count)
    return () => random.pick(chosen)
  }
  const [ownKey, value, number] = [few(ownKeys, 2), few(ownValues, 3), few(ownNumbers, 3)]
  const key = (generated: string): string => (random.chance(0.4) ? generated : ownKey())
  const account = (): string => (random.chance(0.1) ? ownKey() : `a${random.integer(1, 4)}`)
  const register = (name: string): string[] => [
    `write ${name} ${value()}`,
    `cas ${name} ${value()} ${value()}`,
    `read ${name}`,
  ]
  const set = (): string[] => [`add ${key('s1')} ${number()}`, `read-set ${key('s1')}`]
  // A repeated value leaves a transaction's check undecided, so half of the runs have none.
  let fresh = random.chance(0.5) ? 1_000_000 : null
  const transaction = (f: string): string[] => {
    const write = (): string =>
      `${f} ${key('k1')} ${fresh === null ? value().replace('null', '4') : `v${++fresh}`}`
    return [write(), `r ${key('k1')}`, `${write()} · r ${key('k1')} · ${write()}`]
  }
  const texts: Partial<Record<WorkloadId, () => string[]>> = {
    register: () => register(key('x')),
    kv: () => register(key('k1')),
    set,
    'or-set': () => [...set(), `remove ${key('s1')} ${number()}`],
    bank: () => [`transfer ${account()} ${account()} ${number()}`, 'read balances'],
    'list-append': () => transaction('append'),
    'rw-register': () => transaction('w'),
    counter: () => [`increment ${key('c1')} by ${number()}`, `read ${key('c1')}`],
    log: () => [`append ${key('t1')} ${value()}`, `read-log ${key('t1')}`],
    siblings: () => [`put ${key('k1')} ${value()}`, `read-siblings ${key('k1')}`],
    decree: () => [`propose ${key('d2')} ${value()}`],
    members: () => ['read members'],
  }
  return texts[workload]!
}
