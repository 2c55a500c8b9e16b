import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'membership-lossy-phi': [
    'falseSuspicions',
    count.falseSuspicions,
    /# false suspicions.* crash was detected after/,
  ],
  'membership-lossy-time-out': ['falseSuspicions', count.falseSuspicions, /# false suspicions/],
  'membership-no-helpers': [
    'falseSuspicions',
    count.falseSuspicions,
    /no-indirect-probe.* # false suspicions/,
  ],
  'membership-one-bad-link': ['falseSuspicions', () => 0, /# false suspicions/],
  'membership-pause-is-not-death': [
    'falseSuspicions',
    count.falseSuspicions,
    /# false suspicions, 4 about a paused node/,
  ],
}
