import { expect, test } from 'vitest'
import { findPresetByName } from '../../../../src/contract/preset.ts'
import { isRoleNote } from '../../../../src/core/model/note.ts'
import { overallTone } from '../../../../src/core/report/document.ts'
import { readPresets } from '../../../../src/host/presets/presets.ts'
import type { RunOptions } from '../../../../src/host/run/run-experiment.ts'
import { everyNth } from '../../../soak.ts'
import { replayAlongside } from '../../replay/replayed-run.ts'
import { runExperiment } from '../traced-run.ts'
import { expectLesson, lessons } from './preset-lessons.ts'

const errors: string[] = []
const presets = readPresets((message) => errors.push(message))
/** Presets for external systems are run in test/tools/systems/runtime/etcd.long.test.ts. */
const simulable = presets.filter(({ experiment }) => experiment.driver !== 'external')
const simulatePreset = (id: string, options?: RunOptions): ReturnType<typeof runExperiment> =>
  runExperiment({ ...presets.find((preset) => preset.id === id)!.experiment, driver: 'simulated' }, options)

/** Their lessons quote what only the re-runs find. */
const needBlame = ['cloudflare-broken-link', 'paxos-minority-crash', 'region-lost']
/** These are also blamed by re-runs and replayed, which takes longer than the run itself. */
const thorough = new Set([
  ...simulable.slice(0, 6),
  ...simulable.filter(({ id }) => needBlame.includes(id)),
  ...everyNth(5, simulable),
])

/** The outcome of every damaged row, in the presets about disks. */
const damageOutcomes: Record<string, string> = {
  'rot-one-copy': 'unnoticed',
  'rot-three-copies': 'unnoticed',
  'rot-checksum': 'unrepaired',
  'rot-mirror': 'mirrored',
  'rotten-row': 'repaired',
  'rot-unscrubbed': 'unrepaired',
  'rot-scrubbed': 'repaired',
  'lying-disks': 'unnoticed',
  'lying-disks-repaired': 'repaired',
}

test('every preset is valid, and the six introductory presets come first', () => {
  expect(errors).toEqual([])
  expect(presets.length).toBeGreaterThanOrEqual(8)
  expect(presets.slice(0, 6).map((preset) => preset.id)).toEqual([
    'leader-dies',
    'minority-cut-off',
    'two-phase-commit-coordinator-dies',
    'duelling-leaders',
    'slow-follower',
    'lost-write',
  ])
})

test('every preset has keywords in both languages, and its experiment is named after its title', () => {
  for (const { id, title, keywords, experiment } of presets) {
    expect(keywords?.en.length, id).toBeGreaterThanOrEqual(3)
    expect(keywords?.['zh-CN'].length, id).toBeGreaterThanOrEqual(3)
    expect(experiment.name).toBe(title.en)
  }
})

test('a run is matched to its preset by its current or former name', () => {
  expect(findPresetByName('A traitor in Raft', presets)?.id).toBe('raft-with-a-traitor')
  expect(findPresetByName('Raft: Byzantine leader', presets)?.id).toBe('raft-with-a-traitor')
  expect(findPresetByName('My experiment', presets)).toBeUndefined()
  const names = presets.flatMap(({ experiment, formerName }) => [experiment.name, formerName ?? []].flat())
  expect(new Set(names).size).toBe(names.length)
})

test('every preset that can be simulated has a lesson to check', () => {
  expect(Object.keys(lessons).sort()).toEqual(simulable.map(({ id }) => id).sort())
  expect(Object.keys(lessons)).toEqual(expect.arrayContaining(Object.keys(damageOutcomes)))
})

test.each(simulable)(
  '$id takes less than a minute, gives the expected verdict and states its lesson, and is replayed without a difference if it is in the sample',
  async (preset) => {
    expect(preset.experiment.durationSeconds).toBeLessThan(55)
    const run = await simulatePreset(preset.id, thorough.has(preset) ? undefined : { skipsBlame: true })
    expect(overallTone(run.verdicts)).toBe(preset.expected)
    expect(run.measures.faults.filter((fault) => fault.inert)).toEqual([])
    expectLesson(preset.id, run)
    if (preset.id in damageOutcomes) {
      const outcomes = Object.entries(run.measures.damage ?? {}).filter(([, rows]) => rows !== 0)
      expect(outcomes.map(([name]) => name)).toEqual([damageOutcomes[preset.id]])
    }
    if (!thorough.has(preset)) return
    const replayer = replayAlongside(run.experiment, 10_000, run.events)
    expect(replayer.difference).toBeNull()
    expect(replayer.seq).toBeGreaterThan(1_000)
  },
)

test('the presets show what their descriptions say', async () => {
  const leaderCrashRun = await simulatePreset('leader-dies')
  expect(leaderCrashRun.measures.leaderChanges).toBeGreaterThanOrEqual(1)

  const blocked = await simulatePreset('two-phase-commit-coordinator-dies')
  const blockedTimesUs = blocked.events
    .filter((event) => event.kind === 'noted' && event.note.kind === 'unblocked')
    .map((event) => (event as unknown as { note: { forUs: number } }).note.forUs)
  expect(Math.max(...blockedTimesUs)).toBeGreaterThan(2_000_000)

  const duel = await simulatePreset('duelling-leaders')
  const elections = duel.events.filter(
    (event) => event.kind === 'noted' && isRoleNote(event.note) && event.note.leads,
  )
  const electionsDuringFault = elections.filter(
    (event) => event.timeUs > 1_000_000 && event.timeUs < 8_000_000,
  )
  expect(electionsDuringFault.length).toBeGreaterThan(3)

  const lost = await simulatePreset('lost-write')
  const verdict = lost.verdicts.find((candidate) => candidate.check === 'linearizable')!
  expect(verdict.answer).toBe('illegal')
  expect(verdict.witness.operations.length).toBeGreaterThan(0)
})
