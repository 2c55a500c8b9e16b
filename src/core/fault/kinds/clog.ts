import { linksOf } from '../partition.ts'
import type { KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** Nothing arrives while it lasts, and everything when it ends. */
    clog: { readonly links: LinkTarget }
  }
}

export const clog: KindOfFault<'clog'> = {
  group: 'network',
  strikes: 'links',
  akinTo: 'delay',
  words: {
    en: {
      name: 'Clog, then flush',
      about:
        'Messages get stuck on these links. It looks like a partition, until healing lets all the old ones arrive at once.',
      begins: 'Messages get stuck on links of {text}',
      ends: 'All that was stuck arrives at once',
      had: 'Messages got stuck',
    },
    'zh-CN': {
      name: '先堵后放',
      about: '消息堵在这些链路上，看起来就像网络分区；恢复时所有旧消息一齐到达。',
      begins: '消息堵在 {text} 的链路上',
      ends: '堵住的消息一齐到达',
      had: '消息被堵住',
    },
  },
  strain: () => ({ lostShare: 1 }),
  draw: ({ links }) => ({ links: links() }),
  network: ({ links }, { targets, nodes }) => ({
    rule: { kind: 'clog', links: linksOf(links, targets, nodes) },
  }),
}
