import { findFaultKind } from '../fault/kinds/index.ts'
import type { NodeId } from '../model/identity.ts'
import type { SystemNote } from '../model/external/system-note.ts'
import type { LinkMatcher } from '../moves/links.ts'
import type { EventOf } from '../trace/event.ts'
import { isInert } from '../trace/fault-effect.ts'
import { injectionOf } from '../trace/injection.ts'
import { CommandLog } from './command-log.ts'
import type { FaultBand, FaultReport } from './measures.ts'

/** The faults of a run in order of injection. */
export class FaultLog {
  readonly commands = new CommandLog()
  readonly #faults: FaultReport[] = []
  readonly #indexOf = new Map<string, number>()
  readonly #linkConditions = new Set<string>()
  readonly #links: LinkMatcher
  readonly #timeoutUs: number
  /** For a real system, the faults on links that its proxy has seen acting. */
  readonly #acted: Set<string> | null
  readonly #bytesDropped = new Map<string, number>()
  readonly #udpNodes = new Set<NodeId>()

  constructor(links: LinkMatcher, timeoutUs: number, hasProxy = false) {
    this.#acted = hasProxy ? new Set() : null
    this.#timeoutUs = timeoutUs
    this.#links = links
  }

  isLinkCondition(fault: string): boolean {
    return this.#linkConditions.has(fault)
  }

  injected(event: EventOf<'injected'>): void {
    const { fault, faultKind, timeUs } = event
    if (this.#links.isLink(faultKind, event)) this.#linkConditions.add(fault)
    this.commands.injected(event)
    this.#indexOf.set(fault, this.#faults.length)
    this.#faults.push({
      fault,
      kind: faultKind,
      ...injectionOf(event),
      fromUs: timeUs,
      untilUs: null,
      effect: null,
      inert: null,
    })
  }

  healed(event: EventOf<'healed'>): void {
    const { fault, effect, timeUs } = event
    this.commands.healed(event)
    const index = this.#indexOf.get(fault)
    const report = index === undefined ? undefined : this.#faults[index]
    if (report === undefined) return
    this.#faults[index!] = { ...report, untilUs: timeUs, effect, inert: isInert(effect) }
  }

  noted(note: SystemNote): void {
    if (note.kind === 'acted') this.#acted?.add(note.fault)
    else if (note.kind === 'udp') this.#udpNodes.add(note.owner)
    else if (note.kind === 'powerLost')
      this.#bytesDropped.set(note.fault, (this.#bytesDropped.get(note.fault) ?? 0) + note.bytes)
  }

  reports(): FaultReport[] {
    const refused = this.commands.refusals()
    return this.#faults.map((logged) => {
      const report = this.#withSystemNotes(logged)
      // A proxy counts no messages, so the effect has only the fault's duration, and the messages of clients.
      if (report.effect !== null && this.#acted?.has(report.fault) === false)
        return { ...report, inert: isInert({ ...report.effect, partitionedUs: 0, linkFaultUs: 0 }) }
      const refusals = refused.get(report.fault)
      if (refusals === undefined) return report
      return { ...report, refusals, inert: refusals.length === report.targets.length || report.inert }
    })
  }

  #withSystemNotes(report: FaultReport): FaultReport {
    const bytesDropped = this.#bytesDropped.get(report.fault)
    if (bytesDropped !== undefined && report.effect !== null)
      return { ...report, effect: { ...report.effect, bytesDropped } }
    const missesUdp = this.#udpNodes.size > 0 && findFaultKind(report.kind)?.group === 'network'
    return missesUdp ? { ...report, udpNodes: [...this.#udpNodes].sort() } : report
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
   * Returns the faults that can cause a disruption. A link condition (a delay for the whole run) is included only if a
   * round trip outlasts the protocol's timeout.
   */
  suspects(): FaultReport[] {
    return this.reports().filter((report) => {
      if (!this.isLinkCondition(report.fault)) return true
      return (
        'action' in report && report.action.kind === 'delay' && 2000 * report.action.meanMs >= this.#timeoutUs
      )
    })
  }
}
