import { canonicalJson } from '../base/canonical-json.ts'
import type { Json } from '../base/json.ts'
import { isAnswer } from '../measure/availability/answer.ts'
import { Histogram } from '../measure/histogram.ts'
import { shortestDefaultDeadlineMs, type Baseline } from '../measure/meter.ts'
import type { ClientId } from '../model/identity.ts'
import { linkConditions } from '../model/link-condition.ts'
import { Simulation } from '../simulator/simulation.ts'
import type { TraceEvent } from '../trace/event.ts'
import { experimentProblem } from './experiment-problem.ts'
import { experimentDefaults, type Experiment } from './experiment.ts'
import { protocolOf, runSetup } from './run-setup.ts'

/** The fault-free run is one sample; other seeds may take this many times as long. */
const margin = 2
const probeSeconds = 120
const probeStepsMax = 60_000
const probeRatePerSecondMin = 5
const cachedMax = 2_000

const cache = new Map<string, Baseline>()

/** The deadline that availability is measured against: the experiment's own, or the default for its cluster and load. */
export function deadlineMsOf(experiment: Experiment): number {
  return experiment.deadlineMs ?? baselineOf(experiment).deadlineMs
}

/** Simulates the experiment without faults. The result does not depend on its seed, duration, driver or injected bug. */
export function baselineOf(experiment: Experiment): Baseline {
  const healthy = withoutFaults(experiment)
  const key = canonicalJson(healthy as unknown as Json)
  const baseline = cache.get(key) ?? probe(healthy)
  if (cache.size >= cachedMax) cache.clear()
  cache.set(key, baseline)
  return { ...baseline, deadlineMs: experiment.deadlineMs ?? baseline.deadlineMs }
}

function withoutFaults(experiment: Experiment): Experiment {
  const { protocol, config, nodes, workload, detector = null, unsafe = false } = experiment
  const rate = workload.ratePerSecond
  return {
    ...experimentDefaults,
    name: 'baseline',
    protocol,
    config,
    nodes,
    detector,
    unsafe,
    workload: { ...workload, ratePerSecond: rate === null ? null : Math.max(rate, probeRatePerSecondMin) },
    faults: linkConditions(experiment).map((fault) => ({ ...fault, untilMs: null })),
    durationSeconds: probeSeconds,
    driver: 'simulated',
    recording: 'light',
  }
}

function probe(healthy: Experiment): Baseline {
  const sample = new LatencySample(healthy.workload.clients)
  // A run file from elsewhere may hold settings that this version cannot run.
  if (experimentProblem(healthy, protocolOf(healthy.protocol)) === null) {
    const setup = { ...runSetup(healthy), settleUs: 0, fingerprinted: false }
    try {
      const simulation = new Simulation(setup, (event) => sample.see(event))
      for (let steps = 0; steps < probeStepsMax && !sample.isEnough && simulation.step(); steps++);
    } catch (error) {
      // Unsafe settings can trip a protocol's assertion; the latencies up to that point are still valid.
      if (healthy.unsafe !== true) throw error
    }
  }
  const { latencies, firstAnswerUs } = sample
  const deadlineMs =
    latencies.count === 0
      ? healthy.workload.policy.giveUpMs
      : Math.max(shortestDefaultDeadlineMs, roundedUp((margin * latencies.max) / 1000))
  return { deadlineMs, startupMsMax: (margin * (firstAnswerUs ?? 0)) / 1000 + deadlineMs }
}

function roundedUp(ms: number): number {
  const step = ms <= 1_000 ? 50 : 500
  return Math.ceil(ms / step) * step
}

/** Latencies of the requests that were sent after start-up and answered. */
class LatencySample {
  readonly latencies = new Histogram()
  firstAnswerUs: number | null = null
  isEnough = false
  readonly #sentUs = new Map<ClientId, number>()
  readonly #batchSize: number
  #unknownCount = 0

  constructor(clients: number) {
    this.#batchSize = Math.max(50, 3 * clients)
  }

  see(event: TraceEvent): void {
    if (event.kind === 'invoked') this.#sentUs.set(event.client, event.timeUs)
    if (event.kind !== 'completed') return
    if (!isAnswer(event)) {
      // Timeouts without any fault: the cluster is overloaded or misconfigured, and more samples will not help.
      if (event.outcome === 'info' && ++this.#unknownCount === this.#batchSize) this.isEnough = true
      return
    }
    this.firstAnswerUs ??= event.timeUs
    const sentUs = this.#sentUs.get(event.client)!
    if (sentUs < this.firstAnswerUs) return
    this.latencies.add(event.timeUs - sentUs)
    if (this.latencies.count % this.#batchSize === 0)
      this.isEnough = this.latencies.count >= this.#countNeeded()
  }

  /** Few samples do when latency is far below the shortest deadline; a long tail needs many. */
  #countNeeded(): number {
    const { max } = this.latencies
    if (max < (shortestDefaultDeadlineMs * 1000) / 10) return 0
    return max <= 2 * this.latencies.percentile(0.5)! ? 150 : 1_000
  }
}
