/** What every release stored: runs, a data folder, experiments, submissions, labs, a model, a campaign and a link. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { firstRelease, releases, secondRelease } from '../../../src/core/lab/revision.ts'
import { readRunFile } from '../../../src/host/recording/run-file.ts'
import { faultline, faultlineJson } from '../../bundle.ts'
import { isSoak } from '../../soak.ts'
import { releasedFixtures } from '../../unit/released-files.ts'
import { releasedCopy } from '../../unit/released-fixtures.ts'
import { startServer } from '../server-process.ts'
import { expectedIn, momentOf, reportOf, unpackedForSuite, type Expected } from './released-answers.ts'

/** A larger set of the first two releases, in the same layout. It is not part of a clone. */
const fullSet = fileURLToPath(new URL('../../../../shared/released', import.meta.url))

describe.each(releases)('the fixtures of release %s', (release) =>
  releasedDataTests(releasedFixtures, release),
)
if (isSoak && existsSync(fullSet))
  describe.each([secondRelease, firstRelease])('all data of release %s', (release) =>
    releasedDataTests(fullSet, release),
  )

test('a clock fault in a run of format 1 still breaks the lease when it is run again', async () => {
  const folder = releasedCopy(firstRelease, 'runs')
  const { experiment } = readRunFile(join(folder, 'clock-jump.faultline'))
  writeFileSync(join(folder, 'x.json'), JSON.stringify(experiment))
  expect(experiment.faults).toMatchObject(Array(4).fill({ offsetMs: 0, leapMs: 1000 }))
  const { code, err } = await faultline('run', join(folder, 'x.json'))
  expect(code).toBe(2)
  expect(err).not.toContain('leapMs')
})

function releasedDataTests(set: string, release: string): void {
  const released = join(set, release)
  // The second release wrote campaigns of format 1, the third of format 2.
  const earlierDefinition = release === secondRelease ? ['availability', 'recoveryMs'] : ['recoveryMs']
  const expected = expectedIn(released)
  const at = unpackedForSuite(released)

  test.each(Object.entries(expected.runs))(
    '%s has its report, moment and branches',
    async (name, { report, moment, branches = [] }) => {
      const run = at('runs', name)
      expect(await reportOf(run)).toEqual(report)
      expect(await momentOf(run)).toEqual(moment ?? expect.objectContaining({ n1: expect.anything() }))
      expect(await faultlineJson('branches', run, '--json')).toMatchObject({ branches })
      expect(await faultline('causes', run, '500')).toMatchObject({ code: 0 })
    },
  )

  test('the data folder is served whole', () => checkServed(at('data'), expected.data, earlierDefinition))

  test.each(Object.entries(expected.experiments))('%s runs and is %s', async (name, answer) => {
    const { code, out, err } = await faultline('run', at('experiments', name), '--driver', 'simulated')
    // The releases disagree on `offsetMs`: the later meaning stands, with a warning.
    if (name === 'clock-jump.json') expect(err).toContain('leapMs')
    else expect(code, out + err).toBe({ ok: 0, illegal: 2 }[answer])
  })

  // Where the release recorded its grades, released-code.test.ts compares those.
  test.each(expected.grades === undefined ? expected.handIns : [])('%s passes', async (name) => {
    const { code, out, err } = await faultline('labs', 'check', at('hand-ins', name))
    expect(code, out + err).toBe(0)
  })

  test.each(expected.labs)('the lab %s is valid', async (name) => {
    const { code, out, err } = await faultline('labs', 'check-file', at('labs', name))
    expect(code, out + err).toBe(0)
  })

  test('the custom model finds its violation', async () => {
    const model = ['--model', at('model', 'bounded-counter.mjs')]
    expect(await faultline('check', at('model', 'history.jsonl'), ...model)).toMatchObject({ code: 2 })
  })

  const { campaign, link: linked } = expected
  if (campaign === undefined || linked === undefined) return

  test('the campaign shows its stored means, marked only if their definition has changed', async () => {
    const command = ['campaign', '--resume', at('campaigns', 'finished.campaign')]
    expect(await faultlineJson(...command, '--json')).toMatchObject({
      ...campaign,
      earlierDefinition,
    })
    const { code, out } = await faultline(...command)
    expect(code).toBe(0)
    expect(out.includes('availability, % *')).toBe(earlierDefinition.includes('availability'))
  })

  test('the link runs', async () => {
    const link = readFileSync(at('link.txt'), 'utf8').trim()
    expect(await faultlineJson('run', link, '--json')).toMatchObject(linked)
  })
}

async function checkServed(
  dataFolder: string,
  { settings, runs, progress, campaign, draft, code, teacherPoints }: Expected['data'],
  earlierDefinition: readonly string[],
): Promise<void> {
  const { ask } = await startServer(dataFolder)
  expect(await ask('settings.get')).toMatchObject(settings)
  expect(await ask('runs.list')).toMatchObject(Object.keys(runs).map((id) => ({ id })))
  expect(await ask('runs.unreadable')).toEqual([])
  for (const [id, run] of Object.entries(runs)) expect(await ask('runs.open', id), id).toMatchObject(run)
  const labs = await ask<{ id: string; progress: object }[]>('labs.list')
  for (const [name, done] of Object.entries(progress)) {
    const { id } = await ask<{ id: string }>('labs.open', name)
    expect(labs.find((lab) => lab.id === id)).toMatchObject({ progress: done as object })
  }
  const stored = { 'draft.get': draft, 'code.getDraft': code, 'labs.teacherPoints': teacherPoints }
  for (const [route, value] of Object.entries(stored))
    if (value !== undefined) expect(await ask(route), route).toMatchObject(value)
  if (campaign === undefined) return
  expect(await ask('campaigns.get')).toMatchObject({ result: { ...campaign, earlierDefinition } })
}
