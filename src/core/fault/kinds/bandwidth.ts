import { linksOf } from '../partition.ts'
import type { KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** Each way of each link carries so much JSON, one message after the other. */
    bandwidth: { readonly links: LinkTarget; readonly kilobytesPerSecond: number }
  }
}

export const bandwidth: KindOfFault<'bandwidth'> = {
  group: 'network',
  strikes: 'links',
  akinTo: 'delay',
  fields: [{ kind: 'number', name: 'kilobytesPerSecond', unit: 'kB/s', min: 1, max: 1_000_000, usual: 5 }],
  words: {
    en: {
      name: 'Bandwidth',
      about:
        'Each of these links carries only so much. Heartbeats queue behind large messages, and what would wait over a second is lost.',
      begins: 'Messages queue on links of {text}',
      ends: 'The links are as wide as before',
      had: 'The network was too narrow',
      more: { 'fault.field.kilobytesPerSecond': 'Each link carries' },
    },
    'zh-CN': {
      name: '带宽受限',
      about: '每条链路只能传这么多。心跳要排在大消息后面，需要等待一秒以上的消息会丢失。',
      begins: '消息在 {text} 的链路上排队',
      ends: '链路恢复原来的带宽',
      had: '网络带宽不足',
      more: { 'fault.field.kilobytesPerSecond': '每条链路带宽' },
    },
  },
  // How long its queue grows depends on the load.
  strain: () => ({ lateMs: Infinity }),
  draw: ({ chance, links }) => ({ links: links(), kilobytesPerSecond: chance.integer(2, 50) }),
  network: ({ links, kilobytesPerSecond }, { targets, nodes }) => ({
    rule: {
      kind: 'bandwidth',
      links: linksOf(links, targets, nodes),
      bytesPerSecond: kilobytesPerSecond * 1000,
    },
  }),
}
