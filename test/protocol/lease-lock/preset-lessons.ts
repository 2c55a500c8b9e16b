import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'lease-lock-fencing': [
    'fencedRequests',
    count.noteCount('fenced'),
    /no lost write was found.* rejected # requests with a stale fencing token/,
  ],
  'lease-lock-paused-holder': [
    'overlappingHolders',
    count.overlappingHolders,
    /# leases expired .* two holders .* increments were lost/,
  ],
}
