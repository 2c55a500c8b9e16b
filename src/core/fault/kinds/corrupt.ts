import { linksOf } from '../partition.ts'
import { probability, type KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** A message arrives with other numbers in it, and nobody notices. */
    corrupt: { readonly links: LinkTarget; readonly probability: number }
  }
}

export const corrupt: KindOfFault<'corrupt'> = {
  group: 'network',
  strikes: 'links',
  fields: [probability],
  akinTo: 'byzantine',
  words: {
    en: {
      name: 'Corrupt',
      about:
        'Each message on these links arrives with other numbers in it with the given probability, and nobody notices: there is no checksum. With one it would only be lost.',
      begins: 'Messages are damaged on links of {text}',
      ends: 'Messages arrive as they were sent again',
      had: 'Messages were damaged',
    },
    'zh-CN': {
      name: '损坏',
      about:
        '这些链路上的每条消息都以给定概率被改掉几个数字，而且没有人发现：没有校验和。有校验和的话，它只会丢失。',
      begins: '{text} 的链路开始损坏消息',
      ends: '消息又能原样到达',
      had: '消息被损坏',
    },
  },
  draw: ({ links, probability }) => ({ links: links(), probability }),
  network: ({ links, probability }, { targets, nodes }) => ({
    rule: { kind: 'corrupt', links: linksOf(links, targets, nodes), probability },
  }),
}
