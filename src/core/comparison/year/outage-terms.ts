/** Spells out the share of the time in which requests lack their nodes, as terms that a reader can add up. */
import { range, sort, sum } from 'd3-array'
import { choose } from '../../model/algorithms/quorum.ts'
import { without, type NodeId } from '../../model/identity.ts'
import type { Need } from '../../model/results/need.ts'
import { downShareOf, neverFails, siteRateOf, type YearSettings } from '../../model/settings/year.ts'
import type { YearSystem } from './year-system.ts'

/** The time in which some sites, and no others, are lost. */
export interface OutageTerm {
  readonly sites: readonly string[]
  readonly sitesChance: number
  /**
   * At index i, the number of sets of i of the other nodes without which a request cannot be served. A set that stops a
   * third of the requests counts a third. For 2 of 3 nodes, that is 0, 0, 3 and 1.
   */
  readonly stoppingSets: readonly number[]
  /** Its share of the year. */
  readonly share: number
}

const termsMax = 8
const lostSitesMax = 3

/**
 * One term for each combination of lost sites, the likeliest first. `unmet` is the share of the year that all terms add up to.
 * The list ends when the rest of that is `negligible`, or at `termsMax`.
 */
export function outageTerms(
  system: YearSystem,
  settings: YearSettings,
  { unmet, negligible }: { readonly unmet: number; readonly negligible: number },
): OutageTerm[] {
  const nodeDownShare = downShareOf(settings.node ?? neverFails)
  const terms: OutageTerm[] = []
  for (const { lost, chance } of siteCombinations(system, settings)) {
    const rest = unmet - sum(terms, ({ share }) => share)
    if (terms.length === termsMax || rest <= negligible) break
    const gone = lost.flatMap(({ nodes }) => nodes)
    const nodes = without(system.nodes, gone)
    const byKind = system.requests.map(({ needs, share }) => ({ share, sets: stoppingSetsOf(needs, nodes) }))
    const stoppingSets = range(nodes.length + 1).map((i) =>
      sum(byKind, ({ share, sets }) => share * sets[i]!),
    )
    const share = chance * stoppedShare(stoppingSets, nodeDownShare)
    if (share > negligible)
      terms.push({ sites: lost.map(({ name }) => name), sitesChance: chance, stoppingSets, share })
  }
  return terms
}

/** The chance that the failed nodes are a stopping set, if each is down with chance q. For 2 of 3 nodes, it is 3q²(1 − q) + q³. */
function stoppedShare(stoppingSets: readonly number[], q: number): number {
  const nodeCount = stoppingSets.length - 1
  return sum(stoppingSets, (count, size) => count * q ** size * (1 - q) ** (nodeCount - size))
}

/** A site without nodes takes none with it, so it is left out. */
function siteCombinations(
  system: YearSystem,
  settings: YearSettings,
): { lost: YearSystem['sites']; chance: number }[] {
  const sites = system.sites.filter(({ nodes }) => nodes.length > 0)
  const subsets = sites.reduce<YearSystem['sites'][]>(
    (all, site) => [
      ...all,
      ...all.filter(({ length }) => length < lostSitesMax).map((one) => [...one, site]),
    ],
    [[]],
  )
  const chanceOf = (lost: YearSystem['sites']): number =>
    sites.reduce((chance, site) => {
      const down = downShareOf(siteRateOf(settings, site.name))
      return chance * (lost.includes(site) ? down : 1 - down)
    }, 1)
  return sort(
    subsets.map((lost) => ({ lost, chance: chanceOf(lost) })),
    ({ chance }) => -chance,
  )
}

/**
 * Counts, by size, the sets of `nodes` whose failure leaves a need unmet: all sets, less the harmless ones. Nodes that are
 * not listed are down already.
 */
function stoppingSetsOf(needs: readonly Need[], nodes: readonly NodeId[]): number[] {
  const spare = needs.map(
    ({ members, count }) => members.filter((node) => nodes.includes(node)).length - count,
  )
  // The harmless sets so far, grouped by their size and by the failures that each need can still bear.
  let harmless = spare.some((count) => count < 0) ? [] : [{ size: 0, spare, count: 1 }]
  for (const node of nodes) {
    const failed = harmless.flatMap((set) => {
      const left = set.spare.map((count, i) => count - Number(needs[i]!.members.includes(node)))
      return left.some((count) => count < 0) ? [] : { ...set, size: set.size + 1, spare: left }
    })
    const alike = Map.groupBy([...harmless, ...failed], (set) => [set.size, ...set.spare].join())
    harmless = [...alike.values()].map((sets) => ({ ...sets[0]!, count: sum(sets, ({ count }) => count) }))
  }
  return range(nodes.length + 1).map(
    (size) => choose(nodes.length, size) - sum(harmless, (set) => (set.size === size ? set.count : 0)),
  )
}
