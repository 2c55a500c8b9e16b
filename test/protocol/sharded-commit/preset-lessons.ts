import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

const firstCommitMs: count.Count = ({ events }) =>
  events.find((event) => event.kind === 'sent' && event.message.type === 'Commit')!.timeUs / 1000

export const lessons: Lessons = {
  'sharded-commit-coordinator-dies': ['failoverMs', count.failoverMs, /Failover from n\d to n\d took #/],
  'sharded-commit-tells-too-early': ['violationMs', firstCommitMs, /violated at # s.*tells-before-committed/],
}
