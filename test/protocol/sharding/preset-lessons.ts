import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'sharding-mod-n': [
    'keysMoved',
    count.keysMoved,
    /hash mod n moved # of \d+ keys \([78]\d\.\d %\).* 20\.0 %/,
  ],
  'sharding-old-owner-goes-on': ['keysMoved', count.keysMoved, /old-owner-keeps-serving.* moved # of/],
  'sharding-owner-down': [
    'ownersDown',
    count.eventCount('crashed'),
    /not replication: with # of 4 owners down/,
  ],
  'sharding-ring': [
    'keysMoved',
    count.keysMoved,
    /consistent hashing moved # of \d+ keys \([12]\d\.\d %\).* 20\.0 %/,
  ],
}
