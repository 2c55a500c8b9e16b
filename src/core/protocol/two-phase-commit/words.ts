import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { withProperties } from '../../model/property-words.ts'
import { wordsUnder, type Sentence } from '../../model/sentence.ts'
import { commitmentWords, explainNote } from '../atomic-commitment/words.ts'
import { invariantWords } from './invariant-words.ts'
import type { TwoPhaseNote } from './messages.ts'

export function explain(note: Note, node: NodeId): Sentence | null {
  return explainNote('two-phase-commit', note as TwoPhaseNote, node)
}

const english: { readonly [key: string]: string } = {
  ...commitmentWords.en,
  title: 'Two-phase commit',
  summary:
    'A coordinator runs transfers across participants, which all commit or all abort. If it crashes after they voted yes, the participants block.',
  'config.inquiryTimeoutMs': 'Decision timeout (participant)',
  'config.ackTimeoutMs': 'Commit retransmission timeout',
  'trouble.inDoubt':
    'In doubt about {txid:txid} for {ms} ms: it voted yes, has no decision from {coordinator} and keeps {accounts} locked (transactions in doubt: {count}).',
  'trouble.allInDoubt':
    'Blocked on {txid:txid} for {ms} ms: it and {others} voted yes, so only {coordinator} can decide; it keeps {accounts} locked (transactions in doubt: {count}).',
  'note.blocked':
    '{node} is in doubt: it voted yes on {txid:txid} and has no decision. {accounts} {count:stays|stay} locked.',
  tooFew: 'The other nodes block: they cannot commit or abort without the decision or vote of {nodes}.',
  'note.resolved': '{node} learns from {from} that {txid:txid} {decision}, after {ms} ms in doubt.',
  'message.Prepare': 'Phase 1: the coordinator asks a participant to prepare and vote.',
  'message.Commit': 'Phase 2: the decision to commit.',
  'message.Inquiry': 'A participant in doubt requests the outcome.',
  'message.Outcome':
    'Cooperative termination: another participant reports the outcome, or that it is also in doubt.',
  'violation.AC1': '{first} decided {firstDecision} for {txid:txid}, but {second} decided {secondDecision}.',
  'violation.T-Presume.answer': '{node} told {to} to commit {txid:txid}, which it had never committed.',
  'violation.T-Presume.forgotten':
    '{node} forgot the committed transaction {txid:txid} before {missing} acknowledged it.',
  'mutant.commits-on-any-yes.title': 'Commits on one yes vote',
  'mutant.commits-on-any-yes': 'The coordinator commits as soon as one participant votes yes.',
  'mutant.commits-on-a-majority.title': 'Commits on a majority',
  'mutant.commits-on-a-majority': 'The coordinator commits when a majority of the participants votes yes.',
  'mutant.forgets-prepared.title': 'Forgets the prepared state',
  'mutant.forgets-prepared': 'After a restart, a participant aborts the transactions that it had prepared.',
  'mutant.presumes-commit.title': 'Presumes commit',
  'mutant.presumes-commit': 'The coordinator answers an inquiry about an unknown transaction with Commit.',
  'mutant.commits-before-force.title': 'Commits before forcing the log',
  'mutant.commits-before-force': 'The coordinator sends Commit before its COMMIT record is durable.',
  'mutant.aborts-in-doubt.title': 'Aborts unilaterally in doubt',
  'mutant.aborts-in-doubt': 'A participant in doubt aborts when its timeout fires.',
  'mutant.commits-in-doubt.title': 'Commits unilaterally in doubt',
  'mutant.commits-in-doubt': 'A participant in doubt commits when its timeout fires.',
  'mutant.forgets-after-first-ack.title': 'Forgets after the first Ack',
  'mutant.forgets-after-first-ack':
    'The coordinator forgets a committed transaction after the first acknowledgement.',
  'mutant.commits-on-vote-timeout.title': 'Commits on a vote timeout',
  'mutant.commits-on-vote-timeout':
    'The coordinator commits instead of aborting when the vote timeout fires.',
}

const chinese: { readonly [key: string]: string } = {
  ...commitmentWords['zh-CN'],
  title: '两阶段提交',
  summary:
    '协调者在多个参与者之间执行转账：要么全部提交，要么全部中止。若它在参与者投赞成票之后崩溃，参与者就会阻塞。',
  'config.inquiryTimeoutMs': '等待决定的超时（参与者）',
  'config.ackTimeoutMs': 'Commit 重传超时',
  'trouble.inDoubt':
    '{txid:txid} 未决已 {ms} 毫秒：已投赞成票，但未收到 {coordinator} 的决定，{accounts} 保持锁定（未决事务共 {count} 个）。',
  'trouble.allInDoubt':
    '因 {txid:txid} 阻塞已 {ms} 毫秒：它和 {others} 都投了赞成票，只有 {coordinator} 能决定；{accounts} 保持锁定（未决事务共 {count} 个）。',
  'note.blocked': '{node} 处于未决状态：已对 {txid:txid} 投赞成票，但未收到决定。{accounts} 保持锁定。',
  tooFew: '其余节点阻塞：不知道 {nodes} 的决定或投票，就既不能提交也不能中止。',
  'note.resolved': '{node} 从 {from} 得知 {txid:txid} {decision}，此前未决 {ms} 毫秒。',
  'message.Prepare': '阶段 1：协调者请求参与者准备并投票。',
  'message.Commit': '阶段 2：提交事务的决定。',
  'message.Inquiry': '未决的参与者询问事务结果。',
  'message.Outcome': '协作终止：另一参与者告知结果，或告知自己同样未决。',
  'violation.AC1': '{first} 对 {txid:txid} 决定 {firstDecision}，而 {second} 决定 {secondDecision}。',
  'violation.T-Presume.answer': '{node} 通知 {to} 提交 {txid:txid}，但它从未提交过该事务。',
  'violation.T-Presume.forgotten': '{node} 在 {missing} 确认之前就遗忘了已提交的事务 {txid:txid}。',
  'mutant.commits-on-any-yes.title': '一票赞成即提交',
  'mutant.commits-on-any-yes': '只要有一个参与者赞成，协调者就提交。',
  'mutant.commits-on-a-majority.title': '多数赞成即提交',
  'mutant.commits-on-a-majority': '超过半数赞成时协调者就提交。',
  'mutant.forgets-prepared.title': '遗忘已准备状态',
  'mutant.forgets-prepared': '参与者重启后中止自己已准备的事务。',
  'mutant.presumes-commit.title': '推定提交',
  'mutant.presumes-commit': '协调者对未知事务的询问回复 Commit。',
  'mutant.commits-before-force.title': '强制写日志之前提交',
  'mutant.commits-before-force': '协调者在 COMMIT 记录持久化之前就发送 Commit。',
  'mutant.aborts-in-doubt.title': '未决时单方面中止',
  'mutant.aborts-in-doubt': '未决的参与者超时后单方面中止。',
  'mutant.commits-in-doubt.title': '未决时单方面提交',
  'mutant.commits-in-doubt': '未决的参与者超时后单方面提交。',
  'mutant.forgets-after-first-ack.title': '收到首个 Ack 即遗忘',
  'mutant.forgets-after-first-ack': '协调者收到第一个确认后就遗忘已提交的事务。',
  'mutant.commits-on-vote-timeout.title': '投票超时仍提交',
  'mutant.commits-on-vote-timeout': '投票超时后，协调者提交而不是中止。',
}

export const words = withProperties(
  'two-phase-commit',
  invariantWords,
  wordsUnder('two-phase-commit', english, chinese),
)
