/** Draws small variants of a dense schedule, for the shrinker to try with other seeds. */
import type { Prng } from '../../base/prng.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import type { Fault } from '../../model/fault.ts'
import { clientIds } from '../../model/identity.ts'
import type { Intervention } from '../../model/intervention.ts'
import type { Operation } from '../../model/operation.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import type { HistoryOperation } from '../../trace/history.ts'

/** The time left before an excerpt's first operation: enough for a typical election and some operations. */
const quietMs = 500
/** Slower clients would take too long to show a stall. */
const rateMin = 5

/**
 * Returns a variant with only the operations that prove a violation, and one or two of the faults during them. Half of
 * the variants move the operations closer together and to other clients, since the operations that delayed and
 * redirected them are gone.
 */
export function counterexampleVariant(
  experiment: Experiment,
  counterexample: readonly HistoryOperation[],
  random: Prng,
): Experiment {
  const firstUs = counterexample[0]!.callUs
  const scale = random.pick([1, 1, 0.3, 0.1])
  const others = random.shuffle(clientIds(experiment.workload.clients))
  const interventions = counterexample.map(({ client, operation, callUs }, i): Intervention => {
    const atMs = (firstUs + scale * (callUs - firstUs)) / 1000
    return { kind: 'ask', client: scale === 1 ? client : others[i % others.length]!, operation, atMs }
  })
  const fromMs = excerptStartMs(firstUs / 1000, experiment)
  // The final reads are not scheduled: every run ends with them.
  const toMs = Math.max(
    fromMs + 1,
    Math.min(interventions.at(-1)!.atMs + 1, experiment.durationSeconds * 1000),
  )
  const part = excerpt({ ...experiment, deeds: interventions, seed: random.integer(1, 9_999) }, fromMs, toMs)
  return { ...part, faults: drawFaults(part.faults, random.pick([1, 1, 2]), random) }
}

/**
 * Returns a variant with only the scheduled operations on the counterexample's keys, and the faults during them.
 * Returns null if there are none, or if they are more than a quarter of all interventions.
 */
export function keyExcerpt(
  experiment: Experiment,
  counterexample: readonly HistoryOperation[],
): Experiment | null {
  const keyOf = ({ operation }: { readonly operation: Operation }) =>
    'key' in operation ? operation.key : null
  const keys = new Set(counterexample.map(keyOf))
  const { deeds: all = [] } = experiment
  const interventions = all.filter(
    (intervention) => intervention.kind === 'ask' && keys.has(keyOf(intervention)),
  )
  if (interventions.length === 0 || 4 * interventions.length > all.length) return null
  const endMs = Math.max(...counterexample.map(({ callUs, returnUs }) => (returnUs ?? callUs) / 1000))
  const toMs = Math.min(endMs + 1, experiment.durationSeconds * 1000)
  return excerpt(
    { ...experiment, deeds: interventions },
    excerptStartMs(interventions[0]!.atMs, experiment),
    toMs,
  )
}

/**
 * Returns the start time of an excerpt whose first operation is at `firstMs`. A protocol with a leader needs time to
 * elect one first.
 */
function excerptStartMs(firstMs: number, experiment: Experiment): number {
  return Math.max(0, Math.floor(firstMs) - (protocolInfoOf(experiment).leaderless === true ? 0 : quietMs))
}

/** Returns a variant without half or all of the faults of one kind, or without part of the time range. */
export function partialVariant(experiment: Experiment, random: Prng): Experiment {
  const { faults, durationSeconds } = experiment
  const reseeded = { ...experiment, seed: random.integer(1, 9_999) }
  const tenths = Math.round(durationSeconds * 10)
  if (faults.length > 0 && (tenths <= 1 || random.chance(0.5))) {
    const dropped = random.pick(faults)
    const keepProbability = random.pick([0, 0.5])
    const isKept = (fault: Fault): boolean =>
      fault !== dropped && (fault.kind !== dropped.kind || random.chance(keepProbability))
    return { ...reseeded, faults: faults.filter(isKept) }
  }
  const length = Math.max(1, Math.floor(tenths * random.pick([0.25, 0.5, 0.75])))
  const from = random.chance(0.5) ? tenths - length : random.integer(0, tenths - length)
  return excerpt(reseeded, 100 * from, 100 * (from + length))
}

/**
 * Returns a variant without one part, counting the faults and then the interventions. It has another seed, or else it
 * keeps the seed, which decides the first leaders, and moves the operations a little.
 */
export function retimedVariant(experiment: Experiment, removed: number, random: Prng): Experiment {
  const { faults, deeds: interventions = [], durationSeconds } = experiment
  const rest = {
    ...experiment,
    faults: faults.filter((_, i) => i !== removed),
    deeds: interventions.filter((_, i) => faults.length + i !== removed),
  }
  if (!rest.deeds.some(({ kind }) => kind === 'ask') || random.chance(0.5))
    return { ...rest, seed: random.integer(1, 9_999) }
  const rangeMs = random.pick([5, 50, 200])
  const moved = (item: Intervention): Intervention => {
    const atMs = Math.round(item.atMs) + random.integer(-rangeMs, rangeMs)
    const isMoved = item.kind === 'ask' && atMs >= 0 && atMs < 1000 * durationSeconds && random.chance(0.5)
    return isMoved ? { ...item, atMs } : item
  }
  return { ...rest, deeds: rest.deeds.map(moved) }
}

/**
 * Returns a variant in which the clients do less before the faults end: it starts later, its faults are closer together,
 * or its clients are fewer or slower. It has another seed.
 */
export function brieferVariant(experiment: Experiment, random: Prng): Experiment {
  const endMs = 1000 * experiment.durationSeconds
  const fromMs = random.chance(0.5) ? 0 : random.integer(0, Math.floor(0.9 * endMs))
  const part = excerpt(experiment, fromMs, endMs)
  const scale = random.pick([0.25, 0.5, 0.75, 1])
  const scaled = (ms: number): number => Math.round(1000 * scale * ms) / 1000
  const { ratePerSecond, clients } = experiment.workload
  const hasAsks = (part.deeds ?? []).length > 0
  return {
    ...part,
    durationSeconds: Math.ceil(10 * scale * part.durationSeconds) / 10,
    faults: part.faults
      .filter((_, __, { length }) => length === 1 || random.chance(0.9))
      .map((fault) => ({
        ...fault,
        atMs: scaled(fault.atMs),
        untilMs: fault.untilMs && scaled(fault.untilMs),
      })),
    deeds: (part.deeds ?? []).map((intervention) => ({ ...intervention, atMs: scaled(intervention.atMs) })),
    workload: {
      ...experiment.workload,
      ratePerSecond:
        ratePerSecond &&
        Math.max(
          Math.min(ratePerSecond, rateMin),
          Math.round(ratePerSecond * random.pick([0.25, 0.5, 1, 1])),
        ),
      clients: hasAsks || random.chance(0.7) ? clients : Math.ceil(clients / 2),
    },
    seed: random.integer(1, 9_999),
  }
}

/** The faults and interventions between two times, moved to the start. */
function excerpt(experiment: Experiment, fromMs: number, toMs: number): Experiment {
  return {
    ...experiment,
    durationSeconds: Math.ceil((toMs - fromMs) / 100) / 10,
    faults: experiment.faults
      .filter(({ atMs, untilMs }) => atMs < toMs && (untilMs ?? Infinity) > fromMs)
      .map((fault) => movedEarlier({ ...fault, atMs: Math.max(fault.atMs, fromMs) }, fromMs)),
    deeds: (experiment.deeds ?? [])
      .filter(({ atMs }) => atMs >= fromMs && atMs < toMs)
      .map((intervention) => ({
        ...intervention,
        atMs: Math.round(1000 * (intervention.atMs - fromMs)) / 1000,
      })),
  }
}

/** Draws at most `count` faults, sorted by time. Each kind is equally likely, so that rare kinds are drawn too. */
function drawFaults(faults: readonly Fault[], count: number, random: Prng): Fault[] {
  const kinds = [...new Set(faults.map(({ kind }) => kind))]
  const drawn = Array.from({ length: kinds.length === 0 ? 0 : count }, () => {
    const chosenKind = random.pick(kinds)
    return random.pick(faults.filter(({ kind }) => kind === chosenKind))
  })
  return [...new Set(drawn)].sort((a, b) => a.atMs - b.atMs)
}

export function movedEarlier(fault: Fault, byMs: number): Fault {
  return { ...fault, atMs: fault.atMs - byMs, untilMs: fault.untilMs === null ? null : fault.untilMs - byMs }
}
