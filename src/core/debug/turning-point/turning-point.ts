import { cardOf } from '../../protocol/card-of.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { laneOf } from '../../trace/lane.ts'
import { breaks, brokenUs, inVirtualTime, traceOf } from '../reproduce.ts'
import type { Experiment } from '../../experiment/experiment.ts'

/** How a run would have ended had luck been different from a moment on: in so many futures the same checks fail. */
export interface FailureProbability {
  readonly atUs: number
  readonly broken: number
  readonly futures: number
}

export interface TurningPoints {
  /** In order of time, up to where the promise broke. */
  readonly curve: readonly FailureProbability[]
  /** The event after which half of all futures break it; null: that was so from the beginning, or never before it broke. */
  readonly likely: TraceEvent | null
  /** The one after which all of them do. */
  readonly certain: TraceEvent | null
  /** The kinds of the messages that these two speak of, by their numbers. */
  readonly types: { readonly [id: number]: string }
}

/** So many futures are tried at each moment: the share is known to about a fifth (95 %). */
const futures = 24
/** So many must all break before that is called certain: one good future in ten is overlooked once in 160 times. */
const futuresOfCertainty = 48
const curvePoints = 12

/**
 * When it was decided that a run would break a promise. Only chance is drawn anew (delays, time-outs, disks); faults and what clients ask
 * stay. Null: these checks do not fail when the run is carried out in virtual time. `tried` is told how much is done, 0 to 1.
 */
export async function turningPoints(
  experiment: Experiment,
  checks: readonly string[],
  tried: (part: number) => Promise<void> = () => Promise.resolve(),
): Promise<TurningPoints | null> {
  const base = inVirtualTime(experiment)
  const trace = traceOf(base)
  const brokeUs = brokenUs(base, checks, trace)
  if (brokeUs === null) return null
  // Luck is drawn wherever a message leaves or a timer is set, mostly between the events that people are told.
  const instants = [...new Set(trace.map(({ timeUs }) => timeUs))].filter(
    (atUs) => atUs > 0 && atUs <= brokeUs,
  )
  const looks = new Looks(
    base,
    checks,
    tried,
    curvePoints + 2 * Math.ceil(Math.log2(instants.length + 1) + 1),
  )
  const certainUs = await looks.first(instants, futuresOfCertainty, futuresOfCertainty)
  const likelyUs = await looks.first(
    instants.filter((atUs) => atUs <= (certainUs ?? brokeUs)),
    futures / 2,
    futures,
  )
  const shown = new Set([
    ...Array.from({ length: curvePoints }, (_, i) => Math.round((brokeUs * i) / (curvePoints - 1))),
    ...[likelyUs, certainUs].flatMap((atUs) =>
      atUs === null ? [] : [instants[instants.indexOf(atUs) - 1] ?? 0, atUs],
    ),
  ])
  const curve: FailureProbability[] = []
  for (const atUs of [...shown].sort((a, b) => a - b)) curve.push(await looks.at(atUs))
  const [likely, certain] = [eventAt(base, trace, likelyUs), eventAt(base, trace, certainUs)]
  return { curve, likely, certain, types: typesOf([likely, certain], trace) }
}

/** Of all that happened in one instant, what tells people most. */
function eventAt(
  experiment: Experiment,
  trace: readonly TraceEvent[],
  atUs: number | null,
): TraceEvent | null {
  const events = trace.filter(({ timeUs }) => timeUs === atUs)
  return (
    events.find((event) => event.kind === 'dropped' && event.reason === 'loss') ??
    events.find((event) => isSeen(experiment, event)) ??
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

function isSeen(experiment: Experiment, event: TraceEvent): boolean {
  const card = cardOf(experiment)
  return (
    laneOf(event, (told) => told.kind === 'noted' && card.explain(told.note, told.node) !== null) === 'story'
  )
}

class Looks {
  readonly #experiment: Experiment
  readonly #checks: readonly string[]
  readonly #tried: (part: number) => Promise<void>
  readonly #of: number
  /** Of each moment that was looked at, whether its first, second, … future breaks. */
  readonly #known = new Map<number, boolean[]>()

  constructor(
    experiment: Experiment,
    checks: readonly string[],
    tried: (part: number) => Promise<void>,
    of: number,
  ) {
    this.#experiment = experiment
    this.#checks = checks
    this.#tried = tried
    this.#of = of
  }

  /** The first instant after which `needed` of so many futures break the promise. Their share only rises, as a rule. */
  async first(instants: readonly number[], needed: number, of: number): Promise<number | null> {
    if (await this.#isReached(0, needed, of)) return null
    let [low, high] = [0, instants.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if (await this.#isReached(instants[middle]!, needed, of)) high = middle
      else low = middle + 1
    }
    return instants[low] ?? null
  }

  /** With all futures that the search has tried there, so that the curve does not contradict it. */
  async at(atUs: number): Promise<FailureProbability> {
    for (let future = 0; future < futures; future++) await this.#breaks(atUs, future)
    const known = this.#known.get(atUs)!
    return { atUs, broken: known.filter((isBroken) => isBroken).length, futures: known.length }
  }

  /** Tries no more of them than the answer takes. */
  async #isReached(atUs: number, needed: number, of: number): Promise<boolean> {
    let broken = 0
    for (let future = 0; broken < needed && broken + of - future >= needed; future++)
      if (await this.#breaks(atUs, future)) broken++
    return broken === needed
  }

  async #breaks(atUs: number, future: number): Promise<boolean> {
    const known = this.#known.get(atUs) ?? []
    this.#known.set(atUs, known)
    known[future] ??= breaksWithLuck(this.#experiment, this.#checks, atUs, future + 1)
    await this.#tried(Math.min(1, this.#known.size / this.#of))
    return known[future]
  }
}

/** Whether these checks fail in the future that goes on from that moment with the luck of that seed. */
export function breaksWithLuck(
  experiment: Experiment,
  checks: readonly string[],
  atUs: number,
  luck: number,
): boolean {
  return breaks(experiment, checks, (simulation) => {
    simulation.advance(atUs)
    simulation.changeLuck(luck)
  })
}
