import { expect, test } from 'vitest'
import { textbookCluster } from '../../src/core/experiment/sandbox.ts'
import type { Json } from '../../src/core/base/json.ts'
import type { Operation, WorkloadId } from '../../src/core/model/operation.ts'
import { protocols } from '../../src/core/protocol/registry.ts'
import { idleRatePerSecond } from '../../src/core/workload/client-timing.ts'
import { sandboxRun } from '../unit/experiment/sandbox-run.ts'

type Script = readonly (readonly [Operation, result: unknown])[]

const withoutCas = ['dynamo', 'erasure-coded']
const key = 'y'
const write = (value: Json) => [{ f: 'write', key, value }, null] as const
const read = (value: Json) => [{ f: 'read', key }, value] as const
const cas = (from: Json, to: Json, result: boolean) => [{ f: 'cas', key, from, to }, result] as const
const step = (f: 'r' | 'w' | 'append', value: Json) =>
  [{ f: 'txn', steps: [[f, key, f === 'r' ? null : value]] } as Operation, [[f, key, value]]] as const

const scripts: { readonly [kind in WorkloadId]?: Script } = {
  kv: [write(1), write(null), read(null)],
  register: [write(1), cas(2, null, false), read(1), cas(1, null, true), read(null), cas(null, 3, true)],
  'rw-register': [step('w', 1), step('w', null), step('r', null)],
  'list-append': [step('append', null), step('r', [null])],
  log: [
    [{ f: 'append', key, value: null }, null],
    [{ f: 'read-log', key }, [null]],
  ],
  siblings: [
    [{ f: 'put', key, value: null, context: null, over: [] }, null],
    [{ f: 'read-siblings', key }, expect.objectContaining({ values: [null] })],
  ],
  decree: [
    [{ f: 'propose', key, value: null }, null],
    [{ f: 'propose', key, value: 1 }, null],
  ],
}

test.each(
  protocols.flatMap(({ id, workloads }) =>
    workloads.filter((kind) => kind in scripts).map((kind) => [id, kind] as const),
  ),
)('%s stores null like any other value, in the workload %s', (protocol, kind) => {
  const cluster = textbookCluster(protocol)
  const script = scripts[kind === 'register' && withoutCas.includes(protocol) ? 'kv' : kind]!
  const deeds = script.map(
    ([operation], i) => ({ kind: 'ask', client: 'c1', operation, byUser: true, atMs: 700 + 50 * i }) as const,
  )
  const workload = { ...cluster.workload, kind, clients: 2, keys: 1, ratePerSecond: idleRatePerSecond }
  const { history, final } = sandboxRun({ ...cluster, faults: [], workload, deeds }, 1.2)
  expect(history.slice(0, script.length).map(({ outcome, value }) => [outcome, value])).toEqual(
    script.map(([, result]) => ['ok', result]),
  )
  // The check of isolation needs distinct values, and null is also a register's initial one.
  expect(final.state).toBe(kind === 'rw-register' ? 'unknown' : 'safe')
})
