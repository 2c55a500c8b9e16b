/** A user's actions, and how a test recognizes their results on the screen. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab } from '../../src/core/lab/lab.ts'
import { t } from '../e2e/screen-text.ts'
import type { Files } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import type { Locator } from './harness/locator.ts'
import type { TestHost } from './harness/test-host.ts'
import type { User } from './user.ts'

/** The parameters of an address, and what else the screen must have. */
export interface Asked {
  readonly screen?: string
  readonly lab?: string
  readonly labEditor?: string
  readonly play?: string
  readonly report?: string
  readonly run?: string
  readonly beside?: string
  readonly comparison?: string
  readonly tab?: string
  readonly at?: string
  /** A text in the title bar. */
  readonly title?: string
  /** A selector. */
  readonly shows?: string
}

/** The click, or the other input, that asks for something. */
export type Gesture = Locator | (() => Promise<void>)

export interface Action {
  readonly name: string
  /** Goes to where the gesture can be made. */
  readonly reach: (user: User) => Promise<Gesture>
  /** `address` is the one that the browser last moved to. */
  readonly asks: (before: Asked, address: string | null) => Asked
  /** The screen goes on changing, or depends on earlier actions. */
  readonly varies?: true
}

const command = (id: string, text: string) => async (user: User) =>
  (await user.typeInPalette(text)).locator(`[data-command="${id}"]`).first()
const address = (hash: string) => async (user: User) => () => user.app.goto(hash)
const drop = (files: Files) => async (user: User) => () => user.app.dropFiles(files)
const inList = (screen: string, selector: string, hasText: string) => async (user: User) => {
  await user.open(screen)
  return user.app.locator(selector).filter({ hasText }).first()
}

const action = (name: string, reach: Action['reach'], asked: Asked): Action => ({
  name,
  reach,
  asks: () => asked,
})
const start = (...parameters: Parameters<typeof action>): Action => ({
  ...action(...parameters),
  varies: true,
})
const link = (name: string, asked: Asked): Action =>
  action(name, address(`#${new URLSearchParams({ ...asked })}`), asked)

const labPath = (id: string): string => `${id === 'graded' ? 'test/inputs' : 'resources/labs'}/${id}/lab.json`
const labTitle = (id: string): string => (JSON.parse(readFileSync(labPath(id), 'utf8')) as Lab).title.en

/** The course is folded once a teacher's lab has been opened. */
async function reachCoreLab(user: User): Promise<Gesture> {
  await user.open('app.labs')
  await user.app.pass(200)
  await user.unfold('core-path')
  return user.app.locator('[data-lab=leader-dies]')
}

function historyStep(name: string, step: 'goBack' | 'goForward'): Action {
  return {
    name,
    reach: async (user) => () => user.app[step](),
    asks(before, hash) {
      if (hash === null) return before
      const {
        x: _experiment,
        print: _print,
        ...asked
      } = Object.fromEntries(new URLSearchParams(hash.slice(1)))
      // The workbench's address without a run stands for the draft, or for the run in progress.
      return asked.screen === 'workbench'
        ? { shows: '[data-tab]' }
        : hash === ''
          ? { screen: 'start' }
          : asked
    },
    varies: true,
  }
}

function tabStep(tab: string): Action {
  return {
    name: `the tab ${tab}`,
    async reach(user) {
      // A lab has tabs too, but its address does not name them.
      const isInLab = user.app.address.startsWith('#lab=')
      if (isInLab || user.app.locator('[data-tab]').count() === 0) await user.button('app.workbench').click()
      return user.tab(tab)
    },
    asks: ({ run }) => ({ tab, ...(run !== undefined && tab !== 'experiment' && { run }) }),
    varies: true,
  }
}

/** Saves the runs and the comparison that the actions open. */
export async function prepareActions(host: TestHost): Promise<Action[]> {
  const faults = [{ kind: 'crash', target: 'leader', atMs: 800, untilMs: 1500 }]
  const save = (name: string, seed: number) => host.saveRun({ name, seed, nodes: 3, faults })
  const [one, two, three] = [
    await save('Saved one', 1),
    await save('Saved two', 2),
    await save('Saved three', 3),
  ]
  const { experiment } = await host.request('runs.open', one)
  const named = (name: string) => ({ ...experiment, name })
  const x = await host.request('experiments.link', named('Linked'))
  const grid = [{ path: 'nodes', values: [3, 5] }]
  await host.request('campaigns.try', {
    experiment: named('Compared'),
    source: 'app',
    grid,
    seeds: { from: 1, upTo: 2 },
    swarm: false,
  })
  await host.request('campaigns.save')
  await host.untilIdle()
  const comparison = (await host.request('campaigns.get'))!.id
  await host.request('draft.set', { experiment: named('Draft'), rejected: {} })
  const report = await host.request('reports.of', { kind: 'runs', runs: [one] })
  const runFile = readFileSync(join(host.dataFolder, 'runs', `${three}.faultline`))
  const history =
    '{:type :invoke, :process 0, :f :read, :value nil}\n{:type :ok, :process 0, :f :read, :value nil}'
  const endless = await host.request('experiments.link', { ...named('Endless'), durationSeconds: 600 })

  const labEditor = await host.request('editor.create', 'en')

  async function reachPair(user: User): Promise<Gesture> {
    await user.open('app.runs')
    for (const id of [one, two]) await user.app.locator(`[data-run="${id}"]`).getByRole('checkbox').check()
    return user.button('runs.compare')
  }

  async function reachRun(user: User): Promise<Gesture> {
    await user.app.goto(`#tab=setup&x=${endless}`)
    await user.app.until(() => expectShown(user, { tab: 'experiment', title: 'Endless' }))
    return command('runLive', t('bench.runLive'))(user)
  }

  return [
    action('a lab', reachCoreLab, { lab: 'leader-dies' }),
    link('a link to a lab', { lab: 'two-proposers' }),
    action('a lab file', drop({ 'lab.json': readFileSync(labPath('graded')) }), { lab: 'graded' }),
    action('a lab of my own', inList('app.labs', '[data-testid=my-labs] .list-button', ''), {
      labEditor,
      shows: '[data-testid=lab-editor]',
    }),
    action('a run', inList('app.runs', '[data-run] .title', 'Saved one'), { run: one, tab: 'summary' }),
    action('a run in the palette', command(`run ${two}`, 'Saved two'), { run: two, tab: 'summary' }),
    action('a run file', drop({ 'three.faultline': runFile }), { title: 'Saved three', tab: 'summary' }),
    link('a moment', { run: one, tab: 'cluster', at: '1.000' }),
    link('a moment in Timeline', { run: three, tab: 'timeline', at: '1.600' }),
    action('a pair', reachPair, { tab: 'experiment', shows: '[data-testid=compared]' }),
    link('a link to a pair', { run: two, beside: three, tab: 'experiment' }),
    action('a comparison', inList('app.campaign', '[data-testid=saved-comparison] button', 'Compared'), {
      comparison,
      tab: 'experiment',
    }),
    action('a link to an experiment', address(`#tab=setup&x=${x}`), { title: 'Linked', tab: 'experiment' }),
    action('a link to a new run', address(`#at=0.500&x=${x}`), { title: 'Linked', at: '0.500' }),
    action('an experiment file', drop({ 'own.json': JSON.stringify(named('Dropped')) }), {
      title: 'Dropped',
      tab: 'experiment',
    }),
    action('a history file', drop({ 'read.edn': history }), {
      screen: 'analysis',
      shows: '[data-testid=history-answer]',
    }),
    action('a report', inList('app.reports', '[data-testid=saved-report] button', ''), {
      report,
      shows: '[data-testid=report] iframe',
    }),
    link('a play', { play: 'raft-election' }),
    link('Runs', { screen: 'runs' }),
    action('Settings', command('go-settings', t('app.settings')), { screen: 'settings' }),
    action('Home', async (user) => user.button('app.start'), { screen: 'start' }),
    start('a preset', command('preset leader-dies', 'The leader dies'), {
      title: 'The leader dies',
      shows: '[data-bench-run]',
    }),
    start('the sandbox', command('sandbox', t('bench.sandbox')), {
      tab: 'cluster',
      shows: '[data-phase=running]',
    }),
    start('Run', reachRun, { title: 'Endless', tab: 'cluster', shows: '[data-phase=running]' }),
    ...['experiment', 'summary', 'timeline'].map(tabStep),
    historyStep('Back', 'goBack'),
    historyStep('Forward', 'goForward'),
  ]
}

/** Throws unless the address and the screen both show what was asked. */
export function expectShown(user: User, { title, shows, ...place }: Asked): void {
  const { app } = user
  const { screen, lab, play, run, beside, comparison, tab, at } = place
  const has = (selector: string): void => expect(app.locator(selector).count(), selector).toBeGreaterThan(0)
  const [bar, main] = ['banner', 'main'].map((role) => app.getByRole(role).texts().join())
  if (screen === 'start') expect(app.address).toBe('')
  else
    expect(Object.fromEntries(new URLSearchParams(app.address.slice(1))), 'the address').toMatchObject(place)
  expect(main, 'the screen').not.toBe('')
  if (screen !== undefined)
    expect(app.locator('[data-tab], [data-step]').count(), 'a workbench or a lab').toBe(0)
  if (lab !== undefined) {
    expect(main).toContain(labTitle(lab))
    expect(`${bar} ${main}`, 'a saved run inside the lab').not.toMatch(/Saved (one|two|three)/)
  }
  if (play !== undefined) has('[data-testid=play][data-moves]')
  if (run !== undefined) has(`[data-bench-run="${run}"]`)
  if (beside !== undefined) has('[data-testid=compared]')
  if (comparison !== undefined) has('[data-testid=study]')
  if (tab !== undefined) has(`[data-tab=${tab}]`)
  if (at !== undefined && tab === 'cluster') expect(user.seconds()).toBeCloseTo(Number(at), 2)
  if (title !== undefined) expect(bar).toContain(title)
  if (shows !== undefined) has(shows)
}
