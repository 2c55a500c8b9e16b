import { expect, test } from 'vitest'
import { sandboxOf, textbookCluster } from '../../../../src/core/experiment/sandbox.ts'
import { summaryOf } from '../../../../src/host/recording/recorded-run.ts'
import { sampleRun } from '../sample-run.ts'

const { faults, workload } = sandboxOf(textbookCluster('two-phase-commit'))
const sandbox = { protocol: 'two-phase-commit', faults, workload }
const transfer = (amount: number) => ({
  kind: 'ask',
  atMs: 200 * amount,
  client: 'c1',
  operation: { f: 'transfer', from: 'a1', to: 'a2', amount },
  byUser: true,
})

async function movesOf(change: object) {
  const run = await sampleRun(change)
  return summaryOf(run, 0, run.events).moves?.en.split(' · ')
}

test('a sandbox is listed with its last moves in order of time, without the delay of its links', async () => {
  const crash = { kind: 'crash', target: 'n1', atMs: 300, untilMs: null }
  expect(
    await movesOf({ ...sandbox, faults: [...faults, crash], deeds: [1, 2, 3, 4, 5].map(transfer) }),
  ).toEqual([
    '2 earlier moves',
    ...[2, 3, 4, 5].map((amount): unknown => expect.stringMatching(new RegExp(`^transfer.* ${amount}\\b`))),
  ])
})

test('an untouched sandbox says so, and a run that was no sandbox has no moves', async () => {
  expect([await movesOf(sandbox), await movesOf({})]).toEqual([['no faults or moves'], undefined])
})
