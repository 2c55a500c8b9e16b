import type { Words } from '../model/sentence.ts'

/** What is said where a recorded run and its nodes, stepped again, part. */
export const restepWords: Words = {
  en: {
    'restep.other':
      'Event {seq}, {kind} of {node}: {place} was recorded as {recorded}, its steps give {expected}',
    'restep.again':
      'Event {seq}, {kind} {node}: {place} was recorded as {recorded}, run again it is {expected}',
    'restep.apart':
      'Event {seq}, {kind} {node}: {place} is {recorded} in the first run and {expected} in the second',
    'restep.surplus': 'Event {seq}, {kind} of {node}: its steps give nothing of the kind',
    'restep.missing': 'Event {seq}, {kind} of {node}: before it {expected} is missing, which its steps give',
    'restep.timer': 'Event {seq}: the timer {expected} of {node} fired, but by its steps it is not due',
    'restep.tripped':
      'Event {seq}, {kind} of {node}: its steps fail before it ({expected}), the recorded node went on',
    'restep.down': 'Event {seq}, {kind} of {node}: the node is down',
    'restep.unsent': 'Event {seq}, {kind} of {node}: nobody sent this message',
    'restep.diverged.state':
      'Another build recorded this run, and the replay differs from event {event} on. For {nodes}, roles, durable tables and messages are shown; memory, the log view and timers are not available.',
    'restep.diverged.causes':
      'Another build recorded this run, and the replay differs from event {event} on. For {nodes}, later outputs are attributed to the latest recorded input, so causes are approximate.',
    'restep.causes': 'It followed from:',
    'restep.causeless': 'It followed from nothing before it.',
    'restep.consequences': 'From it followed:',
    'restep.inconsequential': 'Nothing followed from it.',
    'restep.cut': 'There may be more: only the nearest are looked for.',
  },
  'zh-CN': {
    'restep.other': '事件 {seq}（{node} 的 {kind}）：{place} 记录为 {recorded}，重新执行得到 {expected}',
    'restep.again': '事件 {seq}（{kind} {node}）：{place} 记录为 {recorded}，再次运行得到 {expected}',
    'restep.apart':
      '事件 {seq}（{kind} {node}）：{place} 在第一次运行中为 {recorded}，在第二次运行中为 {expected}',
    'restep.surplus': '事件 {seq}（{node} 的 {kind}）：重新执行没有产生这样的结果',
    'restep.missing': '事件 {seq}（{node} 的 {kind}）：在它之前缺少重新执行得到的 {expected}',
    'restep.timer': '事件 {seq}：{node} 的定时器 {expected} 触发了，但重新执行时它尚未到期',
    'restep.tripped':
      '事件 {seq}（{node} 的 {kind}）：在它之前重新执行出错（{expected}），而记录中的节点继续运行',
    'restep.down': '事件 {seq}（{node} 的 {kind}）：该节点已停机',
    'restep.unsent': '事件 {seq}（{node} 的 {kind}）：没有任何节点发送过这条消息',
    'restep.diverged.state':
      '这次运行由另一个构建记录，重放从事件 {event} 起与记录不同。{nodes} 仅显示角色、已持久化的表和消息；内存状态、日志视图和定时器不可用。',
    'restep.diverged.causes':
      '这次运行由另一个构建记录，重放从事件 {event} 起与记录不同。{nodes} 此后的输出归因于最近记录的输入，因此因果关系是近似的。',
    'restep.causes': '它的起因：',
    'restep.causeless': '在它之前没有起因。',
    'restep.consequences': '由它引起：',
    'restep.inconsequential': '它没有引起任何事。',
    'restep.cut': '可能还有更多：这里只查找最近的。',
  },
}
