/** Simulates a run, and reads its transcript as the host does. */
import { experimentFormatOf } from '../../../src/core/experiment/experiment-format.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import type { TranscriptRow } from '../../../src/core/transcript/transcript.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import type { WrittenRun } from '../../../src/host/replay/replayed-run.ts'
import { inferredRows } from '../../../src/host/recording/inferred-rows.ts'

export function writtenRun(experiment: Experiment, events: readonly TraceEvent[]): WrittenRun {
  return {
    record: {
      experiment: { ...experiment, format: experimentFormatOf(experiment) },
      moveRows: inferredRows({ experiment, events }),
    } as WrittenRun['record'],
    trace: events,
    majorEvents: events,
    after: (seq) => events.slice(seq),
    events: (seq, limit) => events.slice(seq, seq + limit),
    window: ({ untilUs, countMax }) => ({
      before: { nodes: [], faults: [] },
      events: events.filter(({ timeUs }) => timeUs <= untilUs).slice(-countMax),
      of: countMax,
    }),
  }
}

export function traceUntil(experiment: Experiment, untilUs: number): TraceEvent[] {
  const events: TraceEvent[] = []
  new Simulation(
    { ...runSetup(experiment), fingerprinted: false },
    (event) => void events.push(event),
  ).advance(untilUs)
  return events
}

/** `n1 → n3 ~n4: Accept …` */
export function rowText({ from, to, missed, text, marks }: TranscriptRow): string {
  const receivers = to.map((node) => (missed.includes(node) ? `~${node}` : node))
  const words = text ?? marks[0]!.words
  return `${[...from, ...(to.length > 0 ? ['→', ...receivers] : [])].join(' ')}: ${words ? formatText(words, 'en') : marks[0]!.type}`
}
