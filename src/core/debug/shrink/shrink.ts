/** Shrinking: reduces a failing run to a small counterexample. */
import { hashOf } from '../../base/hash.ts'
import { prng } from '../../base/prng.ts'
import { exceededFailureLimit } from '../../fault/failure-limits.ts'
import { idleRatePerSecond } from '../../workload/client-timing.ts'
import { isLivenessCheck } from '../../model/results/check-table.ts'
import { type Intervention, traitsOf } from '../../model/intervention.ts'
import type { Fault } from '../../model/fault.ts'
import { clientIds, nodeIdsOf, isOwnClient } from '../../model/identity.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import {
  violationTimeUs,
  inVirtualTime,
  traceOf,
  counterexampleOperations,
  proofTimeUs,
} from '../reproduce.ts'
import { experimentProblem } from '../../experiment/validation/experiment-problem.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import { truncateExperiment } from '../../experiment/truncate-experiment.ts'
import { needsQuietPeriod } from '../../untimed/untimed-setup.ts'
import { aimedCrashVariants } from './aimed-crash.ts'
import { scheduledFinalReads } from './final-reads.ts'
import { isEasyToRead, readingSize, type ReadingSize } from './reading-size.ts'
import { isScriptable, shrinkAsScript } from './script.ts'
import { shortestScript } from './shortest-script.ts'
import {
  brieferVariant,
  retimedVariant,
  keyExcerpt,
  partialVariant,
  counterexampleVariant,
} from './sparse-schedule.ts'
import { withSitesResized } from '../../experiment/site-edits.ts'
import { asNodeFaults } from '../../fault/site-faults.ts'

/** The size of a run, measured by the parts that a reader has to follow. */
export interface RunSize {
  readonly faults: number
  readonly operations: number
  /** Messages that interventions held, dropped or modified. */
  readonly messages: number
  readonly nodes: number
  readonly clients: number
  readonly seconds: number
}

/** The origin of a shrunk run: the violated check and the size of the original. */
export interface ShrunkFrom {
  readonly check: string
  /** The underlying invariant, if any. */
  readonly rule: string | null
  readonly before: RunSize
  /** The id of the run that was shrunk. Older run files do not have it. */
  readonly parentId?: string
  /** Present if the search used up its budget, so that a smaller failure may exist. */
  readonly isCutShort?: true
}

/** Called after each attempt, with the events simulated so far. `stop` ends the search with the smallest failure so far. */
export type ShrinkProgressCallback = (
  runs: number,
  smallest: RunSize,
  events: number,
) => Promise<'stop' | 'continue' | void>

export interface Shrunk {
  readonly experiment: Experiment
  /** Whether the search used up its budget, so that a smaller failure may exist. */
  readonly isCutShort: boolean
}

/** A requirement that a failing candidate must also meet. */
type Condition = (candidate: Experiment, trace: readonly TraceEvent[]) => boolean

/** Seeds to try if the violation does not recur in the simulator. */
const seedsMax = 40
/** The limit on attempts. Further attempts rarely make the run smaller. */
const runsMax = 700
/** The search with other timings stops after this many consecutive misses for each fault and intervention left. */
const missesPerPart = 40
/**
 * The limits on attempts with a counterexample's operations: their number, and their total cost in runs of the unshrunk
 * experiment.
 */
const counterexampleAttempts = 200
const counterexampleCostMax = 40
/**
 * Large cuts (see `partialVariant`) stop after `cutMissesMax` consecutive attempts that do not reproduce the violation,
 * or when at most `largeCutPartsMin` faults and interventions remain.
 */
const cutMissesMax = 60
const largeCutPartsMin = 4
/** The search for a stall with less work before it (see `workOf`) stops after this many consecutive misses, or at this little. */
const workMissesMax = 150
const workSmallEnough = 5
/** With more messages than this, a run is worth a search with other seeds. */
const messagesReadableMax = 60
/** The budget of simulated events for each method: the search over faults and times, and the search over a script. */
const eventsMaxDefault = 1_200_000
/** A long run gets a larger budget: the events of this many runs like it. */
const budgetRunsMin = 20

/**
 * Greedily removes faults, operations, messages, nodes, clients and time while all these checks still fail (delta
 * debugging: Zeller and Hildebrandt 2002). Always uses the simulator: for a live run it first searches for a seed
 * that reproduces the violation with the same schedule. Null if there is none. `eventsMax` replaces the default budget,
 * and `searchCallsMax` limits the search for another failure of a user's protocol.
 */
export async function shrink(
  experiment: Experiment,
  checks: readonly string[],
  onProgress: ShrinkProgressCallback = () => Promise.resolve(),
  eventsMax?: number,
  searchCallsMax?: number,
): Promise<Shrunk | null> {
  const shrinker = new Shrinker(checks, onProgress, searchCallsMax)
  const found = await shrinker.find(inVirtualTime(experiment))
  return found === null ? null : shrinker.shrink(found, eventsMax)
}

/** Returns the size of an experiment's run. `operations` is the number of client operations in that run. */
export function sizeOf(
  { faults, deeds: interventions = [], nodes, workload, durationSeconds }: Experiment,
  operations: number,
): RunSize {
  return {
    faults: faults.length,
    operations,
    messages: interventions.filter((one) => traitsOf(one).actsOn === 'messages').length,
    nodes,
    clients: workload.clients,
    seconds: durationSeconds,
  }
}

class Shrinker {
  readonly #checks: readonly string[]
  readonly #onProgress: ShrinkProgressCallback
  readonly #searchCallsMax: number | undefined
  /** Hashes of the candidates that did not fail. The passes over a list repeat many of them. */
  readonly #passed = new Set<string>()
  #runs = 0
  #isStopped = false
  /** A run within a protocol's failure limits stays within them, because a correct protocol may fail beyond them. */
  #keepsFailureLimits = false
  /** The number of events simulated so far: a measure of cost that is the same on every machine. */
  #events = 0
  #eventsMax = Infinity
  #eventsOfFound = 0
  #faultsOfFound = 0
  #isCutShort = false
  #runsMax = runsMax
  #scriptRuns = 0
  #smallest: RunSize | null = null

  constructor(checks: readonly string[], onProgress: ShrinkProgressCallback, searchCallsMax?: number) {
    this.#checks = checks
    this.#searchCallsMax = searchCallsMax
    this.#onProgress = onProgress
  }

  async find(experiment: Experiment): Promise<Experiment | null> {
    for (let i = 0; i < seedsMax; i++) {
      const candidate = { ...experiment, seed: i === 0 ? experiment.seed : i }
      const before = this.#events
      if (!(await this.#reproduces(candidate))) continue
      this.#eventsOfFound = this.#events - before
      this.#faultsOfFound = candidate.faults.length
      return candidate
    }
    return null
  }

  async shrink(found: Experiment, eventsMax?: number): Promise<Shrunk> {
    const budget = eventsMax ?? Math.max(eventsMaxDefault, budgetRunsMin * this.#eventsOfFound)
    const experiment = await (found.code === undefined
      ? this.#shrinkBuiltIn(found, budget)
      : this.#shrinkCode(found, budget))
    return { experiment, isCutShort: this.#isCutShort }
  }

  /** The run keeps its seed if that leads to a short counterexample, so that its author still recognizes it. */
  async #shrinkBuiltIn(found: Experiment, budget: number): Promise<Experiment> {
    this.#allow(budget)
    const scheduled = await this.#withScheduledOperations(found)
    const reduced = await this.#withLessWork(await this.#toFixedPoint(scheduled))
    const scripted = await this.#scriptOf([reduced, found], budget)
    if (scripted !== null) return scripted
    if (this.#isStopped || this.#readingSize(reduced).messages <= messagesReadableMax)
      return this.#withoutFinalReads(reduced)
    this.#allow(budget)
    return this.#withoutFinalReads(this.#smallerOf(reduced, await this.#searchFrom(reduced)))
  }

  /** A script reads best. Faults and times remain for what it cannot show: clocks, and nodes that stay down. */
  async #shrinkCode(found: Experiment, budget: number): Promise<Experiment> {
    this.#keepsFailureLimits = !exceedsFailureLimits(found)
    this.#allow(budget)
    const shortest = (await this.#needsPermanentFault(found))
      ? null
      : await this.#shortestScriptOf(found, budget)
    if (shortest !== null || this.#isStopped) return shortest ?? found
    this.#allow(budget / 2)
    const brief = await this.#withLessWork(found)
    this.#allow(brief === found ? budget : budget / 2)
    const smallest = await this.#searchFrom(brief)
    return (await this.#scriptOf([smallest], budget / 4)) ?? this.#withoutFinalReads(smallest)
  }

  async #needsPermanentFault(found: Experiment): Promise<boolean> {
    const faults = found.faults.filter(({ untilMs }) => untilMs !== null)
    if (!this.#checks.some(isLivenessCheck) || faults.length === found.faults.length) return false
    return !(await this.#reproduces({ ...found, faults }))
  }

  /** The run's own script or, if that is long or does not fail, a shorter one. */
  async #shortestScriptOf(found: Experiment, budget: number): Promise<Experiment | null> {
    const own = await this.#scriptOf([found], budget)
    // Short runs do not check that a broadcast arrives.
    if (this.#isStopped || this.#checks.some(needsQuietPeriod)) return own
    const shortest = await shortestScript(
      found,
      own,
      this.#checks,
      async (inputs) => {
        await this.#reportScript(inputs)
        return !this.#isStopped
      },
      this.#searchCallsMax,
    )
    if (shortest !== own) this.#isCutShort = false
    return shortest
  }

  #smallerOf(first: Experiment, second: Experiment): Experiment {
    return this.#readingSize(second).messages < this.#readingSize(first).messages ? second : first
  }

  async #searchFrom(experiment: Experiment): Promise<Experiment> {
    this.#runsMax = this.#runs + runsMax
    const reduced = await this.#withLessWork(await this.#reduce(experiment))
    this.#runsMax = this.#runs + 3 * runsMax
    return this.#withLessWork(await this.#withOtherTimings(reduced))
  }

  /** Starts a method with this many events to spend. */
  #allow(events: number): void {
    this.#eventsMax = this.#events + events
    this.#isCutShort = false
  }

  #hasBudget(): boolean {
    this.#isCutShort ||= this.#events >= this.#eventsMax
    return !this.#isCutShort
  }

  #isScriptable(found: Experiment): boolean {
    return (
      isScriptable(found) &&
      ((found.liveness === true && found.code !== undefined) || !this.#checks.some(isLivenessCheck))
    )
  }

  /**
   * Shrinks the script of the first of these runs whose script reproduces the violation. Null if there is none, or if the
   * first run is a built-in protocol's, and small enough with its faults and times.
   */
  async #scriptOf(
    starts: readonly [Experiment, ...Experiment[]],
    budget: number,
  ): Promise<Experiment | null> {
    const [reduced] = starts
    if (this.#isStopped || !this.#isScriptable(reduced)) return null
    // A user's script is printed whole, which no run with faults and times is.
    const size = reduced.code === undefined ? this.#readingSize(reduced) : null
    if (size !== null && isEasyToRead(size)) return null
    const wasCutShort = this.#isCutShort
    this.#allow(budget)
    for (const start of new Set(starts)) {
      const scripted = await shrinkAsScript(start, this.#checks, async (inputs) => {
        await this.#reportScript(inputs)
        return !this.#isStopped && this.#hasBudget()
      })
      if (
        scripted !== null &&
        this.#isCounterexample(scripted) &&
        (size === null || this.#readingSize(scripted).messages <= size.messages)
      )
        return scripted
      if (this.#isStopped) break
    }
    this.#isCutShort = wasCutShort
    return null
  }

  #readingSize(experiment: Experiment): ReadingSize {
    return readingSize(experiment, this.#checks, this.#traceOf(experiment))
  }

  #isCounterexample(scripted: Experiment): boolean {
    if (experimentProblem(scripted, protocolInfoOf(scripted)) !== null) return false
    // A script has one fault for each node that crashes, where the original may have one for all.
    if (scripted.code === undefined && scripted.faults.length > this.#faultsOfFound) return false
    if (exceedsFailureLimits(scripted)) return false
    return violationTimeUs(scripted, this.#checks, this.#traceOf(scripted)) !== null
  }

  #traceOf(experiment: Experiment): TraceEvent[] {
    const trace = traceOf(experiment)
    this.#events += trace.length
    return trace
  }

  #reportScript(inputs: number): Promise<void> {
    this.#events += inputs
    this.#scriptRuns++
    return this.#report()
  }

  async #report(): Promise<void> {
    this.#isStopped ||=
      (await this.#onProgress(this.#runs + this.#scriptRuns, this.#smallest!, this.#events)) === 'stop'
  }

  /** Liveness needs the random workload, whose operations cannot be removed singly. A stall needs few of them before it. */
  async #withLessWork(experiment: Experiment): Promise<Experiment> {
    if (this.#isStopped || !this.#checks.some(isLivenessCheck)) return experiment
    const random = prng(experiment.seed, 'less work')
    let smallest = experiment
    let workMin = workOf(experiment, this.#traceOf(experiment))
    const hasLessWork: Condition = (candidate, trace) => {
      const work = workOf(candidate, trace)
      const isLess = work < workMin
      if (isLess) workMin = work
      return isLess
    }
    for (let misses = 0; misses < workMissesMax && workMin > workSmallEnough; misses++) {
      const candidate = brieferVariant(smallest, random)
      if (!(await this.#reproduces(candidate, hasLessWork))) continue
      smallest = candidate
      misses = 0
    }
    return smallest === experiment ? experiment : this.#toFixedPoint(smallest)
  }

  /** Schedules the final reads that the violation needs, so that it precedes the others. */
  async #withoutFinalReads(experiment: Experiment): Promise<Experiment> {
    if (this.#isStopped || this.#checks.some(isLivenessCheck)) return experiment
    if (experiment.workload.ratePerSecond !== idleRatePerSecond) return experiment
    const trace = this.#traceOf(experiment)
    const operations = counterexampleOperations(experiment, this.#checks, trace)
    const isProvenInTime: Condition = (candidate, events) =>
      counterexampleOperations(candidate, this.#checks, events).every(
        ({ callUs }) => callUs < 1_000_000 * candidate.durationSeconds,
      )
    this.#runsMax = this.#runs + runsMax
    for (const { prolonged, reads } of scheduledFinalReads(experiment, trace, operations)) {
      const build = (kept: readonly Intervention[]): Experiment => ({
        ...prolonged,
        deeds: [...(prolonged.deeds ?? []), ...kept],
      })
      const kept = await this.#minimizeList(reads, build, isProvenInTime)
      if (kept.length < reads.length) return build(kept)
    }
    return experiment
  }

  async #reduce(experiment: Experiment): Promise<Experiment> {
    const scheduled = await this.#withScheduledOperations(experiment)
    const focused = await this.#focusOnCounterexample(
      await this.#withAimedCrash(await this.#untilProof(scheduled)),
    )
    // Removing single parts takes quadratic time and usually hides a race, so first try large cuts with other seeds.
    return this.#toFixedPoint(await this.#withLargeCuts(focused))
  }

  /** Cuts off what follows the proof of a violation that is reported only later. */
  async #untilProof(experiment: Experiment): Promise<Experiment> {
    if (this.#isStopped || this.#checks.some(isLivenessCheck)) return experiment
    const trace = this.#traceOf(experiment)
    const proofUs = proofTimeUs(experiment, this.#checks, trace) ?? Infinity
    if (proofUs >= (violationTimeUs(experiment, this.#checks, trace) ?? 0)) return experiment
    const candidate = truncateExperiment(experiment, proofUs)
    const isShorter = candidate.durationSeconds <= experiment.durationSeconds
    return isShorter && (await this.#reproduces(candidate)) ? candidate : experiment
  }

  async #withAimedCrash(experiment: Experiment): Promise<Experiment> {
    if (this.#isStopped || experiment.workload.ratePerSecond !== idleRatePerSecond) return experiment
    for (const candidate of aimedCrashVariants(experiment, (variant) => this.#traceOf(variant))) {
      if (await this.#reproduces(candidate)) return this.#untilProof(candidate)
      if (this.#isStopped || !this.#hasBudget()) break
    }
    return experiment
  }

  /** Tries only the operations that the checker names in its counterexample, and then all those on their keys. */
  async #focusOnCounterexample(experiment: Experiment): Promise<Experiment> {
    if (experiment.workload.ratePerSecond !== idleRatePerSecond) return experiment
    const trace = this.#traceOf(experiment)
    const counterexample = counterexampleOperations(experiment, this.#checks, trace)
    if (counterexample.length === 0) return experiment
    const random = prng(experiment.seed, 'witness schedule')
    const firstFailing = async (draw: () => Experiment): Promise<Experiment | null> => {
      const lastEvent = this.#events + counterexampleCostMax * trace.length
      for (let i = 0; i < counterexampleAttempts && this.#events < lastEvent; i++) {
        const candidate = draw()
        if (await this.#reproduces(candidate)) return candidate
      }
      return null
    }
    const found = await firstFailing(() => counterexampleVariant(experiment, counterexample, random))
    const keyVariant = found === null ? keyExcerpt(experiment, counterexample) : null
    if (keyVariant === null) return found ?? experiment
    return (await firstFailing(() => ({ ...keyVariant, seed: random.integer(1, 9_999) }))) ?? experiment
  }

  async #withLargeCuts(experiment: Experiment): Promise<Experiment> {
    const random = prng(experiment.seed, 'partial schedule')
    let smallest = experiment
    for (let misses = 0; misses < cutMissesMax && this.#runs < this.#runsMax; misses++) {
      const { faults, deeds: interventions = [], durationSeconds } = smallest
      if (faults.length + interventions.length <= largeCutPartsMin) break
      if (faults.length === 0 && durationSeconds <= 0.1) break
      const candidate = partialVariant(smallest, random)
      if (!(await this.#reproduces(candidate))) continue
      smallest = await this.#withAimedCrash(await this.#untilProof(candidate))
      misses = 0
    }
    return smallest
  }

  /**
   * Retries the removal of single faults and interventions with other seeds or times. A removal shifts the random delays of all
   * later messages, which can hide a race. A part that seemed necessary may therefore be removable with other delays.
   * This matters for users' protocols, whose schedules are dense.
   */
  async #withOtherTimings(experiment: Experiment): Promise<Experiment> {
    const random = prng(experiment.seed, 'retimed schedule')
    let smallest = experiment
    for (let misses = 0; this.#runs < this.#runsMax; misses++) {
      const partCount = smallest.faults.length + (smallest.deeds?.length ?? 0)
      if (misses >= missesPerPart * partCount) break
      const candidate = retimedVariant(smallest, misses % partCount, random)
      if (!(await this.#reproduces(candidate))) continue
      smallest = await this.#toFixedPoint(candidate)
      misses = 0
    }
    return smallest
  }

  async #toFixedPoint(experiment: Experiment): Promise<Experiment> {
    let smallest = experiment
    for (let before = ''; before !== JSON.stringify(smallest) && this.#runs < this.#runsMax;) {
      before = JSON.stringify(smallest)
      smallest = await this.#shorten(smallest)
      smallest = await this.#withoutFaults(smallest)
      smallest = await this.#withoutInterventions(smallest)
      smallest = await this.#withFewerClientsAndNodes(smallest)
    }
    return smallest
  }

  /**
   * Moves the workload's operations into the schedule, because single operations can be removed but random draws
   * cannot.
   */
  async #withScheduledOperations(found: Experiment): Promise<Experiment> {
    const { workload, deeds: interventions = [] } = found
    const invocations = workloadInvocations(found, this.#traceOf(found))
      .filter(({ client }) => !isOwnClient(client))
      .map(({ client, operation, timeUs }): Intervention => {
        return { kind: 'ask', client, operation, atMs: timeUs / 1000 }
      })
    const scheduled = {
      ...found,
      workload: { ...workload, ratePerSecond: idleRatePerSecond },
      // The invocations already include the scheduled operations of the workload's clients.
      deeds: [
        ...interventions.filter((item) => item.kind !== 'ask' || isOwnClient(item.client)),
        ...invocations,
      ],
    }
    return (await this.#reproduces(scheduled)) ? scheduled : found
  }

  async #shorten(experiment: Experiment): Promise<Experiment> {
    let smallest = experiment
    for (const fraction of [0.25, 0.5, 0.75, 0.9]) {
      const durationSeconds = Math.ceil(smallest.durationSeconds * fraction * 10) / 10
      const { deeds: interventions = [], faults } = smallest
      const endMs = durationSeconds * 1000
      const candidate = {
        ...smallest,
        durationSeconds,
        faults: faults.filter(({ atMs }) => atMs < endMs),
        deeds: interventions.filter(({ atMs }) => atMs < endMs),
      }
      if (durationSeconds < smallest.durationSeconds && (await this.#reproduces(candidate)))
        smallest = candidate
    }
    return smallest
  }

  async #withoutFaults(experiment: Experiment): Promise<Experiment> {
    const build = (faults: readonly Fault[]): Experiment => ({ ...experiment, faults })
    return build(await this.#minimizeList(experiment.faults, build))
  }

  async #withoutInterventions(experiment: Experiment): Promise<Experiment> {
    const build = (interventions: readonly Intervention[]): Experiment => ({
      ...experiment,
      deeds: interventions,
    })
    return build(await this.#minimizeList(experiment.deeds ?? [], build))
  }

  async #withFewerClientsAndNodes(experiment: Experiment): Promise<Experiment> {
    let smallest = experiment
    const renumbered = withClientsRenumbered(experiment)
    if (renumbered !== null && (await this.#reproduces(renumbered))) smallest = renumbered
    const activeClients = new Set(
      (smallest.deeds ?? []).flatMap((intervention) =>
        intervention.kind === 'ask' ? [intervention.client] : [],
      ),
    )
    const needed =
      clientIds(smallest.workload.clients).findLastIndex((client) => activeClients.has(client)) + 1
    for (let clients = Math.max(1, needed); clients < smallest.workload.clients; clients++) {
      const candidate = withSitesResized({ ...smallest, workload: { ...smallest.workload, clients } })
      if (await this.#reproduces(candidate)) smallest = candidate
    }
    for (let nodes = 1; nodes < smallest.nodes; nodes++) {
      // At a size that a user's protocol does not claim to support, it may fail for another reason.
      if (smallest.code?.manifest.nodes.includes(nodes) === false) continue
      const candidate = withSitesResized({ ...smallest, nodes })
      if (await this.#reproduces(candidate)) smallest = candidate
    }
    return smallest
  }

  /** Minimizes a list by removing halves, then quarters, and so on down to single items. */
  async #minimizeList<T>(
    all: readonly T[],
    build: (items: readonly T[]) => Experiment,
    condition?: Condition,
  ): Promise<readonly T[]> {
    let items = all
    for (let size = Math.ceil(items.length / 2); size >= 1 && items.length > 0;) {
      let offset = 0
      let isSmaller = false
      while (offset < items.length && this.#runs < this.#runsMax) {
        const rest = [...items.slice(0, offset), ...items.slice(offset + size)]
        if (await this.#reproduces(build(rest), condition)) {
          items = rest
          isSmaller = true
        } else offset += size
      }
      if (size === 1 && !isSmaller) break
      size = size === 1 ? 1 : Math.ceil(size / 2)
    }
    return items
  }

  async #reproduces(candidate: Experiment, condition: Condition = () => true): Promise<boolean> {
    if (this.#isStopped || !this.#hasBudget()) return false
    if (experimentProblem(candidate, protocolInfoOf(candidate)) !== null) return false
    if (this.#keepsFailureLimits && exceedsFailureLimits(candidate)) return false
    this.#runs++
    const key = hashOf(JSON.stringify({ ...candidate, code: null }))
    if (this.#passed.has(key)) {
      await this.#report()
      return false
    }
    const trace = this.#traceOf(candidate)
    const isViolated = violationTimeUs(candidate, this.#checks, trace) !== null && condition(candidate, trace)
    if (!isViolated) this.#passed.add(key)
    if (isViolated || this.#smallest === null)
      this.#smallest = sizeOf(candidate, workloadInvocations(candidate, trace).length)
    await this.#report()
    return isViolated
  }
}

/**
 * Reassigns the scheduled operations to the first clients, so that the other clients can be removed. Returns null if
 * the operations already use the first clients.
 */
function withClientsRenumbered(experiment: Experiment): Experiment | null {
  const { deeds: interventions = [], workload } = experiment
  const ids = clientIds(workload.clients)
  const activeClients = ids.filter((id) =>
    interventions.some((item) => item.kind === 'ask' && item.client === id),
  )
  if (activeClients.every((id, i) => id === ids[i])) return null
  const renumbered = interventions.map((item) =>
    item.kind === 'ask' && !isOwnClient(item.client)
      ? { ...item, client: ids[activeClients.indexOf(item.client)]! }
      : item,
  )
  return { ...experiment, deeds: renumbered }
}

/** The operations of the workload phase, without the final reads. */
export function workloadInvocations(
  { durationSeconds }: Experiment,
  trace: readonly TraceEvent[],
): EventOf<'invoked'>[] {
  return trace.filter(
    (event): event is EventOf<'invoked'> =>
      event.kind === 'invoked' && event.timeUs < durationSeconds * 1_000_000,
  )
}

/** The faults, the operations that succeed, and the tenths of a second before the faults end. */
function workOf({ faults, durationSeconds }: Experiment, trace: readonly TraceEvent[]): number {
  const successes = trace.filter((event) => event.kind === 'completed' && event.outcome === 'ok')
  return faults.length + successes.length + Math.round(10 * durationSeconds)
}

function exceedsFailureLimits(experiment: Experiment): boolean {
  const { code, sites } = experiment
  const faults = asNodeFaults(experiment.faults, sites)
  return code !== undefined && exceededFailureLimit(faults, code.manifest, nodeIdsOf(experiment)) !== null
}
