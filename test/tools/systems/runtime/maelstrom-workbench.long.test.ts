import { expect, onTestFinished, test } from 'vitest'
import type { SessionFrame } from '../../../../src/contract/session.ts'
import { isStderrNote } from '../../../../src/core/model/external/process-note.ts'
import type { TraceEvent } from '../../../../src/core/trace/event.ts'
import { maelstromExperiment } from '../../../../src/tools/systems/host/maelstrom-experiment.ts'
import { scratchFolder } from '../../../unit/host/scratch-folder.ts'
import { sample } from './maelstrom-trial.ts'
import { loadHost } from '../../../runtime/load-host.ts'

test.skipIf(process.platform === 'win32')(
  'a node that is killed on the workbench finds its data folder again',
  async () => {
    const host = await loadHost()({ dataFolder: scratchFolder(), shell: 'browser' })
    onTestFinished(() => host.close())
    const waiting = new Set<(frame: SessionFrame) => void>()
    host.listen('session', (frame) => waiting.forEach((listener) => listener(frame)))
    const frameWith = (matches: (frame: SessionFrame) => boolean): Promise<SessionFrame> =>
      new Promise((resolve) => waiting.add((frame) => matches(frame) && resolve(frame)))
    const eventWith = (matches: (event: TraceEvent) => boolean): Promise<SessionFrame> =>
      frameWith(({ events }) => events.some(matches))
    const nextSuccess = (): Promise<SessionFrame> =>
      eventWith((event) => event.kind === 'completed' && event.outcome === 'ok')

    const experiment = maelstromExperiment({
      workload: 'unique-ids',
      nodeCount: 1,
      rate: 100,
      timeLimit: 600,
    })
    await expect(host.request('session.start', [experiment])).rejects.toThrow('is never used')
    const { bin, args } = sample('js/unique-ids.mjs')
    await host.request('session.launch', [experiment, { bin, args }])
    await nextSuccess()
    const now = { target: 'n0', atMs: 0, untilMs: null }
    await expect(host.api['session.inject']({ kind: 'wipe', ...now })).rejects.toThrow(
      'cannot be injected into the real processes',
    )

    await host.api['session.pause']()
    const { state } = await frameWith((frame) => frame.state.phase === 'paused')
    expect((await frameWith(() => true)).state.nowUs).toBe(state.nowUs)
    await host.api['session.resume']()

    const restarted = eventWith(
      (event) => event.kind === 'noted' && isStderrNote(event.note) && event.note.line === 'start 2',
    )
    await host.api['session.heal'](await host.api['session.inject']({ kind: 'crash', ...now }))
    await restarted
    await nextSuccess()
    const done = frameWith((frame) => frame.state.phase === 'done')
    await host.api['session.finish']()
    const { verdicts, state: last } = await done
    expect(verdicts).toMatchObject([{ check: 'unique-ids', answer: 'ok' }, { answer: 'ok' }])
    expect(last.experiment.faults).toMatchObject([{ kind: 'crash' }])
  },
)
