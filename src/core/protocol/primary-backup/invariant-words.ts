import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  PB1: {
    en: [
      'Synchronous Replication',
      'in synchronous mode, an acknowledged write is on every member of the view',
      'a write was acknowledged before every member of the view had it',
    ],
    'zh-CN': [
      '同步复制',
      '同步模式下，已确认的写入存在于视图的每个成员上',
      '视图中尚有成员未收到写入就确认了',
    ],
  },
  PB2: {
    en: [
      'Failover Durability',
      'an acknowledged write is on as many backups as the mode requires, and then survives a promotion',
      'an acknowledged write was on too few backups or was lost in a promotion',
    ],
    'zh-CN': [
      '故障转移持久性',
      '已确认的写入存在于复制模式所要求数量的备节点上，并因此在提升后保留',
      '已确认的写入所在的备节点不足，或在提升时丢失',
    ],
  },
  PB3: {
    en: ['Bounded Data Loss', 'only unreplicated writes can be lost', 'a replicated write was lost'],
    'zh-CN': ['有界数据丢失', '只有未复制的写入才可能丢失', '已复制的写入丢失'],
  },
  PB4: {
    en: [
      'Epoch Fencing',
      'each epoch has one primary, and older epochs are rejected',
      'an epoch had two primaries, or an older epoch was accepted',
    ],
    'zh-CN': ['纪元隔离', '每个纪元只有一个主节点，旧纪元被拒绝', '同一纪元出现两个主节点，或旧纪元被接受'],
  },
  PB5: {
    en: [
      'View Change Safety',
      'each view is a valid successor of the previous one',
      'a view was not a valid successor of the previous one',
    ],
    'zh-CN': ['视图变更安全性', '每个视图都是前一个视图的合法后继', '视图不是前一个视图的合法后继'],
  },
  PB6: {
    en: [
      'Primary Order',
      "backups apply writes in the primary's order, after a full state transfer",
      "a backup departed from the primary's order or skipped the state transfer",
    ],
    'zh-CN': [
      '主节点顺序',
      '备节点在完整的状态传输之后按主节点的顺序应用写入',
      '备节点偏离了主节点的顺序，或跳过了状态传输',
    ],
  },
  'PB-Repair': {
    en: [
      'Recovery Safety',
      'disk corruption never shortens a log',
      'a log was shorter after disk corruption',
    ],
    'zh-CN': ['恢复安全性', '磁盘损坏不会使日志变短', '磁盘损坏后日志变短'],
  },
}
