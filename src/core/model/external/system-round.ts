/** The plan of one run of `test --system`. A *round* is a run of a fresh cluster, and an *episode* a few related faults. */

/** Each has a script in the tool for real systems, and a description in the catalogue under `episode.name.`. */
export const episodeNames = [
  'leader-isolated',
  'each-isolated',
  'all-killed',
  'leader-paused',
  'each-paused',
  'power-lost',
  'leader-killed',
  'each-killed',
  'follower-isolated',
  'leader-wakes-isolated',
  'idle-election',
  'idle-restart',
  'leader-deaf',
  'each-deaf',
  'bridge',
  'slow-network',
  'leader-restarted',
  'follower-killed',
  'killed-twice',
  'lagging-election',
  'restarted-election',
  'deposed-election',
  'deposed-restarted',
  'no-quorum',
  'killed-leader-last',
  'power-lost-leader-last',
  'node-wiped',
  'manual-failover',
] as const

export type EpisodeName = (typeof episodeNames)[number]

export interface SystemRound {
  /** In order. */
  readonly episodes: readonly EpisodeName[]
  /** No episode begins after this time, once `episodesMin` are complete. One that has begun is completed. */
  readonly seconds: number
  readonly episodesMin: number
  /** Played after the others, whatever the time. The cluster is not whole after it. */
  readonly closingEpisode?: EpisodeName
}
