import { join } from 'node:path'
import { expect, test } from 'vitest'
import { sandboxOf, textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import { runSimulated } from '../../../src/drivers/simulated/run-simulated.ts'
import { recoverRun } from '../../../src/host/recording/recovered-run.ts'
import { readRunFile, RunFileWriter } from '../../../src/host/recording/run-file.ts'
import { newRunHead } from '../../../src/host/run/run-experiment.ts'
import { scratchFolder } from './scratch-folder.ts'

test('a run that is interrupted during a partition has a stale read, but no replicas that failed to converge', async () => {
  const sandbox = sandboxOf(textbookCluster('dynamo'))
  const ask = (atMs: number, client: string, operation: object) => ({ kind: 'ask', atMs, client, operation })
  const groups = [
    ['n1', 'n4'],
    ['n2', 'n3', 'n5'],
  ]
  const experiment = {
    ...sandbox,
    name: 'Split',
    driver: 'simulated',
    durationSeconds: 4,
    faults: [{ kind: 'partition', shape: 'groups', groups, clients: 'home', atMs: 100, untilMs: null }],
    deeds: [
      { kind: 'traffic', ratePerSecond: 0, atMs: 0 },
      ask(500, 'c1', { f: 'write', key: 'k1', value: 7 }),
      ...['c1', 'c2', 'c3'].map((client) => ask(2_000, client, { f: 'read', key: 'k1' })),
    ],
  }
  const [journal, path] = ['journal', 'run.faultline'].map((name) => join(scratchFolder(), name))
  const file = RunFileWriter.begin(journal, newRunHead(experiment))
  await runSimulated(
    experiment,
    { take: (events) => file.append(events.filter(({ timeUs }) => timeUs < 3_500_000)) },
    {},
  )
  file.flush()
  file.close()
  recoverRun(journal, path, () => undefined)

  const { verdicts } = readRunFile(path)
  expect(verdicts.filter(({ answer }) => answer === 'illegal').map(({ check }) => check)).toEqual([
    'linearizable',
  ])
  expect(verdicts.filter(({ isPending }) => isPending)).toEqual([])
})
