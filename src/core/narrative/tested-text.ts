/** Counts what the rounds of `test --system` put a system through. */
import type { Measures } from '../measure/measures.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'

interface Round {
  readonly experiment: { readonly nodes: number }
  readonly measures: Measures
}

export type TestedCounts = ReturnType<typeof testedCounts>

/** A fault counts only if it reached the system. */
export function testedCounts(rounds: readonly Round[]) {
  const sum = (count: (round: Round) => number): number =>
    rounds.reduce((total, round) => total + count(round), 0)
  const faults = (kinds: readonly string[], scope?: 'all' | 'some'): number =>
    sum(
      ({ experiment, measures }) =>
        measures.faults.filter(
          ({ kind, inert, targets }) =>
            kinds.includes(kind) &&
            inert !== true &&
            (scope === undefined || (targets.length === experiment.nodes) === (scope === 'all')),
        ).length,
    )
  const episodes = rounds.flatMap(({ measures }) => measures.episodes ?? [])
  return {
    episodes: episodes.length,
    failovers: episodes.reduce((total, { failovers }) => total + failovers, 0),
    restartsOfAll: faults(['crash'], 'all'),
    powerLosses: faults(['power-loss'], 'all'),
    // In this episode, the leader's kill only delays its part in a restart of all nodes.
    kills: Math.max(
      0,
      faults(['crash'], 'some') - episodes.filter(({ name }) => name === 'killed-leader-last').length,
    ),
    partitions: faults(['partition', 'clog']),
    pauses: faults(['pause']),
    delays: faults(['delay']),
    wipes: faults(['wipe']),
    operations: sum(({ measures }) => measures.operations.ok),
  }
}

/** `In 12 episodes, the test saw 7 failovers, 2 restarts of all nodes and 950 successful operations.` */
export function testedText({ episodes, ...counts }: TestedCounts): CatalogueText {
  const items = Object.entries(counts)
    .filter(([name, count]) => count > 0 || name === 'operations')
    .map(([name, count]) => textFor(`episode.count.${name}`, { count }))
  const list = items.reduce((first, second, i) =>
    textFor(i === items.length - 1 ? 'story.list.last' : 'story.list', { first, second }),
  )
  return textFor('episode.tested', { count: episodes, list })
}
