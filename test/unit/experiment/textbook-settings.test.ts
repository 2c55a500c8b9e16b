import { expect, test } from 'vitest'
import { offeredSettings } from '../../../src/core/comparison/varied-settings.ts'
import { textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import { ineffectiveSettings } from '../../../src/core/experiment/validation/ineffective-settings.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'

test('Compare offers Raft’s sandbox no election timeout that is too short for its heartbeats', () => {
  const raft = textbookCluster('raft')
  const timeoutsOf = (heartbeatMs: number) =>
    offeredSettings({ ...raft, config: { ...raft.config, heartbeatMs } }, protocolInfoOf(raft)).find(
      ({ path }) => path === 'config.electionTimeoutMs',
    )!.values
  expect([100, 20].map((ms) => timeoutsOf(ms).includes(150))).toEqual([false, true])
})

test('the Paxos sandbox warns about a mix only if the user has set it', () => {
  const paxos = textbookCluster('paxos')
  const workload = { ...paxos.workload, mix: { read: 1, write: 2, cas: 0 } }
  expect(ineffectiveSettings(paxos)).toEqual([])
  expect(ineffectiveSettings(paxos, ['workload.mix.read'])).toHaveLength(1)
  expect(ineffectiveSettings({ ...paxos, workload })).toHaveLength(2)
})
