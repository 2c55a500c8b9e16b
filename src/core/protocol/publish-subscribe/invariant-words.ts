import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  S1: {
    en: [
      'Replica Agreement',
      'replicas agree on every entry',
      'two replicas hold different entries at one position',
    ],
    'zh-CN': ['副本一致性', '各副本的每个条目都相同', '两个副本在同一位置的条目不同'],
  },
  S2: {
    en: ['No Duplication', 'an entry takes effect at most once', 'an entry took effect twice'],
    'zh-CN': ['无重复', '每个条目至多生效一次', '条目生效了两次'],
  },
  S3: {
    en: ['Gap-Free Delivery', 'a subscriber skips no entry', 'a subscriber skipped an entry'],
    'zh-CN': ['无遗漏交付', '订阅者不跳过任何条目', '订阅者跳过了条目'],
  },
  S4: {
    en: [
      'Acknowledgement Quorum',
      'an entry is acknowledged only after enough subscribers have stored it',
      'an entry was acknowledged before enough subscribers had stored it',
    ],
    'zh-CN': ['确认法定人数', '足够多的订阅者存储条目之后才确认', '存储条目的订阅者不足时就确认了'],
  },
}
