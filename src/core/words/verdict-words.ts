import { withProperties } from '../model/property-words.ts'
import type { Words } from '../model/sentence.ts'
import { checkProperties } from './check-properties.ts'

/** The sentence patterns of `verdict-text.ts`, and the wording of the general checks. */
export const verdictWords: Words = withProperties(null, checkProperties, {
  en: {
    'result.invariant': '{name} ({id})',
    'result.definition': 'Definition: {clause}.',
    'result.ok': '{name} held',
    'result.illegal': '{name} violated',
    'result.unknown': '{name} not decided',
    'result.notRequired': '{name} not required',
    'result.remarked': '{text} ({remark})',
    'result.explained': '{label}: {clause}',
    'result.sentence': '{text}.',
    'result.allowedShort': 'allowed',
    'result.allowed': 'allowed by this configuration',
    'result.notGuaranteed': 'not guaranteed by this configuration',
    'result.advisoryShort': 'not enforced',
    'result.advisory': 'not enforced in this run; a fault budget enforces it',
    'result.lost.counter': 'increments totalling {off} lost from {key}',
    'result.lost.set': '{count} acknowledged {count:addition|additions} lost',
    'result.lost.siblings': '{count} acknowledged {count:write|writes} lost',
    'result.lost.some': 'acknowledged writes lost',
  },
  'zh-CN': {
    'result.invariant': '{name}（{id}）',
    'result.definition': '定义：{clause}。',
    'result.ok': '{name}成立',
    'result.illegal': '违反{name}',
    'result.unknown': '{name}未能判定',
    'result.notRequired': '不要求{name}',
    'result.remarked': '{text}（{remark}）',
    'result.explained': '{label}：{clause}',
    'result.sentence': '{text}。',
    'result.allowedShort': '配置允许',
    'result.allowed': '当前配置允许',
    'result.notGuaranteed': '当前配置不保证',
    'result.advisoryShort': '不计入结论',
    'result.advisory': '不计入本次运行的结论；设置故障预算后计入',
    'result.lost.counter': '{key} 丢失了总计 {off} 的增量',
    'result.lost.set': '{count} 次已确认的添加丢失',
    'result.lost.siblings': '{count} 次已确认的写入丢失',
    'result.lost.some': '已确认的写入丢失',
  },
})
