/** Startup from the disk. A damaged fragment becomes an erasure (EC-7). */
import type { Json } from '../../base/json.ts'
import { damageOf, readRedundantRow } from '../../model/damage.ts'
import type { DiskImage, DurableWrite, Key } from '../../model/durable.ts'
import { note, persist } from '../_parts/effects.ts'
import type { NodeContext } from '../contract.ts'
import { rulesOf } from './mutants.ts'
import { announceRepair, joinIfInformed, onScanTimer } from './repair.ts'
import { settingsOf, roleOf, type ErasureNode, type Share } from './state.ts'
import { isIncomplete, parseRow, rowOf } from './storage.ts'

/** The ledger keeps a key's label, but no fragment. The other rows are small enough to keep whole. */
export function identifierOf(table: string, _key: Key, value: Json): Json {
  return table === 'fragments' ? { ...(value as Share), fragments: [] } : value
}

export function create({ self, nodes, config, mutant }: NodeContext, disk: DiskImage): ErasureNode {
  const node: ErasureNode = {
    self,
    nodes,
    settings: settingsOf(config, nodes.length),
    rules: rulesOf(mutant),
    shares: new Map(),
    clients: new Map(),
    isMember: readRedundantRow(disk, 'node', 'isMember') === true,
    damaged: [],
    inventories: new Map(),
    operations: new Map(),
    missing: new Set(),
    repairs: new Map(),
    unrecoverable: new Set(),
    isRepairing: false,
    awaitedSinceUs: new Map(),
    scanCount: 0,
    nowUs: 0,
    effects: [],
  }
  for (const [table, rows] of disk)
    for (const [name, stored] of rows) {
      const [key, value] = [String(name), readRedundantRow(disk, table, name)]
      if (table === 'clients') node.clients.set(key, Number(value))
      const isCorrupt = table === 'fragments' && !restoreShare(node, key, value)
      if (isCorrupt || damageOf(stored) !== null) node.damaged.push({ table, key })
    }
  return node
}

export function onStarted(node: ErasureNode): void {
  note(node, { kind: 'role', role: roleOf(node), leads: false, epoch: 0 })
  if (node.damaged.length > 0) rewriteDamagedRows(node)
  if (node.isMember) announceRepair(node)
  else joinIfInformed(node)
  onScanTimer(node)
}

/** Returns whether the whole row was intact. A node that has lost a label must join again. */
function restoreShare(node: ErasureNode, key: string, row: Json): boolean {
  const share = parseRow(key, node.nodes.indexOf(node.self), row)
  if (share === null) {
    node.isMember = false
    return false
  }
  node.shares.set(key, share)
  if (isIncomplete(share)) node.missing.add(key)
  return share.fragments.length === (row as Partial<Share>).fragments?.length
}

function rewriteDamagedRows(node: ErasureNode): void {
  const writes: DurableWrite[] = [{ kind: 'put', table: 'node', key: 'isMember', value: node.isMember }]
  for (const { table, key } of node.damaged) {
    if (table === 'clients') writes.push({ kind: 'put', table, key, value: node.clients.get(key)! })
    if (table !== 'fragments') continue
    const share = node.shares.get(key)
    note(node, { kind: 'corrupt', key })
    writes.push(
      share === undefined
        ? { kind: 'delete', table, key }
        : { kind: 'put', table, key, value: rowOf(key, share) },
    )
  }
  node.damaged = []
  persist(node, writes)
}
