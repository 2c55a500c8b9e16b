import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { continuedSandbox } from '../../../src/host/branch/continue-run.ts'
import { openRunFile, type RunFile } from '../../../src/host/recording/run-file.ts'
import { releasedFixtures } from '../released-files.ts'
import { releasedCopy } from '../released-fixtures.ts'
import { manualMoves } from '../../manual-moves.ts'

function open(release: string, name: string): RunFile {
  const file = openRunFile(join(releasedCopy(release, 'runs'), `${name}.faultline`), 'trusting')
  onTestFinished(() => file.close())
  return file
}

const unmarked = readdirSync(releasedFixtures).flatMap((release) =>
  ['steered', 'raft-interventions', 'raft-lost-write']
    .filter((name) => existsSync(join(releasedFixtures, release, 'runs', `${name}.faultline.gz`)))
    .slice(0, 1)
    .map((name) => [release, name] as const),
)

test.each(unmarked)(
  'release %s marked no move as made by hand, so Undo finds none in %s',
  (release, name) => {
    expect(manualMoves(open(release, name).record)).toEqual([])
  },
)

test('Undo of any move of a live run of release 0.7.0 keeps exactly the earlier ones, also within a pause', async () => {
  const file = open('713ecdee', 'undone')
  const kept: string[] = []
  for (const { before } of manualMoves(file.record)) {
    const { deeds = [], faults } = (await continuedSandbox(file, before)).experiment
    kept.push([...deeds, ...faults.slice(1)].map(({ kind }) => kind).join(' '))
  }
  const made = ['ask', 'fire', 'handle', 'configure', 'partition', 'ask']
  expect(kept).toEqual(made.map((_, count) => made.slice(0, count).join(' ')))
})
