/** A run in the window that does not fit the memory budget. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { setEnvironmentData, type Worker } from 'node:worker_threads'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { SessionFrame } from '../../../../src/contract/session.ts'
import { createHost, type Host } from '../../../../src/host/host.ts'
import * as budget from '../../../../src/platform/node/memory-budget.ts'
import { OverBudget } from '../../../../src/platform/thread.ts'
import { scratchFolder } from '../scratch-folder.ts'

const experiment = { name: 'Long', protocol: 'raft', nodes: 3, driver: 'simulated', durationSeconds: 600 }

const frameWhere = (host: Host, isWanted: (frame: SessionFrame) => boolean): Promise<SessionFrame> =>
  new Promise((resolve) => host.listen('session', (frame) => isWanted(frame) && resolve(frame)))
const isOver = ({ state }: SessionFrame): boolean => ['done', 'failed'].includes(state.phase)

test('a run that fills its share of the budget ends early with a warning, and is saved', async () => {
  // Only the new threads inherit this budget, so that none is ended.
  setEnvironmentData('faultline.memoryBudget', { budgetMb: 1, descendantsMb: null })
  onTestFinished(() => setEnvironmentData('faultline.memoryBudget', undefined))
  const dataFolder = scratchFolder()
  const host = await createHost({ dataFolder, shell: 'browser' })
  const ended = frameWhere(host, isOver)
  await host.request('session.start', [experiment])
  const { state } = await ended
  await host.close()
  expect(state).toMatchObject({ phase: 'done', plannedSeconds: 600, warning: { key: 'run.endedForMemory' } })
  expect(readdirSync(join(dataFolder, 'runs'))).toContain(`${state.runId}.faultline`)
})

test('a run whose recorder is ended by the budget says so, and is recovered at the next start', async () => {
  const spy = vi.spyOn(budget, 'budgetedWorker')
  onTestFinished(() => spy.mockRestore())
  const dataFolder = scratchFolder()
  const host = await createHost({ dataFolder, shell: 'browser' })
  const ended = frameWhere(host, isOver)
  await host.request('session.start', [experiment])
  // The recorder writes to the file at least once between three checks.
  let checkedUs = 0
  for (let check = 0; check < 3; check++)
    checkedUs = (await frameWhere(host, (frame) => frame.checkedUs > checkedUs + 500_000)).checkedUs
  const index = spy.mock.calls.findIndex(([, { name }]) => name === 'checker')
  const recorder = spy.mock.results[index]!.value as Worker
  void recorder.terminate()
  recorder.emit('error', new OverBudget(3072))
  const { state } = await ended
  await host.close()
  expect(state).toMatchObject({ phase: 'failed', warning: { key: 'run.stoppedForMemory' } })

  const restarted = await createHost({ dataFolder, shell: 'browser' })
  const runs = await restarted.request('runs.list', [])
  await restarted.close()
  expect(runs).toMatchObject([{ id: state.runId }])
})
