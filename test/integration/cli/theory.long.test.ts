import { expect, test } from 'vitest'
import type { TheoryReport } from '../../../src/host/theory/theory-report.ts'
import { faultline } from '../../bundle.ts'
import { usePooledThreads } from '../../pooled-threads.ts'

usePooledThreads()

const theory = (line: string) => faultline('theory', ...line.split(' '))

const report = async (line: string): Promise<TheoryReport> =>
  JSON.parse((await theory(`${line} --json`)).out) as TheoryReport

test('theory without arguments lists the pages', async () => {
  const pages = JSON.parse((await theory('--json')).out) as { id: string }[]
  expect(pages).toHaveLength(11)
  expect(pages[0]).toMatchObject({ id: 'availability', selector: 'rule' })
})

test.each([
  ['availability --set n=5 --set p=0.9', 0.99144],
  ['availability --set p=90% --set rule=all', 0.729],
  ['availability --set p=0', 0],
  ['availability --set p=1', 1],
  ['placement --set n=8 --set f=1 --set curve=sharding', 0.875],
])('theory %s predicts %d and measures nothing', async (line, predicted) => {
  const result = await report(line)
  expect(result.predicted).toBe(predicted)
  expect(result).not.toHaveProperty('measured')
})

test('a measurement without any failure still has an interval', async () => {
  const { measured } = await report('availability --set p=1 --measure --seeds 20')
  expect(measured).toMatchObject({ mean: 1, high: 1, runs: 20, discarded: 0 })
  expect(measured!.low).toBeCloseTo(0.8316, 4)
})

test('the text output has a row per curve', async () => {
  const { out } = await theory('availability --set p=0 --measure --seeds 20')
  expect(out).toMatch(/All nodes \(all\) +p\^n +0 % +0 % +0 % – 16.84 % +20\n/)
})

test.each([
  ['availabilty', 'did you mean availability?'],
  ['availability --set nodes=3', '"nodes" does not exist'],
  ['availability --set p=high', 'p: "high" is not a number'],
  ['availability --set p=', 'p: "" is not a number'],
  ['availability --set p', 'name=value'],
  ['availability --set p=1.1', 'p: 1.1 is out of range, expected 0 to 1'],
  ['availability --set n=2.5', 'not a whole number'],
  ['availability --set rule=most', 'expected one of majority, all, any'],
  ['quorums --set N=3 --set R=4', 'R: 4 is greater than N, expected at most 3'],
  ['placement --set n=4 --set f=5', 'f: 5 is greater than n, expected at most 4'],
  ['availability --measure --seeds 1', '--seeds: 1 is out of range'],
  ['availability --seeds 5', 'needs --measure'],
  ['--measure', 'need a page'],
])('%s is refused', async (line, reason) => {
  expect(await theory(line)).toEqual({ code: 1, out: '', err: expect.stringContaining(reason) as string })
})
