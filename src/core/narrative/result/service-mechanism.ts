/** Selects the statements that say why clients were not served, from the disruptions and the key figures. */
import { shortestOutageUs } from '../../measure/availability/outages.ts'
import { overlapUs } from '../../measure/availability/spans.ts'
import { mainDisruption } from '../../measure/disruption/suspects.ts'
import type { Measures } from '../../measure/measures.ts'
import { clientCauses, type Disruption } from '../../model/results/disruption.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { byCost, costOf, periodText } from '../disruption-rows.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { explanationsOf } from '../key-figures/key-figures.ts'
import { disruptionStatement } from './disruption-statement.ts'
import type { Mechanism } from './result.ts'

/** A second disruption is described if it cost this share of the first. */
const secondShareMin = 1 / 3

/** The mechanism, and the faults on which its statements rest. */
export function serviceMechanism(
  run: MeasuredRun,
): (Mechanism & { readonly faults: readonly string[] }) | null {
  const { measures, disruption: first } = run
  const figures = explanationsOf(run).filter(({ harms }) => harms.includes('service'))
  const figure = figures.find(({ isRoot }) => isRoot) ?? figures[0]
  if (first === null) return figure ? { cause: figure.figure, statements: [figure.text], faults: [] } : null
  if (figure?.isRoot) return { cause: figure.figure, statements: [figure.text], faults: first.faults }
  const main = mainDisruption(measures)
  const relevant = relevantDisruptions(measures)
  const [second] = statedDisruptions(measures).filter(
    (item) =>
      relevant.includes(item) && addsTo(item, first) && costOf(item) >= secondShareMin * costOf(first),
  )
  const dated = (item: Disruption, key: string): CatalogueText =>
    textFor(key, { statement: disruptionStatement(item, run), period: periodText(item) })
  // The answer about service may be about a period for which the trace shows no cause.
  const isElsewhere = main !== undefined && main !== first && !follows(main, first)
  return {
    cause: first.cause,
    statements: [
      isElsewhere ? dated(first, 'why.dated') : disruptionStatement(first, run),
      ...(figure === undefined ? [] : [figure.text]),
      ...(second === undefined ? [] : [dated(second, follows(second, first) ? 'why.then' : 'why.also')]),
      ...(isElsewhere && !hasStatement(main)
        ? [textFor('why.unexplained', { period: periodText(main) })]
        : []),
    ],
    faults: [...first.faults, ...(second?.faults ?? [])],
  }
}

/** The main disruption or, if that is only the aftermath of another, the one that it follows. */
export function explainedDisruption(measures: Measures): Disruption | null {
  const main = mainDisruption(measures)
  const stated = statedDisruptions(measures)
  const origin = main && stated.find((item) => !isAftermath(item) && follows(main, item))
  if (main !== undefined && origin !== undefined && isAftermath(main)) return origin
  if (main !== undefined && stated.includes(main)) return main
  // Re-runs blame the answer's own period. Without them, any fault's disruption tells more than nothing.
  const others = measures.serviceBlame?.method === 'rerun' ? relevantDisruptions(measures) : stated
  return stated.find((item) => others.includes(item)) ?? null
}

/** Those with a statement, largest first, unless it is about faults that the answer does not blame. */
function statedDisruptions({ disruptions, serviceBlame }: Measures): Disruption[] {
  const blamed =
    serviceBlame?.method === 'rerun' && !serviceBlame.dependsOnTiming ? serviceBlame.sets.flat() : []
  const isBlamed = ({ faults }: Disruption): boolean =>
    blamed.length === 0 || faults.length === 0 || faults.some((fault) => blamed.includes(fault))
  return byCost(disruptions).filter((item) => hasStatement(item) && isBlamed(item))
}

/** The disruptions that the answer about service covers. */
function relevantDisruptions({ disruptions, impact }: Measures): readonly Disruption[] {
  if (impact === null) return []
  const isWholeRun = impact.kind !== 'outage' && impact.kind !== 'sustained'
  return disruptions.filter((item) => isWholeRun || overlapUs(item, impact) > 0)
}

/** That a fault had ended says nothing about a mechanism. */
function hasStatement({ cause, evidence }: Disruption): boolean {
  if (cause === 'recovery') return evidence.refusedByBreaker !== undefined
  return cause !== 'unexplained' || evidence.errors !== undefined
}

/** Whether the cluster could have served the requests, and they waited only for what came before. */
function isAftermath({ cause, evidence }: Disruption): boolean {
  if (cause === 'node-down' || cause === 'partition')
    return (evidence.role ?? evidence.isCutOff) === undefined
  return cause === 'recovery' || clientCauses.some((item) => item === cause)
}

/** Whether a disruption tells something that the first does not. */
function addsTo(item: Disruption, first: Disruption): boolean {
  if (item.cause === first.cause)
    return String(item.evidence.nodes) !== String(first.evidence.nodes) && isSeparate(item, first)
  if (!isAftermath(item)) return true
  const isAboutClients = (item.evidence.clients ?? item.evidence.refusedByBreaker) !== undefined
  return isAboutClients ? follows(item, first) : isSeparate(item, first)
}

function isSeparate(a: Disruption, b: Disruption): boolean {
  return !a.faults.some((fault) => b.faults.includes(fault))
}

function follows(later: Disruption, earlier: Disruption): boolean {
  return (
    later !== earlier &&
    Math.abs(later.fromUs - earlier.untilUs) <= shortestOutageUs &&
    !isSeparate(later, earlier)
  )
}
