import type { ClientId } from '../../model/identity.ts'
import type { Operation } from '../../model/operation.ts'
import { execute } from '../../model/algorithms/store.ts'
import { persist } from '../_parts/effects.ts'
import { awaitBackups, sendRecords } from './replication.ts'
import { roundsPerIncarnation, type Server } from './state.ts'

/**
 * Evaluates a read on arrival, and replies once the backups have confirmed it (PB-4). In a round that began after the
 * read, they must confirm that they still follow this primary and have every write that the read saw. A deposed primary
 * never gets that confirmation. In asynchronous mode no backup is asked, so the read may be stale.
 */
export function onRead(node: Server, client: ClientId, seq: number, operation: Operation): void {
  const reply = execute(node.durable.store, operation)
  node.say?.('readEvaluated', { client })
  const round = nextRound(node)
  if (node.rules.readQuorum(node.settings, node.volatile.progress.size) > 0) {
    for (const [backup, progress] of node.volatile.progress)
      if (progress.stage === 'stream') sendRecords(node, backup, progress)
  }
  awaitBackups(node, { client, seq, reply, round })
}

/** PB-15: a server that has used up its range of rounds reserves the next one on disk first. */
function nextRound(node: Server): number {
  const { durable, volatile } = node
  if (++volatile.round % roundsPerIncarnation === 0)
    persist(node, [{ kind: 'put', table: 'node', key: 'life', value: ++durable.life }])
  return volatile.round
}
