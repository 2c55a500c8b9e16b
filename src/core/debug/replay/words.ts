/** User-facing text for differences between a recorded run and its replay. */
import type { Words } from '../../model/sentence.ts'

export const replayWords: Words = {
  en: {
    'restep.other':
      'Event {seq}, {kind} of {node}: {place} was recorded as {recorded}, but the replay gives {expected}',
    'restep.again':
      'Event {seq}, {kind} {node}: {place} was recorded as {recorded}, but the rerun gives {expected}',
    'restep.apart':
      'Event {seq}, {kind} {node}: {place} is {recorded} in the first run and {expected} in the second',
    'restep.surplus': 'Event {seq}, {kind} of {node}: the replay produces no such event',
    'restep.missing':
      'Event {seq}, {kind} of {node}: the replay first produces {expected}, which was not recorded',
    'restep.timer': 'Event {seq}: the timer {expected} of {node} fired, but it is not due in the replay',
    'restep.tripped':
      'Event {seq}, {kind} of {node}: the replay fails before this event ({expected}), but the recorded node continued',
    'restep.down': 'Event {seq}, {kind} of {node}: the node is down',
    'restep.unsent': 'Event {seq}, {kind} of {node}: this message was never sent',
    'restep.diverged.state':
      'Another build recorded this run, and the replay differs from event {event} on. For {nodes}, roles, durable tables and messages are shown; memory, the log view and timers are not available.',
    'restep.diverged.causes':
      'Another build recorded this run, and the replay differs from event {event} on. For {nodes}, later outputs are attributed to the latest recorded input, so causes are approximate.',
    'restep.causes': 'Causes:',
    'restep.causeless': 'No earlier event caused it.',
    'restep.consequences': 'Effects:',
    'restep.inconsequential': 'It caused no later event.',
    'restep.cut': 'There may be more: only the nearest events are searched.',
  },
  'zh-CN': {
    'restep.other': '事件 {seq}（{node} 的 {kind}）：{place} 记录为 {recorded}，重放得到 {expected}',
    'restep.again': '事件 {seq}（{kind} {node}）：{place} 记录为 {recorded}，再次运行得到 {expected}',
    'restep.apart':
      '事件 {seq}（{kind} {node}）：{place} 在第一次运行中为 {recorded}，在第二次运行中为 {expected}',
    'restep.surplus': '事件 {seq}（{node} 的 {kind}）：重放没有产生该事件',
    'restep.missing': '事件 {seq}（{node} 的 {kind}）：重放在它之前产生了 {expected}，而记录中没有',
    'restep.timer': '事件 {seq}：{node} 的定时器 {expected} 触发了，但重放时它尚未到期',
    'restep.tripped':
      '事件 {seq}（{node} 的 {kind}）：重放在它之前出错（{expected}），而记录中的节点继续运行',
    'restep.down': '事件 {seq}（{node} 的 {kind}）：该节点已停机',
    'restep.unsent': '事件 {seq}（{node} 的 {kind}）：没有任何节点发送过这条消息',
    'restep.diverged.state':
      '这次运行由另一个构建记录，重放从事件 {event} 起与记录不同。{nodes} 仅显示角色、已持久化的表和消息；内存状态、日志视图和定时器不可用。',
    'restep.diverged.causes':
      '这次运行由另一个构建记录，重放从事件 {event} 起与记录不同。{nodes} 此后的输出归因于最近记录的输入，因此因果关系是近似的。',
    'restep.causes': '原因：',
    'restep.causeless': '没有更早的事件导致它。',
    'restep.consequences': '影响：',
    'restep.inconsequential': '它没有导致后续事件。',
    'restep.cut': '可能还有更多：只搜索了最近的事件。',
  },
}
