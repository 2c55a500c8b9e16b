import { expect, test } from 'vitest'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import type { Fault } from '../../../src/core/model/fault.ts'
import { TranscriptReader } from '../../../src/host/replay/run-transcript.ts'
import { traceUntil, writtenRun } from './transcribed.ts'

const endUs = 1_000_000

function stop(kind: 'crash' | 'pause', atMs: number, untilMs: number): Fault {
  return { kind, target: 'n2', atMs, untilMs }
}

/** The move's row does not say when each node goes down, so the crash needs a row of its own. */
function rollingRestart(atMs: number): Fault {
  return { kind: 'rolling-restart', target: 'n2', downMs: 50, gapMs: 50, atMs, untilMs: null }
}

/** The times, in milliseconds, of the crashes and pauses that have a row beside those of the moves. */
async function listedStopsMs(faults: readonly Fault[]): Promise<number[]> {
  const experiment: Experiment = {
    ...textbookCluster('paxos'),
    driver: 'simulated',
    durationSeconds: 10,
    faults,
    deeds: [{ kind: 'traffic', ratePerSecond: 0, atMs: 0 }],
  }
  const events = traceUntil(experiment, endUs)
  const { rows } = await new TranscriptReader().read(writtenRun(experiment, events), { timeUs: endUs })
  return rows
    .filter(({ kind, seq }) => kind === 'event' && ['crashed', 'paused'].includes(events[seq - 1]!.kind))
    .map(({ timeUs }) => timeUs / 1000)
}

test.for([
  ['alone', []],
  ['after a healed crash of its node', [stop('crash', 200, 300)]],
  ['after a healed pause of its node', [stop('pause', 200, 300)]],
  ['during a pause of its node', [stop('pause', 200, 700)]],
  ['before a crash of its node', [stop('crash', 700, 800)]],
] as const)('the crash in a rolling restart is listed %s', async ([, others]) => {
  expect(await listedStopsMs([...others, rollingRestart(500)])).toEqual([500])
})

test('a crash or pause that a move names has no second row, however often the node is stopped', async () => {
  const faults = [
    stop('crash', 200, 300),
    stop('pause', 400, 500),
    stop('crash', 600, 700),
    stop('pause', 800, 900),
  ]
  expect(await listedStopsMs(faults)).toEqual([])
})
