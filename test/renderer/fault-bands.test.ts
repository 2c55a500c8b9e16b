import { expect, test } from 'vitest'
import { mergeSimultaneous, plannedBands, type FaultBand } from '../../src/renderer/stores/run/fault-bands.ts'

test('Faults of one kind that begin and end together are one band', () => {
  const band = (id: string, text: string, fromUs: number): FaultBand => {
    return { id, kind: 'delay', text, fromUs, toUs: 9_000_000, isPlanned: false, isInert: null }
  }
  const joined = mergeSimultaneous([
    band('f1', 'n2>n1', 1),
    band('f2', 'n3>n1', 1),
    band('f3', 'n4>n1', 2_000_000),
  ])
  expect(joined.map(({ text }) => text)).toEqual(['n2>n1 n3>n1', 'n4>n1'])
})

test('link faults that a live run injects milliseconds apart share a band; crashes and later faults do not', () => {
  const band = (kind: string, text: string, fromUs: number) => ({
    id: text,
    kind,
    text,
    fromUs,
    toUs: null,
    isPlanned: false,
    isInert: null,
  })
  const bands = [
    band('delay', 'a', 0),
    band('delay', 'b', 3_000),
    band('delay', 'c', 500_000),
    band('crash', 'n1', 0),
    band('crash', 'n2', 3_000),
  ]
  expect(mergeSimultaneous(bands).map(({ text }) => text)).toEqual(['a b', 'c', 'n1', 'n2'])
})

test("A scheduled action's band has the action's name", () => {
  const promote = { kind: 'action', name: 'promote', target: 'n2', atMs: 1_000, untilMs: null } as const
  expect(plannedBands([promote], 0, 2_000_000)[0]!.text).toBe('“promote” n2')
})
