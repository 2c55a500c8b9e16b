import type { Json } from '../../base/json.ts'
import { defaultAccountCount, openingBalance } from '../../model/clients/bank.ts'
import type { DiskImage } from '../../model/durable.ts'
import { abbreviateStore } from '../../model/display/node-view.ts'
import type { Operation, Reply } from '../../model/operation.ts'
import type { StateMachine } from '../../model/algorithms/state-machine.ts'
import { completeConfig, type NodeContext } from '../contract.ts'
import { raftConfig, type Group } from '../_parts/nested.ts'
import { raft, raftOver } from '../raft/machine.ts'
import { setTimer } from '../_parts/effects.ts'
import { accountsOf, groupsOf, coordinatorName } from './membership.ts'
import { rulesOf } from './mutants.ts'
import { applyToCoordinator, applyToShard } from './commit.ts'
import {
  asJson,
  nested,
  settingsOf,
  type CoordinatorCommand,
  type CoordinatorData,
  type GroupData,
  type GroupMembership,
  type ShardCommand,
  type ShardData,
  type ShardedNode,
} from './state.ts'

/** SC-9: Raft restores the node's state in each group from that group's rows. The node has no other durable state. */
export function create(context: NodeContext, disk: DiskImage): ShardedNode {
  const { self, nodes, config, mutant } = context
  const groups = groupsOf(nodes, config)
  const ownGroups = groups.filter(({ members }) => members.includes(self))
  const inner = raftConfig(completeConfig(raft.configFields, {}), config)
  const parts = ownGroups.map((group): [string, GroupMembership] => {
    const member = nested.create(group, raftOf(group, groups.length - 1, context.accounts), {
      context,
      config: inner,
      disk,
    })
    const memory = { proposals: new Map(), proposalCount: 0, leads: null, hasLed: false }
    return [group.name, { group, member, ...memory }]
  })
  return {
    self,
    nodes,
    accounts: context.accounts ?? defaultAccountCount,
    settings: settingsOf(config),
    rules: rulesOf(mutant),
    groups,
    parts: new Map(parts),
    leaders: new Map(),
    turns: new Map(),
    nextRedirect: null,
    coordination: null,
    doubts: new Map(),
    ownMail: [],
    answers: [],
    role: '',
    nowUs: 0,
    effects: [],
  }
}

/** The first input after each start, once the groups have started. */
export function onStarted(node: ShardedNode): void {
  setTimer(node, 'retry', node.settings.retryUs)
  // Transactions that are prepared in a snapshot count as in doubt from the restart on.
  for (const [name, membership] of node.parts) {
    const data = membership.member.state.store as unknown as GroupData
    if (!('prepared' in data)) continue
    for (const txid of data.prepared.keys())
      node.doubts.set(`${name} ${txid}`, { sinceUs: node.nowUs, isNoted: false })
  }
}

/** The Raft of a group, over the state machine that the group replicates. */
export function raftOf(group: Group, shards: number, accounts?: number): typeof raft {
  return group.name === coordinatorName
    ? raftOver(() => coordinatorMachine)
    : raftOver(() => shardMachine(accountsOf(group.name, shards, accounts)))
}

function shardMachine(accounts: readonly string[]): StateMachine<ShardData> {
  return {
    create: () => ({
      balances: new Map(accounts.map((account) => [account, openingBalance])),
      prepared: new Map(),
      finished: new Map(),
      floor: '0.0',
      facts: [],
    }),
    execute: executeWith((data, command) => asJson(applyToShard(data, command as ShardCommand))),
    snapshot: ({ balances, prepared, finished, floor }) =>
      ({
        balances: [...balances],
        prepared: [...prepared],
        finished: [...finished],
        floor,
      }) as unknown as Json,
    restore(snapshot) {
      const saved = snapshot as unknown as { [K in 'balances' | 'prepared' | 'finished']: never[] } & {
        floor: string
      }
      const { balances, prepared, finished, floor } = saved
      return {
        balances: new Map(balances),
        prepared: new Map(prepared),
        finished: new Map(finished),
        floor,
        facts: [],
      }
    },
    show: ({ balances }) => abbreviateStore(balances),
  }
}

const coordinatorMachine: StateMachine<CoordinatorData> = {
  create: () => ({ commits: new Map(), sessions: new Map(), facts: [] }),
  execute: executeWith((data, command) => asJson(applyToCoordinator(data, command as CoordinatorCommand))),
  snapshot: ({ commits, sessions }) => ({ commits: [...commits], sessions: [...sessions] }),
  restore(snapshot) {
    const { commits, sessions } = snapshot as unknown as { commits: never[]; sessions: never[] }
    return { commits: new Map(commits), sessions: new Map(sessions), facts: [] }
  },
  show: ({ commits }) => Object.fromEntries(commits),
}

/** A command is an `append` operation. Any other operation is a query, which changes nothing and returns null. */
function executeWith<S>(
  apply: (data: S, command: unknown) => Json,
): (data: S, operation: Operation) => Reply {
  return (data, operation) => {
    if (operation.f !== 'append') return { kind: 'done', value: null }
    return { kind: 'done', value: apply(data, operation.value) }
  }
}
