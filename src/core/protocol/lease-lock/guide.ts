/** The lease lock on the board: a node's card, and a worker whose lease has ended without its knowing. */
import type { Fact, Tile, TileRow } from '../../model/display/guide.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { textRow, type Guide } from '../guide.ts'
import type { Lease, Owner } from './messages.ts'
import { questions, reasons, rules, type LockReason } from './reasons.ts'
import type { LeaseLockNode, Resource, Store, Worker } from './state.ts'

export const guide: Guide<LeaseLockNode, LockReason> = {
  area: 'lock',
  rules,
  reasons,
  rewordedBy: {},
  questions,
  operandText: (name, operand) =>
    name === 'holder' && operand !== null ? workerOf(operand as Owner) : undefined,
  tileOf,
  createObserver: () => ({ facts }),
}

function workerOf(owner: Owner): string {
  return owner.split('.')[0]!
}

function hasExpired({ rules }: Store, { untilUs }: Lease, nowUs: number): boolean {
  return rules.expires && untilUs !== null && untilUs <= nowUs
}

function tileOf(node: LeaseLockNode, _isUp: boolean, nowUs: number): Tile {
  const title = textFor(`lease-lock.role.${node.self === node.layout.replica ? 'replica' : node.role}`)
  if (node.role === 'store') return { title, subtitle: null, rows: storeRows(node, nowUs) }
  return { title, subtitle: null, rows: node.role === 'resource' ? resourceRows(node) : workerRows(node) }
}

function storeRows(store: Store, nowUs: number): TileRow[] {
  const lease = [...store.leases.values()].at(-1)
  const holder = lease?.owner
    ? textFor(hasExpired(store, lease, nowUs) ? 'tile.lock.expired' : 'tile.lock.held', {
        worker: workerOf(lease.owner),
      })
    : textFor('tile.lock.free')
  return [textRow('lock.lock', holder), ...tokenRows(store, 'lastToken', lease?.token)]
}

function resourceRows(resource: Resource): TileRow[] {
  const cell = [...resource.cells.values()].at(-1)
  return [textRow('lock.counter', cell?.value ?? 0), ...tokenRows(resource, 'highestToken', cell?.highest)]
}

function workerRows(worker: Worker): TileRow[] {
  const { turn } = worker
  const activity = textFor(`tile.lock.phase.${turn?.phase ?? 'idle'}`, { value: turn?.value ?? 0 })
  return [textRow('lock.activity', activity), ...tokenRows(worker, 'token', turn?.token)]
}

function tokenRows({ settings }: LeaseLockNode, label: string, token = 0): TileRow[] {
  return settings.variant === 'fencing' && token > 0 ? [textRow(`lock.${label}`, token)] : []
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
