/** Startup and crash recovery, shared by both protocols. */
import type { Json } from '../../../base/json.ts'
import { defaultAccountCount, openingBalance } from '../../../model/clients/bank.ts'
import { row, type DiskImage, type DurableWrite } from '../../../model/durable.ts'
import type { Effect, Note } from '../../../model/effect.ts'
import { hold } from '../../../model/algorithms/lock-table.ts'
import type { Message } from '../../../model/message.ts'
import { compareTxids, type Txid } from '../../../model/algorithms/transaction-id.ts'
import type { NodeContext } from '../../contract.ts'
import { note, send } from '../effects.ts'
import { force } from './log.ts'
import { accountsOf, coordinatorOf, participantsOf } from './membership.ts'
import type {
  AnyCoordinator,
  AnyNode,
  AnyParticipant,
  CommitRecord,
  Uncertainty,
  PreparedRecord,
  Transaction,
} from './state.ts'

/** The members that each protocol supplies. */
type ProtocolSpecific = 'dialect' | 'settings' | 'rules' | 'say'

function newNode<M extends Message>({
  self,
  nodes,
  accounts,
}: NodeContext): Omit<AnyNode<M, Note>, ProtocolSpecific> {
  const effects: Effect<M>[] = []
  const memory = { nowUs: 0, startIsSafe: false, unwritten: [], recent: [] }
  return { self, nodes, accounts: accounts ?? defaultAccountCount, ...memory, effects }
}

/** Starts a new epoch (TPC-12, NBC-14). `open`: the log's unfinished transactions, oldest first. */
export function newCoordinator<T extends Transaction, M extends Message>(
  context: NodeContext,
  disk: DiskImage,
  open: readonly T[],
): Omit<AnyCoordinator<T, M, Note>, ProtocolSpecific> {
  return {
    ...newNode(context),
    role: 'coordinator',
    durable: { epoch: nextIncarnation(disk), commits: new Map(rowsInOrder<CommitRecord>(disk, 'commits')) },
    volatile: {
      number: 0,
      transactions: new Map(open.map((transaction) => [transaction.txid, transaction])),
      lives: new Map(),
      underWay: new Set(),
      orders: [],
    },
  }
}

/** Transactions that are PREPARED on disk reacquire their locks before anything else happens (TPC-8, NBC-9). */
export function newParticipant<D extends Uncertainty, M extends Message>(
  context: NodeContext,
  disk: DiskImage,
): Omit<AnyParticipant<D, M, Note>, ProtocolSpecific> {
  const stored = row(disk, 'node', 'floor')
  const floor = typeof stored === 'string' ? stored : '0.0'
  const prepared = new Map(rowsInOrder<PreparedRecord>(disk, 'prepared'))
  const balances = accountsOf(context.self, context).map((account): [string, number] => [
    account,
    Number(row(disk, 'accounts', account) ?? openingBalance),
  ])
  const locks = { held: new Map(), queue: [] }
  for (const [txid, { writes }] of prepared) {
    hold(locks, { txid, accounts: writes.map(({ account }) => account), mode: 'exclusive' })
  }
  return {
    ...newNode(context),
    role: 'participant',
    durable: {
      life: nextIncarnation(disk),
      floor,
      balances: new Map(balances),
      prepared,
      commits: new Map(rowsInOrder<Json>(disk, 'decisions')),
    },
    volatile: {
      floor,
      locks,
      waiting: new Map(),
      granted: [],
      reading: new Map(),
      voted: new Set(prepared.keys()),
      closed: new Map(),
      doubts: new Map(),
    },
  }
}

function nextIncarnation(disk: DiskImage): number {
  return Number(row(disk, 'node', 'life') ?? 0) + 1
}

/** The rows of a table of transactions, oldest first. */
export function rowsInOrder<T>(disk: DiskImage, table: string): [Txid, T][] {
  const rows = [...(disk.get(table) ?? [])] as [Txid, T][]
  return rows.sort(([a], [b]) => compareTxids(a, b))
}

/** The first input after each start: forces the new incarnation number and announces it. */
export function beginIncarnation(node: AnyCoordinator | AnyParticipant): void {
  const leads = node.role === 'coordinator'
  const incarnation = leads ? node.durable.epoch : node.durable.life
  const role = `${node.dialect.protocol}.role.${node.role}`
  note(node, { kind: 'role', role, leads, epoch: leads ? incarnation : 0 })
  if (leads) node.say?.('coordinatorStarts', { txids: node.volatile.transactions.keys() })
  else node.say?.('participantStarts', { txids: node.durable.prepared.keys() })
  const put: DurableWrite = { kind: 'put', table: 'node', key: 'life', value: incarnation }
  force(node, leads ? [put] : [put, ...openAccounts(node)], { kind: 'started' })
  for (const to of leads ? participantsOf(node.nodes) : [coordinatorOf(node.nodes)])
    send(node, to, { type: 'Hello', life: incarnation })
}

/** Writes the opening balances once, so that the tables show the whole bank. */
function openAccounts({ durable }: AnyParticipant): DurableWrite[] {
  if (durable.life > 1) return []
  return [...durable.balances].map(([key, value]) => ({ kind: 'put', table: 'accounts', key, value }))
}
