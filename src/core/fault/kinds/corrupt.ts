import { checksums, type Checksum } from '../checksum.ts'
import { linksOf } from '../partition.ts'
import { probability, type KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** A message arrives with other numbers in it, unless its checksum shows that. */
    corrupt: { readonly links: LinkTarget; readonly probability: number; readonly checksum?: Checksum }
  }
}

export const corrupt: KindOfFault<'corrupt'> = {
  group: 'network',
  strikes: 'links',
  fields: [
    probability,
    {
      kind: 'choice',
      name: 'checksum',
      choices: checksums,
      usual: 'none',
      otherwise: null,
      words: 'fault.checksum',
    },
  ],
  akinTo: 'byzantine',
  words: {
    en: {
      name: 'Corrupt',
      about:
        'Numbers in each message on these links are changed with the given probability. If its checksum shows that, it is only lost.',
      begins: 'Messages are damaged on links of {text}',
      ends: 'Messages arrive as they were sent again',
      had: 'Messages were damaged',
      more: {
        'fault.field.checksum': 'Checksum',
        'fault.checksum.none': 'none',
        'fault.checksum.parity': 'parity bit',
        'fault.checksum.sum': 'sum of bytes',
        'fault.checksum.crc32': 'CRC of 32 bits',
        'fault.checksum.about.none': 'The receiver believes whatever arrives.',
        'fault.checksum.about.parity': 'It misses about every second damage.',
        'fault.checksum.about.sum': 'It misses changes that cancel each other out.',
        'fault.checksum.about.crc32': 'It misses one in four billion: damage becomes loss.',
        'fault.effect.messagesCaught': '{count} of them caught by the checksum',
      },
    },
    'zh-CN': {
      name: '损坏',
      about: '这些链路上的每条消息都以给定概率被改掉几个数字。如果校验和发现了，它只会丢失。',
      begins: '{text} 的链路开始损坏消息',
      ends: '消息又能原样到达',
      had: '消息被损坏',
      more: {
        'fault.field.checksum': '校验和',
        'fault.checksum.none': '无',
        'fault.checksum.parity': '奇偶校验位',
        'fault.checksum.sum': '字节求和',
        'fault.checksum.crc32': '32 位 CRC',
        'fault.checksum.about.none': '接收方相信收到的一切。',
        'fault.checksum.about.parity': '大约一半的损坏发现不了。',
        'fault.checksum.about.sum': '相互抵消的改动发现不了。',
        'fault.checksum.about.crc32': '四十亿次才漏掉一次：损坏变成了丢包。',
        'fault.effect.messagesCaught': '其中 {count} 条被校验和发现',
      },
    },
  },
  strain: ({ probability }) => ({ lostShare: probability }),
  countsAs: ({ checksum }) => (checksum === 'crc32' ? 'loss' : 'corrupt'),
  draw: ({ links, probability }) => ({ links: links(), probability }),
  network: ({ links, probability, checksum = 'none' }, { targets, nodes }) => ({
    rule: { kind: 'corrupt', links: linksOf(links, targets, nodes), probability, checksum },
  }),
}
