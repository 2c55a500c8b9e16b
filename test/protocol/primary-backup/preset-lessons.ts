import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import * as count from '../../unit/host/trace-counts.ts'

/** Returns the range of time from the failover until the partition heals and the next heartbeat arrives. */
const untilHealedMs: count.Count = (run) => {
  const { atMs, untilMs } = run.experiment.faults[0]!
  const ms = untilMs! - atMs - Number(count.failoverMs(run))
  return [ms, ms + 100]
}

export const lessons: Lessons = {
  'github-failover': [
    'lostWrites',
    count.lostAdditions,
    /Asynchronous .* failover .* # acknowledged writes were lost/,
  ],
  'kafka-last-replica': [
    'lostWrites',
    count.lostAdditions,
    /ignored fsync.* # acknowledged writes were lost/,
  ],
  'mysql-semi-sync-fallback': [
    'lostWrites',
    count.lostAdditions,
    /fell back to asynchronous .* # acknowledged writes were lost/,
  ],
  'primary-backup-asynchronous': [
    'lostWrites',
    count.lostAdditions,
    /Asynchronous .* failover .* # acknowledged writes were lost/,
  ],
  'primary-backup-manual': ['failoverMs', count.failoverMs, /Failover from n\d to n\d took #/],
  'primary-backup-old-primary': [
    'twoPrimariesMs',
    untilHealedMs,
    /still believed it was the primary for # .* 0 reads were stale/,
  ],
  'primary-backup-semi-synchronous': ['lostWrites', count.lostAdditions, /Semi-synchronous .* # lost writes/],
  'primary-backup-synchronous': [
    'lostWrites',
    count.lostAdditions,
    /waits for every backup .* # lost writes/,
  ],
  'redis-split-brain': [
    'lostWrites',
    count.lostAdditions,
    /still believed it was the primary.* # acknowledged writes were lost/,
  ],
}
