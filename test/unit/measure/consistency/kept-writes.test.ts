import { expect, test } from 'vitest'
import { checkExperiment } from '../../../../src/core/experiment/check-experiment.ts'
import type { Experiment } from '../../../../src/core/experiment/experiment.ts'
import { dataAnswer } from '../../../../src/core/narrative/result/data-answer.ts'
import { runAnswer } from '../../../../src/core/narrative/result/run-answer.ts'
import { experimentFile } from '../../experiment/experiment-file.ts'

function outcomeOf(experiment: Experiment, charted = true) {
  const run = checkExperiment(experiment, { charted })
  const { lostWrites, staleReads } = run.measures.consistency
  const { state, lead } = dataAnswer({ ...run, narratedEvents: [] })
  const violations = run.verdicts.flatMap(({ answer, kind }) => (answer === 'illegal' ? [kind] : []))
  return {
    lostWrites,
    isStale: Boolean(staleReads),
    state,
    lead: lead.key,
    violations,
    answer: runAnswer(run),
  }
}

test('a write on a majority of the disks is read stale, and not lost, if a lagging node answers the final reads', () => {
  const outcome = outcomeOf(experimentFile('stale-final-reads'))
  expect(outcome).toMatchObject({ lostWrites: 0, isStale: true, state: 'wrong', answer: 'illegal' })
  expect(outcome.violations).not.toContain('lost-write')
})

test('asynchronous replication loses what the primary has not sent, and synchronous replication does not', () => {
  const withMode = (mode: string) =>
    outcomeOf(
      experimentFile('write-on-both-sides', {
        protocol: 'primary-backup',
        config: { mode },
        workload: { kind: 'set', ratePerSecond: 50 },
        faults: [
          { kind: 'delay', links: 'all', meanMs: 30, jitterMs: 0, atMs: 0, untilMs: null },
          {
            kind: 'partition',
            shape: 'isolate',
            target: 'leader',
            clients: 'everywhere',
            atMs: 1000,
            untilMs: null,
          },
        ],
        deeds: [],
        durationSeconds: 3,
      }),
    )
  expect(withMode('asynchronous')).toMatchObject({ state: 'lost', answer: 'illegal' })
  expect(withMode('synchronous')).toMatchObject({ lostWrites: 0, state: 'safe', answer: 'ok' })
})

test.each([true, false])('of two concurrent writes, version vectors keep both (charted: %s)', (charted) => {
  const outcome = outcomeOf(experimentFile('write-on-both-sides'), charted)
  expect(outcome).toMatchObject({ lostWrites: 0, isStale: true })
  expect(outcome.state).not.toBe('lost')
})

test.each([true, false])(
  'last-writer-wins loses one, although every check holds (charted: %s)',
  (charted) => {
    const experiment = experimentFile('write-on-both-sides', { config: { resolution: 'last-writer-wins' } })
    expect(outcomeOf(experiment, charted)).toMatchObject({
      lostWrites: 1,
      state: 'lost',
      lead: 'data.overwritten',
      violations: [],
      answer: 'illegal',
    })
  },
)

test('a run whose data cannot be read back has no answer, although no check is violated', () => {
  expect(outcomeOf(experimentFile('commits-dropped'))).toMatchObject({
    violations: [],
    state: 'unknown',
    answer: 'unknown',
  })
})
