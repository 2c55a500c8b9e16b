import { describe, expect, test } from 'vitest'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { ineffectiveSettings, runnableExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { replayableExperiment } from '../../../src/host/replay/replay-setup.ts'
import { traceOf } from '../replay/replayed-run.ts'
import { experimentFile } from './experiment-file.ts'

const raftExperiment = (change: object) => experimentFile('misspelt-message', { deeds: [], ...change })
const drop = { kind: 'drop' }
const intercept = (next: object, atMs = 0) => ({ kind: 'intercept', next, how: drop, atMs })
const matchesOf = (change: object) =>
  checkExperiment(raftExperiment(change)).measures.interventions!.map(({ matches }) => matches)

describe('names in interventions', () => {
  test.each([
    ['misspelled-interventions', /deeds\[0\]\.timer: "elction" .* election, heartbeat/],
    ['misspelt-message', /deeds\[0\]\.next\.type: "AppendEntry" .* AppendEntries/],
  ])('%s opens and replays, but a new run is rejected with the list of valid names', (name, message) => {
    const experiment = experimentFile(name)
    expect(replayableExperiment({ experiment })).toBe(experiment)
    expect(() => runnableExperiment(experiment)).toThrow(message)
  })

  test('detector message and timer names are valid only when a detector is configured', () => {
    const interventions = [
      intercept({ type: 'Detector' }),
      { kind: 'fire', node: 'n1', timer: 'detector beat', atMs: 0 },
    ]
    expect(
      runnableExperiment(raftExperiment({ deeds: interventions, detector: { kind: 'heartbeat' } })).deeds,
    ).toHaveLength(2)
    expect(() => runnableExperiment(raftExperiment({ deeds: interventions }))).toThrow(
      '"Detector" is not a message type',
    )
  })
})

describe('the match counts of interventions', () => {
  test('equal the messages that its rule dropped, without those that a fault dropped first', () => {
    const change = {
      faults: [{ kind: 'loss', links: 'all', probability: 0.3, atMs: 0 }],
      deeds: [intercept({ to: 'n2', skip: 2, count: null }), intercept({ to: 'n3', count: 2 })],
    }
    const dropped = (node: string) =>
      traceOf(raftExperiment(change)).filter(
        (item) => item.kind === 'dropped' && item.reason === 'hand' && item.to === node,
      )
    expect(dropped('n2').length).toBeGreaterThan(2)
    expect(matchesOf(change)).toEqual([dropped('n2').length, 2])
  })

  test('count all messages in flight that a pattern selects', () => {
    const interventions = [
      { kind: 'intercept', next: { type: 'PreVote', count: 2 }, how: { kind: 'hold' }, atMs: 0 },
      { kind: 'fire', node: 'n1', timer: 'election', atMs: 10 },
      { kind: 'handle', message: { type: 'PreVote', count: null }, how: drop, atMs: 20 },
    ]
    expect(matchesOf({ deeds: interventions })).toEqual([2, 1, 2])
  })

  test('are 0 for an unknown field, an idle timer, a node that is down and a time after the run', () => {
    const command = { kind: 'administer', command: { kind: 'snapshot' }, atMs: 500 }
    const interventions = [
      intercept({ members: { trem: 1 } }),
      { kind: 'fire', node: 'n1', timer: 'transfer', atMs: 10 },
      { ...command, node: 'n3' },
      { ...command, node: 'n2' },
      intercept({}, 9000),
    ]
    expect(matchesOf({ deeds: interventions, faults: [{ kind: 'crash', target: 'n3', atMs: 100 }] })).toEqual(
      [0, 0, 0, 1, 0],
    )
  })

  test('are null for messages in a light recording', () => {
    expect(matchesOf({ recording: 'light', deeds: [intercept({})] })).toEqual([null])
  })
})

describe('fields without effect', () => {
  test('groups produce a warning when the partition has another shape', () => {
    expect(
      ineffectiveSettings(experimentFile('halves-with-groups')).map((item) => formatText(item, 'en')),
    ).toEqual(['faults[0].groups: has no effect when faults[0].shape is "halves"'])
  })
})

test('a violation mentions that a wiped coordinator reused the transaction id', () => {
  const { verdicts } = checkExperiment(experimentFile('coordinator-loses-its-log', { durationSeconds: 3.5 }))
  expect(formatText(verdicts.find(({ check }) => check === 'AC1')!.sentence, 'en')).toMatch(
    /The id T1-\d+ names two transactions: n1 lost its log/,
  )
})
