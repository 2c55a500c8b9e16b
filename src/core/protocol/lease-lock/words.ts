import { unreachable } from '../../base/unreachable.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { withProperties } from '../../model/property-words.ts'
import { sentence, wordsUnder, type Sentence } from '../../model/sentence.ts'
import { invariantWords } from './invariant-words.ts'
import type { LeaseLockNote } from './messages.ts'

/** The event feed shows only lock anomalies, because grants are too frequent. */
export function explain(fact: Note, node: NodeId): Sentence | null {
  const note = fact as LeaseLockNote
  switch (note.kind) {
    case 'role':
      return sentence(`lease-lock.note.${note.role.split('.').at(-1)}`, { node })
    case 'freed':
      if (note.holder === note.by) return null
      return sentence('lease-lock.note.stolen', { lock: note.lock, holder: note.holder, by: note.by })
    case 'spared':
      if (note.holder === null) return null
      return sentence('lease-lock.note.spared', { lock: note.lock, holder: note.holder, by: note.by })
    case 'fenced':
      return sentence('lease-lock.note.fenced', {
        node,
        worker: note.worker,
        key: note.key,
        token: note.token,
        highest: note.highest,
      })
    case 'writes':
      if (note.lateUs === 0) return null
      return sentence('lease-lock.note.late', { node, key: note.key, ms: Math.round(note.lateUs / 1000) })
    case 'stopped':
      return sentence('lease-lock.note.stopped', { node, key: note.key })
    case 'failedOver':
      return sentence('lease-lock.note.failedOver', { node, from: note.from, to: note.to })
    case 'granted':
    case 'restored':
    case 'keptOut':
    case 'accepted':
      return null
    default:
      return unreachable(note)
  }
}

const english: { readonly [key: string]: string } = {
  title: 'Lease lock',
  summary:
    'Workers increment a counter under a lock with a lease. If a holder pauses past its lease and there are no fencing tokens, two workers write concurrently and increments are lost.',
  'role.store': 'lock server',
  'role.replica': 'lock server replica',
  'role.resource': 'resource',
  'role.worker': 'worker',
  'role.idle': 'worker',
  'role.waiting': 'waiting for a lock',
  'role.holder': 'lock holder',
  'phase.acquiring': 'acquiring the lock',
  'phase.reading': 'reading the resource',
  'phase.working': 'working',
  'phase.writing': 'writing the resource',
  'config.variant': 'Lock variant',
  'config.variant.setnx': 'no owner check (SETNX and DEL)',
  'config.variant.owner': 'owner check on release',
  'config.variant.fencing': 'owner check and fencing tokens',
  'config.ttlMs': 'Lease duration (TTL)',
  'config.workMs': 'Critical section duration',
  'config.waiting': 'Waiting for a held lock',
  'config.waiting.poll': 'polling',
  'config.waiting.queue': 'queue at the lock server',
  'config.pollMs': 'Polling and retry interval (approximate)',
  'config.giveUpMs': 'Acquire timeout',
  'config.checksLease': 'Check the lease before writing',
  'config.clockDriftPercent': 'Clock drift bound (%)',
  'config.replicatedStore': 'Asynchronous lock server replica for failover',
  'config.failoverMs': 'Failover timeout (worker)',
  'problem.workers':
    '{nodes} nodes leave no worker: the lock server, its replica and the resource need one node each.',
  'problem.lease':
    'A lease of {ttl} ms minus {drift}% for clock drift leaves {safe} ms. That must exceed the critical section ({work} ms), or a holder that checks its lease can never write.',
  'fact.held': 'Locks held',
  'fact.tokens': 'Latest fencing tokens',
  'fact.waiting': 'Waiters',
  'fact.requests': 'Lock requests',
  'fact.fence': 'Highest fencing token seen',
  'fact.fenced': 'Rejected accesses',
  'fact.phase': 'Phase',
  'fact.lock': 'Lock',
  'fact.owner': 'Owner id',
  'fact.token': 'Fencing token',
  'fact.queue': 'Queued requests',
  'fact.lateWrites': 'Writes after lease expiry',
  'trouble.waiting': 'Has waited {ms} ms for the lock on key {lock}.',
  'trouble.over':
    'Still working, although the lease for the lock on key {lock} that it requested {ms} ms ago has expired.',
  'note.store': '{node} is the lock server.',
  'note.replica': '{node} is the lock server’s asynchronous replica.',
  'note.resource': '{node} is the protected resource.',
  'note.worker': '{node} is a worker.',
  'note.stolen': 'Owner {by} releases the lock on key {lock}, which owner {holder} holds.',
  'note.spared':
    'Owner {by} tries to release the lock on key {lock}, which owner {holder} holds; the release is ignored.',
  'note.fenced': '{node} rejects {worker}’s access to {key}: fencing token {token} is lower than {highest}.',
  'note.late': '{node} writes {key} {ms} ms after its lease expired.',
  'note.stopped': '{node} does not write {key}: its lease may have expired.',
  'note.failedOver': '{node} times out on {from} and fails over to {to}.',
  'message.Acquire': 'Requests a lock.',
  'message.Granted': 'Grants the lock.',
  'message.Refused': 'The lock is held by another owner.',
  'message.Expire': 'Sets the lease duration of a lock (EXPIRE).',
  'message.Release': 'Releases the lock.',
  'message.Withdraw': 'Cancels a pending lock request.',
  'message.Released': 'Acknowledges a release.',
  'message.Replicate': 'Replicates a lease asynchronously.',
  'message.Get': 'Reads the resource.',
  'message.Value': 'Returns the value.',
  'message.Put': 'Writes the resource.',
  'message.Stored': 'Acknowledges a write.',
  'message.Fenced': 'Rejects a stale fencing token.',
  'broken.L1': '{owner} acquired the lock on key {lock} while {holder}’s lease had {ms} ms left.',
  'broken.L2': 'Owner {by} released the lock on key {lock}, which owner {holder} held.',
  'broken.L3.granted':
    '{owner} acquired the lock on key {lock} with token {token} after token {before} had been issued.',
  'broken.L3.accepted':
    'The resource accepted {worker}’s access to {key} with token {token} after it had seen token {before}.',
  'broken.L4':
    '{owner} was denied the lock on key {lock} because of {holder}, whose lease had expired {ms} ms earlier.',
  'broken.L5': '{owner} wrote {key} {ms} ms after its lease had expired by its own clock.',
  'mutant.never-expires.title': 'Leases never expire',
  'mutant.never-expires':
    'The expiry time is stored but never checked, so a crashed holder keeps the lock forever.',
  'mutant.takes-and-expires-in-two-steps.title': 'SETNX and EXPIRE are not atomic',
  'mutant.takes-and-expires-in-two-steps':
    'SETNX and EXPIRE are separate messages, so a worker that crashes between them keeps the lock forever.',
  'mutant.anyone-may-release.title': 'No owner check on release',
  'mutant.anyone-may-release': 'Any worker can release a lock, whether or not it holds it.',
  'mutant.resource-ignores-tokens.title': 'Resource ignores fencing tokens',
  'mutant.resource-ignores-tokens':
    'The lock server issues fencing tokens, but the resource does not check them.',
  'mutant.counts-tokens-in-memory.title': 'Does not persist the token counter',
  'mutant.counts-tokens-in-memory':
    'The lock server keeps its token counter only in memory and restarts from 1 after a crash.',
  'mutant.keeps-the-fence-in-memory.title': 'Does not persist the highest token',
  'mutant.keeps-the-fence-in-memory': 'The resource keeps the highest token seen only in memory.',
  'mutant.reads-do-not-raise-the-fence.title': 'Only writes raise the highest token',
  'mutant.reads-do-not-raise-the-fence':
    'Reads do not record their token, so a stale holder can write between a new holder’s read and write.',
  'mutant.works-past-its-lease.title': 'Writes without checking the lease',
  'mutant.works-past-its-lease': 'A holder that is configured to check its lease writes without checking it.',
}

const chinese: { readonly [key: string]: string } = {
  title: '租约锁',
  summary:
    '工作者在带租约的锁的保护下递增计数器。若持有者暂停到租约过期之后，又没有防护令牌，两个工作者会并发写入，导致增量丢失。',
  'role.store': '锁服务',
  'role.replica': '锁服务的副本',
  'role.resource': '资源',
  'role.worker': '工作者',
  'role.idle': '工作者',
  'role.waiting': '等待锁',
  'role.holder': '锁持有者',
  'phase.acquiring': '获取锁',
  'phase.reading': '读取资源',
  'phase.working': '工作中',
  'phase.writing': '写入资源',
  'config.variant': '锁的类型',
  'config.variant.setnx': '不检查持有者（SETNX 与 DEL）',
  'config.variant.owner': '释放时检查持有者',
  'config.variant.fencing': '检查持有者，并使用防护令牌',
  'config.ttlMs': '租约时长（TTL）',
  'config.workMs': '临界区时长',
  'config.waiting': '等锁方式',
  'config.waiting.poll': '轮询',
  'config.waiting.queue': '在锁服务处排队',
  'config.pollMs': '轮询与重试间隔（约）',
  'config.giveUpMs': '获取锁超时',
  'config.checksLease': '写入前检查租约',
  'config.clockDriftPercent': '时钟漂移上限（%）',
  'config.replicatedStore': '锁服务使用异步副本做故障切换',
  'config.failoverMs': '故障切换超时（工作者）',
  'problem.workers': '{nodes} 个节点不够：锁服务、其副本和资源各需一个节点，没有节点可作工作者。',
  'problem.lease':
    '{ttl} 毫秒的租约扣除 {drift}% 的时钟漂移后剩 {safe} 毫秒，必须长于临界区（{work} 毫秒），否则检查租约的持有者永远无法写入。',
  'fact.held': '被持有的锁',
  'fact.tokens': '最新防护令牌',
  'fact.waiting': '等待者',
  'fact.requests': '锁请求数',
  'fact.fence': '见过的最大防护令牌',
  'fact.fenced': '被拒绝的访问',
  'fact.phase': '阶段',
  'fact.lock': '锁',
  'fact.owner': '持有者标识',
  'fact.token': '防护令牌',
  'fact.queue': '排队的请求',
  'fact.lateWrites': '租约过期后的写入',
  'trouble.waiting': '等待键 {lock} 的锁已 {ms} 毫秒。',
  'trouble.over': '仍在工作，但它在 {ms} 毫秒前为键 {lock} 申请的锁的租约已过期。',
  'note.store': '{node} 是锁服务。',
  'note.replica': '{node} 是锁服务的异步副本。',
  'note.resource': '{node} 是受保护的资源。',
  'note.worker': '{node} 是工作者。',
  'note.stolen': '{by} 释放了 {holder} 持有的键 {lock} 的锁。',
  'note.spared': '{by} 试图释放 {holder} 持有的键 {lock} 的锁，该请求被忽略。',
  'note.fenced': '{node} 拒绝 {worker} 访问 {key}：防护令牌 {token} 小于 {highest}。',
  'note.late': '{node} 在租约过期 {ms} 毫秒之后写入 {key}。',
  'note.stopped': '{node} 不写入 {key}：其租约可能已过期。',
  'note.failedOver': '{node} 等待 {from} 超时，切换到 {to}。',
  'message.Acquire': '请求锁。',
  'message.Granted': '授予锁。',
  'message.Refused': '锁已被其他持有者占用。',
  'message.Expire': '设置锁的租约时长（EXPIRE）。',
  'message.Release': '释放锁。',
  'message.Withdraw': '取消尚未完成的加锁请求。',
  'message.Released': '确认锁已释放。',
  'message.Replicate': '异步复制租约。',
  'message.Get': '读取资源。',
  'message.Value': '返回值。',
  'message.Put': '写入资源。',
  'message.Stored': '确认写入。',
  'message.Fenced': '拒绝过期的防护令牌。',
  'broken.L1': '{owner} 获得键 {lock} 的锁时，{holder} 的租约还剩 {ms} 毫秒。',
  'broken.L2': '{by} 释放了 {holder} 持有的键 {lock} 的锁。',
  'broken.L3.granted': '{owner} 以令牌 {token} 获得键 {lock} 的锁，而令牌 {before} 此前已发放。',
  'broken.L3.accepted': '资源让 {worker} 以令牌 {token} 访问 {key}，而它早已见过 {before}。',
  'broken.L4': '{owner} 因 {holder} 而无法获得键 {lock} 的锁，但后者的租约已在 {ms} 毫秒前过期。',
  'broken.L5': '按其本地时钟，{owner} 在租约过期 {ms} 毫秒之后写入了 {key}。',
  'mutant.never-expires.title': '租约永不过期',
  'mutant.never-expires': '到期时间被保存却从不检查，崩溃的持有者永远占有锁。',
  'mutant.takes-and-expires-in-two-steps.title': 'SETNX 与 EXPIRE 非原子',
  'mutant.takes-and-expires-in-two-steps':
    'SETNX 和 EXPIRE 分两条消息发送，在两者之间崩溃的工作者永远占有锁。',
  'mutant.anyone-may-release.title': '释放时不检查持有者',
  'mutant.anyone-may-release': '任何工作者都能释放锁，无论是否持有。',
  'mutant.resource-ignores-tokens.title': '资源忽略防护令牌',
  'mutant.resource-ignores-tokens': '锁服务发放防护令牌，但资源不检查。',
  'mutant.counts-tokens-in-memory.title': '令牌计数器未持久化',
  'mutant.counts-tokens-in-memory': '锁服务的令牌计数器只保存在内存中，崩溃后从 1 重新开始。',
  'mutant.keeps-the-fence-in-memory.title': '最大令牌未持久化',
  'mutant.keeps-the-fence-in-memory': '资源见过的最大令牌只保存在内存中。',
  'mutant.reads-do-not-raise-the-fence.title': '仅写入更新最大令牌',
  'mutant.reads-do-not-raise-the-fence': '读操作不记录令牌，旧持有者可以在新持有者的读与写之间写入。',
  'mutant.works-past-its-lease.title': '写入前不检查租约',
  'mutant.works-past-its-lease': '本应检查租约的持有者不检查就写入。',
}

export const words = withProperties('lease-lock', invariantWords, wordsUnder('lease-lock', english, chinese))
