import type { Words } from '../model/sentence.ts'

/** What a schedule may cost, why, and whether a run kept to it. */
export const budgetWords: Words = {
  en: {
    'budget.title': 'Fault budget',
    'budget.must-survive': 'Must survive',
    'budget.may-lose-availability': 'May lose availability',
    'budget.beyond-fault-model': 'Beyond the fault model',
    'budget.said': '{label}. {reason}',
    'budget.whole':
      'No node is gone, and time-outs leave room for the rest: service may pause for {seconds} s at most.',
    'budget.borne':
      '{protocol} serves without {count} of {nodes} nodes: after a fault service may pause for {seconds} s at most.',
    'budget.gone':
      'At {seconds} s up to {count} of {nodes} nodes cannot be counted on, and {protocol} may need {count:it|them}.',
    'budget.home': 'At {seconds} s some clients may reach only nodes that cannot serve them.',
    'budget.supervisor':
      'At {seconds} s the supervisor may stop other nodes along with the one that is gone.',
    'budget.early': 'At {seconds} s a node is gone before another one is surely ready to stand in.',
    'budget.order': 'At {seconds} s an operator changes which nodes are needed.',
    'budget.load': 'From {seconds} s on messages queue, and the load decides for how long.',
    'budget.partial':
      'At {seconds} s the network is cut without clean sides, so nodes may disagree about who is there.',
    'budget.loss':
      'At {seconds} s up to {percent} % of the messages on a link do not come through, so living nodes may seem dead.',
    'budget.late':
      'At {seconds} s each step may be {late} ms late, and several must fit into a time-out of {timeout} ms.',
    'budget.clocks': 'At {seconds} s clocks go so differently that time-outs may come too early or too late.',
    'budget.unsure': 'With these settings {protocol} names no time within which it serves again.',
    'budget.fewRetries':
      '{protocol} tolerates these faults, but the clients retry too few times to be sure of reaching a node that serves, so no recovery bound applies.',
    'budget.hands': 'Messages, timers or nodes are handled by hand.',
    'budget.meddled': 'Messages or settings are changed by hand while it runs.',
    'budget.traitors': 'Up to {count} of {nodes} nodes may betray, more than {protocol} bears.',
    'budget.drift':
      'One clock may go {percent} % faster than another, and {protocol} allows for {allowed} %.',
    'budget.needs.checksums': '{kind}: without checksums {protocol} is not told of it.',
    'budget.needs.ledger': '{kind}: without a ledger {protocol} is not told of it.',
    'budget.onlyCopy': 'In {protocol} one damaged disk may hold the only copy of a write.',
    'budget.leap': 'A monotonic clock leaps, and {protocol} relies on it.',
    'budget.outcome.steady': 'Kept: no guarantee was violated, and service never stopped.',
    'budget.outcome.paused': 'Kept: no guarantee was violated, and the longest outage was {seconds} s.',
    'budget.outcome.broken': 'Not kept: safety was violated within the fault model.',
    'budget.outcome.stopped': 'Not kept: nobody was served for {seconds} s.',
    'budget.outcome.busy': 'Not decided: nobody was served for {seconds} s, but the machine was busy.',
    'budget.outcome.unserved': 'Not decided: no request was served.',
    'budget.outcome.unknown': 'Not decided: not every check came to an answer.',
    'budget.outcome.broke': 'A guarantee was violated, which is possible beyond the fault model.',
    'budget.outcome.lucky': 'No guarantee was violated this time, which proves nothing.',
    'liveness.steady': 'Service never stalled.',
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
    'budget.must-survive': '必须挺住',
    'budget.may-lose-availability': '可能失去可用性',
    'budget.beyond-fault-model': '超出故障模型',
    'budget.said': '{label}。{reason}',
    'budget.whole': '没有节点缺席，其余故障都在超时的余量之内：服务最多可以中断 {seconds} 秒。',
    'budget.borne':
      '{nodes} 个节点缺少 {count} 个时 {protocol} 仍能服务：每次故障后服务最多可以中断 {seconds} 秒。',
    'budget.gone':
      '第 {seconds} 秒时 {nodes} 个节点中最多有 {count} 个靠不住，而 {protocol} 可能离不开它们。',
    'budget.home': '第 {seconds} 秒时，有些客户端可能只连得上无法为它们服务的节点。',
    'budget.supervisor': '第 {seconds} 秒时，监督者可能连同缺席的节点一起停掉其他节点。',
    'budget.early': '第 {seconds} 秒时就有节点缺席，接替者未必已经就绪。',
    'budget.order': '第 {seconds} 秒时，运维人员改变了哪些节点必不可少。',
    'budget.load': '从第 {seconds} 秒起消息开始排队，排多久取决于负载。',
    'budget.partial': '第 {seconds} 秒时网络被切断却没有分明的两侧，节点对谁还在可能看法不一。',
    'budget.loss':
      '第 {seconds} 秒时一条链路上最多有 {percent} % 的消息无法通过，活着的节点可能被当成已宕机。',
    'budget.late': '第 {seconds} 秒时每一步都可能迟到 {late} 毫秒，而 {timeout} 毫秒的超时内要完成好几步。',
    'budget.clocks': '第 {seconds} 秒时各时钟快慢相差太大，超时可能来得过早或过晚。',
    'budget.unsure': '在这些设置下，{protocol} 不保证在多长时间内恢复服务。',
    'budget.fewRetries':
      '{protocol} 能容忍这些故障，但客户端的重试次数太少，不一定能找到可提供服务的节点，因此没有恢复时限。',
    'budget.hands': '消息、定时器或节点受到手动干预。',
    'budget.meddled': '运行期间消息或设置被手动修改。',
    'budget.traitors': '{nodes} 个节点中最多可能有 {count} 个叛徒，超出了 {protocol} 的承受能力。',
    'budget.drift': '一个时钟可能比另一个快 {percent} %，而 {protocol} 只允许 {allowed} %。',
    'budget.needs.checksums': '{kind}：没有校验和，{protocol} 无从得知。',
    'budget.needs.ledger': '{kind}：没有台账，{protocol} 无从得知。',
    'budget.onlyCopy': '在 {protocol} 中，一块损坏的磁盘上可能存着某次写入的唯一副本。',
    'budget.leap': '单调时钟发生跳跃，而 {protocol} 依赖于它。',
    'budget.outcome.steady': '符合预算：没有违反任何保证，服务从未中断。',
    'budget.outcome.paused': '符合预算：没有违反任何保证，最长中断 {seconds} 秒。',
    'budget.outcome.broken': '不符合预算：在故障模型之内违反了安全性。',
    'budget.outcome.stopped': '不符合预算：有 {seconds} 秒没有任何客户端得到服务。',
    'budget.outcome.busy': '无法判定：有 {seconds} 秒没有任何客户端得到服务，但当时机器繁忙。',
    'budget.outcome.unknown': '无法判定：并非每项检查都得出了结论。',
    'budget.outcome.broke': '有保证被违反；超出故障模型时可能如此。',
    'budget.outcome.lucky': '这一次没有违反保证，但这什么也证明不了。',
    'budget.outcome.unserved': '无法判定：没有任何请求得到服务。',
    'liveness.steady': '服务没有停顿。',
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
