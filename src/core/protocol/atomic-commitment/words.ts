import { unreachable } from '../../base/unreachable.ts'
import type { NodeId } from '../../model/identity.ts'
import type { PaperNames } from '../../model/message-names.ts'
import { sentence, type Sentence, type Words } from '../../model/sentence.ts'
import type { CommitmentNote } from './messages.ts'

/** Standard names for the fields that two- and three-phase commit share; `voteRequest` is the first phase's message. */
export function commitmentPaperNames(voteRequest: string): PaperNames {
  return {
    'Hello.life': 'incarnation',
    'Read.life': 'incarnation',
    'Read.floor': 'lowWatermark',
    [`${voteRequest}.life`]: 'incarnation',
    [`${voteRequest}.floor`]: 'lowWatermark',
    'Vote.life': 'incarnation',
  }
}

/** The event feed shows the coordinator's decisions, no votes, and participants in doubt. */
export function explainNote(protocol: string, note: CommitmentNote, node: NodeId): Sentence | null {
  const prefixed = (key: string, values: Sentence['values']): Sentence =>
    sentence(`${protocol}.note.${key}`, { node, ...values })
  switch (note.kind) {
    case 'role':
      return prefixed(note.leads ? 'coordinates' : 'takesPart', { epoch: note.epoch })
    case 'voted':
      if (note.vote !== 'no') return null
      return prefixed('votedNo', { txid: note.txid, reason: `${protocol}.reason.${note.reason}` })
    case 'decided':
      if (note.at === 'participant') return null
      if (note.decision === 'commit') return prefixed('committed', { txid: note.txid })
      return prefixed('aborted', {
        txid: note.txid,
        reason: `${protocol}.reason.${note.reason ?? 'given up'}`,
      })
    case 'blocked': {
      const { about, accounts, restored } = note
      return prefixed(restored ? 'restored' : 'blocked', {
        txid: about,
        accounts: accounts.join(' '),
        count: accounts.length,
      })
    }
    case 'unblocked': {
      const { about, from, decision, forUs } = note
      const values = { txid: about, from, decision: `${protocol}.decision.${decision}` }
      return prefixed('resolved', { ...values, ms: Math.round(forUs / 1000) })
    }
    case 'began':
    case 'waited':
    case 'read':
    case 'ended':
      return null
    default:
      return unreachable(note)
  }
}

/** The catalogue texts that two- and three-phase commit share, without the protocol's key prefix. */
export const commitmentWords: Words = {
  en: {
    'role.coordinator': 'coordinator',
    'role.participant': 'participant',
    'role.inDoubt': 'participant in doubt',
    epoch: 'epoch {number}',
    life: 'incarnation {number}',
    'config.voteTimeoutMs': 'Vote timeout (coordinator)',
    'config.lockTimeoutMs': 'Lock wait timeout (participant)',
    'config.voteNoPercent': 'Probability of a no vote (%)',
    'config.inFlightMax': 'Maximum concurrent transactions',
    'config.attempts': 'Attempts per transaction on lock conflicts',
    'config.enlist': 'Participants in a transfer',
    'config.enlist.touched': 'only those that hold its accounts',
    'config.enlist.all': 'all participants',
    'problem.lockTimeout':
      'lockTimeoutMs ({lock}) must be less than voteTimeoutMs ({vote}), so that a participant times out before the coordinator does.',
    'fact.epoch': 'Epoch',
    'fact.open': 'Active transactions',
    'fact.orders': 'Queued requests',
    'fact.unacknowledged': 'Committed, awaiting acknowledgements',
    'fact.lives': 'Participants’ incarnations',
    'fact.life': 'Incarnation',
    'fact.prepared': 'Prepared',
    'fact.locks': 'Locks held',
    'fact.waiting': 'Waiting for locks',
    'fact.floor': 'Low watermark (all earlier transactions have ended)',
    'trouble.acks':
      '{count} committed {count:transaction|transactions} {count:awaits|await} an acknowledgement from {nodes}.',
    'note.coordinates': '{node} is the coordinator in epoch {epoch}.',
    'note.takesPart': '{node} is a participant.',
    'note.votedNo': '{node} votes no on {txid:txid}: {reason}.',
    'note.restored':
      '{node} recovers {txid:txid} in the prepared state and requests the outcome. {accounts} {count:is|are} locked again.',
    'note.committed': '{node} commits {txid:txid}.',
    'note.aborted': '{node} aborts {txid:txid}: {reason}.',
    'decision.commit': 'committed',
    'decision.abort': 'aborted',
    'reason.insufficient funds': 'insufficient funds',
    'reason.declined': 'a random no vote',
    'reason.locked': 'lock wait timeout',
    'reason.late': 'a younger transaction holds the lock',
    'reason.earlier life': 'the request was addressed to a previous incarnation',
    'reason.given up': 'a participant aborted before voting',
    'reason.no vote in time': 'vote timeout',
    'message.Hello': 'Announces a start or restart, with the incarnation number.',
    'message.Read': 'Reads balances under shared locks.',
    'message.Values': 'Returns the balances.',
    'message.Vote': 'The participant’s vote: yes, no or read-only.',
    'message.Abort': 'The decision to abort.',
    'message.Ack': 'Acknowledges that the commit is durable.',
    'violation.AC2': '{node} committed {txid:txid}, but {missing} never voted yes.',
    'violation.AC3': '{node} aborted {txid:txid} without a no vote, a timeout or a crash.',
    'violation.reusedId':
      '{finding} The id {txid:txid} names two transactions: {node} lost its log and used the id again.',
    'violation.AC4': '{node} decided {first} for {txid:txid} and later {second}.',
    'violation.T-Iso.vote':
      '{node} prepared {txid:txid} on {account}, which {holder:txid} had held locked since its yes vote.',
    'violation.T-Iso.read':
      '{node} read {account} for {txid:txid} while {holder:txid} was prepared on it and undecided.',
    'violation.T-Conserve.sum': '{txid:txid} was committed, but its changes add up to {sum} instead of 0.',
    'violation.T-Conserve.balance':
      '{txid:txid} set {account} to {balance} at {node}; a balance of {before} and a change of {delta} give {expected}.',
    'violation.T-Conserve.negative': '{txid:txid} overdrew {account} at {node}: its balance is {balance}.',
    'mutant.votes-before-force.title': 'Votes before forcing the log',
    'mutant.votes-before-force': 'A participant votes yes before its PREPARED record is durable.',
    'mutant.releases-locks-at-vote.title': 'Releases locks when voting',
    'mutant.releases-locks-at-vote':
      'A participant releases its locks when it votes instead of when it learns the decision.',
  },
  'zh-CN': {
    'role.coordinator': '协调者',
    'role.participant': '参与者',
    'role.inDoubt': '未决的参与者',
    epoch: '纪元 {number}',
    life: '代次 {number}',
    'config.voteTimeoutMs': '投票超时（协调者）',
    'config.lockTimeoutMs': '锁等待超时（参与者）',
    'config.voteNoPercent': '投反对票的概率（%）',
    'config.inFlightMax': '最大并发事务数',
    'config.attempts': '锁冲突时每个事务的尝试次数',
    'config.enlist': '转账的参与者',
    'config.enlist.touched': '仅持有相关账户的参与者',
    'config.enlist.all': '全部参与者',
    'problem.lockTimeout':
      'lockTimeoutMs（{lock}）必须小于 voteTimeoutMs（{vote}），使参与者先于协调者超时。',
    'fact.epoch': '纪元',
    'fact.open': '活跃事务',
    'fact.orders': '排队的请求',
    'fact.unacknowledged': '已提交，等待确认',
    'fact.lives': '各参与者的重启代次',
    'fact.life': '重启代次',
    'fact.prepared': '已准备',
    'fact.locks': '持有的锁',
    'fact.waiting': '等待锁',
    'fact.floor': '低水位（此前的事务均已结束）',
    'trouble.acks': '{count} 个已提交的事务在等待 {nodes} 的确认。',
    'note.coordinates': '{node} 担任协调者，纪元 {epoch}。',
    'note.takesPart': '{node} 是参与者。',
    'note.votedNo': '{node} 对 {txid:txid} 投反对票：{reason}。',
    'note.restored': '{node} 从日志恢复已准备的事务 {txid:txid}，并询问其结果。{accounts} 重新加锁。',
    'note.committed': '{node} 提交 {txid:txid}。',
    'note.aborted': '{node} 中止 {txid:txid}：{reason}。',
    'decision.commit': '已提交',
    'decision.abort': '已中止',
    'reason.insufficient funds': '余额不足',
    'reason.declined': '随机投出的反对票',
    'reason.locked': '锁等待超时',
    'reason.late': '较新的事务已持有锁',
    'reason.earlier life': '请求发往重启之前的该节点',
    'reason.given up': '有参与者在投票前中止',
    'reason.no vote in time': '投票超时',
    'message.Hello': '通告节点启动或重启，附带代次号。',
    'message.Read': '在共享锁下读取余额。',
    'message.Values': '返回余额。',
    'message.Vote': '参与者的投票：赞成、反对或只读。',
    'message.Abort': '中止事务的决定。',
    'message.Ack': '确认提交已持久化。',
    'violation.AC2': '{node} 提交了 {txid:txid}，但 {missing} 从未投赞成票。',
    'violation.AC3': '{node} 中止了 {txid:txid}，但没有反对票、超时或崩溃。',
    'violation.reusedId': '{finding}标识 {txid:txid} 对应两个事务：{node} 丢失日志后再次使用了它。',
    'violation.AC4': '{node} 对 {txid:txid} 先决定 {first}，后又决定 {second}。',
    'violation.T-Iso.vote':
      '{node} 在 {account} 上准备了 {txid:txid}，而 {holder:txid} 自投赞成票起一直持有该账户的锁。',
    'violation.T-Iso.read':
      '{node} 为 {txid:txid} 读取了 {account}，而 {holder:txid} 已在该账户上准备且尚未决定。',
    'violation.T-Conserve.sum': '{txid:txid} 已提交，但其变动合计为 {sum} 而不是 0。',
    'violation.T-Conserve.balance':
      '{txid:txid} 使 {node} 的 {account} 变为 {balance}；{before} 加 {delta} 应为 {expected}。',
    'violation.T-Conserve.negative': '{txid:txid} 使 {node} 的 {account} 透支，余额为 {balance}。',
    'mutant.votes-before-force.title': '强制写日志之前投票',
    'mutant.votes-before-force': '参与者在 PREPARED 记录持久化之前就投赞成票。',
    'mutant.releases-locks-at-vote.title': '投票时释放锁',
    'mutant.releases-locks-at-vote': '参与者在投票时就释放锁，而不是等到决定。',
  },
}
