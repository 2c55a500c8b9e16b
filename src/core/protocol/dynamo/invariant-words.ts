import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  D1: {
    en: [
      'Quorum Intersection',
      'strict read and write quorums overlap',
      'a strict read quorum missed an acknowledged write',
    ],
    'zh-CN': ['法定人数相交', '严格的读写法定人数必然相交', '严格的读法定人数遗漏了已确认的写入'],
  },
  D2: {
    en: [
      'Version Monotonicity',
      'a replica never reverts to an older version',
      'a replica reverted to an older version',
    ],
    'zh-CN': ['版本单调性', '副本从不回退到旧版本', '副本回退到了旧版本'],
  },
  D3: {
    en: [
      'Hinted Handoff Safety',
      'a hint is kept until its owner has the data',
      'a hint was dropped before its owner had the data',
    ],
    'zh-CN': ['提示移交安全性', '提示一直保留到所有者收到数据', '所有者尚未收到数据，提示就被丢弃'],
  },
  D4: {
    en: [
      'Merkle Tree Soundness',
      'equal Merkle trees imply equal replicas',
      'replicas with equal Merkle trees differed',
    ],
    'zh-CN': ['Merkle 树可靠性', 'Merkle 树相同则副本相同', 'Merkle 树相同的副本内容不同'],
  },
  D6: {
    en: [
      'Distinct Preference List',
      "a key's replicas are on N distinct nodes",
      "a key's replicas were not on N distinct nodes",
    ],
    'zh-CN': ['偏好列表无重复', '每个键的副本位于 N 个不同的节点', '键的副本没有位于 N 个不同的节点'],
  },
  'D-Dot': {
    en: [
      'Dot Uniqueness',
      'every write has its own version identifier (dot)',
      'two writes shared a version identifier (dot)',
    ],
    'zh-CN': ['版本标识唯一性', '每次写入都有唯一的版本标识', '两次写入使用了同一个版本标识'],
  },
  'D-Repair': {
    en: [
      'Recovery Safety',
      'a disk repair reports any data that it could not restore',
      'a disk repair concealed lost data',
    ],
    'zh-CN': ['恢复安全性', '磁盘修复会报告无法恢复的数据', '磁盘修复隐瞒了数据丢失'],
  },
}
