import { unreachable } from '../../base/unreachable.ts'
import type { NodeId } from '../../model/identity.ts'
import { sentence, type Sentence, type Words } from '../../model/sentence.ts'
import type { CommitmentNote } from './messages.ts'

/** The event feed tells what people wait for: refusals, aborts and doubts. Every commit would drown them. */
export function explainNote(protocol: string, note: CommitmentNote, node: NodeId): Sentence | null {
  const tell = (key: string, values: Sentence['values']): Sentence =>
    sentence(`${protocol}.note.${key}`, { node, ...values })
  switch (note.kind) {
    case 'role':
      return tell(note.leads ? 'coordinates' : 'takesPart', { epoch: note.epoch })
    case 'voted':
      if (note.vote !== 'no') return null
      return tell('votedNo', { txid: note.txid, reason: `${protocol}.reason.${note.reason}` })
    case 'decided':
      if (note.decision === 'commit' || note.at === 'participant') return null
      return tell('aborted', { txid: note.txid, reason: `${protocol}.reason.${note.reason ?? 'given up'}` })
    case 'blocked': {
      const { about, accounts, restored } = note
      return tell(restored ? 'restored' : 'blocked', {
        txid: about,
        accounts: accounts.join(' '),
        count: accounts.length,
      })
    }
    case 'unblocked': {
      const { about, from, decision, forUs } = note
      const values = { txid: about, from, decision: `${protocol}.decision.${decision}` }
      return tell('resolved', { ...values, ms: Math.round(forUs / 1000) })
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

/** What two- and three-phase commit say alike, without the protocol that each key begins with. */
export const commitmentWords: Words = {
  en: {
    'role.coordinator': 'coordinator',
    'role.participant': 'participant',
    'role.inDoubt': 'participant in doubt',
    epoch: 'epoch {number}',
    life: 'life {number}',
    'config.voteTimeoutMs': 'The coordinator waits so long for votes (ms)',
    'config.lockTimeoutMs': 'A participant waits so long for locks (ms)',
    'config.inFlightMax': 'Undecided transactions at once, at most',
    'config.attempts': 'Attempts of a transaction that loses a race for locks',
    'config.enlist': 'Who votes on a transfer',
    'config.enlist.touched': 'participants whose accounts it touches',
    'config.enlist.all': 'all participants',
    'problem.lockTimeout':
      'lockTimeoutMs ({lock}) must be below voteTimeoutMs ({vote}): a participant gives up waiting before the coordinator does.',
    'fact.epoch': 'Epoch',
    'fact.open': 'Transactions under way',
    'fact.orders': 'Requests waiting their turn',
    'fact.unacknowledged': 'Committed, not acknowledged by all',
    'fact.lives': 'Lives of the participants',
    'fact.life': 'Life',
    'fact.prepared': 'Prepared',
    'fact.locks': 'Locks held',
    'fact.waiting': 'Waiting for locks',
    'fact.floor': 'All ended below',
    'trouble.acks': '{count} committed transactions wait for the acknowledgement of {nodes}.',
    'note.coordinates': '{node} coordinates, epoch {epoch}.',
    'note.takesPart': '{node} takes part.',
    'note.votedNo': '{node} votes no on {txid}: {reason}.',
    'note.restored':
      '{node} finds {txid} prepared on its disk and asks what became of it. {accounts} {count:is|are} locked again.',
    'note.aborted': '{node} aborts {txid}: {reason}.',
    'decision.commit': 'committed',
    'decision.abort': 'aborted',
    'reason.insufficient funds': 'insufficient funds',
    'reason.locked': 'the locks did not come free in time',
    'reason.late': 'a younger transaction already has the lock',
    'reason.earlier life': 'the request was meant for an earlier life of the node',
    'reason.given up': 'a participant gave up before it voted',
    'reason.no vote in time': 'not all votes came in time',
    'message.Hello': 'says that it started',
    'message.Read': 'asks for balances',
    'message.Values': 'tells balances',
    'message.Vote': 'votes',
    'message.Abort': 'abort',
    'message.Ack': 'acknowledges the commit',
    'violation.AC2': '{txid} was committed at {node}, but {missing} never voted yes.',
    'violation.AC3': '{txid} was aborted at {node} without a no vote, a time-out or a crash.',
    'violation.AC4': '{node} decided {first} on {txid} and later {second}.',
    'violation.T-Iso.vote':
      '{node} prepared {txid} on {account}, which was locked by {holder} since its yes vote.',
    'violation.T-Iso.read':
      '{node} read {account} for {txid}, while {holder} had voted yes on it and was undecided.',
    'violation.T-Conserve.sum': '{txid} was committed, but its changes add up to {sum} instead of 0.',
    'violation.T-Conserve.balance':
      '{txid} left {balance} on {account} at {node}; {before} and {delta} make {expected}.',
    'violation.T-Conserve.negative': '{txid} left {balance} on {account} at {node}.',
    'mutant.votes-before-force': 'A participant votes yes before its PREPARED record is on disk.',
    'mutant.releases-locks-at-vote':
      'A participant gives its locks back when it votes, not when it hears the decision.',
  },
  'zh-CN': {
    'role.coordinator': '协调者',
    'role.participant': '参与者',
    'role.inDoubt': '未决的参与者',
    epoch: '纪元 {number}',
    life: '第 {number} 次启动',
    'config.voteTimeoutMs': '协调者等待投票的时间（毫秒）',
    'config.lockTimeoutMs': '参与者等待锁的时间（毫秒）',
    'config.inFlightMax': '同时未决事务的上限',
    'config.attempts': '抢锁失败的事务最多尝试次数',
    'config.enlist': '哪些参与者对转账投票',
    'config.enlist.touched': '涉及其账户的参与者',
    'config.enlist.all': '全部参与者',
    'problem.lockTimeout':
      'lockTimeoutMs（{lock}）必须小于 voteTimeoutMs（{vote}）：参与者应先于协调者放弃等待。',
    'fact.epoch': '纪元',
    'fact.open': '进行中的事务',
    'fact.orders': '排队等候的请求',
    'fact.unacknowledged': '已提交但未全部确认',
    'fact.lives': '各参与者的启动次数',
    'fact.life': '启动次数',
    'fact.prepared': '已准备',
    'fact.locks': '持有的锁',
    'fact.waiting': '等待锁',
    'fact.floor': '此前的事务均已结束',
    'trouble.acks': '{count} 个已提交的事务在等待 {nodes} 的确认。',
    'note.coordinates': '{node} 担任协调者，纪元 {epoch}。',
    'note.takesPart': '{node} 作为参与者加入。',
    'note.votedNo': '{node} 对 {txid} 投反对票：{reason}。',
    'note.restored': '{node} 在磁盘上发现已准备的 {txid}，正在询问其结果。{accounts} 重新锁定。',
    'note.aborted': '{node} 中止 {txid}：{reason}。',
    'decision.commit': '已提交',
    'decision.abort': '已中止',
    'reason.insufficient funds': '余额不足',
    'reason.locked': '没有及时等到锁',
    'reason.late': '更晚的事务已经持有锁',
    'reason.earlier life': '请求是发给该节点重启之前的',
    'reason.given up': '有参与者在投票之前放弃',
    'reason.no vote in time': '没有及时收齐投票',
    'message.Hello': '宣布启动',
    'message.Read': '查询余额',
    'message.Values': '告知余额',
    'message.Vote': '投票',
    'message.Abort': '中止',
    'message.Ack': '确认提交',
    'violation.AC2': '{txid} 在 {node} 提交，但 {missing} 从未投赞成票。',
    'violation.AC3': '{txid} 在 {node} 中止，却没有反对票、超时或崩溃。',
    'violation.AC4': '{node} 对 {txid} 先决定{first}，后又决定{second}。',
    'violation.T-Iso.vote': '{node} 在 {account} 上准备了 {txid}，而 {holder} 自投赞成票起就锁定着它。',
    'violation.T-Iso.read': '{node} 为 {txid} 读取了 {account}，而 {holder} 已投赞成票且尚无决定。',
    'violation.T-Conserve.sum': '{txid} 已提交，但其变动合计为 {sum} 而不是 0。',
    'violation.T-Conserve.balance':
      '{txid} 使 {node} 的 {account} 变为 {balance}；{before} 加 {delta} 应为 {expected}。',
    'violation.T-Conserve.negative': '{txid} 使 {node} 的 {account} 变为 {balance}。',
    'mutant.votes-before-force': '参与者在 PREPARED 记录落盘之前就投赞成票。',
    'mutant.releases-locks-at-vote': '参与者在投票时就释放锁，而不是等到决定。',
  },
}
