import type { Lessons } from '../../unit/host/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'pbft-equivocating-primary': ['failoverMs', count.failoverMs, /within the f = 1 .* view change .* after #/],
  'pbft-slow-primary': ['failoverMs', count.failoverMs, /view change .* after #/],
  'pbft-two-traitors': [
    'byzantineNodes',
    count.faultCount,
    /violated.* # of 4 nodes were Byzantine, more than the f = 1/,
  ],
}
