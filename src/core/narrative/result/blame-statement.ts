/** Says which faults are to blame, and claims no more than the re-runs bear out. */
import type { FaultReport } from '../../measure/measures.ts'
import { isWorkloadChange } from '../../model/intervention.ts'
import type { Blame } from '../../model/results/blame.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { faultName, faultRoles } from '../fault-name.ts'
import { interventionResult } from '../intervention-text.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import type { WhyAnswer } from './result.ts'
import type { InterventionReport } from '../../measure/intervention-log.ts'
import { wasSandbox } from '../../workload/workload.ts'

export interface BlameStatement extends Pick<WhyAnswer, 'state' | 'faults' | 'effects'> {
  /** At least one. */
  readonly sentences: readonly CatalogueText[]
}

/** The catalogue's name for what a re-run leaves, and its values. */
export interface Outcome {
  readonly name: string
  readonly values?: CatalogueText['values']
  readonly isGone?: true
}

interface Context {
  /** Whether the answer has already said what was observed. */
  readonly hasMechanism: boolean
  /** Whether the faults' effects merely add up. */
  readonly areSeparate?: boolean
  /** The faults that were active in the period, if the harm has one. */
  readonly active?: readonly FaultReport[]
  /** Whether the harm is a single slow request, which any earlier fault can bring about by shifting the timing. */
  readonly isSlight?: boolean
  /** The time by which the harm had begun, if that is known. */
  readonly harmUs?: number
}

/** A fault is needed if less of the effect remains without it, and a set suffices if it has this much alone. */
const neededShareMax = 1 / 2
const sufficientShareMin = 3 / 4
/** Of more faults than this, only the kinds are named. */
const namedMax = 3

export function blameStatement<R>(
  blame: Blame<R>,
  outcomeOf: (remainder: R) => Outcome,
  run: MeasuredRun,
  { hasMechanism, areSeparate = false, active = [], isSlight = false, harmUs = Infinity }: Context,
): BlameStatement {
  const { measures } = run
  const { method, sets, without = [] } = blame
  const reports = measures.faults.filter(({ fault }) => sets.flat().includes(fault))
  const faults = reports.map(({ fault }) => fault)
  const count = faults.length
  const others = interventionSentences(run)
  if (measures.faults.length === 0)
    return { state: 'no-fault', faults: [], effects: [], sentences: [textFor('why.noFaults'), ...others] }
  if (method === 'inferred') {
    // No re-run has told the faults from the interventions that came between them and the harm.
    const sinceUs = Math.max(...reports.map(({ fromUs }) => fromUs))
    const between = (measures.interventions ?? []).filter(
      (one) => hasActed(one) && sinceUs < one.atUs && one.atUs <= harmUs,
    )
    if (count > 0 && between.length > 0 && blame.twinSeed === undefined) {
      const lead = textFor(hasMechanism ? 'why.faultsUnclear' : 'why.unknown')
      return { state: 'unknown', faults: [], effects: [], sentences: [lead, ...others] }
    }
    const state = count === 0 && blame.twinSeed === undefined ? 'unknown' : 'inferred'
    return { state, faults, effects: [], sentences: inferredSentences(blame, reports, run, hasMechanism) }
  }
  const effects = without
    .filter(({ isPinnedOnly }) => isPinnedOnly !== true)
    .map((item) => {
      const { name, values } = outcomeOf(item)
      return { fault: item.fault, text: textFor(`why.effect.${name}`, values) }
    })
  if (blame.dependsOnTiming) {
    const lead =
      active.length === 0
        ? textFor('why.unknown')
        : textFor('system.why.during', { faults: faultList(active, run) })
    const sentences = [...(hasMechanism ? [] : [lead]), textFor('why.timing')]
    return { state: 'unknown', faults: [], effects, sentences }
  }
  if (count === 0)
    return { state: 'no-fault', faults, effects, sentences: [textFor('why.no-fault'), ...others] }
  if (isSlight && count > 1)
    return { state: 'unknown', faults: [], effects, sentences: [textFor('why.slight')] }
  const relation = relationOf(blame)
  const state = relation === 'together' && areSeparate ? 'several' : relation
  // Only a re-run without a fault shows that it has contributed. Each set is known to suffice, though.
  const contributes = (id: string): boolean =>
    without.some(({ fault, share = 1 }) => fault === id && share < 1)
  if (relation === 'several' && !faults.every(contributes)) {
    const isShown = faults.some(contributes)
    const named = reports.filter(({ fault }) => (isShown ? contributes(fault) : sets[0]!.includes(fault)))
    const sentence = textFor(isShown ? 'why.several.one' : 'why.several.enough', {
      faults: faultList(named, run),
    })
    return { state, faults: named.map(({ fault }) => fault), effects, sentences: [sentence] }
  }
  const remainder = without.find(({ fault }) => fault === faults[0])
  const isSole = remainder === undefined || outcomeOf(remainder).isGone === true
  const areSingle = sets.every(({ length }) => length === 1)
  const key = {
    one: isSole ? 'why.one' : 'why.one.mainly',
    together: 'why.together',
    either: areSingle ? 'why.either' : 'why.either.sets',
    several: count === 1 ? 'why.several.one' : 'why.several',
  }[state]
  const names = faultList(reports, run, state === 'either' && areSingle ? 'or' : 'and')
  return { state, faults, effects, sentences: [textFor(key, { faults: names, sets: sets.length })] }
}

const hasActed = ({ action, matches }: InterventionReport): boolean =>
  matches !== 0 && !isWorkloadChange(action)

const namedMovesMax = 3

/**
 * Names the only intervention that acted on the cluster, or a sandbox's few, or else counts all.
 * A name could give away a lab's secret bug.
 */
function interventionSentences({
  experiment,
  measures: { interventions = [] },
}: MeasuredRun): CatalogueText[] {
  const acting = interventions.filter(hasActed)
  const namedMax = wasSandbox(experiment) ? namedMovesMax : 1
  if (acting.length > 0 && acting.length <= namedMax && experiment.secret === undefined)
    return acting.map((one) => interventionResult(one, experiment.protocol))
  return interventions.length === 0 ? [] : [textFor('why.interventions', { count: interventions.length })]
}

/** An observed mechanism needs no "Probably": the faults are then only said to have come before it. */
function inferredSentences(
  { twinSeed: seed, reason }: Blame<unknown>,
  reports: readonly FaultReport[],
  run: MeasuredRun,
  hasMechanism: boolean,
): CatalogueText[] {
  const faults = reports.length === 0 ? null : faultList(reports, run)
  if (seed !== undefined)
    return [faults === null ? textFor('why.twin.no-fault', { seed }) : textFor('why.twin', { seed, faults })]
  const doubt = textFor(`why.reason.${reason ?? 'none'}`)
  if (hasMechanism)
    return faults === null ? [textFor('why.faultsUnclear'), doubt] : [textFor('why.observed', { faults })]
  return [faults === null ? textFor('why.unknown') : textFor('why.inferred', { faults }), doubt]
}

/** `the crash of n3 and the pause of n2`, or `5 faults (Crash, Pause)`. */
function faultList(
  reports: readonly FaultReport[],
  { experiment, measures, narratedEvents }: MeasuredRun,
  conjunction: 'and' | 'or' = 'and',
): CatalogueText {
  const joined = (texts: readonly CatalogueText[], lastKey: string): CatalogueText =>
    texts.reduce((first, second, i) =>
      textFor(i === texts.length - 1 ? lastKey : 'story.list', { first, second }),
    )
  if (reports.length <= namedMax)
    return joined(
      reports.map((report) =>
        faultName(report, measures.faults, faultRoles(experiment, narratedEvents, report)),
      ),
      conjunction === 'or' ? 'why.or' : 'story.list.last',
    )
  const kinds = [...new Set(reports.map(({ kind }) => kind))].map((kind) => textFor(`fault.kind.${kind}`))
  return textFor(conjunction === 'or' ? 'why.faults.any' : 'why.faults', {
    count: reports.length,
    kinds: joined(kinds, 'story.list'),
  })
}

/** `several` unless the re-runs bear out a stronger claim. */
function relationOf<R>({
  sets,
  without = [],
  aloneShare = 0,
}: Blame<R>): Extract<WhyAnswer['state'], 'one' | 'together' | 'either' | 'several'> {
  const faults = sets.flat()
  const shareWithout = (id: string): number | undefined => without.find(({ fault }) => fault === id)?.share
  const isNeeded = (id: string): boolean => (shareWithout(id) ?? Number(faults.length > 1)) < neededShareMax
  if (sets.length === 1) return !faults.every(isNeeded) ? 'several' : faults.length === 1 ? 'one' : 'together'
  const hasAlternative = (id: string): boolean => sets.some((set) => !set.includes(id))
  return aloneShare >= sufficientShareMin && !faults.filter(hasAlternative).some(isNeeded)
    ? 'either'
    : 'several'
}
