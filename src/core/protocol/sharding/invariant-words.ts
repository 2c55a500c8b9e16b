import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  H1: {
    en: [
      'Ownership Agreement',
      'every key has an owner, and all nodes agree on it',
      'a key had no owner, or nodes disagreed on it',
    ],
    'zh-CN': [
      '归属一致性',
      '每个键都有所有者，且所有节点看法一致',
      '键没有所有者，或节点对所有者的看法不一致',
    ],
  },
  H2: {
    en: [
      'Minimal Disruption',
      'a reconfiguration moves only the keys that the placement scheme requires',
      'a reconfiguration moved more keys than the placement scheme requires',
    ],
    'zh-CN': ['最小迁移', '重新配置只迁移放置方案所要求的键', '重新配置迁移的键多于放置方案的要求'],
  },
  H3: {
    en: [
      'Exclusive Ownership',
      'one owner serves a key, and a migration neither loses nor repeats writes',
      'a key was served by a non-owner, or a migration lost or repeated a write',
    ],
    'zh-CN': [
      '独占归属',
      '每个键由一个所有者服务，迁移不丢失也不重复写入',
      '键由非所有者服务，或迁移丢失、重复了写入',
    ],
  },
  H4: {
    en: ['Balance', 'slots are spread evenly over the nodes', 'slots were spread unevenly over the nodes'],
    'zh-CN': ['均衡性', '槽位均匀分布在各节点上', '槽位在各节点上分布不均'],
  },
}
