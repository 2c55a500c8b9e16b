import { linksOf } from '../partition.ts'
import { milliseconds, probability, type KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** With the given probability a message is held back by up to `windowMs`, so that later ones overtake it. */
    reorder: {
      readonly links: LinkTarget
      readonly probability: number
      readonly windowMs: number
    }
  }
}

export const reorder: KindOfFault<'reorder'> = {
  group: 'network',
  strikes: 'links',
  fields: [probability, milliseconds('windowMs', 50)],
  words: {
    en: {
      name: 'Reorder',
      about: 'Some messages are held back, so that later ones overtake them.',
      begins: 'Messages overtake each other on links of {text}',
      ends: 'Messages keep their order again',
      had: 'Messages were reordered',
      more: {
        'fault.field.windowMs': 'Held back up to',
      },
    },
    'zh-CN': {
      name: '乱序',
      about: '部分消息被扣留，后发的消息会先到。',
      begins: '{text} 的链路上消息开始乱序',
      ends: '消息恢复按序到达',
      had: '消息乱序',
      more: {
        'fault.field.windowMs': '最多扣留',
      },
    },
  },
  strain: ({ windowMs }) => ({ lateMs: windowMs }),
  draw: ({ chance, links, probability }) => ({
    links: links(),
    probability,
    windowMs: chance.integer(1, 150),
  }),
  network: ({ links, probability, windowMs }, { targets, nodes }) => ({
    rule: {
      kind: 'reorder',
      links: linksOf(links, targets, nodes),
      probability,
      windowUs: Math.max(1, Math.round(windowMs * 1000)),
    },
  }),
}
