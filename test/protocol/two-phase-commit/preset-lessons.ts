import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

export const lessons: Lessons = {
  'two-phase-commit-coordinator-dies': ['inDoubtMsMax', count.inDoubtMsMax, /in doubt for up to #: .* locks/],
}
