import type { ScriptProgress } from '../driver/script.ts'
import type { Baseline } from '../measure/meter.ts'
import { verbatim } from '../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../model/verdict.ts'
import type { Protocol } from '../protocol/contract.ts'
import { protocolOf } from '../protocol/protocol-of.ts'
import { Simulation } from '../simulator/simulation.ts'
import type { TraceEvent } from '../trace/event.ts'
import type { Experiment } from './experiment.ts'
import { RunChecker, type RunAssessment } from './run-checker.ts'
import { runSetup } from './run-setup.ts'
import { exactExperiment, hasUnresolvedMoves } from './run-schedule.ts'
import type { MoveRow } from '../trace/move-row.ts'

export interface ExperimentCheckOptions {
  /** Default: the protocol that the experiment names. */
  readonly protocol?: Protocol
  /** Default: from a fault-free simulation. It affects availability and the liveness verdict of a fault budget. */
  readonly baseline?: Baseline | undefined
  /** Default: true. Hashing the trace takes about a quarter of the time. */
  readonly fingerprinted?: boolean | undefined
  /**
   * Default: true. False saves the metrics, for a search: every check gives the same answer, but a lost write is
   * described as a stale read.
   */
  readonly measured?: boolean | undefined
  /** Default: true. False keeps every metric, but not the series of latency, the Quorum track or the clients' causes. */
  readonly charted?: boolean
  /** Called for every event, in order. An exception ends the run like a failed assertion. */
  readonly onEvent?: (event: TraceEvent) => void
  /** Runs the simulation to its end, in place of `Simulation.run`. It may inject faults between two events. */
  readonly drive?: (simulation: Simulation) => void
}

/** `measures` is meaningless if `measured` was false. */
export interface CheckedExperiment extends RunAssessment {
  /** Meaningless if `fingerprinted` was false. */
  readonly fingerprint: string
  /** The same run with the names and times that its moves have had. */
  readonly experiment: Experiment
  readonly script?: ScriptProgress | undefined
  readonly moveRows: readonly MoveRow[]
}

/**
 * Simulates an experiment and checks it, with the verdicts and the fingerprint that `faultline run` gives. Pure and
 * synchronous; keeps only the history. If a node throws, the run ends there and its first verdict is `assertion`.
 */
export function checkExperiment(
  experiment: Experiment,
  {
    protocol = protocolOf(experiment),
    baseline,
    fingerprinted = true,
    measured = true,
    charted,
    onEvent,
    drive,
  }: ExperimentCheckOptions = {},
): CheckedExperiment {
  const checker = new RunChecker(experiment, baseline, protocol, charted)
  if (!measured) checker.skipMetrics()
  const setup = { ...runSetup(experiment, protocol), fingerprinted }
  let { durationUs } = setup
  const simulation: Simulation = new Simulation(setup, (event) => {
    if (simulation.durationUs !== durationUs) {
      durationUs = simulation.durationUs
      checker.shorten({ ...experiment, durationSeconds: durationUs / 1_000_000 })
    }
    checker.observe(event)
    onEvent?.(event)
  })
  const failures: Verdict[] = []
  try {
    if (drive === undefined) simulation.run()
    else drive(simulation)
  } catch (error) {
    failures.push(assertionVerdict(error, simulation.nowUs))
  }
  simulation.release()
  const moveRows = simulation.takeMoveRows()
  const exact = hasUnresolvedMoves(experiment)
    ? exactExperiment(experiment, moveRows, simulation.scriptProgress)
    : experiment
  if (exact !== experiment) checker.shorten(exact)
  const { verdicts, measures } = checker.assessment()
  return {
    verdicts: [...failures, ...verdicts],
    measures,
    fingerprint: simulation.fingerprint,
    experiment: exact,
    script: simulation.scriptProgress,
    moveRows,
  }
}

function assertionVerdict(error: unknown, atUs: number): Verdict {
  const { message, stack = message } = error instanceof Error ? error : new Error(String(error))
  const witness = { ...noWitness, data: { rule: 'assertion', stack } }
  return {
    check: 'assertion',
    answer: 'illegal',
    kind: 'assertion',
    sentence: verbatim(message),
    witness,
    atUs,
  }
}
