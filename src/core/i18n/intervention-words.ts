/** User-facing text for interventions. */
import { unreachable } from '../base/unreachable.ts'
import type { InterventionReport } from '../measure/intervention-log.ts'
import type { InterventionAction, MessagePattern } from '../model/intervention.ts'
import { operationText } from '../model/operation-text.ts'
import { sentence, type Sentence, type Words } from '../model/sentence.ts'

/** Describes an intervention, and says so if it had no effect. */
export function interventionSentences(
  intervention: InterventionAction,
  isVain: boolean,
): readonly Sentence[] {
  return isVain
    ? [interventionSentence(intervention), sentence('deed.vain')]
    : [interventionSentence(intervention)]
}

/** "Intervention on future messages: 1 Commit *>n3 is dropped (3 matches)" */
export function interventionResult({ action, matches }: InterventionReport): Sentence {
  const result =
    matches === null
      ? sentence('deed.uncounted')
      : matches === 0
        ? sentence('deed.vain')
        : sentence('deed.matches', { count: matches })
  return sentence('deed.result', { intervention: interventionSentence(action), result })
}

function interventionSentence(intervention: InterventionAction): Sentence {
  switch (intervention.kind) {
    case 'administer':
      return sentence('deed.administer', { node: intervention.node, command: intervention.command.kind })
    case 'configure': {
      const settings = Object.entries(intervention.config ?? {}).map(([name, value]) => `${name} ${value}`)
      const bug = intervention.mutant === undefined ? [] : [`mutant ${intervention.mutant}`]
      return sentence('deed.configure', { settings: [...settings, ...bug].join(', ') })
    }
    case 'ask':
      return sentence('deed.ask', {
        client: intervention.client,
        operation: operationText(intervention.operation),
      })
    case 'fire':
      return sentence('deed.fire', { node: intervention.node, timer: intervention.timer })
    case 'handle': {
      const { message } = intervention
      const how = `deed.how.${intervention.how.kind}`
      if (typeof message === 'number') return sentence('deed.handle', { message, how })
      const { type, from, to, count = 1 } = message
      if (type !== undefined && from !== undefined && to !== undefined && count === 1)
        return sentence('deed.handleOne', { type, from, to, how })
      return sentence('deed.handleSome', { messages: patternText(message), how })
    }
    case 'intercept':
      return sentence('deed.intercept', {
        messages: patternText(intervention.next),
        how: `deed.how.${intervention.how.kind}`,
      })
    default:
      return unreachable(intervention)
  }
}

/** In the notation of the message list: `3 AppendEntries n1>n3`. */
function patternText({ type = '*', from = '*', to = '*', count = 1 }: MessagePattern): string {
  return `${count ?? '*'} ${type} ${from}>${to}`
}

export const interventionWords: Words = {
  en: {
    'deed.administer': 'Intervention: {node} receives the command {command}',
    'deed.configure': 'Intervention: all nodes switch to {settings}',
    'deed.ask': 'Intervention: {client} invokes {operation}',
    'deed.fire': 'Intervention: the {timer} timer of {node} fires',
    'deed.handle': 'Intervention: message {message} {how}',
    'deed.handleOne': 'Intervention: the {type} from {from} to {to} {how}',
    'deed.handleSome': 'Intervention on messages in flight: {messages} {how}',
    'deed.intercept': 'Intervention on future messages: {messages} {how}',
    'deed.how.hold': 'is held',
    'deed.how.deliver': 'is delivered immediately',
    'deed.how.drop': 'is dropped',
    'deed.how.delay': 'is delayed',
    'deed.how.double': 'is duplicated',
    'deed.how.edit': 'is modified',
    'deed.vain': 'no effect: nothing matched',
    'deed.matches': '{count} {count:match|matches}',
    'deed.uncounted': 'counting its matches needs a full recording',
    'deed.result': '{intervention} ({result})',
    'deed.timed': '{seconds} s: {text}',
  },
  'zh-CN': {
    'deed.administer': '干预：{node} 收到命令 {command}',
    'deed.configure': '干预：所有节点改用 {settings}',
    'deed.ask': '干预：{client} 调用 {operation}',
    'deed.fire': '干预：{node} 的定时器 {timer} 立即触发',
    'deed.handle': '干预：消息 {message} {how}',
    'deed.handleOne': '干预：{from} 发往 {to} 的 {type} {how}',
    'deed.handleSome': '干预在途消息：{messages} {how}',
    'deed.intercept': '干预后续消息：{messages} {how}',
    'deed.how.hold': '被扣留',
    'deed.how.deliver': '被立即投递',
    'deed.how.drop': '被丢弃',
    'deed.how.delay': '被延迟',
    'deed.how.double': '被重复发送',
    'deed.how.edit': '被修改',
    'deed.vain': '没有效果：没有匹配的目标',
    'deed.matches': '匹配 {count} 次',
    'deed.uncounted': '统计匹配次数需要完整记录',
    'deed.result': '{intervention}（{result}）',
    'deed.timed': '{seconds} 秒：{text}',
  },
}
