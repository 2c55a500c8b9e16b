import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { breadth } from '../../soak.ts'
import { examplePath, loadProtocolCode, registerSource, testProtocol } from './sources.ts'

const source = readFileSync(examplePath('broadcast'), 'utf8')

test('The causal broadcast example passes', async () => {
  const result = await testProtocol(source, 'native', { seeds: breadth(3, 100) })
  expect(result).toMatchObject({ verdict: 'ok', unknown: 0 })
})

test.each([
  ['delivers-on-arrival', /^(fifo|causal)-order$/],
  ['ignores-other-senders', /^causal-order$/],
  ['logs-own-messages-only', /^broadcast-integrity$/],
  ['sends-once', /^broadcast-validity$/],
])('The mutant %s violates %s', async (mutant, check) => {
  const result = await testProtocol(source, 'native', { seeds: 30, mutant })
  expect(result).toMatchObject({ verdict: 'illegal', first: { check: expect.stringMatching(check) } })
})

test('A protocol in which only the sender retransmits violates agreement when the sender stays down', async () => {
  const ownOnly = source.replace('=> after[sender]! >=', '=> sender === ctx.id && after[sender]! >=')
  expect(await testProtocol(ownOnly, 'native', { seeds: [5, 5], generator: 3 })).toMatchObject({
    verdict: 'illegal',
    first: { check: 'broadcast-agreement' },
  })
})

test('Causal broadcast violates total order', async () => {
  const result = await testProtocol(source.replace("['fifo', 'causal']", "['total']"), 'native', {
    seeds: 30,
  })
  expect(result).toMatchObject({ verdict: 'illegal', first: { check: 'total-order' } })
})

test('A protocol that never delivers is unknown if liveness is not checked', async () => {
  const silent = source
    .replace('ctx.deliver(entry.value)', '')
    .replace('mutants:', 'recoveryMs: null, mutants:')
  expect(await testProtocol(silent, 'native', { isExact: true })).toMatchObject({
    verdict: 'unknown',
    first: { check: 'broadcast-integrity' },
  })
})

test('An order is rejected for another workload', async () => {
  await expect(loadProtocolCode(registerSource({ members: "order: ['fifo']," }))).rejects.toThrow(
    /^mine\.ts:5: order: /,
  )
})
