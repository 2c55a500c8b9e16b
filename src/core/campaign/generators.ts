/** The selections of the released generator 3. They are frozen: a seed keeps its strategy in every later release. */
import type { Manifest } from '../code/manifest.ts'
import type { GeneralStrategyName, StrategyName } from '../model/settings/strategy.ts'

const rotations = {
  withLeader: [
    'succession',
    'deposed-leader',
    'contested-elections',
    'lost-answers',
    'minority-leaders',
    'repeated-exchanges',
    'bare-quorum',
    'waiting-clients',
    'contested-elections',
    'lost-answers',
    'minority-leaders',
    'deposed-leader',
  ],
  leaderless: [
    'exchanges',
    'lost-answers',
    'repeated-exchanges',
    'bare-quorum',
    'stale-replica',
    'stale-replica',
  ],
} as const

/** For any protocol: odd seeds draw their faults in advance, and even seeds take the profiles in turn. */
export function generalStrategy(seed: number, isLeaderless: boolean): GeneralStrategyName {
  const rotation = isLeaderless ? rotations.leaderless : rotations.withLeader
  return seed % 2 === 0 ? rotation[(seed / 2) % rotation.length]! : 'random-faults'
}

/** For a user's protocol: the strategies to try, of which the seed gets the first that applies. */
export function generator3Strategies(seed: number, { hasLeader }: Manifest, isDuel: boolean): StrategyName[] {
  const special: { readonly [remainder: number]: readonly StrategyName[] } = {
    1: ['minority-lost'],
    3: ['rejoining-nodes', 'partial-writes'],
    5: ['sender-lost'],
    7: ['minority-lost'],
    9: ['late-rejoining-nodes'],
    11: ['sender-lost', 'brief-restarts'],
  }
  return [...(special[seed % 12] ?? []), isDuel ? 'duels' : generalStrategy(seed, !hasLeader)]
}
