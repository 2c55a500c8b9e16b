/**
 * Makes the pictures of the README and the manual from the running app. `npm run pictures` saves them, and the text
 * of each screen beside this file. The soak run fails when a screen no longer has that text, so its picture is stale.
 * A live run never repeats, so only the controls and the labels of its screens are compared.
 */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { languages, type Language } from '../../src/core/text/language.ts'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { request } from './app-request.ts'
import { expect, test } from './app.fixture.ts'
import { presets } from './preset-link.ts'
import { uiTexts } from './screen-text.ts'
import { Workbench } from './workbench.ts'

type Texts = ReturnType<typeof uiTexts>
type Show = (page: Page, t: Texts) => Promise<void>

/** The pictures of pages that have a translation. */
const inEachLanguage: Record<string, Show> = {
  async board(page) {
    await follow(page, 'raft-election', 3)
  },
  async result(page) {
    await page.setViewportSize({ width: 1280, height: 1040 })
    await openSummary(page, preset('redis-split-brain'))
  },
}

const inEnglish: Record<string, Show> = {
  async 'message-loss'(page, t) {
    await compare(page, t, preset('leader-dies'), 'loss')
  },
  async counterexample(page) {
    await page.setViewportSize({ width: 1280, height: 900 })
    await openSummary(page, { ...preset('overwritten-entry'), seed: 27 })
  },
  async history(page) {
    await new Workbench(page).open('app.analysis')
    await page.locator('[data-sample=stale-read]').click()
    await expect(page.getByTestId('evidence-table')).toBeVisible()
  },
}

const tags = { tag: '@soak' }
/** The speed at which a sandbox starts, and so the speed of the moving picture. */
const slowdown = 10
const clusterLabels = ['onDisk.title', 'onDisk.aboutLive', 'chart.served', 'chart.row.replicas']

for (const language of languages) {
  const t = uiTexts(language)

  for (const [name, show] of Object.entries({ ...inEachLanguage, ...(language === 'en' && inEnglish) }))
    test(`The picture ${name} (${language}) shows today's screen`, tags, async ({ app }) => {
      await setLanguage(app, language)
      await show(app, t)
      await settle(app)
      expect(await app.getByRole('main').innerText()).toMatchSnapshot(`${name}-${language}.txt`)
      await savePicture(app, name, language)
    })

  test(`The live pictures of Getting started (${language}) show today's screens`, tags, async ({ app }) => {
    const bench = await startSandbox(app, language)
    // Slow motion takes two minutes, and changes only the pictures.
    if (!isSaving()) await app.getByRole('combobox', { name: t('bench.speed') }).selectOption('1')
    for (const crashes of [1, 2, 3]) {
      await crashButton(app).waitFor()
      await bench.runFor(1.2)
      await crashButton(app).click()
      await expect(restartButtons(app)).toHaveCount(crashes)
    }
    await bench.runFor(1.5)
    const controls = app.getByRole('toolbar', { name: t('bench.controls') })
    await expectLabels(app, 'cluster', language, [...clusterLabels, 'topology.group.noQuorum'], controls)
    await savePicture(app, 'cluster', language)

    await restartButtons(app).first().click()
    await crashButton(app).waitFor()
    await bench.runFor(1)
    await app.getByTestId('main-button').click()
    await expect(bench.verdict).toHaveAttribute('data-final', 'true')
    await app.setViewportSize({ width: 1280, height: 800 })
    await settle(app)
    const questions = ['page.question.data', 'page.question.service', 'page.question.why']
    await expectLabels(app, 'summary', language, [...questions, 'chart.served', 'chart.row.replicas'])
    await savePicture(app, 'summary', language)

    await vary(app, t, 'nodes')
    await settle(app)
    const columns = ['comparison.question.data', 'comparison.question.service', 'comparison.question.cost']
    await expectLabels(
      app,
      'compare',
      language,
      columns,
      app.getByLabel(t('comparison.vary'), { exact: true }),
    )
    await savePicture(app, 'compare', language)
  })

  test(
    `The moving picture of a failover (${language}) shows today's screen`,
    tags,
    async ({ app, dataFolder }) => {
      await app.emulateMedia({ reducedMotion: 'no-preference' })
      const bench = await startSandbox(app, language)
      await crashButton(app).waitFor()
      await bench.runFor(0.7)
      await expectLabels(app, 'failover', language, clusterLabels)

      const frames: Frame[] = []
      const film = async (runSeconds: number): Promise<void> => {
        for (
          let seconds = await bench.seconds(), end = seconds + runSeconds;
          seconds < end;
          seconds = await bench.seconds()
        )
          frames.push({ seconds, image: await app.screenshot() })
      }
      await app.mouse.move(0, 0)
      await film(0.15)
      await crashButton(app).click()
      await expect(restartButtons(app)).toHaveCount(1)
      await app.mouse.move(0, 0)
      while ((await crashButton(app).count()) === 0) await film(0.2)
      await film(1)
      if (isSaving()) saveFilm(frames, dataFolder, pathOf('failover.gif', language))
    },
  )
}

const isSaving = (): boolean => test.info().config.updateSnapshots === 'all'

const pathOf = (file: string, language: Language): string =>
  `${rootFolder}/resources/pictures/${language === 'en' ? '' : `${language}/`}${file}`

async function savePicture(page: Page, name: string, language: Language): Promise<void> {
  if (!isSaving()) return
  const path = pathOf(`${name}.png`, language)
  await page.mouse.move(0, 0)
  await page.screenshot({ path })
  execFileSync('pngquant', ['--nofs', '--force', '--output', path, '256', path])
}

interface Frame {
  /** The run's clock. */
  readonly seconds: number
  readonly image: Buffer
}

/** Writes a GIF, which GitHub plays. One palette and no dithering let each frame store only what has changed. */
function saveFilm(frames: readonly Frame[], scratchFolder: string, path: string): void {
  const list = frames.map(({ seconds, image }, i) => {
    writeFileSync(`${scratchFolder}/${i}.png`, image)
    return `file ${i}.png\nduration ${slowdown * ((frames[i + 1]?.seconds ?? seconds) - seconds)}\n`
  })
  writeFileSync(`${scratchFolder}/frames.txt`, list.join(''))
  const filter = 'fps=5,split[a][b];[a]palettegen=128[palette];[b][palette]paletteuse=dither=none'
  const input = ['-f', 'concat', '-i', `${scratchFolder}/frames.txt`]
  execFileSync('ffmpeg', ['-loglevel', 'error', '-y', ...input, '-vf', filter, '-final_delay', '200', path])
}

/** Expects these messages on the screen, and compares their wording and that of the controls, without figures. */
async function expectLabels(
  page: Page,
  name: string,
  language: Language,
  keys: readonly string[],
  controls?: Locator,
): Promise<void> {
  const labels = keys.map((key) => uiTexts(language)(key))
  for (const label of labels)
    await expect(page.getByRole('main').getByText(label).filter({ visible: true }).first()).toBeVisible()
  const text = [...labels, (await controls?.innerText()) ?? ''].join('\n')
  expect(text.replace(/\d+/g, '#')).toMatchSnapshot(`${name}-${language}.txt`)
}

async function setLanguage(page: Page, language: Language): Promise<void> {
  await request(page, 'settings.set', { language })
  await page.reload()
}

async function settle(page: Page): Promise<void> {
  await page.mouse.move(0, 0)
  await expect(page.locator('main [aria-busy=true]')).toHaveCount(0)
}

async function startSandbox(page: Page, language: Language): Promise<Workbench> {
  const t = uiTexts(language)
  await setLanguage(page, language)
  await page
    .getByRole('button', { name: t('start.liveSandbox') })
    .first()
    .click()
  await expect(page.getByRole('combobox', { name: t('bench.speed') })).toHaveValue(String(1 / slowdown))
  return new Workbench(page)
}

/** Only a leader shows its button without being pointed at. */
const crashButton = (page: Page): Locator => page.locator('.cluster-view .action.shown:not(.primary)')
const restartButtons = (page: Page): Locator => page.locator('.cluster-view .action.primary')

function preset(name: string): Experiment {
  return presets.find(({ id }) => id === name)!.experiment
}

async function openRun(page: Page, experiment: Experiment): Promise<void> {
  const id = await request(page, 'runs.carryOut', { ...experiment, driver: 'simulated' }, null)
  await page.evaluate((run) => void (location.hash = `#run=${run}`), id)
  await expect(page.getByTestId('verdict')).toHaveAttribute('data-final', 'true')
}

async function openSummary(page: Page, experiment: Experiment): Promise<void> {
  await openRun(page, experiment)
  await page.getByTestId('verdict').click()
  await expect(page.getByTestId('result')).toHaveAttribute('aria-busy', 'false')
}

async function compare(page: Page, t: Texts, experiment: Experiment, setting: string): Promise<void> {
  await page.setViewportSize({ width: 1280, height: 800 })
  await openRun(page, experiment)
  await vary(page, t, setting)
}

async function vary(page: Page, t: Texts, setting: string): Promise<void> {
  await new Workbench(page).openTab('compare', t)
  const menu = page.getByLabel(t('comparison.vary'), { exact: true })
  await expect(page.getByTestId('comparison-progress')).toContainText(/\d/)
  if ((await menu.inputValue()) !== setting) await menu.selectOption(setting)
  await expect(menu).toHaveValue(setting)
  await expect(page.getByTestId('comparison')).toHaveAttribute('aria-busy', 'false')
}

/** Opens a walkthrough or a question, and clicks its main button that often. */
async function follow(page: Page, play: string, clicks: number): Promise<void> {
  await page.evaluate((id) => void (location.hash = `#play=${id}`), play)
  for (let step = 0; step < clicks; step++) {
    await expect(page.getByTestId('play')).toHaveAttribute('data-moves', String(step))
    await page.getByTestId('forward').click()
  }
}
