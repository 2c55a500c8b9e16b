/** A second tab, a sync tool and another copy of a run or comparison overwrite nothing that they have not seen. */
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { AppApi } from '../../../src/contract/channels.ts'
import { keptPlaysMax } from '../../../src/contract/code-board.ts'
import { seenAfter, versionOf } from '../../../src/contract/merged-texts.ts'
import { emptyRunAbout } from '../../../src/core/report/run-about.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { CampaignFile } from '../../../src/host/campaigns/campaign-file.ts'
import { createHost } from '../../../src/host/host.ts'
import { writeChosenMoments, writeGivenName, writeNotes } from '../../../src/host/recording/run-file.ts'
import { usePooledThreads } from '../../pooled-threads.ts'
import { releasedFixtures } from '../released-files.ts'
import { closeAfterTest, scratchFolder } from './scratch-folder.ts'
import { breadth } from '../../soak.ts'
import { heldTexts, startHost } from './reports/report-host.ts'
import { ratesOf, savedYear, storedThings } from './stored-things.ts'

usePooledThreads()

const run = '20270104-192420-65915e'
const released = (name: string): Buffer =>
  gunzipSync(readFileSync(join(releasedFixtures, 'ad745586', 'data', `${name}.gz`)))
const concluding = (conclusion: string) => ({ about: { ...emptyRunAbout, conclusion }, notes: '' })
const both = (first: string, second: string): string => `${first}\n\n=======\n\n${second}`

/** A host whose folder has one run and one comparison, with the conclusion "Mine". */
async function start() {
  const dataFolder = scratchFolder()
  const host = closeAfterTest(await createHost({ dataFolder, shell: 'browser' }))
  const at = (...names: string[]): string => join(dataFolder, ...names)
  copyRun(at('runs', `${run}.faultline`), 'Mine')
  copyComparison(at('last.campaign'), 'Mine')
  const held = (subject: Parameters<typeof heldTexts>[1]) =>
    heldTexts((channel, ...parameters) => host.request(channel, parameters), subject)
  return { host, api: host.api, held, at, campaign: (await host.api['campaigns.get']())!.id }
}

function copyRun(path: string, text: string): string {
  writeFileSync(path, released(`runs/${run}.faultline`))
  writeNotes(path, '', concluding(text).about)
  writeGivenName(path, text.slice(0, 20))
  writeChosenMoments(path, [{ atUs: 1, caption: text.slice(0, 20) }])
  return path
}

function copyComparison(path: string, text: string): string {
  writeFileSync(path, released('last.campaign'))
  CampaignFile.setAuthorText(path, concluding(text))
  return path
}

async function openComparison(api: AppApi, text: string): Promise<void> {
  const upload = await api['runs.upload']('theirs.campaign')
  const path = copyComparison(join(scratchFolder(), 'theirs.campaign'), text)
  await api['runs.send'](upload, readFileSync(path, 'base64'))
  await api['campaigns.open'](upload)
}

test("a second tab adds to a run's name and to the code, and replaces what it has seen", async () => {
  const { api } = await start()
  expect(await api['runs.rename'](run, 'Theirs', seenAfter({ name: '' }))).toBe('Mine / Theirs')
  expect(await api['runs.rename'](run, '', seenAfter({ name: 'Mine / Theirs' }))).toBe('')

  const draft = (source: string) => ({ file: 'a.ts', source, loaded: null, watched: null, earlier: [] })
  const earlier = [{ file: 'b.ts', source: '// earlier' }]
  await api['code.setDraft']({ ...draft('// one'), earlier }, seenAfter({ source: '' }))
  await api['code.setDraft'](draft('// two'), seenAfter({ source: '' }))
  expect((await api['code.getDraft']()).draft).toEqual({ ...draft(both('// one', '// two')), earlier })
  const seen = seenAfter({ source: both('// one', '// two') })
  expect(await api['code.setDraft'](draft('// three'), seen)).toEqual(draft('// three'))
})

test.each([
  ['Theirs', both('Mine', 'Theirs'), 'Mine / Theirs'],
  ['Mine', 'Mine', 'Mine'],
  ['Mine, continued', 'Mine, continued', 'Mine, continued'],
])('opening a copy with the text %j gives %j, however often', async (text, conclusion, name) => {
  const { host, api, held, at, campaign } = await start()
  for (let count = 0; count < 2; count++) {
    await host.openRun(copyRun(join(scratchFolder(), 'theirs.faultline'), text))
    await openComparison(api, text)
  }
  expect(await api['runs.list']()).toMatchObject([{ id: run, givenName: name }])
  expect(await held({ run })).toEqual({ text: concluding(conclusion), moments: [{ atUs: 1, caption: name }] })
  for (const file of ['last.campaign', `comparisons/${campaign}.campaign`])
    expect(CampaignFile.authorText(at(file)), file).toEqual(concluding(conclusion))
})

test('a copy adds all its moments, also two at one time', async () => {
  const { host, held } = await start()
  const path = copyRun(join(scratchFolder(), 'theirs.faultline'), 'Mine')
  const theirs = [1, 2, 3, 4, 5, 6].map((seq) => ({ atUs: seq < 3 ? 2 : seq, seq, caption: `Moment ${seq}` }))
  writeChosenMoments(path, theirs)
  await host.openRun(path)
  const captions = ['Mine', ...theirs.map(({ caption }) => caption)]
  expect((await held({ run })).moments.map(({ caption }) => caption)).toEqual(captions)
})

test('a copy whose text does not fit beside the own is refused, and changes nothing', async () => {
  const { host, api, held, campaign } = await start()
  const long = 'x'.repeat(100_000)
  await expect(host.openRun(copyRun(join(scratchFolder(), 'a.faultline'), long))).rejects.toThrow(
    'Shorten one',
  )
  await expect(openComparison(api, long)).rejects.toThrow('Shorten one')
  expect(await api['runs.list']()).toMatchObject([{ givenName: 'Mine' }])
  for (const subject of [{ run }, { campaign }])
    expect((await held(subject)).text).toEqual(concluding('Mine'))
})

test('a run or comparison that a sync tool delivers keeps its text through the next write', async () => {
  const { api, held, at, campaign } = await start()
  await openComparison(api, 'Mine')
  renameSync(copyRun(at('arriving'), 'Home'), at('runs', `${run}.faultline`))
  renameSync(copyComparison(at('arriving'), 'Home'), at('comparisons', `${campaign}.campaign`))
  await api['runs.setNotes'](run, 'School', seenAfter({ notes: '' }))
  expect((await held({ run })).text).toEqual({ ...concluding('Home'), notes: 'School' })
  expect((await held({ campaign })).text).toEqual(concluding(both('Home', 'Mine')))
})

test('a delivered comparison whose text does not fit is set aside, and merged once there is room', async () => {
  const { api, held, at, campaign } = await start()
  await openComparison(api, 'Mine')
  const long = 'x'.repeat(100_000)
  renameSync(copyComparison(at('arriving'), long), at('comparisons', `${campaign}.campaign`))
  expect((await held({ campaign })).text).toEqual(concluding('Mine'))
  await openComparison(api, 'Mine')
  expect(await api['runs.unreadable']()).toHaveLength(1)
  for (const file of ['last.campaign', `comparisons/${campaign}.campaign`])
    CampaignFile.setAuthorText(at(file), concluding(''))
  expect(await api['runs.unreadable']()).toEqual([])
  expect((await held({ campaign })).text).toEqual(concluding(long))
})

test('settings that a sync tool delivers are continued, and its draft is kept in a file that a message names', async () => {
  const { api, at } = await start()
  const { experiment } = await api['runs.open'](run)
  const { draft } = (await api['draft.set']({ experiment, rejected: {} }), await api['draft.get']())
  expect((await api['draft.set'](draft!)).replaced).toBeNull()

  writeFileSync(at('settings.json'), '{"language": "en", "theme": "dark", "layout": {}}')
  expect(await api['settings.set']({ layout: { a: 1 } })).toMatchObject({ theme: 'dark', layout: { a: 1 } })
  const delivered = readFileSync(at('draft.json'), 'utf8').replace(experiment.name, 'From home')
  writeFileSync(at('draft.json'), delivered)
  const { replaced } = await api['draft.set'](draft!)
  expect(formatText(replaced!.problem, 'en')).toContain(at('draft.json.replaced'))
  expect(readFileSync(at('draft.json.replaced'), 'utf8')).toBe(delivered)
})

test.each([' (1)', ' (conflicted copy)', ' - 副本'])(
  'a copy named "<id>%s" opens and can be deleted',
  async (suffix) => {
    const { host, api, held, at, campaign } = await start()
    await openComparison(api, 'Mine')
    copyRun(at('runs', `${run}${suffix}.faultline`), 'Theirs')
    copyComparison(at('comparisons', `${campaign}${suffix}.campaign`), 'Theirs')

    const runs = await api['runs.list']()
    expect(runs.map(({ givenName = '' }) => givenName).sort()).toEqual(['Mine', 'Theirs'])
    for (const { id, givenName } of runs) {
      expect(await host.request('runs.open', [id])).toMatchObject({ summary: { id, givenName } })
      await host.request('runs.delete', [id])
    }
    expect(await api['campaigns.list']('en')).toMatchObject([{ id: campaign }])
    await host.request('campaigns.show', [campaign])
    expect((await held({ campaign })).text).toEqual(concluding(both('Mine', 'Theirs')))
    await host.request('campaigns.delete', [campaign])
    const lists = [api['runs.list'](), api['campaigns.list']('en'), api['runs.unreadable']()]
    expect(await Promise.all(lists)).toEqual([[], [], []])
  },
)

test('a copy whose original is gone takes its id, and one that cannot be merged is listed with the reason', async () => {
  const { host, api, at, campaign } = await start()
  await openComparison(api, 'Mine')
  rmSync(at('runs', `${run}.faultline`))
  copyRun(at('runs', 'my run.faultline'), 'Theirs')
  copyComparison(at('comparisons', `${campaign} (1).campaign`), 'x'.repeat(100_000))
  expect(await api['runs.list']()).toMatchObject([{ id: run }])
  const [unmerged] = await api['runs.unreadable']()
  expect(formatText(unmerged!.problem, 'en')).toContain('Shorten one')
  await host.request('runs.delete', [unmerged!.id])
  expect(await api['runs.unreadable']()).toEqual([])
})

const step = fc.oneof(
  { weight: 5, arbitrary: fc.record({ kind: fc.constant('write'), tab: fc.nat(1) }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('reload'), tab: fc.nat(1) }) },
  fc.record({ kind: fc.constant('deliver'), tab: fc.constant(0) }),
)

test.each(Object.keys(storedThings))(
  'with two tabs and a sync tool, each version of %s stays until a writer that has seen it replaces it',
  async (name) => {
    const { api, dataFolder } = await startHost()
    const thing = await storedThings[name]!(api, dataFolder)
    let mark = 0
    const property = fc.asyncProperty(fc.array(step, { minLength: 4, maxLength: 8 }), async (steps) => {
      const first = await (await thing.open()).write(++mark)
      const tabs = [first, await thing.open()]
      const due = new Set([mark])
      for (const { kind, tab } of steps) {
        if (kind === 'reload') tabs[tab] = await thing.open()
        else if (kind === 'write') {
          const [{ shown }, after] = [tabs[tab]!, await tabs[tab]!.write(++mark)]
          tabs[tab] = after
          if (after.isRefused !== true) for (const old of shown) due.delete(old)
          if (after.isRefused !== true) due.add(mark)
        } else if (thing.deliver !== undefined) {
          await thing.kept()
          for (const old of thing.deliver(++mark)) due.delete(old)
          due.add(mark)
        }
        expect(await thing.kept()).toEqual(expect.arrayContaining([...due]))
      }
      // A writer that has seen everything leaves no further version.
      const last = await (await thing.open()).write(++mark)
      const count = new Set(await thing.kept()).size
      await last.write(++mark)
      expect(new Set(await thing.kept()).size).toBe(count)
    })
    await fc.assert(property, { seed: 1, numRuns: breadth(4, 60) })
  },
)

/** By name, the failures of a node in each listed comparison. */
async function listedRates(api: AppApi): Promise<object> {
  const listed = await api['campaigns.list']('en')
  expect(await api['runs.unreadable']()).toEqual([])
  return Object.fromEntries(
    listed.map(({ plan: { experiment } }) => [experiment.name, experiment.year!.node!.failures]),
  )
}

test.each([
  [1, { Year: 1 }, 0],
  [2, { Year: 1, 'Year (2)': 2 }, 1],
])(
  'opening a comparison with the rate %i beside the own with 1 keeps %j, however often',
  async (rate, kept, told) => {
    const { host, api, dataFolder } = await startHost()
    const messages: string[] = []
    host.listen('fileProblem', (problem) => messages.push(formatText(problem, 'en')))
    const id = await savedYear(api, 1)
    const theirs = join(scratchFolder(), 'theirs.campaign')
    writeFileSync(theirs, readFileSync(join(dataFolder, 'last.campaign')))
    CampaignFile.setYear(theirs, ratesOf(rate))
    for (let count = 0; count < 2; count++) {
      const upload = await api['runs.upload']('theirs.campaign')
      await api['runs.send'](upload, readFileSync(theirs, 'base64'))
      await api['campaigns.open'](upload)
      expect((await api['campaigns.get']())!.plan.experiment.year).toEqual(ratesOf(rate))
      await api['campaigns.show'](id)
      expect(await listedRates(api)).toEqual(kept)
    }
    expect(messages).toEqual(Array(told).fill(expect.stringContaining('Year (2)')))
  },
)

test("a sync tool's copy of a comparison, and one that is restored, keep their rates", async () => {
  const { api, dataFolder } = await startHost()
  const id = await savedYear(api, 1)
  await api['campaigns.delete'](id)
  await savedYear(api, 2)
  await api['campaigns.restore'](id)
  const copy = join(dataFolder, 'comparisons', `${id} (1).campaign`)
  writeFileSync(copy, readFileSync(join(dataFolder, 'last.campaign')))
  CampaignFile.setYear(copy, ratesOf(3))
  await api['campaigns.setYear'](id, ratesOf(4), [versionOf(ratesOf(2))])
  expect(await listedRates(api)).toEqual({ Year: 4, 'Year (2)': 1, 'Year (3)': 3 })
})

test('plays that do not fit beside those of another tab are refused, and change nothing', async () => {
  const { api } = await startHost()
  const playsOf = (prefix: string, length: number) => ({
    plays: Array.from({ length }, (_, i) => {
      const [id, name] = [`play-${i}`, `${prefix} ${i}`]
      return { id, name, board: null, requirements: null, moves: [], branch: null, at: 0, found: null }
    }),
    current: 'play-0',
    before: null,
  })
  const stored = await api['code.setPlays']('own', playsOf('Mine', keptPlaysMax), [])
  await expect(api['code.setPlays']('own', playsOf('Theirs', 1), [])).rejects.toThrow('Nothing was changed')
  expect((await api['code.getPlays']('own')).kept).toEqual(stored)
})
