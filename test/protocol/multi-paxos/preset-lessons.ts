import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'duelling-leaders': ['preemptions', count.noteCount('preempted'), /preempted each other # times/],
  'paxos-with-a-traitor': [
    'byzantineNodes',
    count.faultCount,
    /violated.* # of 4 nodes was Byzantine.* tolerates none/,
  ],
}
