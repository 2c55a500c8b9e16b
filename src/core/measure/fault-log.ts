import { isLinkConditionKind } from '../model/link-condition.ts'
import type { EventOf } from '../trace/event.ts'
import { isInert } from '../trace/fault-effect.ts'
import { firstNotation, injectionOf } from '../trace/injection.ts'
import { CommandLog } from './command-log.ts'
import type { Downtime, FaultBand, FaultReport, Recovery } from './measures.ts'

/** The faults of a run in order of injection. */
export class FaultLog {
  readonly commands = new CommandLog()
  readonly #faults: FaultReport[] = []
  readonly #placeOf = new Map<string, number>()
  readonly #linkConditions = new Set<string>()
  readonly #linkConditionCount: number

  /** Link conditions begin at time 0, so they are the first `linkConditionCount` injections of their kinds. */
  constructor(linkConditionCount: number) {
    this.#linkConditionCount = linkConditionCount
  }

  isLinkCondition(fault: string): boolean {
    return this.#linkConditions.has(fault)
  }

  injected(event: EventOf<'injected'>): void {
    const { fault, faultKind, timeUs } = event
    if (isLinkConditionKind(faultKind) && this.#linkConditions.size < this.#linkConditionCount)
      this.#linkConditions.add(fault)
    this.commands.injected(event)
    this.#placeOf.set(fault, this.#faults.length)
    this.#faults.push({
      fault,
      kind: faultKind,
      ...injectionOf(event),
      // Programs written for the first release read this key.
      text: firstNotation(event),
      fromUs: timeUs,
      untilUs: null,
      effect: null,
      inert: null,
    })
  }

  healed(event: EventOf<'healed'>): void {
    const { fault, effect, timeUs } = event
    this.commands.healed(event)
    const place = this.#placeOf.get(fault)
    const begun = place === undefined ? undefined : this.#faults[place]
    if (begun === undefined) return
    this.#faults[place!] = { ...begun, untilUs: timeUs, effect, inert: isInert(effect) }
  }

  reports(): FaultReport[] {
    const refused = this.commands.refusals()
    return this.#faults.map((report) => {
      const refusals = refused.get(report.fault)
      if (refusals === undefined) return report
      return { ...report, refusals, inert: refusals.length === report.targets.length || report.inert }
    })
  }

  bands(nowUs: number): FaultBand[] {
    return this.#faults.map(({ fault, kind, fromUs, untilUs }) => ({
      fault,
      kind,
      fromUs,
      untilUs: untilUs ?? nowUs,
    }))
  }

  /**
   * An outage is attributed to the faults injected during it. If there are none, it goes to the latest earlier fault that
   * was still active. Link conditions cause no outages.
   */
  recoveries(outages: readonly Downtime[]): Recovery[] {
    const candidates = this.#faults.filter(({ fault }) => !this.isLinkCondition(fault))
    const outageOf = new Map<string, Downtime>()
    for (const outage of outages) {
      const during = candidates.filter(({ fromUs }) => fromUs >= outage.fromUs && fromUs < outage.untilUs)
      const active = candidates.filter(
        ({ fromUs, untilUs }) => fromUs < outage.fromUs && (untilUs ?? Infinity) > outage.fromUs,
      )
      for (const { fault } of during.length > 0 ? during : active.slice(-1))
        if (!outageOf.has(fault)) outageOf.set(fault, outage)
    }
    return this.#faults.map(({ fault, kind, fromUs: injectedUs }) => {
      const outage = outageOf.get(fault)
      const recoveryMs = outage === undefined ? null : recoveryMsOf(injectedUs, outage)
      return { fault, kind, injectedUs, interrupted: outage !== undefined, recoveryMs }
    })
  }
}

/** Clients notice a fault with their next request. A later outage means that the cluster kept serving at first. */
const noticedWithinUs = 1_000_000

function recoveryMsOf(injectedUs: number, { fromUs, untilUs, isOpen }: Downtime): number | null {
  if (isOpen) return null
  return (untilUs - (fromUs - injectedUs <= noticedWithinUs ? injectedUs : fromUs)) / 1000
}
