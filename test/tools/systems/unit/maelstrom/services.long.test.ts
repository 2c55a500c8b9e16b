import { expect, test } from 'vitest'
import { prng } from '../../../../../src/core/base/prng.ts'
import { createServices } from '../../../../../src/tools/systems/drivers/maelstrom/services.ts'
import type { Body } from '../../../../../src/tools/systems/drivers/maelstrom/wire-message.ts'

function service(name: string, seed = 1) {
  const serve = createServices(prng(seed, 'test')).get(name)!
  return (request: Body, client = 'n0') => serve(request, client)
}

test.each(['lin-kv', 'seq-kv'])(
  '%s is a map of registers for one client, with keys and values compared deeply',
  (name) => {
    const call = service(name)
    const key = { a: 1, b: 2 }
    const requests: Body[] = [
      { type: 'read', key },
      { type: 'cas', key, from: 1, to: 2 },
      { type: 'cas', key, from: 1, to: [2], create_if_not_exists: true },
      { type: 'cas', key, from: [3], to: 4 },
      { type: 'cas', key: { b: 2, a: 1 }, from: [2], to: null },
      { type: 'read', key },
      { type: 'delete', key },
      { type: 'read' },
    ]
    const answers = requests
      .map((request) => call(request).body)
      .map(({ type, code, value }) => code ?? [type, value])
    expect(answers).toEqual([
      20,
      20,
      ['cas_ok', undefined],
      22,
      ['cas_ok', undefined],
      ['read_ok', null],
      10,
      12,
    ])
  },
)

test('seq-kv reads are monotonic, at most 31 changes stale, and flagged exactly when stale', () => {
  const call = service('seq-kv')
  let [last, staleCount] = [0, 0]
  for (let value = 1; value <= 5_000; value++) {
    call({ type: 'write', key: 'x', value }, 'n0')
    if (value % 50 > 3 || value < 50) continue
    const { body, stale } = call({ type: 'read', key: 'x' }, 'n1')
    const seen = body['value'] as number
    expect(seen).toBeGreaterThanOrEqual(Math.max(last, value - 31))
    expect(stale).toEqual(seen === value ? undefined : { key: '"x"', value: `${seen}`, latest: `${value}` })
    last = seen
    if (seen < value) staleCount++
  }
  expect(staleCount).toBeGreaterThan(100)
})

test('a client of seq-kv that has changed anything reads the latest state', () => {
  const call = service('seq-kv')
  for (let value = 1; value <= 100; value++) {
    call({ type: 'write', key: 'x', value }, 'n0')
    call({ type: 'write', key: 'y', value }, 'n1')
    expect(call({ type: 'read', key: 'x' }, 'n1').body['value']).toBe(value)
  }
})

test("lww-kv may miss a client's own write, converges, and creates no key by cas", () => {
  const missed = Array.from({ length: 40 }, (_, seed) => {
    const call = service('lww-kv', seed)
    call({ type: 'write', key: 'x', value: 1 })
    call({ type: 'write', key: 'x', value: 2 })
    const reads = Array.from({ length: 100 }, () => call({ type: 'read', key: 'x' }).body['value'])
    expect(new Set(reads.slice(60)).size).toBe(1)
    expect(call({ type: 'cas', key: 'y', from: 0, to: 1, create_if_not_exists: true }).body['code']).toBe(20)
    return reads[0] !== 2
  })
  expect(new Set(missed)).toEqual(new Set([true, false]))
})

test('lin-tso counts from 0 over all clients', () => {
  const call = service('lin-tso')
  expect(['n0', 'n1', 'n0'].map((client) => call({ type: 'ts' }, client).body['ts'])).toEqual([0, 1, 2])
})
