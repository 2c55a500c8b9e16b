import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'three-phase-commit-coordinator-dies': [
    'terminatedTransactions',
    count.distinct('terminating', 'txid'),
    /Instead of blocking.* decided # transactions/,
  ],
  'three-phase-commit-partition-splits': [
    'splitTransactions',
    count.splitTransactions,
    /# transactions? committed on one node and aborted on another/,
  ],
}
