import { describe, expect, it } from 'vitest'
import { protocols } from '../../src/core/protocol/registry.ts'
import { breadth } from '../soak.ts'
import { formatStormFailure, runStorm, stormSetup } from './storm.ts'

/**
 * The last seed of each protocol in the quick and the long tests. Slow protocols get fewer seeds. Seeds that have found
 * a defect have separate regression tests.
 */
const defaultSeeds = { quick: 6, all: 30 }
const seedsByProtocol: { readonly [protocol: string]: typeof defaultSeeds } = {
  raft: { quick: 12, all: 60 },
  pbft: { quick: 4, all: 16 },
  'sharded-commit': { quick: 4, all: 16 },
  'consensus-lock': { quick: 4, all: 16 },
}
const soakFactor = 10
const seedsPerTest = 75

/**
 * Declares the storm (random fault schedule) tests for every `shardCount`th protocol, starting at index `shard`, in
 * batches of seeds.
 */
export function stormSuite(tier: 'quick' | 'long', shard: number, shardCount: number): void {
  const selected = protocols.filter((_, i) => i % shardCount === shard)
  describe.each(selected)('$id has no violation under random faults within its fault model', (protocol) => {
    const { quick, all } = seedsByProtocol[protocol.id] ?? defaultSeeds
    const range = tier === 'quick' ? batches(1, quick) : batches(quick + 1, all * breadth(1, soakFactor))
    it.each(range)('seeds %i to %i', (first, last) => {
      let succeeded = 0
      for (let seed = first; seed <= last; seed++) {
        const setup = stormSetup(protocol, seed, null, { generator: seed % 2 === 0 ? 2 : 1 })
        const { findings, unknown, operations } = runStorm({ ...setup, fingerprinted: false })
        if (findings.length > 0)
          expect.fail(findings.map((finding) => formatStormFailure(setup, finding)).join('\n'))
        // A working checker never needs that many steps for such short histories.
        expect(unknown.filter(({ text }) => text.includes('limit'))).toEqual([])
        succeeded += operations.ok
      }
      // Schedules under which no operation succeeds would prove nothing.
      expect(succeeded / (last - first + 1)).toBeGreaterThan(20)
    })
  })
}

function batches(from: number, upTo: number): [number, number][] {
  return Array.from({ length: Math.ceil((upTo - from + 1) / seedsPerTest) }, (_, i) => {
    const first = from + i * seedsPerTest
    return [first, Math.min(upTo, first + seedsPerTest - 1)]
  })
}
