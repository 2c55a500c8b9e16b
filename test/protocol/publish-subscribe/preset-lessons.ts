import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

/** Returns the range of fetched entries. In each topic, the entry that reveals the gap may also be fetched again. */
const fetchedEntries: count.Count = (run) => {
  const missed = Number(count.publishedDuringFault(run))
  return [missed, missed + Number(count.distinct('published', 'topic')(run))]
}

export const lessons: Lessons = {
  'publish-subscribe-fire-and-forget': [
    'missedEntries',
    count.publishedDuringFault,
    /missed # entries.* never resends/,
  ],
  'publish-subscribe-log': ['fetchedEntries', fetchedEntries, /gaps .* caught up on # entries/],
}
