import { withEngine, type Engine } from '../../src/core/code/engine.ts'
import { traceOf } from '../../src/core/debug/reproduce.ts'
import { shrinkSeed } from '../../src/core/debug/shrink/shrink-seed.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { runSetup } from '../../src/core/experiment/run-setup.ts'
import type { Sequence } from '../../src/core/narrative/sequence/sequence.ts'
import { Simulation } from '../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import { sequenceOfFailure } from '../unit/code/counterexample.ts'
import { enginesOf } from '../unit/code/sources.ts'
import { quantile, sortAscending, type Figure } from './figure.ts'
import { defaultSearch, realBugs } from './real-bugs-bench.ts'

const pageSteps = 40
/** A step's messages leave once its writes are durable. */
const stepUs = 2_000

/** The counterexample of each real bug that the default test finds, and the CPU time to it, in one thread. */
export async function counterexampleBench(report: (figure: Figure) => void): Promise<void> {
  const rows: { name: string; seconds: number; steps: number; showsFault: boolean }[] = []
  for (const bug of await realBugs()) {
    const { test, cpuSeconds } = await defaultSearch(bug)
    if (test.verdict !== 'illegal') continue
    const { reference, fast = reference } = enginesOf(bug.code, 'native')
    const [engine, before] = [await fast(), process.cpuUsage()]
    const failure = { ...test.first!, check: test.first!.finding!.check }
    const shrunk = await shrinkSeed(failure, engine, undefined, Infinity)
    const { experiment } = shrunk ?? failure
    const sequence = sequenceOfFailure(experiment, failure.check, engine)
    const { user, system } = process.cpuUsage(before)
    const row = {
      name: bug.name,
      seconds: cpuSeconds + (user + system) / 1_000_000,
      steps: sequence.steps.length + sequence.omittedCount,
      showsFault: showsFaultyStep(sequence, experiment, engine),
    }
    rows.push(row)
    const detail = `${row.steps} steps, ${experiment.nodes} nodes${row.showsFault ? '' : ', WITHOUT the faulty step'}`
    report({ name: bug.name, value: row.seconds, unit: 'CPU s', limit: null, detail })
  }
  const medianOf = (field: 'seconds' | 'steps'): number =>
    quantile(sortAscending(rows.map((row) => row[field])), 0.5)
  const longest = rows.reduce((a, b) => (b.steps > a.steps ? b : a))
  const short = rows.filter(({ steps }) => steps <= pageSteps).length
  const hiding = rows.filter(({ showsFault }) => !showsFault).map(({ name }) => name)
  report({ name: 'median time', value: medianOf('seconds'), unit: 'CPU s', limit: null, detail: '' })
  report({ name: 'median length', value: medianOf('steps'), unit: 'steps', limit: null, detail: '' })
  report({ name: 'longest', value: longest.steps, unit: 'steps', limit: null, detail: longest.name })
  report({
    name: `at most ${pageSteps} steps`,
    value: (100 * short) / rows.length,
    unit: '%',
    limit: { is: 'above', value: 89.99 },
    detail: `${short} of ${rows.length}`,
  })
  report({
    name: 'without the faulty step',
    value: hiding.length,
    unit: 'bugs',
    limit: { is: 'below', value: 1 },
    detail: hiding.join('; '),
  })
}

/**
 * Whether a printed step is the first after which a node's state or output differs from that of the correct protocol. The
 * fields of a message that never arrives do not count, since they cannot have caused the violation.
 */
function showsFaultyStep({ steps }: Sequence, experiment: Experiment, engine: Engine): boolean {
  const code = withEngine(experiment.code!, engine)
  const trace = traceOf({ ...experiment, code })
  const arrived = new Set(trace.flatMap((event) => (event.kind === 'delivered' ? event.id : [])))
  const [faulty, correct] = [
    steppedRun({ ...experiment, code }, arrived),
    steppedRun({ ...experiment, code, mutant: null }, arrived),
  ]
  for (let own = faulty(); own !== null; own = faulty()) {
    const { atUs, seq } = own
    if (own.text === correct()?.text) continue
    // A bug in `init` shows at the start, which needs no line.
    return atUs === 0 || steps.some((step) => step.seq <= seq && atUs - step.atUs <= stepUs)
  }
  return false
}

/** Returns a function that simulates one event, and gives its trace and the nodes' states as text. */
function steppedRun(
  experiment: Experiment,
  arrived: ReadonlySet<number>,
): () => { atUs: number; seq: number; text: string } | null {
  const events: TraceEvent[] = []
  const simulation = new Simulation(runSetup(experiment), (event) =>
    events.push(
      event.kind === 'sent' && !arrived.has(event.id)
        ? { ...event, message: { type: event.message.type } }
        : event,
    ),
  )
  return () => {
    if (simulation.isFinished) return null
    simulation.step()
    const { atUs, seq, nodes } = simulation.snapshot
    const states = [...nodes.values()].map(({ memory, timers }) => [memory, [...timers]])
    return { atUs, seq, text: JSON.stringify([events.splice(0), states]) }
  }
}
