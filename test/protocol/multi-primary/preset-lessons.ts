import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'multi-primary-crdt': ['lostWrites', () => 0, /CRDT merges .* # lost writes/],
  'multi-primary-last-writer-wins': [
    'lostWrites',
    count.lostIncrements,
    /Last-writer-wins .* # acknowledged increments were lost/,
  ],
  'multi-primary-siblings': ['siblingReads', count.siblingReads, /siblings: # reads/],
  'scylladb-slow-clock': [
    'overwrittenWrites',
    count.noteCount('overwritten'),
    /discarded # acknowledged writes; .* clock skew/,
  ],
}
