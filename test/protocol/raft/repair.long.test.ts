import { expect, it } from 'vitest'
import { prng, type Prng } from '../../../src/core/base/prng.ts'
import { RaftCluster } from './raft-cluster.ts'
import { breadth } from '../../soak.ts'

/** One random event. Damage may strike every copy of an entry, which random fault schedules never do. */
function randomStep(cluster: RaftCluster, random: Prng, value: number): void {
  const node = random.pick(cluster.nodes)
  const leader = random.pick([...cluster.leaders(), ...cluster.leaders(), node])
  const roll = random.integer(1, 100)
  if (roll <= 10) cluster.write(leader, value)
  else if (roll <= 13)
    cluster.administer(leader, { kind: random.pick(['addMember', 'removeMember'] as const), node })
  else if (roll <= 16) {
    const last = cluster.state(leader).log.at(-1)
    if (last !== undefined && last.kind !== 'damaged') cluster.damage(leader, { log: [cluster.last(leader)] })
  } else if (roll <= 30) cluster.fire(node, random.pick(['election', 'repair', 'repair', 'heartbeat']))
  else if (roll <= 35) cluster.drop({ to: node })
  else if (roll <= 40) cluster.settle(random.shuffle(cluster.nodes).slice(random.integer(0, 2)))
  else if (cluster.flights.length > 0) {
    const flight = random.pick(cluster.flights)
    if (roll <= 50) cluster.duplicate(flight)
    else cluster.deliver({ type: flight.message.type, from: flight.from, to: flight.to })
  }
}

it('RAFT-22 discarding damaged entries is safe under reordering and membership changes', () => {
  const seeds = breadth(150, 500)
  let discards = 0
  for (let seed = 1; seed <= seeds; seed++) {
    const random = prng(seed, 'repair')
    const config = {
      preVote: random.chance(0.7),
      membership: random.pick(['single-server', 'joint']),
      snapshotEvery: random.pick([0, 3]),
    }
    const cluster = new RaftCluster({ nodes: random.integer(2, 5), config })
    cluster.elect('n1')
    for (let step = 0; step < 400; step++) randomStep(cluster, random, step)
    expect(cluster.violations(), `seed ${seed}`).toEqual([])
    discards += cluster.notes().filter((note) => note.kind === 'truncated' && note.damaged).length
  }
  expect(discards).toBeGreaterThan(seeds / 5)
})
