import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { checkSeed } from '../../src/core/campaign/code-seed.ts'
import { testSeeds, type CodeTest, type CodeTestOptions } from '../../src/core/campaign/code-test.ts'
import type { ProtocolCode } from '../../src/core/code/manifest.ts'
import { enginesOf, loadExample, loadProtocolCode } from '../unit/code/sources.ts'
import type { Figure } from './figure.ts'

/** The choices of the short runs were tuned on the first group only. Tuning on the second would end its use as a measure. */
const groups = [
  {
    name: 'tuned on',
    files: [
      ...['raft', 'raft-lease', 'raft-reads', 'raft-members', 'pn-counter', 'zab', 'kafka'],
      ...['fast-paxos', 'delta-set', 'read-leases', 'lease-server'],
    ],
  },
  {
    name: 'held out',
    files: ['lightweight-transactions', 'pull-replication', 'viewstamped', 'job-queue', 'order-saga'],
  },
]

/** The default command starts at the first of these. */
const firstSeeds = [1, 1_001, 2_001, 3_001]
const correctSeedCount = 1_000
const examples = ['abd', 'chain', 'raft', 'broadcast', 'outbox']

export interface RealBug {
  readonly name: string
  readonly file: string
  readonly group: string
  readonly code: ProtocolCode
  readonly mutant: string
}

export interface Search {
  readonly test: CodeTest
  readonly cpuSeconds: number
}

/** Bugs from papers and bug reports: which of them the default test finds, from each of four starting seeds. */
export async function realBugsBench(report: (figure: Figure) => void): Promise<void> {
  const bugs = await realBugs()
  for (const firstSeed of firstSeeds) {
    const missed: RealBug[] = []
    for (const bug of bugs) {
      const { test, cpuSeconds } = await defaultSearch(bug, firstSeed)
      const { verdict, first, shortRuns, calls } = test
      if (verdict !== 'illegal') missed.push(bug)
      const result = verdict === 'illegal' ? `seed ${first!.experiment.seed} (${first!.strategy})` : 'missed'
      const detail = `${result}, after ${shortRuns} short runs with ${calls} calls`
      report({
        name: `${bug.name}, from seed ${firstSeed}`,
        value: cpuSeconds,
        unit: 'CPU s',
        limit: null,
        detail,
      })
    }
    const counts = groups.map(({ name }) => {
      const [all, lost] = [bugs, missed].map((list) => list.filter(({ group }) => group === name).length)
      return `${name}: ${all! - lost!} of ${all}`
    })
    report({
      name: `found from seed ${firstSeed}`,
      value: 100 * (1 - missed.length / bugs.length),
      unit: '%',
      limit: { is: 'above', value: 89.99 },
      detail: `${counts.join(', ')}; missed: ${missed.map(({ name }) => name).join('; ') || 'none'}`,
    })
  }
}

const searches = new Map<string, Search>()

/** Only the search from seed 1 shrinks its failure. `counterexamples` uses it too, so it is made once. */
export async function defaultSearch({ name, code, mutant }: RealBug, firstSeed = 1): Promise<Search> {
  const key = `${name} ${firstSeed}`
  if (!searches.has(key)) searches.set(key, await search(code, { mutant, firstSeed }, firstSeed === 1))
  return searches.get(key)!
}

/** The same protocols without their bugs, and the examples, with 1,000 seeds. */
export async function falseAlarmsBench(report: (figure: Figure) => void): Promise<void> {
  const files = groups.flatMap((group) => group.files)
  for (const code of [
    ...(await Promise.all(files.map(load))),
    ...(await Promise.all(examples.map(loadExample))),
  ]) {
    const { test } = await search(code, { seeds: correctSeedCount, keepGoing: true })
    const detail = `${test.passed} seeds passed, ${test.unknown} unknown`
    report({
      name: code.manifest.name,
      value: test.failed,
      unit: 'failing seeds',
      limit: { is: 'below', value: 1 },
      detail,
    })
  }
}

export async function realBugs(): Promise<RealBug[]> {
  const bugs: RealBug[] = []
  for (const { name: group, files } of groups)
    for (const file of files) {
      const code = await load(file)
      for (const mutant of Object.keys(code.manifest.mutants))
        bugs.push({ name: `${file}, ${mutant}`, file, group, code, mutant })
    }
  return bugs
}

export function pathOf(file: string): string {
  return fileURLToPath(new URL(`../inputs/real-bugs/${file}.ts`, import.meta.url))
}

function load(file: string): Promise<ProtocolCode> {
  return loadProtocolCode(readFileSync(pathOf(file), 'utf8'))
}

/** It runs in one engine, and so leaves out the time of the audit in the sandbox. */
async function search(code: ProtocolCode, options: CodeTestOptions, shrinks = false): Promise<Search> {
  const { reference, fast = reference } = enginesOf(code, 'native')
  const before = process.cpuUsage()
  const test = await testSeeds(code, options, (work) =>
    checkSeed(work, { reference: fast }, shrinks ? 'on failure' : 'never'),
  )
  const { user, system } = process.cpuUsage(before)
  return { test, cpuSeconds: (user + system) / 1_000_000 }
}
