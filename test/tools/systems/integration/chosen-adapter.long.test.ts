import { once } from 'node:events'
import { cpSync, existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Experiment } from '../../../../src/core/experiment/experiment.ts'
import { linkOf } from '../../../../src/host/experiments/experiment-link.ts'
import { cliProgram } from '../../../bundle.ts'
import { scratchFolder } from '../../../unit/host/scratch-folder.ts'
import { frameWith, startServer } from '../../../integration/server-process.ts'

test.skipIf(process.platform === 'win32')(
  'the server runs only the adapter of its command line, and the run opens without it',
  async () => {
    const folder = scratchFolder()
    const data = join(folder, 'data')
    cpSync('resources/systems/http', folder, { recursive: true })
    const other = join(folder, 'other.mjs')
    const mark = join(folder, 'loaded')
    writeFileSync(other, `import fs from 'node:fs'; fs.writeFileSync(${JSON.stringify(mark)}, '')`)

    const named = await startServer(data, process.env, [
      ...cliProgram,
      'serve',
      '--system',
      join(folder, 'http.ts'),
    ])
    const described = await named.ask<Experiment>('system.experiment')
    const experiment = { ...described, durationSeconds: 600, launched: other }
    const foreign = { ...experiment, system: { ...described.system!, name: 'Another' } }
    await expect(named.ask('session.launchSystem', foreign)).rejects.toThrow('is for Another')
    await expect(named.ask('session.start', experiment)).rejects.toThrow('--system')
    const { runId } = await named.ask<{ runId: string }>('session.launchSystem', experiment)
    await frameWith(named, ({ state }) => state.nowUs > 300_000)
    const done = frameWith(named, ({ state }) => state.phase === 'done')
    await named.ask('session.finish')
    await done
    named.child.kill('SIGTERM')
    await once(named.child, 'close')

    const plain = await startServer(data)
    const run = await plain.ask<{ experiment: Experiment }>('runs.open', runId)
    expect(run.experiment.system?.name).toBe('HTTP store')
    await plain.ask('draft.set', { experiment, rejected: {} })
    await plain.ask('experiments.parse', `http://127.0.0.1/#x=${linkOf(experiment)}`)
    const withPath = { ...experiment, system: { ...described.system, path: other } }
    const requests: [string, ...unknown[]][] = [
      ['session.start', experiment],
      ['session.launchSystem', experiment],
      ['session.launchSystem', withPath],
      ['session.launchSystem', experiment, other],
      ['session.launch', experiment, { bin: process.execPath, args: [other] }],
      ['runs.simulate', experiment, null],
      ['system.experiment', other],
      ['experiments.parse', JSON.stringify({ name: 'file', protocol: 'system', launched: other })],
    ]
    for (const request of requests) await expect(plain.ask(...request), request[0]).rejects.toThrow()
    await plain.ask('system.choose', other).catch(() => null)
    expect(await plain.ask('system.adapter')).toBeNull()
    expect(existsSync(mark)).toBe(false)
  },
)
