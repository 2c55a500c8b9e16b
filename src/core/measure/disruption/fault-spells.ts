/** Describes a wait that no condition explains by the latest fault before it. */
import type { Statement } from '../../model/results/disruption.ts'
import { shortestOutageUs } from '../availability/outages.ts'
import { countBefore, overlapping, union, type Span } from '../availability/spans.ts'
import type { ClusterHistory } from './cluster-history.ts'
import { faultsOf, type Impairment } from './impairment.ts'

/** A span in which an impairment lasted without a break. */
interface Spell extends Span {
  readonly impairment: Impairment
  untilUs: number
}

/** A statement with the span in which it holds, and the fault on which it rests. */
export interface Circumstance extends Span, Statement {
  readonly faults: readonly string[]
  /** Whether it is a stopped node or a cut link. */
  readonly isTotal: boolean
}

/** A milder delay is not worth naming. */
const severityMin = 0.5

export class FaultSpells {
  /** In order of start. */
  readonly #severe: readonly Spell[]
  readonly #mild: readonly Spell[]
  readonly #startsUs: readonly number[]
  readonly #recoveryUs: number
  readonly #missedSpans: readonly Span[]

  constructor({ states, model }: ClusterHistory, misses: readonly Span[]) {
    const spells: Spell[] = []
    let active = new Map<string, Spell>()
    for (const { fromUs, untilUs, impairments } of states)
      active = new Map(
        impairments.map((impairment) => {
          const name = `${impairment.fault} ${impairment.cause} ${impairment.nodes.join()}`
          const spell = active.get(name) ?? spells[spells.push({ fromUs, untilUs, impairment }) - 1]!
          spell.untilUs = untilUs
          return [name, spell]
        }),
      )
    this.#severe = spells.filter(({ impairment }) => impairment.severity >= severityMin)
    this.#mild = spells.filter(
      ({ impairment: { cause } }) => cause === 'clock' || cause === 'reconfiguration',
    )
    this.#startsUs = this.#severe.map(({ fromUs }) => fromUs)
    this.#recoveryUs = model.recoveryUs
    this.#missedSpans = union(misses.map(({ fromUs, untilUs }) => ({ fromUs, untilUs: untilUs + 1 })))
  }

  /** The circumstance of a wait that begins at `fromUs`. A fault may hit a request shortly after it was sent. */
  at(fromUs: number, nowUs: number = fromUs + shortestOutageUs): Circumstance {
    const count = countBefore(this.#startsUs, nowUs + 1)
    const nextUs = this.#startsUs[count] ?? Infinity
    // A lasting fault is suspected only if some request missed soon after it began.
    const isSuspect = (spell: Spell): boolean =>
      spell.untilUs <= nowUs
        ? spell.untilUs >= fromUs - this.#recoveryUs
        : overlapping(this.#missedSpans, { ...spell, untilUs: spell.fromUs + this.#recoveryUs }).length > 0
    const recent = this.#severe.slice(0, count).filter(isSuspect)
    const latest = recent.at(-1)
    const lasting = (spell: Spell): Circumstance => {
      const { cause, nodes, isTotal } = spell.impairment
      const span = { fromUs: Math.max(fromUs, spell.fromUs), untilUs: spell.untilUs }
      return { ...span, cause, evidence: { nodes }, faults: faultsOf([spell.impairment]), isTotal }
    }
    if (latest !== undefined && latest.untilUs > nowUs) return lasting(latest)
    const mild = this.#mild.findLast((spell) => spell.fromUs <= nowUs && spell.untilUs > nowUs)
    if (latest === undefined && mild !== undefined) return lasting(mild)
    const endUs = recent.reduce((max, { untilUs }) => (untilUs <= nowUs ? Math.max(max, untilUs) : max), 0)
    return {
      fromUs: Math.max(fromUs, endUs),
      untilUs: nextUs,
      cause: latest === undefined ? 'unexplained' : 'recovery',
      evidence: { nodes: [] },
      faults: faultsOf(recent.flatMap((spell) => (spell.untilUs === endUs ? spell.impairment : []))),
      isTotal: false,
    }
  }
}
