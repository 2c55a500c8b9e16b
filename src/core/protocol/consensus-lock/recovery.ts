import type { Json } from '../../base/json.ts'
import { row, type DiskImage } from '../../model/durable.ts'
import { restoreRegister } from '../../model/algorithms/fenced-register.ts'
import type { StateMachine } from '../../model/algorithms/state-machine.ts'
import { completeConfig, type NodeContext } from '../contract.ts'
import { raftConfig } from '../_parts/nested.ts'
import { raft, raftOver } from '../raft/machine.ts'
import { lockGroupOf, resourceOf } from './membership.ts'
import { rulesOf, type Rules } from './mutants.ts'
import { apply } from './lock-service.ts'
import { nested, settingsOf, type LockCommand, type LockData, type LockNode, type Session } from './state.ts'

/** Creates a node from its disk. Its role follows from its position among the nodes. */
export function create(context: NodeContext, disk: DiskImage): LockNode {
  const { self, nodes, config } = context
  const rules = rulesOf(context.mutant)
  const settings = settingsOf(config)
  const group = lockGroupOf(nodes, config)
  const common = { self, nodes, settings, rules, group, nowUs: 0, effects: [] }
  if (self === resourceOf(nodes)) {
    const register = restoreRegister(disk.get('cells') ?? [], rules.remembersTokens)
    return { kind: 'resource', ...common, register, redirects: 0 }
  }
  if (group.members.includes(self)) {
    const inner = raftConfig(completeConfig(raft.configFields, {}), config)
    const protocol = raftOver(() => lockMachine(rules, settings.sessionMs))
    const member = nested.create(group, protocol, { context, config: inner, disk })
    const memory = { leads: null, proposalCount: 0, proposals: new Map(), answers: [], heardUs: new Map() }
    return { kind: 'replica', ...common, member, ...memory, redirects: 0 }
  }
  return {
    kind: 'worker',
    ...common,
    sessionNumber: Number(row(disk, 'worker', 'session') ?? 0),
    isOpen: false,
    leaseUntilUs: 0,
    ticksUnanswered: 0,
    suspectsResource: false,
    requestCount: 0,
    leader: group.members[0]!,
    jobs: new Map(),
    reads: new Map(),
    seen: new Map(),
  }
}

export function lockMachine(rules: Rules, sessionMs: number): StateMachine<LockData> {
  return {
    create: () => ({
      clockMs: 0,
      lastToken: 0,
      ticker: '',
      sessions: new Map(),
      ended: new Map(),
      holders: new Map(),
      queues: new Map(),
      facts: [],
    }),
    execute(data, operation) {
      if (operation.f !== 'append') return { kind: 'done', value: null }
      const result = apply(data, operation.value as unknown as LockCommand, rules, sessionMs)
      return { kind: 'done', value: result as unknown as Json }
    },
    snapshot: ({ facts: _facts, sessions, ended, holders, queues, ...rest }) =>
      ({
        ...rest,
        sessions: [...sessions].map(([name, { keptMs, done }]) => [name, keptMs, [...done]]),
        ended: [...ended],
        holders: [...holders],
        queues: [...queues].map(([lock, queue]) => [lock, [...queue]]),
      }) as unknown as Json,
    restore(snapshot) {
      const saved = snapshot as unknown as LockSnapshot
      const { clockMs, lastToken, ticker, sessions, ended, holders, queues } = saved
      return {
        clockMs,
        lastToken,
        ticker,
        sessions: new Map(
          sessions.map(([name, keptMs, done]): [string, Session] => [name, { keptMs, done: new Map(done) }]),
        ),
        ended: new Map(ended),
        holders: new Map(holders),
        queues: new Map(queues.map(([lock, queue]) => [lock, [...queue]])),
        facts: [],
      }
    },
    show: ({ holders, clockMs }) => ({
      clock: clockMs,
      ...Object.fromEntries([...holders].map(([lock, { session, token }]) => [lock, `${session} #${token}`])),
    }),
  }
}

interface LockSnapshot extends Pick<LockData, 'clockMs' | 'lastToken' | 'ticker'> {
  readonly sessions: [string, number, [string, number][]][]
  readonly ended: [string, number][]
  readonly holders: [string, LockData['holders'] extends Map<string, infer G> ? G : never][]
  readonly queues: [string, { session: string; request: number }[]][]
}
