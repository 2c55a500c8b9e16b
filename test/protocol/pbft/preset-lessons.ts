import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'pbft-equivocating-primary': [
    'failoverMs',
    count.failoverMs,
    /1 of 4 nodes was Byzantine; .* f = 1 .* Failover .* took #/,
  ],
  'pbft-slow-primary': ['failoverMs', count.failoverMs, /Failover from n1 to n2 took #/],
  'pbft-two-traitors': [
    'byzantineNodes',
    count.faultCount,
    /violated.* # of 4 nodes were Byzantine, more than the f = 1/,
  ],
}
