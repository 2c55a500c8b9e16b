import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'dynamo-hinted-handoff': [
    'hintedWrites',
    count.noteCount('hinted'),
    /Hinted handoff: .* # writes .* handed back [1-9]/,
  ],
  'dynamo-siblings': ['siblingReads', count.siblingReads, /siblings: # reads/],
  'dynamo-strict-quorums': ['staleReads', () => 0, /R \+ W > N .* # reads were stale/],
  'dynamo-weak-quorums': ['staleReads', count.staleReads, /R \+ W ≤ N .* # reads were stale/],
}
