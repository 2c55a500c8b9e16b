import { detectorWords, explainDetector, isDetectorNote } from '../../detect/words.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { withProperties } from '../../model/property-words.ts'
import type { Sentence, Words } from '../../model/sentence.ts'
import { invariantWords } from './invariant-words.ts'

/** The event feed's sentence for a note; null to hide it. */
export function explain(fact: Note, node: NodeId): Sentence | null {
  return isDetectorNote(fact) ? explainDetector(fact, node) : null
}

const english = {
  'membership.title': 'Failure detection',
  'membership.summary':
    'Nodes detect crashed peers with heartbeats and a timeout, with the phi accrual detector, or with SWIM’s probes and gossip.',
  'membership.role.member': 'member',
  'membership.noLog':
    'Members store no application data, only a membership list. Click a node to see its list.',
  'membership.incarnation': 'incarnation {number}',
  'membership.fact.detector': 'Detector',
  'membership.config.detector': 'Failure detector',
  'membership.config.detector.heartbeat': 'heartbeats',
  'membership.config.detector.phi': 'phi accrual',
  'membership.config.detector.swim': 'SWIM',
  'membership.config.intervalMs': 'Heartbeat interval (SWIM: protocol period)',
  'membership.config.timeoutMs': 'Heartbeat: timeout',
  'membership.config.growMs': 'Heartbeat: timeout increase per false suspicion',
  'membership.config.threshold': 'Phi: threshold',
  'membership.config.tail': 'Phi: formula',
  'membership.config.tail.exact': 'exact',
  'membership.config.tail.logistic': 'logistic (Akka)',
  'membership.config.windowSize': 'Phi: sampling window size',
  'membership.config.deviationMinMs': 'Phi: minimum standard deviation',
  'membership.config.pauseMs': 'Phi: acceptable heartbeat pause',
  'membership.config.probeTimeoutMs': 'SWIM: probe timeout',
  'membership.config.helpers': 'SWIM: indirect probes (k)',
  'membership.config.suspicionFactor': 'SWIM: suspicion timeout multiplier',
  'membership.config.gossipFactor': 'SWIM: retransmission multiplier',
  'membership.config.probeOrder': 'SWIM: probe target selection',
  'membership.config.probeOrder.shuffled': 'round-robin (shuffled)',
  'membership.config.probeOrder.random': 'uniformly at random',
  'membership.trouble.alone': '{node} suspects {doubted} of its {of} peers; it is probably isolated itself.',
  'membership.message.Heartbeat': 'A periodic heartbeat.',
  'membership.message.Ping': 'SWIM ping: probes a member.',
  'membership.message.Ack': 'SWIM ack: the response to a ping.',
  'membership.message.PingReq': 'SWIM ping-req: asks another member for an indirect probe.',
  'membership.broken.F1': '{node} did not suspect {peer} within {ms} ms, although it stayed crashed.',
  'membership.broken.F2.early':
    '{node} suspected {peer} {ms} ms after its last heartbeat, before the timeout of {least} ms.',
  'membership.broken.F2.helpers': '{node} suspected {peer} without an indirect probe.',
  'membership.broken.F2.answered': '{node} suspected {peer} although the probe was acknowledged.',
  'membership.broken.F2.death':
    '{node} declared {peer} dead after {ms} ms of suspicion; the suspicion timeout is {least} ms.',
  'membership.broken.F3':
    '{node} computed phi {level} for {peer} after {ms} ms without a heartbeat; the formula gives {expected}.',
  'membership.broken.F3.threshold':
    '{node} suspected {peer} at phi {level}, below the threshold {threshold}.',
  'membership.broken.F4.order':
    '{node} changed the status of {peer} from {before} to {after} because of a stale update.',
  'membership.broken.F4.foreign':
    '{node} recorded incarnation {incarnation} for {peer}, whose own incarnation number is only {own}.',
  'membership.broken.F4.reused':
    '{node} used incarnation number {incarnation}, which is not higher than its previous one, {before}.',
  'membership.broken.F5': '{node} still suspects {peer} after {ms} ms without any fault.',
  'membership.mutant.time-out-within-interval.title': 'Timeout below the heartbeat interval',
  'membership.mutant.time-out-within-interval':
    'The timeout is shorter than the heartbeat interval, so healthy nodes are suspected.',
  'membership.mutant.senders-clock.title': 'Uses the sender’s clock',
  'membership.mutant.senders-clock':
    'The time since the last heartbeat is measured from the sender’s timestamp instead of the local monotonic clock.',
  'membership.mutant.natural-logarithm.title': 'Phi uses the natural logarithm',
  'membership.mutant.natural-logarithm': 'Phi is computed with the natural logarithm instead of base 10.',
  'membership.mutant.phi-without-logarithm.title': 'Phi omits the logarithm',
  'membership.mutant.phi-without-logarithm': 'Phi is the probability itself, without the logarithm.',
  'membership.mutant.incarnation-not-compared.title': 'Ignores incarnation numbers',
  'membership.mutant.incarnation-not-compared':
    'Every membership update is accepted, however old its incarnation number.',
  'membership.mutant.no-indirect-probe.title': 'No indirect probes',
  'membership.mutant.no-indirect-probe': 'No ping-req is sent when a direct ping fails.',
  'membership.mutant.unheard-is-unwatched.title': 'No timeout before the first heartbeat',
  'membership.mutant.unheard-is-unwatched':
    'A peer from which no heartbeat has ever arrived is never suspected.',
  'membership.mutant.suspects-for-ever.title': 'Never clears a suspicion',
  'membership.mutant.suspects-for-ever': 'A heartbeat from a suspected peer does not clear the suspicion.',
  'membership.mutant.suspicion-is-death.title': 'No suspicion period',
  'membership.mutant.suspicion-is-death': 'A suspected member is declared dead immediately.',
  'membership.mutant.never-refutes.title': 'Never refutes a suspicion',
  'membership.mutant.never-refutes': 'A member does not refute suspicions about itself.',
  'membership.mutant.raises-for-others.title': 'Raises another member’s incarnation',
  'membership.mutant.raises-for-others':
    'A member that receives an ack from a suspected peer raises that peer’s incarnation number.',
  'membership.mutant.forgets-its-incarnation.title': 'Does not persist the incarnation',
  'membership.mutant.forgets-its-incarnation': 'A member starts at incarnation 1 again after every restart.',
  'membership.mutant.speaks-before-disk.title': 'Sends its incarnation before fsync',
  'membership.mutant.speaks-before-disk': 'A member announces an incarnation number before it is durable.',
}

const chinese: { readonly [key in keyof typeof english]: string } = {
  'membership.title': '故障检测',
  'membership.summary': '节点通过心跳超时、phi 累积故障检测器或 SWIM 的探测与 Gossip，检测崩溃的节点。',
  'membership.role.member': '成员',
  'membership.noLog': '成员不保存应用数据，只维护成员列表。点击节点可查看其列表。',
  'membership.incarnation': '代次 {number}',
  'membership.fact.detector': '检测器',
  'membership.config.detector': '故障检测器',
  'membership.config.detector.heartbeat': '心跳',
  'membership.config.detector.phi': 'phi 累积检测',
  'membership.config.detector.swim': 'SWIM',
  'membership.config.intervalMs': '心跳间隔（SWIM：协议周期）',
  'membership.config.timeoutMs': '心跳：超时',
  'membership.config.growMs': '心跳：每次误判后的超时增量',
  'membership.config.threshold': 'phi：阈值',
  'membership.config.tail': 'phi：公式',
  'membership.config.tail.exact': '精确',
  'membership.config.tail.logistic': '逻辑斯谛（Akka）',
  'membership.config.windowSize': 'phi：采样窗口大小',
  'membership.config.deviationMinMs': 'phi：最小标准差',
  'membership.config.pauseMs': 'phi：可容忍的心跳停顿',
  'membership.config.probeTimeoutMs': 'SWIM：探测超时',
  'membership.config.helpers': 'SWIM：间接探测数（k）',
  'membership.config.suspicionFactor': 'SWIM：怀疑超时系数',
  'membership.config.gossipFactor': 'SWIM：传播次数系数',
  'membership.config.probeOrder': 'SWIM：探测目标的选择',
  'membership.config.probeOrder.shuffled': '轮转（随机排列）',
  'membership.config.probeOrder.random': '均匀随机',
  'membership.trouble.alone': '{node} 怀疑其他 {of} 个节点中的 {doubted} 个，很可能是它自己被隔离了。',
  'membership.message.Heartbeat': '周期性心跳。',
  'membership.message.Ping': 'SWIM 的 ping：探测一个成员。',
  'membership.message.Ack': 'SWIM 的 ack：对 ping 的响应。',
  'membership.message.PingReq': 'SWIM 的 ping-req：请另一成员间接探测。',
  'membership.broken.F1': '{peer} 一直处于崩溃状态，{node} 却没有在 {ms} 毫秒内怀疑它。',
  'membership.broken.F2.early': '{node} 在 {peer} 最后一次心跳后 {ms} 毫秒就怀疑它，早于 {least} 毫秒。',
  'membership.broken.F2.helpers': '{node} 未经间接探测就怀疑 {peer}。',
  'membership.broken.F2.answered': '探测已有应答，{node} 却怀疑了 {peer}。',
  'membership.broken.F2.death': '{node} 怀疑 {peer} 仅 {ms} 毫秒就判定其失效，而怀疑超时为 {least} 毫秒。',
  'membership.broken.F3':
    '{ms} 毫秒未收到心跳后，{node} 算出 {peer} 的 phi 为 {level}，按公式应为 {expected}。',
  'membership.broken.F3.threshold': '{node} 在 phi 为 {level} 时就怀疑 {peer}，低于阈值 {threshold}。',
  'membership.broken.F4.order': '{node} 根据过时的更新，把 {peer} 的状态从 {before} 改为 {after}。',
  'membership.broken.F4.foreign':
    '{node} 记录的 {peer} 代次号为 {incarnation}，而 {peer} 自己的代次号只有 {own}。',
  'membership.broken.F4.reused': '{node} 使用了代次号 {incarnation}，它并不大于上一个代次号 {before}。',
  'membership.broken.F5': '{ms} 毫秒没有任何故障，{node} 仍然怀疑 {peer}。',
  'membership.mutant.time-out-within-interval.title': '超时短于心跳间隔',
  'membership.mutant.time-out-within-interval': '超时比心跳间隔还短，正常节点也会被怀疑。',
  'membership.mutant.senders-clock.title': '使用发送方的时钟',
  'membership.mutant.senders-clock': '距上次心跳的时间按发送方的时间戳计算，而不是本地单调时钟。',
  'membership.mutant.natural-logarithm.title': 'phi 使用自然对数',
  'membership.mutant.natural-logarithm': '计算 phi 时使用自然对数，而不是常用对数。',
  'membership.mutant.phi-without-logarithm.title': 'phi 未取对数',
  'membership.mutant.phi-without-logarithm': '把概率本身当作 phi，没有取对数。',
  'membership.mutant.incarnation-not-compared.title': '忽略代次号',
  'membership.mutant.incarnation-not-compared': '无论代次号多旧，成员更新都被接受。',
  'membership.mutant.no-indirect-probe.title': '没有间接探测',
  'membership.mutant.no-indirect-probe': '直接探测失败后不发送 ping-req。',
  'membership.mutant.unheard-is-unwatched.title': '首次心跳之前不计超时',
  'membership.mutant.unheard-is-unwatched': '从未收到过心跳的节点永远不会被怀疑。',
  'membership.mutant.suspects-for-ever.title': '从不解除怀疑',
  'membership.mutant.suspects-for-ever': '收到心跳也不解除怀疑。',
  'membership.mutant.suspicion-is-death.title': '没有怀疑期',
  'membership.mutant.suspicion-is-death': '成员一被怀疑就立即被判定失效。',
  'membership.mutant.never-refutes.title': '从不反驳怀疑',
  'membership.mutant.never-refutes': '成员不反驳针对自己的怀疑。',
  'membership.mutant.raises-for-others.title': '替其他成员提高代次号',
  'membership.mutant.raises-for-others': '成员收到被怀疑节点的 ack 后，替对方提高代次号。',
  'membership.mutant.forgets-its-incarnation.title': '代次号未持久化',
  'membership.mutant.forgets-its-incarnation': '成员每次重启后都从代次号 1 重新开始。',
  'membership.mutant.speaks-before-disk.title': 'fsync 之前发送代次号',
  'membership.mutant.speaks-before-disk': '代次号尚未持久化，成员就对外通告。',
}

export const words: Words = withProperties('membership', invariantWords, {
  en: { ...detectorWords.en, ...english },
  'zh-CN': { ...detectorWords['zh-CN'], ...chinese },
})
