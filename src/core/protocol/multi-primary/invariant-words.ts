import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  C1: {
    en: [
      'Strong Convergence',
      'replicas that received the same updates have the same state',
      'replicas that received the same updates differed',
    ],
    'zh-CN': ['强收敛性', '收到相同更新的副本状态相同', '收到相同更新的副本状态不同'],
  },
  C2: {
    en: [
      'Causality Preservation',
      'an update replaces only versions that it has observed',
      'an update replaced a version that it had not observed',
    ],
    'zh-CN': ['因果保持', '更新只取代它已观察到的版本', '更新取代了它未观察到的版本'],
  },
  C3: {
    en: [
      'Update Preservation',
      'every update is present, superseded or reported as lost',
      'an update was lost silently',
    ],
    'zh-CN': ['更新保留', '每个更新或者存在，或者被取代，或者被报告丢失', '更新丢失且未被报告'],
  },
  C4: {
    en: ['Merge Monotonicity', 'a merge never loses information', 'a merge lost information'],
    'zh-CN': ['合并单调性', '合并从不丢失信息', '合并丢失了信息'],
  },
}
