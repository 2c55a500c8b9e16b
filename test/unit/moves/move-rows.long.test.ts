/** The rows that the simulator records, and run files with rows that are incomplete, many or wrong. */
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { manualRows, withoutLaterMoves } from '../../../src/core/branch/undo.ts'
import { allFaults } from '../../../src/core/experiment/all-faults.ts'
import { inferredRows } from '../../../src/host/recording/inferred-rows.ts'
import { movesOf } from '../../../src/core/moves/move-list.ts'
import { eventPositionOf, withChangedRows, type MoveRow } from '../../../src/core/trace/move-row.ts'
import type { CatalogueText } from '../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { PacedSimulation } from '../../../src/drivers/simulated/paced-simulation.ts'
import { continuedSandbox } from '../../../src/host/branch/continue-run.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import type { RecordedRun } from '../../../src/host/recording/recorded-run.ts'
import { recoverRun } from '../../../src/host/recording/recovered-run.ts'
import { openRunFile, readRunFile, RunFileWriter } from '../../../src/host/recording/run-file.ts'
import { newRunHead } from '../../../src/host/run/run-experiment.ts'
import { openDatabase } from '../../../src/platform/node/database.ts'
import { sampleRun } from '../host/sample-run.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { savedRun } from '../report/saved-run.ts'

const quiet = { durationSeconds: 1, workload: { clients: 1, ratePerSecond: 5 } }
const snapshot = { kind: 'administer', node: 'n2', command: { kind: 'snapshot' } } as const
const options = { skipsBlame: true }

/** A command waits in a paused node until a crash loses it. One finds the node down, and one is applied. */
const run = await sampleRun(
  {
    ...quiet,
    faults: [
      { kind: 'pause', target: 'n2', atMs: 100, untilMs: 400 },
      { kind: 'crash', target: 'n2', atMs: 300, untilMs: 500 },
    ],
    deeds: [200, 350, 600].map((atMs) => ({ ...snapshot, atMs })),
  },
  options,
)
const rows = run.moveRows
const commands = rows.filter(({ kind }) => kind === 'intervention')

test('equal commands each have their own outcome: lost, without effect, and applied', () => {
  const { seq } = run.events.find(({ kind }) => kind === 'administered')!
  expect(commands.map(({ outcome }) => outcome)).toMatchObject([
    { kind: 'lost', timeUs: 300_000, hasEvent: false },
    { kind: 'no-effect', timeUs: 350_000, hasEvent: false },
    { kind: 'applied', timeUs: 600_000, hasEvent: true, seq },
  ])
  const { reason } = commands[1]!.outcome as { reason: CatalogueText }
  expect(formatText(reason, 'en')).toBe('n2 is down and cannot receive a command')
})

test('a light recording has the same outcomes, although it has no event for a command', async () => {
  const light = await sampleRun({ ...run.experiment, recording: 'light' }, options)
  const outcomes = light.moveRows.flatMap(({ kind, outcome }) => (kind === 'intervention' ? outcome : []))
  expect(outcomes).toMatchObject(['lost', 'no-effect', 'applied'].map((kind) => ({ kind, hasEvent: false })))
})

test('a continuation passes a waiting command on, and does not repeat one that was lost or refused', async () => {
  const { file } = savedRun(run)
  const at = async (atUs: number) => {
    const { moveRows, dueInterventions } = (await continuedSandbox(file, { atUs })).from
    const made = moveRows.flatMap(({ kind, outcome }) => (kind === 'intervention' ? outcome.kind : []))
    return [...made, ...dueInterventions.map(({ atMs }) => atMs)]
  }
  expect([await at(150_000), await at(250_000), await at(550_000)]).toEqual([
    [200, 350, 600],
    ['pending', 350, 600],
    ['lost', 'no-effect', 600],
  ])
})

test.each([1, 2, 3, 4, 5, 6])(
  'the rows of a simulated run are those that its events and marks imply, if no command is lost (seed %i)',
  (seed) => {
    const planned = validExperiment({
      ...run.experiment,
      seed,
      faults: [{ kind: 'loss', links: 'all', probability: 0.1, atMs: 200, untilMs: 700 }],
      deeds: [{ kind: 'fire', node: 'n1', timer: 'none', atMs: 400 }],
    })
    const events: TraceEvent[] = []
    const paced = new PacedSimulation(planned, (event) => events.push(event))
    const random = prng(seed, 'user')
    const manual = { faults: [] as string[], heals: [] as object[], scheduledDeeds: 1 }
    const inject = (kind: string, target: string) => () =>
      manual.faults.push(paced.inject({ kind, target, atMs: 0, untilMs: random.pick([null, 900]) }))
    const moves = [
      inject('crash', 'n3'),
      inject('pause', 'n2'),
      () => paced.act(snapshot),
      () => paced.act({ kind: 'traffic', ratePerSecond: 5 }),
      () => {
        for (const [fault, active] of [...paced.simulation.activeFaults].slice(0, 1)) {
          manual.heals.push({ fault, untilMs: active.fault.untilMs })
          paced.heal(fault)
        }
      },
    ]
    for (let count = 0; count < 20; count++) {
      paced.advance(count === 0 ? 50 : random.pick([0, 0, 40]), () => false)
      random.pick(moves)()
    }
    paced.simulation.run()
    const { experiment } = paced.end()
    const recorded = withChangedRows([], paced.takeMoveRows())
    const inferred = inferredRows({
      experiment: { ...experiment, faults: allFaults(experiment) },
      events,
      manual,
    })
    const listed = (moveRows: readonly MoveRow[]) =>
      movesOf({ experiment, events, moveRows }).map(({ id, atUs, event, row }) => [
        [id, atUs, event?.seq],
        [row!.isManual, row!.outcome.kind, row!.kind === 'heal' && row!.isManual && row!.plannedUntilMs],
      ])
    expect(listed(recorded)).toEqual(listed(inferred))
    expect(manualRows(recorded).length).toBeGreaterThan(10)
  },
)

test('a heal that meets the scheduled end of its fault is no move of the user', () => {
  const pause = { kind: 'pause', target: 'n2', atMs: 100, untilMs: 100.001 }
  const paced = new PacedSimulation({ ...run.experiment, faults: [pause], deeds: [] }, () => undefined)
  paced.simulation.advance(100_000)
  paced.heal('f1')
  const moveRows = paced.takeMoveRows()
  expect(moveRows.map(({ kind, isManual }) => [kind, isManual])).toEqual([
    ['fault', false],
    ['heal', false],
  ])
  expect(withoutLaterMoves(paced.end().experiment, moveRows, { atUs: 100_000 }).faults).toEqual([pause])
})

describe('A run file', () => {
  test.each([
    ['its outcome', commands[0]!.seq + 1, ['applied', 'pending', 'pending', 'pending']],
    [
      'the event of its outcome',
      commands[2]!.seq,
      ['applied', 'lost', 'applied', 'no-effect', 'applied', 'applied', 'pending'],
    ],
  ])('that is killed between a move and %s opens with what is known', (_, length, outcomes) => {
    const [journal, path] = ['journal', 'run'].map((name) => join(scratchFolder(), name)) as [string, string]
    const writer = RunFileWriter.begin(journal, newRunHead(run.experiment))
    // The rows are committed before the events.
    writer.append(run.events.slice(0, length), rows)
    writer.flush()
    writer.close()
    recoverRun(journal, path, () => undefined)
    expect(readRunFile(path).moveRows.map(({ outcome }) => outcome.kind)).toEqual(outcomes)
  })

  test('keeps 10,000 moves, each with its own event, and its run accepts no more', async () => {
    const deeds = Array.from({ length: 10_000 }, (_, i) => ({
      kind: 'traffic',
      ratePerSecond: 0,
      atMs: i >> 4,
    }))
    const many = await sampleRun({ ...quiet, faults: [], deeds }, options)
    const { moveRows, experiment, events } = readRunFile(savedRun(many).path)
    expect(movesOf({ experiment, moveRows }).map(({ row }) => eventPositionOf(row!)!.seq)).toEqual(
      events.flatMap(({ kind, seq }) => (kind === 'intervened' ? seq : [])),
    )
    expect(moveRows).toHaveLength(10_000)
    // One more would make a file that cannot be opened.
    expect(() => new PacedSimulation(experiment, () => undefined).act(snapshot)).toThrow(/at most 10,?000/)
  })

  const { length } = run.events
  const edited = (change: object, outcome: object = {}): RecordedRun => ({
    ...run,
    moveRows: rows.with(2, { ...rows[2]!, ...change, outcome: { ...rows[2]!.outcome, ...outcome } }),
  })
  test.each([
    [edited({ seq: length + 1 }), `moves[2].seq: event ${length + 1} is outside the trace`],
    [edited({}, { seq: length + 1 }), `moves[2].outcome.seq: event ${length + 1} is outside the trace`],
    [edited({}, { seq: 0 }), 'moves[2].outcome.seq: event 0 is outside the trace'],
    [
      edited({}, rows[0]!.outcome),
      `moves[2].outcome.seq: event ${rows[0]!.outcome.seq} does not record this move`,
    ],
    [edited({}, { kind: 'done' }), 'moves[2].outcome.kind'],
    [edited({ action: { kind: 'crash' } }), 'moves[2].action.atMs'],
  ])('is refused with the place of a wrong row, although its hashes match (%#)', (wrong, message) => {
    expect(() => openRunFile(savedRun(wrong).path)).toThrow(message)
  })

  test.each(['DELETE FROM moves WHERE id = 2', 'DROP TABLE moves'])('is refused after %s', (sql) => {
    const { path } = savedRun(run)
    const database = openDatabase(path, { mode: 'change' })
    database.run(sql)
    database.close()
    expect(() => openRunFile(path)).toThrow(/hash/)
  })
})
