import { readFileSync } from 'node:fs'
import type { Lab } from '../../src/core/lab/lab.ts'
import { t } from '../e2e/screen-text.ts'
import type { App, Files } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import type { Locator } from './harness/locator.ts'

/** The ways through the app that several tests take, in English. Controls are named by the keys of their messages. */
export class User {
  readonly app: App
  readonly phase: Locator
  readonly verdict: Locator
  readonly notices: Locator
  readonly topology: Locator
  readonly inspector: Locator
  readonly playhead: Locator

  constructor(app: App) {
    this.app = app
    this.phase = app.getByTestId('phase')
    this.verdict = app.getByTestId('verdict')
    this.notices = app.getByRole('list', { name: t('app.notices') })
    this.topology = app.getByRole('region', { name: t('topology.title'), exact: true })
    this.inspector = app.getByRole('region', { name: t('inspector.title'), exact: true })
    this.playhead = app.getByRole('slider', { name: t('tracks.moment') })
  }

  button(key: string, within: Locator = this.app): Locator {
    return within.getByRole('button', { name: t(key), exact: true })
  }

  field(key: string): Locator {
    return this.app.getByLabel(t(key), { exact: true })
  }

  async enter(key: string, value: string): Promise<void> {
    await this.field(key).fill(value)
    await this.field(key).press('Tab')
  }

  async choose(menu: string, item: string): Promise<void> {
    await this.button(menu).click()
    await this.app.getByRole('menuitem', { name: t(item), exact: true }).click()
  }

  /** Opens Options, chooses from one of its lists, and closes it. */
  async setOption(key: 'steer.pauseWhen' | 'steer.traffic', value: string): Promise<void> {
    await this.button('steer.options').click()
    await this.field(key).selectOption(value)
    await this.button('steer.options').click()
  }

  /** Returns to the screen on which it began. */
  async saveReport(format: 'html' | 'md'): ReturnType<App['download']> {
    await this.choose('runs.export', 'format.report')
    await this.app.getByTestId('report').locator(`[data-format=${format}]`).click()
    const file = await this.app.download()
    await this.app.goBack()
    return file
  }

  async openFiles(button: string, files: Files): Promise<void> {
    await this.button(button).click()
    await this.app.chooseFiles(files)
  }

  /** Opens a tab of Results or Learn. */
  async open(key: string): Promise<void> {
    const isResult = ['app.runs', 'app.campaign', 'app.reports', 'app.analysis'].includes(key)
    for (const name of [isResult ? 'app.results' : 'app.learn', key])
      await this.button(name, this.app.getByRole('banner')).click()
  }

  tab(view: string): Locator {
    return this.app.getByRole('banner').getByRole('radio', { name: t(`stage.${view}`), exact: true })
  }

  openTab(view: string): Promise<void> {
    return this.tab(view).click()
  }

  /** Opens a fold, unless it is open. */
  async unfold(
    id: 'details' | 'core-path' | `${'all' | 'system' | 'node' | 'client' | 'network' | 'simulate'}-settings`,
  ): Promise<void> {
    const summary = this.app.locator(`summary[data-testid=${id}], [data-testid=${id}] summary`).first()
    if (!(await this.app.until(() => summary.element().closest('details')!.open))) await summary.click()
  }

  /** Returns the palette, before it has indexed the whole manual for its last group of results. */
  async typeInPalette(text: string): Promise<Locator> {
    await this.app.press('Control+k')
    const palette = this.app.getByRole('dialog', { name: t('app.palette') })
    await palette.locator('input').fill(text, { pauseMs: 1 })
    return palette
  }

  /** Chooses the palette's first match with that name. */
  async search(text: string, name = text): Promise<void> {
    await (await this.typeInPalette(text)).getByRole('option', { name }).first().click()
  }

  command(key: string): Promise<void> {
    return this.search(t(key))
  }

  openLink(link: string): Promise<void> {
    return this.search(link, t('link.open'))
  }

  openLab(id: string): Promise<void> {
    return this.search((JSON.parse(readFileSync(`resources/labs/${id}/lab.json`, 'utf8')) as Lab).title.en)
  }

  runPreset(id: string): Promise<void> {
    return this.app.goto(`#preset=${id}`)
  }

  /** Sets the draft's duration. The default outlasts any test, and is simulated at the pace of the host's clock. */
  async setUp(seconds = 600): Promise<void> {
    await this.button('app.workbench').click()
    await this.openTab('experiment')
    await this.unfold('all-settings')
    await this.enter('editor.duration', String(seconds))
  }

  /** Clicks the main button, which outside a lab starts a live run. */
  run(): Promise<void> {
    return this.#start(() => this.app.getByTestId('main-button').or(this.button('bench.run')).first().click())
  }

  simulate(): Promise<void> {
    return this.#start(() => this.command('bench.playSimulation'))
  }

  async #start(action: () => Promise<void>): Promise<void> {
    const before = await this.phase.getAttribute('data-bench-run')
    await action()
    await expect(this.phase).toHaveAttribute('data-bench-run', new RegExp(`^(?!${before}$)`))
  }

  seconds(): number {
    const [minutes, seconds] = this.app.getByTestId('clock').element().textContent.split(':')
    return 60 * Number(minutes) + Number(seconds)
  }

  async runFor(seconds: number): Promise<void> {
    const end = this.seconds() + seconds
    await this.app.until(() => expect(this.seconds()).toBeGreaterThanOrEqual(end))
  }

  /** Like `runFor`, but a simulation goes faster meanwhile, so it may get much further. */
  async skip(seconds: number): Promise<void> {
    const { request } = this.app.host
    await request('session.setSpeed', 5)
    await this.runFor(seconds)
    await request('session.setSpeed', 1)
  }

  /** A recording skips to its end, and a paced simulation gets full speed. */
  async runToEnd(): Promise<void> {
    await expect(this.phase).toHaveAttribute('data-bench-run')
    if (this.app.host.isStreaming) await this.#hurry()
    else {
      await expect(this.phase).toHaveText(t('bench.recorded'))
      await this.app.press('End')
    }
    await this.untilSaved()
  }

  /** A simulation waits for its last responses at full speed. */
  async finish(): Promise<void> {
    await this.button('bench.finish').first().click()
    const { phase, experiment } = (await this.app.host.request('session.get'))!.state
    if (phase === 'finishing' && experiment.driver === 'simulated') await this.#hurry()
    await this.untilSaved()
  }

  async #hurry(): Promise<void> {
    const { request } = this.app.host
    await request('session.setSpeed', 100).catch(async (error: Error) =>
      expect((await request('session.get'))!.state.phase, error.message).toMatch(/checking|done/),
    )
  }

  async untilSaved(): Promise<void> {
    await expect(this.phase).toHaveText(t('bench.recorded'))
    await expect(this.verdict).toHaveAttribute('data-final', 'true')
  }

  node(id: string): Locator {
    return this.topology.locator(`[data-node=${id}]`)
  }

  get crashedNodes(): Locator {
    return this.topology.getByRole('button', { name: `, ${t('topology.crashed')}` })
  }

  /** Waits until exactly one node other than `former` is the leader, and returns its id. */
  async leaderId(former = ''): Promise<string> {
    const name = new RegExp(`^(?!${former},).*, ${t('raft.role.leader')}`)
    return (await this.topology.getByRole('button', { name }).getAttribute('data-node'))!
  }

  async chooseFromNodeMenu(node: string, key: string): Promise<void> {
    await this.node(node).click({ button: 'right' })
    await this.app.getByRole('menuitem', { name: new RegExp(`^${t(key)}( [A-Z])?$`) }).click()
  }
}
