import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'consensus-lock-paused-holder': [
    'fencedRequests',
    count.noteCount('fenced'),
    /rejected # requests? with a stale fencing token/,
  ],
  'consensus-lock-without-fence': [
    'lostWrites',
    count.lostIncrements,
    /only fencing.* # acknowledged increments were lost/,
  ],
}
