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
    'A coordinator and participants move money between accounts on different nodes: all commit or all abort. If the coordinator dies at the wrong moment, participants block.',
  'config.inquiryTimeoutMs': 'After so long without a decision a participant asks (ms)',
  'config.ackTimeoutMs': 'After so long without an acknowledgement Commit is sent again (ms)',
  'trouble.inDoubt':
    'In doubt about {txid} for {ms} ms: voted yes, hears nothing from {coordinator}, and keeps {accounts} locked (transactions in doubt: {count}).',
  'trouble.allInDoubt':
    'Blocked on {txid} for {ms} ms: voted yes, so did {others}, and only {coordinator} can tell; {accounts} stays locked (transactions in doubt: {count}).',
  'note.blocked':
    '{node} voted yes on transaction {txid} and hears no decision: {accounts} {count:stays|stay} locked.',
  tooFew: 'Commit or abort? Nobody may guess what {nodes} decided or voted, so the others wait.',
  'note.resolved': '{node} learns from {from} that {txid} {decision}, after {ms} ms in doubt.',
  'message.Prepare': 'asks to prepare',
  'message.Commit': 'commit',
  'message.Inquiry': 'asks for the outcome',
  'message.Outcome': 'tells the outcome',
  'violation.AC1': '{txid}: {first} decided {firstDecision}, {second} decided {secondDecision}.',
  'violation.T-Presume.answer': '{node} told {to} to commit {txid}, which it had never committed.',
  'violation.T-Presume.forgotten': '{node} forgot the committed {txid} before {missing} acknowledged it.',
  'mutant.commits-on-any-yes': 'The coordinator commits as soon as one participant says yes.',
  'mutant.commits-on-a-majority': 'The coordinator commits when more than half say yes.',
  'mutant.forgets-prepared': 'After a restart a participant forgets that it prepared, and aborts.',
  'mutant.presumes-commit': 'The coordinator answers commit about transactions that it does not know.',
  'mutant.commits-before-force': 'The coordinator sends Commit before its COMMIT record is on disk.',
  'mutant.aborts-in-doubt': 'A participant in doubt aborts when its time-out expires.',
  'mutant.commits-in-doubt': 'A participant in doubt commits when its time-out expires.',
  'mutant.forgets-after-first-ack':
    'The coordinator forgets a committed transaction after the first acknowledgement.',
  'mutant.commits-on-vote-timeout': 'The coordinator commits when votes do not come in time.',
}

const chinese: { readonly [key: string]: string } = {
  ...commitmentWords['zh-CN'],
  title: '两阶段提交',
  summary:
    '协调者与参与者在不同节点的账户之间转账：要么全部提交，要么全部中止。协调者若在关键时刻崩溃，参与者就会阻塞。',
  'config.inquiryTimeoutMs': '多久没有收到决定后参与者开始询问（毫秒）',
  'config.ackTimeoutMs': '多久没有收到确认后重发提交（毫秒）',
  'trouble.inDoubt':
    '{txid} 未决已 {ms} 毫秒：已投赞成票，却没有 {coordinator} 的消息，{accounts} 一直锁定（此类事务共 {count} 个）。',
  'trouble.allInDoubt':
    '因 {txid} 阻塞已 {ms} 毫秒：{others} 也投了赞成票且同样不知结果，只有 {coordinator} 能告知；{accounts} 一直锁定（此类事务共 {count} 个）。',
  'note.blocked': '{node} 对事务 {txid} 投了赞成票，却没有收到决定：{accounts} 继续锁定。',
  tooFew: '提交还是中止？谁也不能猜测 {nodes} 的决定或投票，其余节点只能等待。',
  'note.resolved': '{node} 从 {from} 得知 {txid} {decision}，此前未决 {ms} 毫秒。',
  'message.Prepare': '请求准备',
  'message.Commit': '提交',
  'message.Inquiry': '询问结果',
  'message.Outcome': '告知结果',
  'violation.AC1': '{txid}：{first} 决定{firstDecision}，{second} 却决定{secondDecision}。',
  'violation.T-Presume.answer': '{node} 让 {to} 提交 {txid}，但它从未提交过该事务。',
  'violation.T-Presume.forgotten': '{node} 在 {missing} 确认之前就遗忘了已提交的 {txid}。',
  'mutant.commits-on-any-yes': '只要有一个参与者赞成，协调者就提交。',
  'mutant.commits-on-a-majority': '超过半数赞成时协调者就提交。',
  'mutant.forgets-prepared': '参与者重启后忘记自己已准备，于是中止。',
  'mutant.presumes-commit': '协调者对不认识的事务回答提交。',
  'mutant.commits-before-force': '协调者在 COMMIT 记录落盘之前就发送提交。',
  'mutant.aborts-in-doubt': '未决的参与者超时后自行中止。',
  'mutant.commits-in-doubt': '未决的参与者超时后自行提交。',
  'mutant.forgets-after-first-ack': '协调者收到第一个确认后就遗忘已提交的事务。',
  'mutant.commits-on-vote-timeout': '投票没有及时到齐时协调者仍然提交。',
}

export const words = withProperties(
  'two-phase-commit',
  invariantWords,
  wordsUnder('two-phase-commit', english, chinese),
)
