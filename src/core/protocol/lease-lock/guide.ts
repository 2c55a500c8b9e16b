/** The lease lock on the board: a worker whose lease has ended without its knowing. */
import type { Fact } from '../../model/display/guide.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Guide } from '../_parts/guide.ts'
import { hasExpired, workerOf } from './face.ts'
import type { Owner } from './messages.ts'
import { questions, reasons, rewordedBy, type LockReason } from './reasons.ts'
import type { LeaseLockNode, Store } from './state.ts'

export const guide: Guide<LeaseLockNode, LockReason> = {
  area: 'lock',
  reasons,
  rewordedBy,
  questions,
  operandText: (name, operand) =>
    name === 'holder' && operand !== null ? workerOf(operand as Owner) : undefined,
  createObserver: () => ({ facts }),
}

function facts(nodes: readonly LeaseLockNode[], nowUs: number): Fact[] {
  return nodes.flatMap((worker): Fact[] => {
    if (worker.role !== 'worker' || worker.turn === null || worker.turn.phase === 'acquiring') return []
    const store = nodes.find(({ self }) => self === worker.store) as Store
    const lease = store.leases.get(worker.turn.job.key)
    if (lease?.owner === worker.turn.owner && !hasExpired(store, lease, nowUs)) return []
    const text = textFor('fact.lock.lost', { worker: worker.self })
    return [{ id: 'lost', nodes: [worker.self], tone: 'warning', text, rules: [] }]
  })
}
