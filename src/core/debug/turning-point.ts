/** Finds the point of no return: estimates the probability of a violation over time by rerunning from each point. */
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import type { TraceEvent } from '../trace/event.ts'
import { laneOf } from '../trace/lane.ts'
import { reproducesViolation, violationTimeUs, inVirtualTime, traceOf } from './reproduce.ts'
import type { Experiment } from '../experiment/experiment.ts'

/**
 * The number of continuations from a point in time (`futures`), each with new random choices, and the number that fail
 * the same checks (`broken`).
 */
export interface FailureProbability {
  readonly atUs: number
  readonly broken: number
  readonly futures: number
}

export interface TurningPoints {
  /** The failure probabilities in time order, up to the violation. */
  readonly curve: readonly FailureProbability[]
  /**
   * The event after which half of the continuations fail. Null if half already fail from the start, or if that level is
   * not reached before the violation.
   */
  readonly likely: TraceEvent | null
  /** The event after which all continuations fail: the point of no return. */
  readonly certain: TraceEvent | null
  /** The types of the messages that these two events refer to, by id. */
  readonly types: { readonly [id: number]: string }
}

/** The number of continuations per sampled time. The 95 % confidence interval is about ±0.2. */
const continuationsPerPoint = 24
/**
 * This many continuations must all fail for a violation to count as certain. A 10 % chance of success is then missed
 * once in 160 times.
 */
const continuationsForCertainty = 48
const curvePoints = 12

/**
 * Finds when a violation became likely, and when inevitable. Only random choices (delays, timeouts, disks) are redrawn;
 * faults and client operations stay. Returns null if these checks do not fail in the simulator. `onProgress` receives
 * the progress, from 0 to 1.
 */
export async function turningPoints(
  experiment: Experiment,
  checks: readonly string[],
  onProgress: (part: number) => Promise<void> = () => Promise.resolve(),
): Promise<TurningPoints | null> {
  const base = inVirtualTime(experiment)
  const trace = traceOf(base)
  const violatedAtUs = violationTimeUs(base, checks, trace)
  if (violatedAtUs === null) return null
  // Random choices are made whenever a message is sent or a timer is set, mostly between the events shown to the user.
  const instants = [...new Set(trace.map(({ timeUs }) => timeUs))].filter(
    (atUs) => atUs > 0 && atUs <= violatedAtUs,
  )
  const sampler = new ContinuationSampler(
    base,
    checks,
    onProgress,
    curvePoints + 2 * Math.ceil(Math.log2(instants.length + 1) + 1),
  )
  const certainUs = await sampler.findFirstInstant(
    instants,
    continuationsForCertainty,
    continuationsForCertainty,
  )
  const likelyUs = await sampler.findFirstInstant(
    instants.filter((atUs) => atUs <= (certainUs ?? violatedAtUs)),
    continuationsPerPoint / 2,
    continuationsPerPoint,
  )
  const curveTimes = new Set([
    ...Array.from({ length: curvePoints }, (_, i) => Math.round((violatedAtUs * i) / (curvePoints - 1))),
    ...[likelyUs, certainUs].flatMap((atUs) =>
      atUs === null ? [] : [instants[instants.indexOf(atUs) - 1] ?? 0, atUs],
    ),
  ])
  const curve: FailureProbability[] = []
  for (const atUs of [...curveTimes].sort((a, b) => a - b)) curve.push(await sampler.probabilityAt(atUs))
  const [likely, certain] = [eventAt(base, trace, likelyUs), eventAt(base, trace, certainUs)]
  return { curve, likely, certain, types: typesOf([likely, certain], trace) }
}

/** The most informative event of an instant. */
function eventAt(
  experiment: Experiment,
  trace: readonly TraceEvent[],
  atUs: number | null,
): TraceEvent | null {
  const events = trace.filter(({ timeUs }) => timeUs === atUs)
  return (
    events.find((event) => event.kind === 'dropped' && event.reason === 'loss') ??
    events.find((event) => isShownInSummary(experiment, event)) ??
    events.find(({ kind }) => kind === 'sent') ??
    events[0] ??
    null
  )
}

function typesOf(
  events: readonly (TraceEvent | null)[],
  trace: readonly TraceEvent[],
): TurningPoints['types'] {
  const ids = events.flatMap((event) => (event !== null && 'id' in event ? [event.id] : []))
  return Object.fromEntries(
    trace.flatMap((event) =>
      event.kind === 'sent' && ids.includes(event.id) ? [[event.id, event.message.type]] : [],
    ),
  )
}

function isShownInSummary(experiment: Experiment, event: TraceEvent): boolean {
  const info = protocolInfoOf(experiment)
  return (
    laneOf(
      event,
      (candidate) => candidate.kind === 'noted' && info.explain(candidate.note, candidate.node) !== null,
    ) === 'story'
  )
}

class ContinuationSampler {
  readonly #experiment: Experiment
  readonly #checks: readonly string[]
  readonly #onProgress: (part: number) => Promise<void>
  readonly #expectedPoints: number
  /** For each sampled time, whether each of its continuations fails. */
  readonly #results = new Map<number, boolean[]>()

  constructor(
    experiment: Experiment,
    checks: readonly string[],
    onProgress: (part: number) => Promise<void>,
    total: number,
  ) {
    this.#experiment = experiment
    this.#checks = checks
    this.#onProgress = onProgress
    this.#expectedPoints = total
  }

  /**
   * Returns the first instant after which `needed` of `total` continuations fail. Assumes that the failure rate rises
   * with time.
   */
  async findFirstInstant(instants: readonly number[], needed: number, total: number): Promise<number | null> {
    if (await this.#isReached(0, needed, total)) return null
    let [low, high] = [0, instants.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if (await this.#isReached(instants[middle]!, needed, total)) high = middle
      else low = middle + 1
    }
    return instants[low] ?? null
  }

  /**
   * Estimates the failure probability at a time. The estimate includes the continuations that the binary search tried
   * at that time, so that the curve agrees with the search.
   */
  async probabilityAt(atUs: number): Promise<FailureProbability> {
    for (let continuation = 0; continuation < continuationsPerPoint; continuation++)
      await this.#fails(atUs, continuation)
    const results = this.#results.get(atUs)!
    return { atUs, broken: results.filter((isViolated) => isViolated).length, futures: results.length }
  }

  /** Whether at least `needed` of `total` continuations fail. Stops as soon as the answer is known. */
  async #isReached(atUs: number, needed: number, total: number): Promise<boolean> {
    let failedCount = 0
    for (
      let continuation = 0;
      failedCount < needed && failedCount + total - continuation >= needed;
      continuation++
    )
      if (await this.#fails(atUs, continuation)) failedCount++
    return failedCount === needed
  }

  async #fails(atUs: number, continuation: number): Promise<boolean> {
    const results = this.#results.getOrInsert(atUs, [])
    results[continuation] ??= failsWithSeed(this.#experiment, this.#checks, atUs, continuation + 1)
    await this.#onProgress(Math.min(1, this.#results.size / this.#expectedPoints))
    return results[continuation]
  }
}

/** Whether these checks fail when the run continues from `atUs` with a new seed. */
export function failsWithSeed(
  experiment: Experiment,
  checks: readonly string[],
  atUs: number,
  reseed: number,
): boolean {
  return reproducesViolation(experiment, checks, (simulation) => {
    simulation.advance(atUs)
    simulation.reseed(reseed)
  })
}
