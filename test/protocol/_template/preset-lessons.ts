import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'

/** For each preset: its key figure, that figure computed independently, and words of its summary, with # for the figure. */
export const lessons: Lessons = {
  'template-server-crashes': [
    'restoredSessions',
    ({ experiment }) => experiment.workload.clients,
    /recovered # client sessions/,
  ],
}
