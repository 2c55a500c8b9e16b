import { describe, expect, test } from 'vitest'
import { runEpisodes } from '../../../../src/tools/systems/core/experiment/episode-loop.ts'
import {
  nextRound,
  planTest,
  testGap,
  type PlayedRound,
  type TestPlan,
} from '../../../../src/tools/systems/core/experiment/test-plan.ts'
import type { Fault } from '../../../../src/core/model/fault.ts'
import type { SystemNote } from '../../../../src/core/model/external/system-note.ts'
import { episodeNames, type EpisodeName } from '../../../../src/core/model/external/system-round.ts'
import { formatText } from '../../../../src/core/text/format.ts'

const healthy = { kind: 'readable', health: { kind: 'healthy' } }

/**
 * Three nodes in virtual time. A leader without a fault acknowledges a write in each step. Once it has had one for
 * `failoverMs`, a node without a fault replaces it. `action` says what the failover action does.
 */
async function play(
  episodes: readonly EpisodeName[],
  {
    failoverMs = 1_000,
    health = () => healthy,
    hasStaleRead = false,
    action = 'promotes',
    round = {},
    settings = {},
  } = {},
) {
  const ids = ['n1', 'n2', 'n3']
  const writes = { n1: 0, n2: 0, n3: 0 }
  const faults: (Pick<Fault, 'atMs' | 'untilMs' | 'pinned'> & { target: string; permanent?: true })[] = []
  const notes: SystemNote[] = []
  const actions: string[] = []
  let [nowMs, leader, leadsSinceMs, servedMs] = [0, 'n1', 0, 0]
  const isHit = (node: string) =>
    faults.some(
      ({ untilMs, target, pinned = [target] }) =>
        untilMs === null && (target === 'all' || pinned.includes(node)),
    )
  const cluster = {
    nowMs: () => nowMs,
    async nextChange() {
      nowMs += 100
      const successor = ids.find((node) => !isHit(node))
      if (isHit(leader) && nowMs - servedMs >= failoverMs && successor)
        [leader, leadsSinceMs] = [successor, nowMs]
      if (isHit(leader)) return
      servedMs = nowMs
      writes[leader] += 10
    },
    nodes: () =>
      ids.map((node) => ({
        node,
        isReady: !faults.some(({ permanent, pinned }) => permanent && pinned.includes(node)),
        actionEnd: actions.includes(node) ? (action === 'fails' ? 'failed' : 'returned') : null,
        leadsSinceMs: node === leader ? leadsSinceMs : null,
        writes: writes[node],
      })),
    inject(fault: { kind: string; target: string; pinned: string[] }) {
      if (fault.kind !== 'action') return String(faults.push({ ...fault, atMs: nowMs, untilMs: null }) - 1)
      actions.push(...fault.pinned)
      if (action === 'promotes') [leader, leadsSinceMs] = [fault.pinned[0], nowMs]
      return 'action'
    },
    heal: (fault: string) => (faults[Number(fault)].untilMs = nowMs),
    note: (_: string, note: SystemNote) => notes.push(note),
    awaitHealth: async () => health(),
    hasStaleRead: () => hasStaleRead,
    holdWrites() {},
  }
  const end = await runEpisodes(
    cluster,
    { episodes, seconds: 3_600, episodesMin: 1, ...round },
    {
      seed: 1,
      hasRoles: true,
      failoverMs: null,
      failoverAction: 'promote',
      limitMs: 60_000,
      timeoutMs: 1_500,
      ...settings,
    },
  )
  const gap = notes.find((note) => note.kind === 'gap')
  return {
    end,
    faults,
    actions,
    lengthsMs: faults.map(({ atMs, untilMs }) => untilMs - atMs),
    count: (wanted) => notes.filter(({ kind }) => kind === wanted).length,
    gap: gap && formatText(gap.reason, 'en'),
  }
}

describe('the episode loop', () => {
  test.each([1_000, 30_000])(
    'holds a fault until a failover of %i ms, and scales later faults by it',
    async (failoverMs) => {
      const { lengthsMs, count, gap } = await play(['leader-isolated', 'follower-isolated'], { failoverMs })
      expect([count('failover'), count('episodeEnded'), gap]).toEqual([1, 2, undefined])
      expect(lengthsMs[0]).toBeGreaterThan(failoverMs)
      expect(lengthsMs[0]).toBeLessThan(failoverMs + 1_000)
      expect(lengthsMs[1]).toBeGreaterThan(failoverMs)
      expect(lengthsMs[1]).toBeLessThan(2 * failoverMs)
    },
  )

  test('gives up a leader that is never replaced, and heals it', async () => {
    const { lengthsMs, count, gap } = await play(['leader-isolated', 'all-killed'], { failoverMs: Infinity })
    expect([lengthsMs, count('episodeEnded')]).toEqual([[60_000], 0])
    expect(gap).toMatch(/episode 1, no node replaced the leader n1 within 60 s/)
  })

  test('expects no failover if the adapter declares none', async () => {
    const { count, gap } = await play(['leader-isolated'], {
      failoverMs: Infinity,
      settings: { failoverMs: 0 },
    })
    expect([count('failover'), count('episodeEnded'), gap]).toEqual([0, 1, undefined])
  })

  test('without roles, isolates every node for longer than the declared failover', async () => {
    const { faults, lengthsMs } = await play(['each-isolated'], {
      settings: { hasRoles: false, failoverMs: 8_000 },
    })
    expect(faults.map(({ target }) => target).sort()).toEqual(['n1', 'n2', 'n3'])
    expect(Math.min(...lengthsMs)).toBeGreaterThan(8_000)
  })

  test('stops at a cluster that does not get healthy', async () => {
    const health = () => ({ kind: 'unsettled', health: { kind: 'leaders', count: 2 } })
    const { end, count, gap } = await play(['all-killed', 'all-killed'], { health })
    expect([end, count('episode'), count('episodeEnded')]).toEqual(['unhealthy', 1, 0])
    expect(gap).toMatch(/did not get healthy .* after episode 1/)
  })

  test.each([
    ['writes seem lost', { health: () => ({ kind: 'readable', health: { kind: 'lacking' } }) }],
    ['a read was stale', { hasStaleRead: true }],
  ])('stops for the checks as soon as %s', async (_, system) => {
    const { end, count, gap } = await play(['all-killed', 'all-killed'], system)
    expect([end, count('episode'), gap]).toEqual(['complete', 1, undefined])
  })

  test('begins no episode after its time, except the first ones that the round requires', async () => {
    const { count } = await play(Array<EpisodeName>(9).fill('leader-killed'), {
      round: { seconds: 0.5, episodesMin: 2 },
    })
    expect(count('episodeEnded')).toBe(2)
  })

  test('completes every episode, and heals each fault after it began', async () => {
    const names = episodeNames.filter((name) => name !== 'manual-failover')
    const { lengthsMs, count, gap } = await play(names)
    expect([count('episodeEnded'), gap]).toEqual([names.length, undefined])
    expect(Math.min(...lengthsMs)).toBeGreaterThan(0)
  })

  const manual = {
    failoverMs: Infinity,
    round: { seconds: 0, closingEpisode: 'manual-failover' },
    settings: { failoverMs: 0 },
  }

  test('ends with the manual failover even after its time, and leaves the old leader dead', async () => {
    const { faults, actions, count, gap } = await play(['all-killed', 'all-killed'], manual)
    expect([count('episodeEnded'), count('failover'), actions, gap]).toEqual([2, 1, ['n2'], undefined])
    expect(faults.slice(1)).toMatchObject([
      { kind: 'partition', pinned: ['n1'], permanent: true, untilMs: null },
      { kind: 'crash', pinned: ['n1'], permanent: true, untilMs: null },
    ])
  })

  test.each([
    ['fails', /the manual failover to n2 did not complete/],
    ['does nothing', /promote returned on n2, but no node led within 60 s/],
  ])('gives up if the failover action %s', async (action, reason) => {
    const { end, count, gap } = await play([], { ...manual, action })
    expect([end, count('episodeEnded'), gap]).toEqual(['unhealthy', 0, expect.stringMatching(reason)])
  })
})

describe('the plan of a test', () => {
  const planOf = (request = {}, system = {}) =>
    planTest({
      system: {
        workloads: ['register', 'set'],
        promises: null,
        hasRoles: true,
        network: 'socket',
        ...system,
      },
      nodes: 3,
      seed: 1,
      failoverMs: null,
      failoverAction: null,
      unavailable: [],
      ...request,
    })
  const round = (workload: PlayedRound['workload'], ...names: string[]): PlayedRound => ({
    workload,
    episodes: names.map((name) => ({ name, isComplete: true })),
  })
  const basics = ['leader-isolated', 'all-killed', 'leader-paused', 'power-lost']
  const all = ['register', 'set', 'list-append', 'rw-register']

  test.each([
    [all, null, ['set: set', 'register: linearizable', 'list-append: strict-serializable']],
    [all, ['set'], ['set: set']],
    [all, ['linearizable'], ['set: set,linearizable', 'register: linearizable']],
    [all, ['snapshot-isolation'], ['set: set', 'list-append: snapshot-isolation']],
    [['register'], ['set'], ['register: linearizable']],
  ])('with the workloads %j and the promises %j checks %j', (workloads, promises, expected) => {
    const plan = planOf({}, { workloads, promises })
    expect(plan.workloads.map(({ kind, checks }) => `${kind}: ${checks.join()}`)).toEqual(expected)
  })

  test('plays only episodes that consist of the given faults, and none that cannot work', () => {
    expect(planOf({ nemeses: ['pause'] }).episodes).toEqual(['leader-paused'])
    expect(planOf({ nodes: 1, unavailable: ['power'] }).episodes).toEqual([
      'all-killed',
      'each-paused',
      'each-killed',
      'idle-restart',
      'killed-twice',
    ])
    expect(planOf().episodes).not.toContain('node-wiped')
    expect(planOf({ failoverMs: 0 }).episodes).not.toContain('deposed-election')
  })

  test('adds the manual failover, and nothing else, for an adapter that names its action', () => {
    const [released, named] = [null, 'promote'].map((failoverAction) =>
      planOf({ failoverMs: 0, failoverAction }),
    )
    const { round: before } = nextRound(released, [], 0)
    expect(before).not.toHaveProperty('closingEpisode')
    expect(nextRound(named, [], 0).round).toEqual({ ...before, closingEpisode: 'manual-failover' })
    const played = [round('set', ...basics), round('register', 'all-killed')]
    expect(testGap(released, played)).toBeNull()
    expect(formatText(testGap(named, played), 'en')).toMatch(/before its manual failover/)
    expect(testGap(named, [...played, round('set', 'manual-failover')])).toBeNull()
  })

  test.each([{ nemeses: ['kill'] }, { nodes: 1 }])('has no manual failover with %j', (request) => {
    expect(planOf({ failoverAction: 'promote', ...request }).closingEpisode).toBeNull()
  })

  test('begins with the basic episodes, which the default time always allows', () => {
    const { episodes, episodesMin } = nextRound(planOf(), [], 0).round
    expect([episodes.slice(0, 4), episodesMin]).toEqual([basics, 4])
    expect(new Set(episodes.slice(0, planOf().episodes.length))).toEqual(new Set(planOf().episodes))
    const second = nextRound(planOf(), [round('set', ...basics)], 500)
    expect([second.workload.kind, second.round.episodes.slice(0, second.round.episodesMin)]).toEqual([
      'register',
      [...basics.slice(0, 3), 'leader-wakes-isolated', 'idle-election', 'idle-restart'],
    ])
  })

  test('gives the next round the faults that a pass still needs, and ends with the time', () => {
    const played = [round('set', 'leader-isolated', 'all-killed')]
    const { episodes, seconds } = nextRound(planOf({ seconds: 60 }), played, 40).round
    expect([episodes.slice(0, 3), seconds]).toEqual([['leader-paused', 'power-lost', 'leader-isolated'], 20])
    expect(nextRound(planOf({ seconds: 60 }), played, 60)).toBeNull()
  })

  test('is no pass without each workload, each basic fault, and a known failover time', () => {
    const gapOf = (plan: TestPlan, ...played: PlayedRound[]) =>
      testGap(plan, played) && formatText(testGap(plan, played), 'en')
    expect(gapOf(planOf(), round('set', ...basics), round('register', 'all-killed'))).toBeNull()
    expect(gapOf(planOf(), round('set', ...basics.slice(0, 3)))).toMatch(
      /too short to test: power, register\./,
    )
    const silent = { ...round('register', 'all-killed'), silentNodes: ['n2'] }
    expect(gapOf(planOf(), round('set', ...basics), silent)).toMatch(/n2 answered no read/)
    const blind = (failoverMs: number | null) =>
      planOf({ failoverMs, nemeses: ['kill'], workload: 'set' }, { hasRoles: false })
    expect(gapOf(blind(null), round('set', 'all-killed'))).toMatch(/has no role/)
    expect(gapOf(blind(0), round('set', 'all-killed'))).toBeNull()
  })
})
