/** User-facing text for fault budgets: their labels, reasons and outcomes. */
import type { Words } from '../model/sentence.ts'

export const budgetWords: Words = {
  en: {
    'budget.title': 'Fault budget',
    'budget.must-survive': 'Must survive',
    'budget.may-lose-availability': 'May lose availability',
    'budget.beyond-fault-model': 'Beyond the fault model',
    'budget.said': '{label}. {reason}',
    'budget.explained': '{meaning} Fault budget: {text}',
    'budget.whole':
      'No node fails, and the other faults fit within the timeouts: an outage may last at most {seconds} s.',
    'budget.borne':
      '{count} of {nodes} nodes may be unavailable, which {protocol} tolerates: an outage may last at most {seconds} s after a fault.',
    'budget.gone':
      'At {seconds} s up to {count} of {nodes} nodes may be unavailable, and {protocol} may be unable to serve requests without {count:it|them}.',
    'budget.home': 'At {seconds} s some clients may reach only nodes that cannot serve them.',
    'budget.supervisor': 'At {seconds} s the supervisor may stop other nodes along with the failed one.',
    'budget.early': 'At {seconds} s a node fails, possibly before another is ready to take over.',
    'budget.order': 'At {seconds} s an operator command changes which nodes are required.',
    'budget.load': 'From {seconds} s messages are queued, and the delay depends on the load.',
    'budget.partial':
      'At {seconds} s the network is partially partitioned, so nodes may disagree about which peers are reachable.',
    'budget.loss':
      'At {seconds} s a link loses up to {percent} % of its messages, so healthy nodes may be suspected.',
    'budget.late':
      'At {seconds} s each step may be delayed by {late} ms, and several steps must fit within a timeout of {timeout} ms.',
    'budget.clocks':
      'At {seconds} s clock rates differ so much that timeouts may fire too early or too late.',
    'budget.unsure': 'With these settings {protocol} has no recovery bound.',
    'budget.fewRetries':
      '{protocol} tolerates these faults, but the clients retry too few times to be sure of reaching a node that serves, so no recovery bound applies.',
    'budget.hands': 'Interventions affect messages, timers or nodes.',
    'budget.meddled': 'Interventions change messages or settings during the run.',
    'budget.traitors': 'Up to {count} of {nodes} nodes may be Byzantine, more than {protocol} tolerates.',
    'budget.drift': 'Clock rates may differ by {percent} %, but {protocol} assumes at most {allowed} %.',
    'budget.needs.checksums': '{kind}: {protocol} cannot detect this without checksums.',
    'budget.needs.ledger': '{kind}: {protocol} cannot detect this without a write ledger.',
    'budget.onlyCopy': 'In {protocol} one damaged disk may hold the only copy of a write.',
    'budget.leap': 'A monotonic clock jumps, but {protocol} assumes that it does not.',
    'budget.outcome.steady': 'Passed: no guarantee was violated, and there was no outage.',
    'budget.outcome.paused': 'Passed: no guarantee was violated, and the longest outage was {seconds} s.',
    'budget.outcome.broken': 'Failed: safety was violated within the fault model.',
    'budget.outcome.stopped': 'Failed: no client was served for {seconds} s.',
    'budget.outcome.busy':
      'Not decided: no client was served for {seconds} s, but the machine was overloaded.',
    'budget.outcome.unserved': 'Not decided: no request was served.',
    'budget.outcome.unknown': 'Not decided: some checks were inconclusive.',
    'budget.outcome.broke': 'A guarantee was violated, which is possible beyond the fault model.',
    'budget.outcome.lucky':
      'No guarantee was violated in this run, but none is assured beyond the fault model.',
    'liveness.steady': 'No client saw service stall.',
    'liveness.resumed':
      'The longest stall lasted {seconds} s; the recovery bound is {bound} s after each fault.',
    'liveness.open':
      'The longest stall lasted {seconds} s. The run ended during an outage, before the recovery bound of {bound} s had passed.',
    'liveness.stalled':
      'No client was served for {seconds} s, starting at {from} s; the recovery bound is {bound} s.',
    'liveness.busy': 'No client was served for {seconds} s, but the machine was overloaded.',
    'liveness.noRequests': 'The clients sent no requests.',
    'liveness.never':
      'No request was served, but the run ended before the recovery bound of {bound} s had passed.',
    'liveness.unbounded.never':
      'No request was served before the workload ended. This experiment has no recovery bound.',
    'liveness.unbounded.open':
      'The longest stall lasted {seconds} s, and the run ended during an outage. This experiment has no recovery bound.',
    'liveness.unbounded.resumed':
      'The longest stall lasted {seconds} s, and service resumed. This experiment has no recovery bound.',
  },
  'zh-CN': {
    'budget.title': '故障预算',
    'budget.must-survive': '必须容忍',
    'budget.may-lose-availability': '可能失去可用性',
    'budget.beyond-fault-model': '超出故障模型',
    'budget.said': '{label}。{reason}',
    'budget.explained': '{meaning}故障预算：{text}',
    'budget.whole': '没有节点失效，其余故障都在超时的余量之内：服务最多可以中断 {seconds} 秒。',
    'budget.borne':
      '{nodes} 个节点中可能有 {count} 个不可用，{protocol} 能够容忍：每次故障后服务最多可以中断 {seconds} 秒。',
    'budget.gone':
      '第 {seconds} 秒时 {nodes} 个节点中最多有 {count} 个不可用，没有它们，{protocol} 可能无法处理请求。',
    'budget.home': '第 {seconds} 秒时，有些客户端可能只连得上无法为它们服务的节点。',
    'budget.supervisor': '第 {seconds} 秒时，监督者可能连同失效的节点一起停止其他节点。',
    'budget.early': '第 {seconds} 秒时有节点失效，而接替者可能尚未就绪。',
    'budget.order': '第 {seconds} 秒时，运维命令改变了所需的节点。',
    'budget.load': '从第 {seconds} 秒起消息开始排队，延迟取决于负载。',
    'budget.partial': '第 {seconds} 秒时网络发生部分分区，各节点对哪些节点可达可能判断不一。',
    'budget.loss': '第 {seconds} 秒时一条链路最多丢失 {percent} % 的消息，正常节点可能被误判为失效。',
    'budget.late': '第 {seconds} 秒时每一步都可能延迟 {late} 毫秒，而 {timeout} 毫秒的超时内要完成多步。',
    'budget.clocks': '第 {seconds} 秒时各时钟速率相差太大，超时可能过早或过晚触发。',
    'budget.unsure': '在这些设置下，{protocol} 没有恢复时限。',
    'budget.fewRetries':
      '{protocol} 能容忍这些故障，但客户端的重试次数太少，不一定能找到可提供服务的节点，因此没有恢复时限。',
    'budget.hands': '消息、定时器或节点受到手动干预。',
    'budget.meddled': '运行期间有干预修改了消息或设置。',
    'budget.traitors': '{nodes} 个节点中最多可能有 {count} 个拜占庭节点，超出了 {protocol} 的容错能力。',
    'budget.drift': '时钟速率可能相差 {percent} %，而 {protocol} 假设至多 {allowed} %。',
    'budget.needs.checksums': '{kind}：没有校验和，{protocol} 无法检测。',
    'budget.needs.ledger': '{kind}：没有写入台账，{protocol} 无法检测。',
    'budget.onlyCopy': '在 {protocol} 中，一块损坏的磁盘上可能存着某次写入的唯一副本。',
    'budget.leap': '单调时钟发生跳变，而 {protocol} 假设它不会跳变。',
    'budget.outcome.steady': '通过：没有违反任何保证，服务从未中断。',
    'budget.outcome.paused': '通过：没有违反任何保证，最长中断 {seconds} 秒。',
    'budget.outcome.broken': '未通过：在故障模型之内违反了安全性。',
    'budget.outcome.stopped': '未通过：有 {seconds} 秒没有任何客户端得到服务。',
    'budget.outcome.busy': '无法判定：有 {seconds} 秒没有任何客户端得到服务，但当时机器过载。',
    'budget.outcome.unknown': '无法判定：部分检查没有结论。',
    'budget.outcome.broke': '有保证被违反；超出故障模型时可能如此。',
    'budget.outcome.lucky': '本次运行没有违反保证，但超出故障模型时这些保证并不一定成立。',
    'budget.outcome.unserved': '无法判定：没有任何请求得到服务。',
    'liveness.steady': '客户端没有观察到服务停顿。',
    'liveness.resumed': '最长停顿 {seconds} 秒；每次故障后的恢复时限为 {bound} 秒。',
    'liveness.open': '最长停顿 {seconds} 秒。运行结束时服务仍处于中断状态，但尚未超过 {bound} 秒的恢复时限。',
    'liveness.stalled': '从第 {from} 秒起，有 {seconds} 秒没有任何客户端得到服务；恢复时限为 {bound} 秒。',
    'liveness.busy': '有 {seconds} 秒没有任何客户端得到服务，但当时机器过载。',
    'liveness.noRequests': '客户端没有发出请求。',
    'liveness.never': '没有任何请求得到服务，但运行结束时尚未超过 {bound} 秒的恢复时限。',
    'liveness.unbounded.never': '负载结束前没有任何请求得到服务。此实验没有恢复时限。',
    'liveness.unbounded.open': '最长停顿 {seconds} 秒，运行结束时服务仍处于中断状态。此实验没有恢复时限。',
    'liveness.unbounded.resumed': '最长停顿 {seconds} 秒，之后服务恢复。此实验没有恢复时限。',
  },
}
