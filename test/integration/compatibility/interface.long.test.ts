import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { FileContent } from '../../../src/contract/api.ts'
import { channels } from '../../../src/contract/channels.ts'
import { firstRelease, releases, secondRelease } from '../../../src/core/lab/revision.ts'
import { aboutFields } from '../../../src/core/report/run-about.ts'
import { runCommandLine } from '../../bundle.ts'
import { scaledTimeout } from '../../patience.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'
import { releasedFixtures, unpackReleases } from '../../unit/released-files.ts'
import { releasedCopy } from '../../unit/released-fixtures.ts'
import { startServer } from '../server-process.ts'
import { observe, type Observations } from './interface-probe.ts'

/** Prerequisites that a lab of the core path no longer has. The labs that they name still exist. */
const formerPrerequisites = [
  'whose-value/kinds-of-failure',
  'holding-the-lock/dead-or-slow',
  'design-a-store/r-plus-w',
  'design-a-store/last-writer-wins',
  'design-a-store/nines',
]

/** The differences that docs/compatibility.md lists. */
const documented: Record<string, Observations> = {
  [firstRelease]: {
    'ids of labs': ['', '/story', '/prediction', '/block', '/why'].map(
      (step) => `two-phase-commit-blocks${step}`,
    ),
    'check @pending.edn --model register --json': ['exit=0'],
  },
  [secondRelease]: {
    'ids of labs': ['holding-the-lock/dead-or-slow'],
    'labs check @hand-ins/two-phase-commit-blocks --json': ['exit=2'],
  },
  '28ac5f2d': { 'ids of labs': formerPrerequisites },
  '001e295a': { 'ids of labs': formerPrerequisites },
  '79d9bcb0': { 'ids of labs': formerPrerequisites },
}

test('the commands, flags, ids, JSON keys, CSV columns, exit codes and routes of every release still exist', async () => {
  const folder = scratchFolder()
  unpackReleases(folder)
  vi.stubEnv('FAULTLINE_DATA', join(folder, 'new-data'))
  onTestFinished(() => void vi.unstubAllEnvs())
  const start = async (dataFolder: string) => (await startServer(dataFolder)).ask
  const current = await observe({ runCommandLine, start, channels }, folder)
  for (const release of releases) {
    const released = JSON.parse(
      readFileSync(join(releasedFixtures, release, 'interface.json'), 'utf8'),
    ) as Observations
    const missing = Object.entries(released)
      .map(
        ([subject, words]) => [subject, words.filter((word) => !current[subject]?.includes(word))] as const,
      )
      .filter(([, words]) => words.length > 0)
    expect(Object.fromEntries(missing), release).toEqual(documented[release] ?? {})
  }
})

test('the routes of the first release have their effect', async () => {
  const data = releasedCopy(secondRelease)
  const { ask } = await startServer(data)
  const id = 'raft-simulated'
  expect(await ask('runs.events', id, 5, 2)).toMatchObject([{ seq: 6 }, { seq: 7 }])
  const { content } = await ask<FileContent>('runs.file', id)
  expect(content).toBe(readFileSync(join(data, 'runs', `${id}.faultline`), 'base64'))
  expect(await ask('runs.file', id, false)).not.toHaveProperty('content')

  const about = Object.fromEntries(aboutFields.map((field) => [field, field]))
  await ask('runs.setNotes', id, 'first', about)
  await ask('runs.setNotes', id, 'second')
  expect(await ask('runs.open', id)).toMatchObject({ notes: 'second', about })

  await ask('session.start', { name: 'x', protocol: 'raft', driver: 'simulated', durationSeconds: 600 })
  const session = () =>
    expect.poll(async () => JSON.stringify(await ask('session.get')), { timeout: scaledTimeout(20_000) })
  await session().toContain('"phase":"running"')
  await ask('session.administer', 'n2', { kind: 'snapshot' })
  await session().toContain('"command":{"kind":"snapshot"}')
})
