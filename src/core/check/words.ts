import type { Words } from '../model/sentence.ts'
import { replicaWords } from './replica-words.ts'
import { isolationWords } from './isolation/isolation-words.ts'
import { linearizableWords } from './linearizable/linearizable-words.ts'
import { processWords } from './process-words.ts'
import { processOrderWords } from './process-order-words.ts'
import { sequentialWords } from './sequential/sequential-words.ts'
import { objectWords } from './objects/object-words.ts'
import { sessionWords } from './session/session-words.ts'
import { bankWords } from './workload/bank-words.ts'
import { workloadWords } from './workload/workload-words.ts'
import { transactionsWords } from './transactions/transactions-words.ts'

/** The messages of all checkers. */
export const checkWords: Words = {
  en: {
    ...linearizableWords.en,
    ...processOrderWords.en,
    ...objectWords.en,
    ...sequentialWords.en,
    ...isolationWords.en,
    ...sessionWords.en,
    ...bankWords.en,
    ...replicaWords.en,
    ...workloadWords.en,
    ...transactionsWords.en,
    ...processWords.en,
    'entry {number}': 'entry {number}',
    'key {number}': 'key {number}',
    'check.light':
      'Not decided: this check needs messages, timers and disk writes, which a light recording omits.',
    'check.bound': 'Not decided: the limit of {steps} steps was reached.',
    'check.bound.time': 'Not decided: the time limit was reached after {steps} steps.',
    'check.bound.memory': 'Not decided: the memory limit was reached after {steps} steps.',
    'check.cancelled': 'Not decided: cancelled after {steps} steps.',
    'check.ended.steps': 'Not decided: the step limit was reached.',
    'check.ended.time': 'Not decided: the time limit was reached.',
    'check.ended.memory': 'Not decided: the memory limit was reached.',
    'check.ended.cancelled': 'Not decided: cancelled.',
    'check.nothing-asked': 'Not decided: the history has no operations to check.',
    'check.unserved.reads': 'No read succeeded, so the history shows nothing.',
    'check.unserved.updates': 'No update succeeded, so the history shows nothing.',
    'check.unserved.readBack': 'No update was read back, so the history shows nothing.',
    'check.unserved.values':
      'Every read returned null, so the history does not show that any write was stored.',
    'check.nothing-succeeded':
      'Not decided: no operation succeeded (of {count}), so there is no result to check.',
    'check.other-beginning':
      'Not decided: the result depends on the initial value, which the history does not record. With {value} instead of {initial}, every result is explained. Set “Initial value” in the app, or --initial on the command line.',
    'check.not-fitting': 'The check {name} does not apply to this protocol and workload.',
    'check.assumption.duplicate-index':
      'The history cannot be checked: two operations have the index {index}.',
    'check.assumption.no-call': 'The history cannot be checked: operation {index} has no invocation time.',
    'check.assumption.no-return':
      'The history cannot be checked: operation {index} is acknowledged but has no completion time.',
    'check.assumption.return-before-call':
      'The history cannot be checked: operation {index} returned at {return}, before its invocation at {call}.',
    'check.assumption.wrong-answer':
      'The history cannot be checked: operation {index} ({f}) has a result of the wrong type.',
    'check.assumption.busy-process':
      'The history cannot be checked: {client} invoked operation {index} at {time} while another operation of its process was pending.',
    'durable-before-send.ok':
      'All {messages} messages that depend on durable state were sent after that state was fsynced.',
    'durable-before-send.violated':
      '{node} sent {message} to {to} at {time} before the state it depends on was durable: {missing} (rule {rule}).',
    'durable-before-send.unsafe': 'Write {version} of {node}, issued at {time}, had not been fsynced.',
    'invariant.ok': '{id} held in all {events} events (rule {rule}).',
    'invariant.rule': 'The invariant checks rule {rule} of the protocol.',
  },
  'zh-CN': {
    ...linearizableWords['zh-CN'],
    ...processOrderWords['zh-CN'],
    ...objectWords['zh-CN'],
    ...sequentialWords['zh-CN'],
    ...isolationWords['zh-CN'],
    ...sessionWords['zh-CN'],
    ...bankWords['zh-CN'],
    ...replicaWords['zh-CN'],
    ...workloadWords['zh-CN'],
    ...transactionsWords['zh-CN'],
    ...processWords['zh-CN'],
    'entry {number}': '第 {number} 条',
    'key {number}': '键 {number}',
    'check.light': '未能判定：此项检查需要消息、定时器和写盘事件，而精简记录不包含它们。',
    'check.bound': '未能判定：已达到 {steps} 步的上限。',
    'check.bound.time': '未能判定：执行 {steps} 步后达到时间上限。',
    'check.bound.memory': '未能判定：执行 {steps} 步后达到内存上限。',
    'check.cancelled': '未能判定：在 {steps} 步后被取消。',
    'check.ended.steps': '未能判定：已达到步数上限。',
    'check.ended.time': '未能判定：已达到时间上限。',
    'check.ended.memory': '未能判定：已达到内存上限。',
    'check.ended.cancelled': '未能判定：已取消。',
    'check.nothing-asked': '未能判定：历史中没有可检查的操作。',
    'check.unserved.reads': '没有一次读取成功，历史无法说明任何问题。',
    'check.unserved.updates': '没有一次更新成功，历史无法说明任何问题。',
    'check.unserved.readBack': '没有任何更新被读回，历史无法说明任何问题。',
    'check.unserved.values': '每次读取都返回 null，历史无法说明有任何写入被保存。',
    'check.nothing-succeeded': '未能判定：{count} 个操作没有一个成功，没有可检查的结果。',
    'check.other-beginning':
      '未能判定：结论取决于初始值，而历史中没有记录。若初始值是 {value} 而不是 {initial}，所有结果都能得到解释。请在应用中设置“初始值”，或在命令行使用 --initial。',
    'check.not-fitting': '检查项 {name} 不适用于当前协议和负载。',
    'check.assumption.duplicate-index': '无法检查该历史：有两个操作的编号都是 {index}。',
    'check.assumption.no-call': '无法检查该历史：操作 {index} 没有调用时间。',
    'check.assumption.no-return': '无法检查该历史：操作 {index} 已得到确认，却没有返回时间。',
    'check.assumption.return-before-call':
      '无法检查该历史：操作 {index} 在 {return} 返回，早于它在 {call} 的调用。',
    'check.assumption.wrong-answer': '无法检查该历史：操作 {index}（{f}）的返回值类型不对。',
    'check.assumption.busy-process':
      '无法检查该历史：{client} 在 {time} 发起操作 {index} 时，同一进程的另一个操作尚未完成。',
    'durable-before-send.ok': '依赖持久状态的 {messages} 条消息都在该状态持久化之后才发出。',
    'durable-before-send.violated':
      '{node} 在 {time} 向 {to} 发送了 {message}，但它依赖的状态尚未持久化：{missing}（规则 {rule}）。',
    'durable-before-send.unsafe': '{node} 在 {time} 发出的第 {version} 次写入当时尚未持久化。',
    'invariant.ok': '{id} 在全部 {events} 个事件中都成立（规则 {rule}）。',
    'invariant.rule': '该不变式检查协议的规则 {rule}。',
  },
}
