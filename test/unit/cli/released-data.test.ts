import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { canonicalJson } from '../../../src/core/base/canonical-json.ts'
import type { Json } from '../../../src/core/base/json.ts'
import { releases, secondRelease } from '../../../src/core/lab/revision.ts'
import type { ReportDocument } from '../../../src/core/report/document.ts'
import type { ShownMoment } from '../../../src/core/debug/replay/shown-moment.ts'
import { temporaryFolder } from '../../../src/platform/node/folders.ts'
import { releasedFixtures, unpack } from '../released-files.ts'
import { serve } from '../released-fixtures.ts'
import { faultline, faultlineJson } from './printed-command.ts'

/** The answers of the release that wrote the data. */
interface Expected {
  readonly runs: Record<
    string,
    { readonly report: object; readonly moment?: object; readonly branches?: object[] }
  >
  readonly experiments: Record<string, 'ok' | 'illegal'>
  readonly handIns: readonly string[]
  readonly labs: readonly string[]
  readonly data: {
    readonly settings: object
    readonly runs: Record<string, object>
    readonly progress: object
    readonly campaign?: object
  }
  readonly campaign?: object
  readonly link?: object
}

/** A larger set than the repository's, in the same layout. It is not part of a clone. */
const fullSet = fileURLToPath(new URL('../../../../shared/released', import.meta.url))

for (const release of releases) {
  describe(`the fixtures of release ${release}`, () => releasedDataTests(releasedFixtures, release))
  if (existsSync(join(fullSet, release)))
    describe(`all data of release ${release}`, () => releasedDataTests(fullSet, release))
}

function releasedDataTests(set: string, release: string): void {
  const released = join(set, release)
  // Campaigns of format 1.
  const earlierDefinition = release === secondRelease ? ['availability', 'recoveryMs'] : []
  const expected = JSON.parse(readFileSync(join(released, 'expected.json'), 'utf8')) as Expected
  let copy: ReturnType<typeof temporaryFolder>
  const at = (...names: string[]): string => join(copy.path, ...names)

  beforeAll(() => {
    copy = temporaryFolder()
    unpack(released, copy.path)
    vi.stubEnv('FAULTLINE_DATA', at('data'))
  })
  afterAll(() => {
    vi.unstubAllEnvs()
    copy.remove()
  })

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

  test.each(expected.handIns)('%s passes', async (name) => {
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

  test('the campaign shows its stored means, marked as of the earlier definition', async () => {
    const command = ['campaign', '--resume', at('campaigns', 'finished.campaign')]
    expect(await faultlineJson(...command, '--json')).toMatchObject({
      ...campaign,
      earlierDefinition,
    })
    const { code, out } = await faultline(...command)
    expect(code).toBe(0)
    expect(out.includes('availability % *')).toBe(earlierDefinition.length > 0)
  })

  test('the link runs', async () => {
    const link = readFileSync(at('link.txt'), 'utf8').trim()
    expect(await faultlineJson('run', link, '--json')).toMatchObject(linked)
  })
}

/** The keys are in the order of a JavaScript object: integers ascending, then the others sorted. */
function digestOf(value: unknown): string {
  const text = JSON.stringify(JSON.parse(canonicalJson(value as Json)))
  return createHash('sha256').update(text).digest('hex').slice(0, 16)
}

async function reportOf(run: string): Promise<object> {
  const { name, fingerprint, durationUs, measures, verdicts, history } = await faultlineJson<ReportDocument>(
    'report',
    run,
    '--format',
    'json',
  )
  return {
    name,
    fingerprint,
    durationUs,
    operations: measures.operations,
    verdicts: Object.fromEntries(verdicts.map(({ check, answer }) => [check, answer])),
    history: digestOf(
      history.map((one) => [one.client, one.operation, one.callUs, one.returnUs, one.outcome, one.value]),
    ),
  }
}

async function momentOf(run: string): Promise<object> {
  const { nodes } = await faultlineJson<ShownMoment>('moment', run, '--at', '2.5', '--json')
  const digests = (tables: object): object =>
    Object.fromEntries(Object.entries(tables).map(([table, rows]) => [table, digestOf(rows)]))
  return Object.fromEntries(
    nodes.map(({ node, up, role, tables }) => [node, { up, role, tables: digests(tables) }]),
  )
}

async function checkServed(
  dataFolder: string,
  { settings, runs, progress, campaign }: Expected['data'],
  earlierDefinition: readonly string[],
): Promise<void> {
  const ask = await serve(dataFolder)
  expect(await ask('settings.get')).toMatchObject(settings)
  expect(await ask('runs.list')).toMatchObject(Object.keys(runs).map((id) => ({ id })))
  expect(await ask('runs.unreadable')).toEqual([])
  for (const [id, run] of Object.entries(runs)) expect(await ask('runs.open', id), id).toMatchObject(run)
  const labs = await ask<{ id: string; progress: object }[]>('labs.list')
  for (const [name, done] of Object.entries(progress)) {
    const { id } = await ask<{ id: string }>('labs.open', name)
    expect(labs.find((lab) => lab.id === id)).toMatchObject({ progress: done as object })
  }
  if (campaign === undefined) return
  expect(await ask('campaigns.get')).toMatchObject({ result: { ...campaign, earlierDefinition } })
}
