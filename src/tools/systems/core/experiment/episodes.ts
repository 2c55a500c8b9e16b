/** The episodes of `test --system`: short scripts of faults, whose steps wait for the system instead of for a clock. */
import type { NodeId } from '../../../../core/model/identity.ts'
import type { SystemNemesis } from '../../../../core/model/external/system-nemesis.ts'
import type { EpisodeName } from '../../../../core/model/external/system-round.ts'

export type Heal = () => void

/** The means of a script. Whatever it leaves unhealed is healed when it returns. */
export interface EpisodeControls {
  /** The nodes and the followers are shuffled. Without roles, the first node stands for the leader. */
  readonly nodes: readonly NodeId[]
  readonly leader: NodeId
  readonly followers: readonly NodeId[]
  /** The target is a node or `all`. */
  inject(nemesis: SystemNemesis, target: NodeId): Heal
  isolateForGood(leader: NodeId): void
  cutLink(first: NodeId, second: NodeId): void
  /** Delays all traffic between nodes by that many failover times on average. */
  delayLinks(failovers: number): void
  /** Waits that many failover times. */
  hold(failovers: number): Promise<void>
  /** Waits until every client has given up its present request, and has sent another. */
  holdForTimeout(): Promise<void>
  /** The clients only read for the rest of the episode. */
  holdWrites(): void
  /** Waits until all nodes are ready and one leads. */
  formed(): Promise<void>
  /** Waits for acknowledged writes, for a limited time, since a fault may prevent them. */
  writes(count: number): Promise<void>
  /** Waits until another node leads, which the system must achieve, and then for its writes. */
  failover(from: NodeId, writes?: number): Promise<void>
  /** Like `failover`, where a correct system need not find a new leader. */
  election(from: NodeId, writes?: number): Promise<NodeId | null>
  /** Kills the node for good, runs the adapter's failover action on the first other node, and waits until that leads. */
  failOverManually(from: NodeId): Promise<void>
  /** Waits until all nodes are ready and writes succeed, for a limited time. Returns the leader then. */
  recovery(): Promise<NodeId | null>
}

export interface Episode {
  readonly nemeses: readonly SystemNemesis[]
  /**
   * `leader`: roles, and two nodes. `election`: automatic failover among three or more. `no-leader`: a system without
   * those roles, whose nodes take turns. `failover-action`: a leader, and an action that replaces it.
   */
  readonly needs?: 'leader' | 'election' | 'no-leader' | 'failover-action'
  /**
   * `basic` and then `early` episodes come first, in the order of `episodeNames`. `staleness` is basic where reads must
   * be fresh, and otherwise comes last. A `closing` episode ends each round.
   */
  readonly group: 'basic' | 'early' | 'staleness' | 'shuffled' | 'closing'
  /** The writes to wait for before the first fault, if more than usual. */
  readonly writesBefore?: number
  readonly play: (controls: EpisodeControls) => Promise<void>
}

/** Long enough for a killed process to be missed by its peers' connections, and far below a failover. */
const briefly = 0.2
/** Power loss drops whole blocks, so there must be enough recent writes to fill one. */
const blockWrites = 120
/** Enough for a node to need more than the tail of a log, in a system that compacts it early. */
const manyWrites = 250

export const episodes: { readonly [name in EpisodeName]: Episode } = {
  'leader-isolated': {
    nemeses: ['partition'],
    needs: 'leader',
    group: 'basic',
    async play(e) {
      e.inject('partition', e.leader)
      await e.failover(e.leader, 30)
    },
  },
  'each-isolated': inTurn('partition', 'basic', 1.5),
  'all-killed': { nemeses: ['kill'], group: 'basic', play: (e) => stopAll(e, 'kill') },
  'leader-paused': {
    nemeses: ['pause'],
    needs: 'leader',
    group: 'basic',
    async play(e) {
      e.inject('pause', e.leader)
      await e.failover(e.leader)
      // The leader must wake to requests that were sent after its successor's writes.
      await e.holdForTimeout()
    },
  },
  'each-paused': inTurn('pause', 'basic', 1.5),
  'power-lost': {
    nemeses: ['power'],
    group: 'basic',
    writesBefore: blockWrites,
    play: (e) => stopAll(e, 'power'),
  },
  'leader-killed': {
    nemeses: ['kill'],
    needs: 'leader',
    group: 'early',
    async play(e) {
      e.inject('kill', e.leader)
      await e.failover(e.leader)
    },
  },
  'each-killed': inTurn('kill', 'early', 1.5),
  'follower-isolated': {
    nemeses: ['partition'],
    needs: 'leader',
    group: 'early',
    async play(e) {
      e.inject('partition', e.followers[0]!)
      await e.hold(1.5)
    },
  },
  'leader-wakes-isolated': {
    nemeses: ['pause', 'partition'],
    needs: 'election',
    group: 'staleness',
    async play(e) {
      const resume = e.inject('pause', e.leader)
      e.inject('partition', e.leader)
      await e.failover(e.leader)
      resume()
      await e.hold(0.5)
    },
  },
  // A write would bring a new leader, or a node that has restarted, up to date before a read shows that it is not.
  'idle-election': {
    nemeses: ['kill'],
    needs: 'election',
    group: 'staleness',
    async play(e) {
      e.holdWrites()
      e.inject('kill', e.leader)
      await e.failover(e.leader, 0)
      await e.hold(0.5)
    },
  },
  'idle-restart': {
    nemeses: ['kill'],
    group: 'staleness',
    async play(e) {
      e.holdWrites()
      await stopAll(e, 'kill')
      await e.formed()
      await e.hold(0.5)
    },
  },
  'leader-deaf': {
    nemeses: ['one-way'],
    needs: 'leader',
    group: 'shuffled',
    async play(e) {
      e.inject('one-way', e.leader)
      await e.hold(2)
    },
  },
  'each-deaf': inTurn('one-way', 'shuffled', 1.5),
  bridge: {
    nemeses: ['partition'],
    needs: 'election',
    group: 'shuffled',
    async play(e) {
      e.cutLink(e.leader, e.followers[0]!)
      await e.hold(2)
    },
  },
  'slow-network': {
    nemeses: ['delay'],
    group: 'shuffled',
    async play(e) {
      e.delayLinks(0.4)
      await e.hold(2)
    },
  },
  'leader-restarted': {
    nemeses: ['kill'],
    needs: 'leader',
    group: 'shuffled',
    async play(e) {
      e.inject('kill', e.leader)
      await e.hold(briefly / 4)
    },
  },
  'follower-killed': {
    nemeses: ['kill'],
    needs: 'leader',
    group: 'shuffled',
    async play(e) {
      const [follower] = e.followers as [NodeId]
      const restart = e.inject('kill', follower)
      await e.writes(manyWrites)
      restart()
      await handOver(e, follower, 'kill')
    },
  },
  'killed-twice': {
    nemeses: ['kill'],
    group: 'shuffled',
    async play(e) {
      await stopAll(e, 'kill')
      await e.hold(2 * briefly)
      await stopAll(e, 'kill')
    },
  },
  'lagging-election': {
    nemeses: ['partition'],
    needs: 'election',
    group: 'shuffled',
    async play(e) {
      const heals = minorityOf(e).map((node) => e.inject('partition', node))
      await e.hold(1.5)
      e.inject('partition', e.leader)
      for (const heal of heals) heal()
      await e.election(e.leader)
    },
  },
  'restarted-election': {
    nemeses: ['kill'],
    needs: 'election',
    group: 'shuffled',
    async play(e) {
      const restarts = minorityOf(e).map((node) => e.inject('kill', node))
      await e.writes(30)
      e.inject('kill', e.leader)
      for (const restart of restarts) restart()
      await e.election(e.leader)
    },
  },
  'deposed-election': {
    nemeses: ['partition'],
    needs: 'election',
    group: 'shuffled',
    play: (e) => swapLeaders(e, e.inject('partition', e.leader), 20),
  },
  'deposed-restarted': {
    nemeses: ['partition', 'kill'],
    needs: 'election',
    group: 'early',
    async play(e) {
      const heal = e.inject('partition', e.leader)
      await e.failover(e.leader)
      const restart = e.inject('kill', e.leader)
      await e.hold(briefly)
      heal()
      restart()
      await handOver(e, e.leader, 'partition')
    },
  },
  // The old leader has accepted more writes that it could not commit than its successor commits.
  'no-quorum': {
    nemeses: ['partition'],
    needs: 'election',
    group: 'early',
    async play(e) {
      const heal = e.inject('partition', e.leader)
      const heals = e.followers.slice(1).map((node) => e.inject('partition', node))
      await e.holdForTimeout()
      for (const healFollower of heals) healFollower()
      await swapLeaders(e, heal, 1)
    },
  },
  'killed-leader-last': {
    nemeses: ['kill'],
    needs: 'election',
    group: 'shuffled',
    play: (e) => stopAllForFollowers(e, 'kill'),
  },
  'power-lost-leader-last': {
    nemeses: ['power'],
    needs: 'election',
    group: 'shuffled',
    writesBefore: blockWrites,
    play: (e) => stopAllForFollowers(e, 'power'),
  },
  'node-wiped': {
    nemeses: ['wipe'],
    group: 'basic',
    async play(e) {
      e.inject('wipe', e.followers[0] ?? e.leader)
      await e.writes(30)
    },
  },
  // No follower gets what the leader acknowledges in isolation. If the partition healed, the proxies would deliver it.
  'manual-failover': {
    nemeses: ['partition', 'kill'],
    needs: 'failover-action',
    group: 'closing',
    async play(e) {
      e.isolateForGood(e.leader)
      await e.writes(30)
      await e.failOverManually(e.leader)
    },
  },
}

function inTurn(nemesis: SystemNemesis, group: Episode['group'], failovers: number): Episode {
  return {
    nemeses: [nemesis],
    needs: 'no-leader',
    group,
    async play(e) {
      for (const node of e.nodes) {
        const heal = e.inject(nemesis, node)
        await e.hold(failovers)
        heal()
        await e.recovery()
      }
    },
  }
}

async function stopAll(e: EpisodeControls, nemesis: 'kill' | 'power'): Promise<void> {
  const restart = e.inject(nemesis, 'all')
  await e.hold(briefly)
  restart()
}

/** The followers return first, so what only the leader had stored is missed. */
async function stopAllForFollowers(e: EpisodeControls, nemesis: 'kill' | 'power'): Promise<void> {
  e.inject(nemesis, e.leader)
  await stopAll(e, nemesis)
  await e.election(e.leader)
}

/** As many followers as a majority can spare. */
function minorityOf({ followers }: EpisodeControls): readonly NodeId[] {
  return followers.slice(0, Math.floor(followers.length / 2))
}

/** Once the isolated leader has a successor, they change places. */
async function swapLeaders(e: EpisodeControls, heal: Heal, writes: number): Promise<void> {
  const successor = await e.election(e.leader, writes)
  if (successor === null) return
  e.inject('partition', successor)
  heal()
  await e.election(successor)
}

/**
 * Makes a node that has just caught up the likeliest next leader, by letting others fall behind before the leader fails.
 * If only leaders serve, nothing else shows what it holds.
 */
async function handOver(e: EpisodeControls, node: NodeId, nemesis: 'kill' | 'partition'): Promise<void> {
  const leader = await e.recovery()
  if (leader === null || leader === node || e.nodes.length < 3) return
  const rivals = e.nodes.filter((other) => other !== node && other !== leader)
  const heals = rivals.slice(0, minorityOf(e).length).map((rival) => e.inject(nemesis, rival))
  await e.writes(10)
  e.inject(nemesis, leader)
  for (const heal of heals) heal()
  await e.election(leader)
}
