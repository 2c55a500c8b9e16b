import { describe, expect, test } from 'vitest'
import type { Fault, FaultAction } from '../../../src/core/model/fault.ts'
import { Simulation, type SimulationSetup } from '../../../src/core/simulator/simulation.ts'
import type { EventKind, EventOf, TraceEvent } from '../../../src/core/trace/event.ts'
import { workloadDefaults } from '../../../src/core/workload/workload.ts'
import { journal } from './journal-protocol.ts'

const crash: Fault = { kind: 'crash', target: 'n1', atMs: 400, untilMs: 450 }

/** Two nodes whose first has this wrong with its disk from 0.2 to 0.6 s. */
function run(
  action: FaultAction,
  others: readonly Fault[] = [],
  setup: Partial<SimulationSetup> = {},
): { disk: number; trace: TraceEvent[] } {
  const trace: TraceEvent[] = []
  const simulation = new Simulation(
    {
      protocol: journal,
      config: {},
      mutant: null,
      nodes: 2,
      workload: { ...workloadDefaults, clients: 3, ratePerSecond: 300 },
      faults: [{ ...action, atMs: 200, untilMs: 600 }, ...others],
      durationUs: 1_000_000,
      settleUs: 1_000_000,
      seed: 1,
      recording: 'full',
      ...setup,
    },
    (event) => trace.push(event),
  )
  simulation.run()
  return { disk: simulation.diskOf('n1').get('rows')!.size, trace }
}

function of<K extends EventKind>(trace: readonly TraceEvent[], kind: K): EventOf<K>[] {
  return trace.filter((event): event is EventOf<K> => event.kind === kind)
}

function writesOf(trace: readonly TraceEvent[], fromMs: number, untilMs: number): number {
  return of(trace, 'wrote').filter(
    ({ node, timeUs }) => node === 'n1' && timeUs >= fromMs * 1000 && timeUs < untilMs * 1000,
  ).length
}

function startsOf(trace: readonly TraceEvent[]): number[] {
  return of(trace, 'started').flatMap(({ node, timeUs }) => (node === 'n1' ? [timeUs / 1000] : []))
}

describe('a disk that is not in order', () => {
  test('is slow: every sync takes longer, and only while the fault lasts', () => {
    const { trace } = run({ kind: 'slow-disk', target: 'n1', delayMs: 40 })
    const waits = of(trace, 'synced')
      .filter(({ node }) => node === 'n1')
      .map(({ timeUs, upTo }) => {
        const wrote = of(trace, 'wrote').find(({ node, version }) => node === 'n1' && version === upTo)!
        return { atMs: wrote.timeUs / 1000, ms: (timeUs - wrote.timeUs) / 1000 }
      })
    const during = waits.filter(({ atMs }) => atMs > 200 && atMs < 540)
    const before = waits.filter(({ atMs }) => atMs < 190)
    expect(during.length).toBeGreaterThan(3)
    expect(Math.min(...during.map(({ ms }) => ms))).toBeGreaterThanOrEqual(40)
    expect(Math.max(...before.map(({ ms }) => ms))).toBeLessThan(40)
  })

  test('is full: the node stops at its next write and comes back when there is room', () => {
    const { trace } = run({ kind: 'full-disk', target: 'n1' })
    const [stopped] = of(trace, 'crashed')
    expect(stopped).toMatchObject({ node: 'n1', reason: 'disk.full' })
    const back = of(trace, 'started').filter(({ node }) => node === 'n1')
    expect(back.map(({ timeUs }) => timeUs)).toEqual([0, 600_000])
  })

  test('fails a write: the node stops and does not try again, unless it has a second disk', () => {
    const fault = { kind: 'write-error', target: 'n1' } as const
    const { trace } = run(fault)
    expect(of(trace, 'crashed')).toMatchObject([{ node: 'n1', reason: 'disk.failed' }])
    expect(startsOf(trace)).toEqual([0, 600])
    expect(of(run(fault, [], { disk: { mirrored: ['n1'] } }).trace, 'crashed')).toEqual([])
  })

  test('cannot be read: the node stays down for so long, and has everything afterwards', () => {
    const { trace, disk } = run({ kind: 'read-error', target: 'n1' })
    expect(of(trace, 'refused')).toMatchObject([{ node: 'n1', row: null }])
    expect(startsOf(trace)).toEqual([0, 600])
    expect(disk).toBe(writesOf(trace, 0, 2_000) - of(trace, 'crashed')[0]!.lost.length)
  })

  test('lied: a power cut takes everything since, and without one nothing is lost', () => {
    expect(of(run({ kind: 'lost-sync', target: 'n1' }).trace, 'damaged')).toEqual([])
    const { trace, disk } = run({ kind: 'lost-sync', target: 'n1' }, [crash], { disk: { checks: 'none' } })
    // Those on their way to the disk when the lie or the crash began may count on either side.
    const expected = writesOf(trace, 0, 200) + writesOf(trace, 450, 2_000)
    expect(Math.abs(disk - expected)).toBeLessThanOrEqual(2)
  })

  test('is yesterday’s: the node comes back with what it had when the fault began, and no sooner', () => {
    const { trace, disk } = run({ kind: 'rollback', target: 'n1' }, [crash], { disk: { checks: 'none' } })
    expect(of(trace, 'damaged')).toMatchObject([{ timeUs: 600_000 }])
    expect(Math.abs(disk - writesOf(trace, 0, 200) - writesOf(trace, 600, 2_000))).toBeLessThanOrEqual(2)
  })
})

describe('damage', () => {
  const rot = { kind: 'bit-rot', target: 'n1' } as const
  const protections = [
    { checks: 'none' },
    { checks: 'checksums' },
    { checks: 'ledger' },
    { checks: 'none', mirrored: ['n1'] },
    { checks: 'ledger', mirrored: ['n1'] },
  ] as const

  test.each([
    ['bit-rot', 'unnoticed marked marked unnoticed mended'],
    ['misdirected-write', 'unnoticed marked marked unnoticed mended'],
    ['torn-write', 'marked marked marked mended mended'],
    ['truncation', 'unnoticed unnoticed marked mended mended'],
    ['lost-sync', 'unnoticed unnoticed marked unnoticed marked'],
    ['rollback', 'unnoticed unnoticed marked unnoticed marked'],
  ] as const)(
    '%s without checks, with checksums, a ledger, a mirror, and both of these: %s',
    (kind, expected) => {
      const fates = protections.map((disk) => {
        const [found] = of(run({ kind, target: 'n1', share: 0.5 }, [crash], { disk }).trace, 'damaged')
        return (['unnoticed', 'marked', 'mended'] as const).filter((fate) => found![fate] > 0).join('+')
      })
      expect(fates.join(' ')).toBe(expected)
    },
  )

  test('that a protocol cannot repair keeps its node down for good, and the others go on', () => {
    const { trace } = run(rot, [crash])
    expect(of(trace, 'refused')).toMatchObject([{ row: { table: 'rows' } }, { row: { table: 'rows' } }])
    expect(startsOf(trace)).toEqual([0])
    expect(of(trace, 'completed').some(({ timeUs, outcome }) => timeUs > 700_000 && outcome === 'ok')).toBe(
      true,
    )
  })

  test('reaches one that can with the identifier of the row, also when the mark itself is damaged', () => {
    const protocol = {
      ...journal,
      identifierOf: (_: string, __: unknown, value: unknown) => `was ${String(value)}`,
    }
    const again: Fault = { kind: 'truncation', target: 'n1', share: 1, atMs: 300, untilMs: 400 }
    const [first, second] = of(run(rot, [again], { protocol }).trace, 'damaged')
    const { key } = first!.writes[0]!
    const mark = ($damaged: string): object => ({
      kind: 'put',
      table: 'rows',
      key,
      value: { $damaged, identifier: `was ${key}` },
    })
    expect(first!.writes).toEqual([mark('corrupt')])
    expect(second!.writes).toContainEqual(mark('missing'))
  })

  test('lies hidden until the node restarts or its disk is scrubbed', () => {
    const foundMs = (others: readonly Fault[], scrubMs: number | null): number[] =>
      of(run({ ...rot, found: 'later' }, others, { disk: { scrubMs } }).trace, 'damaged').map(
        ({ timeUs }) => timeUs / 1000,
      )
    expect([foundMs([], null), foundMs([crash], null), foundMs([crash], 150)]).toEqual([[], [450], [300]])
  })
})
