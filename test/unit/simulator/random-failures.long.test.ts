import { describe, expect, test } from 'vitest'
import { branchOf } from '../../../src/core/branch/branch.ts'
import { inVirtualTime, traceOf } from '../../../src/core/debug/reproduce.ts'
import { allFaults, budgetOf } from '../../../src/core/experiment/all-faults.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { experimentProblem } from '../../../src/core/experiment/validation/experiment-problem.ts'
import { expandRandomFailures, type RandomFailures } from '../../../src/core/fault/failure-process.ts'
import { unreachedFaults } from '../../../src/core/fault/unreached-faults.ts'
import type { Fault } from '../../../src/core/model/fault.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { preset } from '../replay/replayed-run.ts'

const failures: RandomFailures = {
  kind: 'random-failures',
  target: 'all',
  mttfMs: 400,
  mttrMs: 100,
  atMs: 0,
  untilMs: null,
}
const experimentWith = (fault: Fault, overrides: Partial<Experiment> = {}): Experiment =>
  preset('minority-cut-off', { nodes: 3, durationSeconds: 1.5, faults: [fault], ...overrides })
const downAt = (crashes: readonly Fault[], ms: number): number =>
  crashes.filter(({ atMs, untilMs }) => atMs <= ms && ms < (untilMs ?? Infinity)).length

describe('random failures', () => {
  test.each([0, 700])('the number of nodes down at %i ms is binomial', (ms) => {
    const seeds = 3000
    const counts = [0, 0, 0, 0]
    for (let seed = 1; seed <= seeds; seed++)
      counts[downAt(expandRandomFailures([failures], { nodes: 3, seed, durationSeconds: 1 }), ms)]!++
    for (const [down, p] of [0.512, 0.384, 0.096, 0.008].entries())
      expect(Math.abs(counts[down]! / seeds - p)).toBeLessThan(4 * Math.sqrt((p * (1 - p)) / seeds))
  })

  test('repair times are exponential with the given mean', () => {
    const crashes = expandRandomFailures([failures], { nodes: 1, seed: 1, durationSeconds: 2000 })
    const times = crashes.flatMap(({ atMs, untilMs }) => (untilMs === null ? [] : [untilMs - atMs]))
    expect(times.length / 4000).toBeCloseTo(1, 1)
    expect(times.reduce((sum, ms) => sum + ms) / times.length / 100).toBeCloseTo(1, 1)
    expect(times.filter((ms) => ms > 100).length / times.length).toBeCloseTo(Math.exp(-1), 1)
  })

  test("crashes stay within the fault's period, and neither a longer run nor another fault changes them", () => {
    const limited = { ...failures, atMs: 200, untilMs: 1200 }
    const crashes = allFaults(experimentWith(limited))
    expect(crashes.length).toBeGreaterThan(2)
    expect(crashes.every(({ atMs, untilMs }) => atMs >= 200 && untilMs! > atMs && untilMs! <= 1200)).toBe(
      true,
    )
    const longer = experimentWith(limited, {
      durationSeconds: 9,
      faults: [{ ...failures, atMs: 2000 }, limited],
    })
    expect(allFaults(longer).slice(0, crashes.length)).toEqual(crashes)
  })

  test('a run, its expanded form for shrinking, and a branch have the same crashes', () => {
    const experiment = experimentWith(failures)
    const crashes = allFaults(experiment)
    const crashTimes = (candidate: Experiment): number[] =>
      traceOf(candidate).flatMap((event) => (event.kind === 'injected' ? [event.timeUs / 1000] : []))
    const times = crashes.map(({ atMs }) => atMs)
    expect(crashTimes(experiment)).toEqual(times)
    expect(inVirtualTime(experiment).faults).toEqual(crashes)
    expect(crashTimes(branchOf(experiment, 800, { faults: [] }))).toEqual(times.filter((ms) => ms < 800))
    expect(unreachedFaults(experiment.faults, [])).toEqual([])
  })

  test('the fault budget counts the crashes that the seed draws', () => {
    const oneNode = experimentWith({ ...failures, target: 'n1', atMs: 3000 }, { durationSeconds: 10 })
    expect(budgetOf(oneNode).kind).toBe('must-survive')
    expect(budgetOf(experimentWith({ ...failures, mttrMs: 4000 })).kind).toBe('may-lose-availability')
  })

  test.each([
    [{ target: 'leader' }, 'cannot follow the role'],
    [{ mttfMs: 1, mttrMs: 1 }, '90000'],
  ])('%j is rejected', (change, reason) => {
    const experiment = experimentWith({ ...failures, ...change }, { durationSeconds: 60 })
    expect(formatText(experimentProblem(experiment, protocolInfoOf(experiment))!, 'en')).toContain(reason)
  })
})

test.each(['two-phase-commit', 'three-phase-commit'])(
  'a participant of %s votes no at the configured rate',
  (protocol) => {
    const base = preset('two-phase-commit-coordinator-dies', { protocol, faults: [], durationSeconds: 3 })
    const trace = traceOf({ ...base, config: { voteNoPercent: 30, enlist: 'all' } })
    const reasons = trace.flatMap((event) =>
      event.kind === 'noted' && event.note.kind === 'voted'
        ? [(event.note as { reason?: string }).reason]
        : [],
    )
    const declined = reasons.filter((reason) => reason === 'declined').length
    expect(reasons.length).toBeGreaterThan(150)
    expect(Math.abs(declined / reasons.length - 0.3)).toBeLessThan(4 * Math.sqrt(0.21 / reasons.length))
  },
)
