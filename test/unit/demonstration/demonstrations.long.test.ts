import { describe, expect, test } from 'vitest'
import { statementsOf } from '../../../src/core/lab/board/step-statements.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import {
  listDemonstrations,
  readDemonstration,
} from '../../../src/host/demonstrations/demonstration-files.ts'
import { breadth, everyNth } from '../../soak.ts'
import { simulated } from './simulated.ts'

test('each of the 21 rule switches of Raft, Paxos and two-phase commit has a demonstration', () => {
  const switches = ['raft', 'paxos', 'two-phase-commit'].flatMap((protocol) =>
    protocolInfoOf({ protocol })
      .rules!.filter(({ change, isExtension }) => change && !isExtension)
      .map(({ id }) => `${protocol}/${id}`),
  )
  expect(switches).toHaveLength(21)
  expect(listDemonstrations().map(({ protocol, rule }) => `${protocol}/${rule}`)).toEqual(
    expect.arrayContaining(switches),
  )
})

test.for([
  ['paxos', 'adopt', 'proposesOwn', 'majority-promises'],
  ['paxos', 'majority-promises', 'learned', 'chosen'],
  ['raft', 'own-term', 'committed', 'majority-commits'],
  ['raft', 'majority-elects', 'committed', 'majority-commits'],
  ['raft', 'up-to-date', 'voteGranted', 'one-vote'],
  ['two-phase-commit', 'hold-locks', 'votesYes', 'write-then-vote'],
] as const)('in %s, the rule %s is cited for %s only while it is off', ([protocol, rule, reason, usual]) => {
  const demonstration = readDemonstration(protocol, rule)
  const { withoutRule, withRule } = demonstration.clusters
  const cited = [withoutRule, withRule].map(
    (cluster) => simulated(demonstration, cluster).reasons.find(({ id }) => id === reason)!.rules[0],
  )
  expect(cited).toEqual([rule, usual])
})

for (const { protocol, rule } of listDemonstrations())
  describe(`${protocol}/${rule}`, () => {
    const demonstration = readDemonstration(protocol, rule)
    const { withRule, withoutRule } = demonstration.clusters
    const seeds = Array.from({ length: breadth(2, 20) }, (_, index) => withRule.seed + index)

    test(`does its harm in each of ${seeds.length} seeds without the rule`, () => {
      for (const seed of seeds) {
        const { harm, vainMoves } = simulated(demonstration, { ...withoutRule, seed })
        expect({ seed, isHarmed: harm !== null, vainMoves }).toEqual({ seed, isHarmed: true, vainMoves: [] })
      }
    })

    test('violates nothing with the rule, and its node gives the reason', () => {
      for (const seed of seeds) {
        const { harm, violated, vainMoves, lacksReason } = simulated(demonstration, { ...withRule, seed })
        expect({ harm, violated, vainMoves, lacksReason }, `seed ${seed}`).toEqual({
          harm: null,
          violated: [],
          vainMoves: [],
          lacksReason: false,
        })
      }
    })

    // A live node starts a little late, so a move can overtake a timer that it follows in the simulator.
    // On a busy computer it starts much later, for which only a script that waits for timers must allow.
    const busyShiftsMs = [-160, -120, -80].filter((shiftMs) => demonstration.startMs + shiftMs >= 100)
    test.for(everyNth(3, [...busyShiftsMs, -20, -10, -3]))(
      'goes the same with its moves shifted by %i ms',
      (shiftMs) => {
        const shifted = { ...demonstration, startMs: demonstration.startMs + shiftMs }
        expect(simulated(shifted, withoutRule)).toMatchObject({ harm: expect.anything(), vainMoves: [] })
        expect(simulated(shifted, withRule)).toMatchObject({ harm: null, vainMoves: [], lacksReason: false })
      },
    )

    test('reaches each outcome that a step lists, with the rule or without it', () => {
      const runs = [withRule, withoutRule].map((cluster) => simulated(demonstration, cluster))
      for (const [index, step] of demonstration.steps.entries())
        for (const outcome of step.outcomes) {
          const steps = demonstration.steps.with(index, { ...step, outcomes: [outcome] })
          const stated = runs.flatMap(({ reasons }) =>
            statementsOf({ ...demonstration, steps }, index + 1, { reasons, history: [] }),
          )
          expect(stated, JSON.stringify(outcome.decisions)).not.toEqual([])
        }
    })

    test('has every sentence in Chinese', () => {
      const says = demonstration.steps
        .flatMap((step) => [step, ...step.outcomes])
        .flatMap(({ say }) => say ?? [])
      for (const sentence of [demonstration.when, ...says])
        expect(sentence['zh-CN']).toMatch(/\p{Script=Han}/u)
    })
  })
