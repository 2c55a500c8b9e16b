import { describe, expect, it } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { compareBallots } from '../../../src/core/model/algorithms/ballot.ts'
import { decree, done, PaxosScript } from './script.ts'

const [p1, p2, a1, a2, a3, a4] = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'] as const

describe('single-decree Paxos scenarios', () => {
  it('PAX-001: one proposer without faults needs two round trips and three messages of each kind', () => {
    const cluster = new PaxosScript({ proposers: 1 })
    const client = cluster.propose(p1, 'a')
    for (let hop = 0; hop < 3; hop++) {
      cluster.deliver()
      expect(cluster.learned(p1)).toBeUndefined()
    }
    cluster.deliver()
    expect(cluster.learned(p1)).toBe('a')
    expect(cluster.replyTo(client)).toEqual(done('a'))
    expect(
      ['Prepare', 'Promise', 'Accept', 'Accepted'].map((type) => cluster.countSent(type as 'Prepare')),
    ).toEqual([3, 3, 3, 3])
    expect(['n2', 'n3', 'n4'].map((node) => cluster.vote(node))).toEqual(['1.n1 "a"', '1.n1 "a"', '1.n1 "a"'])
    expect(cluster.violated()).toEqual([])
  })

  it.each([0, 1, 2, 3])(
    'PAX-002: with %i of five acceptors down, a value is chosen only if a majority is up',
    (down) => {
      const cluster = new PaxosScript({ proposers: 1, acceptors: 5 })
      for (const node of ['n2', 'n3', 'n4'].slice(0, down)) cluster.crash(node)
      const client = cluster.propose(p1, 'a')
      cluster.advance(10_000_000)
      expect(cluster.learned(p1)).toBe(down <= 2 ? 'a' : undefined)
      expect(cluster.replyTo(client)).toEqual(down <= 2 ? done('a') : undefined)
      expect(cluster.violated()).toEqual([])
    },
  )

  /** P1's value reaches the acceptors `reached`, P1 dies, and P2 prepares with `quorum`. */
  function afterProposerCrash(
    reached: readonly string[],
    quorum: readonly string[],
    mutant: string | null = null,
  ) {
    const cluster = new PaxosScript({ mutant })
    cluster.propose(p1, 'a')
    cluster.prepare(p1, a1, a2)
    cluster.accept(p1, ...reached)
    cluster.drop()
    cluster.crash(p1)
    const client = cluster.propose(p2, 'b')
    cluster.prepare(p2, ...quorum)
    const [proposal] = cluster.inFlight({ type: 'Accept' })
    cluster.settle()
    return { cluster, client, proposal: proposal?.message }
  }

  it('PAX-003: the value that a dead proposer had chosen is adopted (PAXOS-6)', () => {
    const { cluster, client, proposal } = afterProposerCrash([a1, a2], [a2, a3])
    expect(proposal).toMatchObject({ value: 'a', ballot: { round: 1, node: p2 } })
    expect(cluster.learned(p2)).toBe('a')
    expect(cluster.replyTo(client)).toEqual(done('a'))
    expect(cluster.violated()).toEqual([])
  })

  it('PAX-003: MUT-P02 a proposer that ignores reported votes lets two values be chosen', () => {
    const { cluster, proposal } = afterProposerCrash([a1, a2], [a2, a3], 'ignores-reported-votes')
    expect(proposal).toMatchObject({ value: 'b' })
    expect(cluster.violated()).toEqual(expect.arrayContaining(['P1', 'P6']))
  })

  it.each([
    { quorum: [a1, a2], value: 'a' },
    { quorum: [a2, a3], value: 'b' },
  ])(
    'PAX-004: after only A1 accepted, a quorum of $quorum chooses $value, and the choice is final',
    (row) => {
      const { cluster } = afterProposerCrash([a1], row.quorum)
      expect(cluster.learned(p2)).toBe(row.value)
      cluster.restart(p1)
      const late = cluster.propose(p1, 'a')
      cluster.advance(2_000_000)
      expect(cluster.replyTo(late)).toEqual(done(row.value))
      expect(cluster.learned(p1)).toBe(row.value)
      expect(cluster.violated()).toEqual([])
    },
  )

  /** P1 gets promises from A1 and A2, then P2 from A1 and A3. P1's Accept arrives after that. */
  function preempted(mutant: string | null = null): PaxosScript {
    const cluster = new PaxosScript({ mutant })
    cluster.propose(p1, 'a')
    cluster.prepare(p1, a1, a2)
    cluster.propose(p2, 'b')
    cluster.prepare(p2, a1, a3)
    cluster.accept(p1, a1, a2, a3)
    return cluster
  }

  it('PAX-005: an acceptor that promised a higher ballot rejects the lower one (PAXOS-4)', () => {
    const cluster = preempted()
    expect(cluster.inFlight({ type: 'Nack', to: p1 }).map(({ from }) => from)).toEqual([a1, a3])
    expect([a1, a2, a3].map((node) => cluster.vote(node))).toEqual([null, '1.n1 "a"', null])
    cluster.settle()
    expect([cluster.learned(p1), cluster.learned(p2)]).toEqual(['b', 'b'])
    expect(cluster.violated()).toEqual([])
  })

  it('PAX-005: MUT-P01 an acceptor that accepts below its promise lets two values be chosen', () => {
    const cluster = preempted('accepts-below-its-promise')
    cluster.settle()
    expect(cluster.violated()).toEqual(expect.arrayContaining(['P1', 'P4']))
  })

  /** A1 promises both ballots, and restarts before P1's Accept arrives. */
  function crashAfterPromise(mutant: string | null): PaxosScript {
    const cluster = new PaxosScript({ mutant })
    cluster.propose(p1, 'a')
    cluster.propose(p2, 'b')
    cluster.prepare(p1, a1)
    cluster.prepare(p2, a1)
    cluster.crash(a1)
    cluster.restart(a1)
    cluster.prepare(p1, a2)
    cluster.accept(p1, a1, a2)
    cluster.prepare(p2, a3)
    cluster.accept(p2, a1, a2)
    return cluster
  }

  it('PAX-007: a promise survives a crash (PAXOS-3, PAXOS-14)', () => {
    const cluster = crashAfterPromise(null)
    expect(cluster.inFlight({ type: 'Nack', from: a1 }).map(({ to }) => to)).toEqual([p1])
    cluster.settle()
    expect([cluster.learned(p1), cluster.learned(p2)]).toEqual(['b', 'b'])
    expect(cluster.violated()).toEqual([])
  })

  it('PAX-007: MUT-P05 an acceptor that forgets its promise lets two values be chosen', () => {
    const cluster = crashAfterPromise('forgets-its-promise')
    expect(cluster.violated()).toEqual(expect.arrayContaining(['durable-before-send', 'P1', 'P4']))
  })

  /** Two proposers in the same round; messages come in an order from the seed, some of them twice. */
  function anyOrder(seed: number, mutant: string | null): PaxosScript {
    const cluster = new PaxosScript({ mutant })
    const random = prng(seed, 'order')
    cluster.propose(p1, 'a')
    cluster.propose(p2, 'b')
    const past: (typeof cluster.flights)[number][] = []
    for (let i = 0; i < 60 && cluster.flights.length > 0; i++) {
      const { from, to, message } = random.pick(cluster.flights)
      past.push(...cluster.deliver({ type: message.type, from, to }))
      if (random.chance(0.4)) cluster.duplicate(random.pick(past))
    }
    return cluster
  }

  it('PAX-010: ballots of the same round are distinct and ordered, and safe under reordering and duplication (PAXOS-2)', () => {
    const cluster = new PaxosScript()
    cluster.propose(p1, 'a')
    cluster.propose(p2, 'b')
    expect([cluster.ballot(p1), cluster.ballot(p2)]).toEqual(['1.n1', '1.n2'])
    expect(compareBallots({ round: 1, node: p1 }, { round: 1, node: p2 })).toBeLessThan(0)
    for (let seed = 1; seed <= 100; seed++)
      expect(anyOrder(seed, null).violated(), `seed ${seed}`).toEqual([])
  })

  it('PAX-010: MUT-P07 ballots without a node id let two values be chosen', () => {
    const cluster = new PaxosScript({ mutant: 'shares-its-ballots' })
    cluster.propose(p1, 'a')
    cluster.propose(p2, 'b')
    cluster.prepare(p1, a1, a2)
    cluster.prepare(p2, a2, a3)
    cluster.accept(p1, a1, a2)
    cluster.accept(p2, a2, a3)
    expect(cluster.violated()).toEqual(expect.arrayContaining(['P1', 'P3', 'P8']))
  })

  /** A1's promise to P1 comes twice, then A3's to P2. */
  function duplicatedPromises(mutant: string | null): PaxosScript {
    const cluster = new PaxosScript({ mutant })
    for (const [proposer, acceptor, value] of [
      [p1, a1, 'a'],
      [p2, a3, 'b'],
    ] as const) {
      cluster.propose(proposer, value)
      cluster.deliver({ type: 'Prepare', from: proposer, to: acceptor })
      const [promise] = cluster.inFlight({ type: 'Promise', to: proposer })
      cluster.deliver({ type: 'Promise', to: proposer })
      cluster.duplicate(promise!)
      cluster.accept(proposer, acceptor, a2)
    }
    return cluster
  }

  it('PAX-012: duplicate promises of one acceptor count once (PAXOS-5)', () => {
    const cluster = duplicatedPromises(null)
    expect([cluster.phase(p1), cluster.phase(p2)]).toEqual(['prepare', 'prepare'])
    expect(cluster.countSent('Accept')).toBe(0)
    expect(cluster.violated()).toEqual([])
  })

  it('PAX-012: MUT-P10 counting a duplicate promise twice lets two values be chosen', () => {
    expect(duplicatedPromises('counts-an-answer-twice').violated()).toEqual(
      expect.arrayContaining(['P1', 'P6']),
    )
  })

  function promisesOnly(mutant: string | null): PaxosScript {
    const cluster = new PaxosScript({ mutant })
    cluster.propose(p1, 'a')
    cluster.prepare(p1, a1, a2)
    cluster.propose(p2, 'b')
    cluster.prepare(p2, a1, a2)
    return cluster
  }

  it('PAX-014: nothing is learned from a majority of promises (PAXOS-7)', () => {
    const cluster = promisesOnly(null)
    expect([cluster.learned(p1), cluster.learned(p2)]).toEqual([undefined, undefined])
    expect(cluster.read(p1)).toEqual(done(null))
    expect(cluster.violated()).toEqual([])
  })

  it('PAX-014: MUT-P12 learning from promises lets two values be learned', () => {
    const cluster = promisesOnly('learns-from-promises')
    expect([cluster.learned(p1), cluster.learned(p2)]).toEqual(['a', 'b'])
    expect(cluster.violated()).toContain('P7')
  })

  /** With four acceptors, each proposer gets only two promises, and each learner at most two votes. */
  function twoOfFour(mutant: string | null): PaxosScript {
    const cluster = new PaxosScript({ acceptors: 4, mutant })
    cluster.propose(p1, 'a')
    cluster.prepare(p1, a1, a2)
    cluster.propose(p2, 'b')
    cluster.prepare(p2, a1)
    cluster.accept(p1, a2, a3)
    cluster.deliver({ type: 'Accepted', to: p1 })
    cluster.drop({ type: 'Accepted' })
    cluster.prepare(p2, a4)
    cluster.accept(p2, a1, a2)
    cluster.deliver({ type: 'Accepted', to: p2 })
    return cluster
  }

  it('PAX-016: two of four acceptors are no quorum (PAXOS-5, PAXOS-7)', () => {
    const cluster = twoOfFour(null)
    expect([cluster.phase(p1), cluster.phase(p2)]).toEqual(['prepare', 'prepare'])
    expect([cluster.learned(p1), cluster.learned(p2)]).toEqual([undefined, undefined])
    expect(cluster.violated()).toEqual([])
  })

  it('PAX-016: MUT-P04 treating half of the acceptors as a quorum lets two values be learned', () => {
    const cluster = twoOfFour('half-is-a-quorum')
    expect([cluster.learned(p1), cluster.learned(p2)]).toEqual(['a', 'b'])
    expect(cluster.violated()).toEqual(expect.arrayContaining(['P6', 'P7']))
  })

  it('PAX-016: MUT-P04 treating one of three acceptors as a quorum lets two values be chosen', () => {
    const cluster = new PaxosScript({ mutant: 'half-is-a-quorum' })
    cluster.propose(p1, 'a')
    cluster.prepare(p1, a1)
    cluster.accept(p1, a1, a2)
    cluster.propose(p2, 'b')
    cluster.prepare(p2, a3)
    cluster.accept(p2, a2, a3)
    expect(cluster.violated()).toEqual(expect.arrayContaining(['P1', 'P6']))
  })
})

describe('duelling proposers', () => {
  /** Each proposer prepares before the other's accepts arrive, for as long as the preempted one retries at once. */
  function duel(backOff: string, alternations: number): { cluster: PaxosScript; rounds: number } {
    const cluster = new PaxosScript({ config: { backOff } })
    cluster.propose(p1, 'a')
    cluster.prepare(p1, a1, a2, a3)
    cluster.propose(p2, 'b')
    let rounds = 0
    while (rounds < alternations) {
      const challenger = rounds % 2 === 0 ? p2 : p1
      const challenged = rounds % 2 === 0 ? p1 : p2
      if (cluster.inFlight({ type: 'Prepare', from: challenger }).length === 0) break
      cluster.prepare(challenger, a1, a2, a3)
      cluster.accept(challenged, a1, a2, a3)
      cluster.deliver({ type: 'Nack', to: challenged })
      rounds++
    }
    return { cluster, rounds }
  }

  it('PAX-017: without backoff 100 alternations choose nothing, and a lone proposer then needs two round trips', () => {
    const { cluster, rounds } = duel('none', 100)
    expect(rounds).toBe(100)
    expect([a1, a2, a3].map((node) => cluster.vote(node))).toEqual([null, null, null])
    expect(cluster.state(p1).duelsLost + cluster.state(p2).duelsLost).toBe(100)
    cluster.crash(p2)
    for (let hop = 0; hop < 4; hop++) cluster.deliver()
    expect(cluster.learned(p1)).toBe('a')
    expect(cluster.violated()).toEqual([])
  })

  it('PAX-017: with random backoff the duel ends after one alternation (PAXOS-10)', () => {
    const { cluster, rounds } = duel('random', 100)
    expect(rounds).toBe(1)
    expect(cluster.phase(p1)).toBe('waiting')
    expect(cluster.timers(p1).get(`retry ${decree}`)).toMatchObject({ fromUs: 0, toUs: 10_000 })
    cluster.settle()
    expect([cluster.learned(p1), cluster.learned(p2)]).toEqual(['b', 'b'])
    expect(cluster.violated()).toEqual([])
  })

  it('PAX-017: the backoff doubles with every lost duel, up to a bound (PAXOS-10)', () => {
    const cluster = new PaxosScript()
    cluster.propose(p1, 'a')
    const ranges = Array.from({ length: 9 }, (_, i) => {
      const ballot = { ...cluster.state(p1).decrees.get(decree)!.campaign!.ballot }
      cluster.inject(a1, p1, {
        type: 'Nack',
        key: decree,
        ballot,
        promised: { round: 10 * i + 10, node: p2 },
      })
      const { toUs } = cluster.timers(p1).get(`retry ${decree}`)!
      cluster.fire(p1, `retry ${decree}`)
      expect(cluster.ballot(p1)).toBe(`${10 * i + 11}.n1`)
      return toUs / 1000
    })
    expect(ranges).toEqual([10, 20, 40, 80, 160, 320, 640, 640, 640])
  })
})

describe('availability by number of acceptors', () => {
  /** Returns whether a single proposer's value is chosen while only the acceptors in the bit mask `up` are running. */
  function isChosen(acceptors: number, up: number, mutant: string | null): boolean {
    const cluster = new PaxosScript({ proposers: 1, acceptors, mutant })
    for (let i = 0; i < acceptors; i++) if ((up & (1 << i)) === 0) cluster.crash(`n${i + 2}`)
    cluster.propose(p1, 'a')
    cluster.advance(500_000)
    return cluster.learned(p1) === 'a'
  }

  /**
   * Returns the probability that a value is chosen when each acceptor is up with probability p, by running all cases.
   */
  function availability(acceptors: number, p: number, mutant: string | null): number {
    let sum = 0
    for (let up = 0; up < 1 << acceptors; up++) {
      const count = [...up.toString(2)].filter((bit) => bit === '1').length
      if (isChosen(acceptors, up, mutant)) sum += p ** count * (1 - p) ** (acceptors - count)
    }
    return sum
  }

  it.each([
    { n: 3, majority: 0.999702, all: 0.970299 },
    { n: 5, majority: 0.99999, all: 0.95099 },
  ])('PAX-019: of $n acceptors a majority is enough, MUT-P14 needs all', ({ n, majority, all }) => {
    expect(availability(n, 0.99, null)).toBeCloseTo(majority, 6)
    expect(availability(n, 0.99, 'waits-for-all-acceptors')).toBeCloseTo(all, 6)
  })

  it.each([3, 5])(
    'PAX-019: with one of %i acceptors down a value is chosen, but MUT-P14 stalls and violates P9',
    (acceptors) => {
      for (const mutant of [null, 'waits-for-all-acceptors']) {
        const cluster = new PaxosScript({ proposers: 1, acceptors, mutant })
        cluster.crash('n2')
        const client = cluster.propose(p1, 'a')
        cluster.advance(10_000_000)
        expect(cluster.replyTo(client)).toEqual(mutant === null ? done('a') : undefined)
        expect(cluster.violated()).toEqual(mutant === null ? [] : ['P9'])
      }
    },
  )
})
