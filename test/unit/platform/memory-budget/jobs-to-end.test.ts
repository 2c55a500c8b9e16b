import { expect, test } from 'vitest'
import { jobsToEnd, type JobUse } from '../../../../src/platform/node/jobs-to-end.ts'

/** 1,000 MiB in all. */
const jobs: readonly JobUse[] = [
  { kind: 'repeatable', sizeMb: 100 },
  { kind: 'unique', sizeMb: 400 },
  { kind: 'repeatable', sizeMb: 300 },
  { kind: 'idle', sizeMb: 120 },
  { kind: 'repeatable', sizeMb: 50 },
  { kind: 'unique', sizeMb: 30 },
]

test.each([
  [1000, [], []],
  [999, [120], []],
  [879, [120, 50], []],
  [730, [120, 50, 100], []],
  [729, [120, 50, 100], [400]],
  [329, [120, 50, 100], [400, 300]],
])('with %i MiB, the jobs of %j MiB are postponed and those of %j fail', (availableMb, postponed, failed) => {
  expect(jobsToEnd(jobs, availableMb).map(({ job, isPostponed }) => [job.sizeMb, isPostponed])).toEqual([
    ...postponed.map((sizeMb) => [sizeMb, true]),
    ...failed.map((sizeMb) => [sizeMb, false]),
  ])
})
