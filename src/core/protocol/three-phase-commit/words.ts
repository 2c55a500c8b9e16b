import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { withProperties } from '../../model/property-words.ts'
import { sentence, wordsUnder, type Sentence } from '../../model/sentence.ts'
import { commitmentWords, explainNote } from '../atomic-commitment/words.ts'
import { invariantWords } from './invariant-words.ts'
import type { NoteOf, ThreePhaseNote } from './messages.ts'

export function explain(given: Note, node: NodeId): Sentence | null {
  const note = given as ThreePhaseNote
  if (note.kind === 'staged') return null
  if (note.kind === 'terminating') {
    return sentence('three-phase-commit.note.terminating', { node, txid: note.txid, suspect: note.suspect })
  }
  if (note.kind === 'split') {
    const decisions = { own: decisionKey(note.own), theirs: decisionKey(note.theirs) }
    return sentence('three-phase-commit.note.split', {
      node,
      txid: note.txid,
      other: note.other,
      ...decisions,
    })
  }
  const without = note.kind === 'decided' ? explainDecision(note, node) : null
  return without ?? explainNote('three-phase-commit', note, node)
}

/** A decision without the coordinator, or without somebody whom it waited for. */
function explainDecision(note: NoteOf<'decided'>, node: NodeId): Sentence | null {
  const { txid, by, without } = note
  const decision = decisionKey(note.decision)
  const crashed = without.join(' ')
  if (by === 'termination') {
    const key = without.length === 0 ? 'terminated' : 'terminatedWithout'
    const states = Object.entries(note.states).map(([site, known]) => `${site} ${known}`)
    const values = { node, txid, decision, crashed, states: states.join(', ') }
    return sentence(`three-phase-commit.note.${key}`, values)
  }
  if (by === 'total failure') return sentence('three-phase-commit.note.recovered', { node, txid, decision })
  if (by !== 'acknowledgements' || without.length === 0) return null
  return sentence('three-phase-commit.note.committedWithout', { node, txid, crashed })
}

function decisionKey(decision: string): string {
  return `three-phase-commit.decision.${decision}`
}

const english: { readonly [key: string]: string } = {
  ...commitmentWords.en,
  title: 'Three-phase commit',
  summary:
    'Like two-phase commit, with a phase between vote and commit: whoever operates can decide when the coordinator is dead, provided that silence means death. In a partition it splits.',
  'config.responseTimeoutMs': 'Who does not answer for so long is taken for crashed (ms)',
  'config.silenceTimeoutMs': 'After so long without a word a participant terminates (ms)',
  'config.termination': 'Who may decide when the coordinator is silent',
  'config.termination.skeen': 'all that operate (Skeen 1981)',
  'config.termination.majority': 'a majority of the sites (Skeen 1982)',
  'problem.silenceTimeout':
    'silenceTimeoutMs ({silence}) must be at least {least}: voteTimeoutMs and twice responseTimeoutMs. A participant may call the coordinator dead only when it cannot be waiting for others.',
  'trouble.recovering':
    'Recovered and undecided about {txids}: pre-committed before its crash, asks {nodes} and decides nothing by itself.',
  'trouble.noMajority': 'No majority is pre-committed on {txids}; {nodes} are asked again.',
  'trouble.recoveringIn':
    'Crashed after its yes to {txid} and waits for {ms} ms: takes no part in the decision, asks {others}, and keeps {accounts} locked ({count} such transactions).',
  'trouble.noMajorityIn':
    'Blocked on {txid} for {ms} ms: not enough of {others} answer for a majority; {accounts} stay locked ({count} such transactions).',
  'note.terminating':
    '{node} hears nothing about {txid}, takes {suspect} for crashed and asks the others where they stand.',
  'note.terminated': '{node} ends {txid}: {decision}. The states: {states}.',
  'note.terminatedWithout':
    '{node} ends {txid}: {decision}. It takes {crashed} for crashed. The states: {states}.',
  'note.committedWithout':
    '{node} commits {txid} without the acknowledgement of {crashed}: it takes them for crashed.',
  'note.recovered': 'All sites of {txid} had crashed and are back: {node} says {decision}.',
  'note.split':
    'Split: {node} had {txid} {own}, {other} {theirs}. Somebody was taken for crashed who was not: the network was partitioned or slower than the time-outs.',
  'note.blocked': '{node} is blocked on {txid}: no majority answers. {accounts} {count:stays|stay} locked.',
  'note.resolved': '{node} learns from {from} that {txid} {decision}, after {ms} ms.',
  'reason.coordinator lost': 'the coordinator was lost and nobody was pre-committed',
  'message.CanCommit': 'asks whether it can commit',
  'message.PreCommit': 'prepares to commit',
  'message.PreCommitAck': 'is prepared to commit',
  'message.DoCommit': 'commit',
  'message.PreAbort': 'prepares to abort',
  'message.PreAbortAck': 'is prepared to abort',
  'message.StateRequest': 'asks where it stands',
  'message.StateReport': 'tells where it stands',
  'violation.AC1':
    '{txid} is split: {committed} committed, {aborted} aborted, and no assumption was broken: this is a mistake of the protocol.',
  'violation.AC1.suspected':
    '{txid} is split: {committed} committed, {aborted} aborted. Taken for crashed although up ({suspicions}). Broken assumption: {assumption}.',
  'assumption.partition': 'no partition – the messages between them were cut',
  'assumption.synchrony':
    'accurate time-outs – the messages between them were lost or slower than the time-out',
  'violation.3N2': '{node} committed {txid} while {missing} operated and was not pre-committed.',
  'violation.3N3': '{node} ended {txid} as {decision}, which does not follow from the states ({states}).',
  'violation.3N4': '{node} decided {txid} after a total failure without waiting for {missing}.',
  'mutant.skips-pre-commit':
    'The coordinator commits as soon as all have voted yes, without the middle phase.',
  'mutant.decides-by-state':
    'A participant that hears nothing decides by its own state: uncertain aborts, pre-committed commits.',
  'mutant.commits-before-acks':
    'The coordinator commits without waiting for the acknowledgements of PreCommit.',
  'mutant.commits-on-recovery':
    'A participant that was pre-committed before its crash commits when it is back.',
  'mutant.commits-past-the-uncertain':
    'A terminator that finds one pre-committed site commits without pre-committing the uncertain ones.',
  'mutant.first-recovered-decides': 'After a total failure the first site that is back decides.',
  'mutant.commits-when-all-uncertain': 'A terminator that finds all uncertain commits.',
  'mutant.commits-on-any-yes': 'The coordinator goes on as soon as one participant says yes.',
}

const chinese: { readonly [key: string]: string } = {
  ...commitmentWords['zh-CN'],
  title: '三阶段提交',
  summary:
    '在两阶段提交的投票与提交之间加了一个阶段：只要沉默就意味着宕机，协调者死后仍在运行的节点就能自行决定。网络分区时则会分裂。',
  'config.responseTimeoutMs': '多久不回答即视为已宕机（毫秒）',
  'config.silenceTimeoutMs': '参与者多久没有收到消息后开始终止协议（毫秒）',
  'config.termination': '协调者沉默时谁可以决定',
  'config.termination.skeen': '所有仍在运行的节点（Skeen 1981）',
  'config.termination.majority': '事务节点的多数（Skeen 1982）',
  'problem.silenceTimeout':
    'silenceTimeoutMs（{silence}）至少应为 {least}，即 voteTimeoutMs 加两倍 responseTimeoutMs：只有当协调者不可能还在等别人时，参与者才可断定它已宕机。',
  'trouble.recovering': '已恢复但对 {txids} 尚无决定：宕机前已预提交，正在询问 {nodes}，自己不作决定。',
  'trouble.noMajority': '{txids} 尚无多数预提交，正在再次询问 {nodes}。',
  'trouble.recoveringIn':
    '在对 {txid} 投赞成票之后宕机，已等待 {ms} 毫秒：不参与决定，正在询问 {others}，{accounts} 一直锁定（此类事务共 {count} 个）。',
  'trouble.noMajorityIn':
    '因 {txid} 阻塞已 {ms} 毫秒：{others} 中回答者不足多数，{accounts} 一直锁定（此类事务共 {count} 个）。',
  'note.terminating': '{node} 没有收到关于 {txid} 的消息，认为 {suspect} 已宕机，开始询问其他节点的状态。',
  'note.terminated': '{node} 结束 {txid}：{decision}。各节点状态：{states}。',
  'note.terminatedWithout': '{node} 结束 {txid}：{decision}。它认为 {crashed} 已宕机。各节点状态：{states}。',
  'note.committedWithout': '{node} 在没有 {crashed} 确认的情况下提交 {txid}：它认为对方已宕机。',
  'note.recovered': '{txid} 的所有节点都曾宕机并已恢复：{node} 决定{decision}。',
  'note.split':
    '分裂：{txid} 在 {node} {own}，在 {other} 却{theirs}。有节点被误认为已宕机：网络发生了分区，或比超时更慢。',
  'note.blocked': '{node} 因 {txid} 阻塞：回答者不足多数。{accounts} 继续锁定。',
  'note.resolved': '{node} 从 {from} 得知 {txid} {decision}，此前等待 {ms} 毫秒。',
  'reason.coordinator lost': '协调者失联且无人预提交',
  'message.CanCommit': '询问能否提交',
  'message.PreCommit': '预提交',
  'message.PreCommitAck': '确认预提交',
  'message.DoCommit': '提交',
  'message.PreAbort': '预中止',
  'message.PreAbortAck': '确认预中止',
  'message.StateRequest': '询问状态',
  'message.StateReport': '告知状态',
  'violation.AC1': '{txid} 分裂：{committed} 提交，{aborted} 中止，而没有任何假设被打破：这是协议的错误。',
  'violation.AC1.suspected':
    '{txid} 分裂：{committed} 提交，{aborted} 中止。被误认为已宕机而实际在运行（{suspicions}）。被打破的假设：{assumption}。',
  'assumption.partition': '网络不会分区——它们之间的消息被切断了',
  'assumption.synchrony': '超时准确——它们之间的消息丢失了，或比超时更慢',
  'violation.3N2': '{node} 提交了 {txid}，而 {missing} 仍在运行却没有预提交。',
  'violation.3N3': '{node} 以{decision}结束 {txid}，这与各节点状态（{states}）不符。',
  'violation.3N4': '{node} 在全体宕机之后未等 {missing} 就决定了 {txid}。',
  'mutant.skips-pre-commit': '全体赞成后协调者立即提交，跳过中间阶段。',
  'mutant.decides-by-state': '收不到消息的参与者按自己的状态决定：不确定则中止，已预提交则提交。',
  'mutant.commits-before-acks': '协调者不等预提交的确认就提交。',
  'mutant.commits-on-recovery': '宕机前已预提交的参与者恢复后自行提交。',
  'mutant.commits-past-the-uncertain': '终止者发现有节点已预提交，就直接提交，而不先让不确定的节点预提交。',
  'mutant.first-recovered-decides': '全体宕机之后，最先恢复的节点就作出决定。',
  'mutant.commits-when-all-uncertain': '终止者发现全体不确定时却提交。',
  'mutant.commits-on-any-yes': '只要有一个参与者赞成，协调者就继续。',
}

export const words = withProperties(
  'three-phase-commit',
  invariantWords,
  wordsUnder('three-phase-commit', english, chinese),
)
