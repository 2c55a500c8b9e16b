import type { Lessons } from '../../unit/host/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'paxos-back-off': ['preemptions', count.noteCount('preempted'), /# times; randomized backoff/],
  'paxos-duel': ['preemptions', count.noteCount('preempted'), /# times and livelocked/],
  'paxos-minority-crash': [
    'quorumLostMs',
    () => 8000 - 6000,
    /quorum remained with 2 nodes down.* none for #/,
  ],
  'paxos-two-values': [
    'conflictingDecrees',
    count.conflictingDecrees,
    /ignores-reported-votes.* different values for # of/,
  ],
}
