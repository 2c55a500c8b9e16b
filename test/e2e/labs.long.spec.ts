import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { coveredLabs } from '../../src/core/lab/course.ts'
import { labFormat } from '../../src/core/lab/lab.ts'
import { request } from './app-request.ts'
import { expect, test } from './app.fixture.ts'
import { chooseEvent, figureFields } from './observation-form.ts'
import { cliOutput } from './recorded-file.ts'
import { installFailoverLab } from './released-lab.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

/** A panel that is still loading has a status too. */
const feedbackOf = (app: Page): Locator => app.getByRole('status').filter({ hasNotText: t('app.loading') })

/** Opens a lab, answers its prediction and optional estimate (a slider fraction), and goes to the experiment step. */
async function open(app: Page, lab: string, prediction: string, estimate?: string): Promise<Workbench> {
  const bench = new Workbench(app)
  await bench.open('app.labs')
  await (coveredLabs.has(lab) ? bench.openLab(lab) : app.locator(`[data-lab=${lab}]`).click())
  await bench.button('labs.next').click()
  await app.locator(`[data-option=${prediction}]`).click()
  await expect(feedbackOf(app)).toHaveText(t('labs.predicted'))
  await bench.button('labs.next').click()
  if (estimate !== undefined) {
    await app.getByRole('slider', { name: t('step.estimate') }).fill(estimate)
    await app.getByTestId('keep-guess').click()
  }
  // The first experiment of happens-before has the same seed for everyone.
  if (lab !== 'happens-before') await bench.enterStudentName()
  await expect(bench.button('labs.handIn')).toBeVisible()
  return bench
}

/** Goes to the observation, uses up its attempts, which opens the explanation, and goes on. */
async function failObservation(bench: Workbench): Promise<void> {
  const { page } = bench
  await bench.button('labs.next').click()
  await expect(bench.phase).toHaveText(t('bench.recorded'))
  for (const [attempt, feedback] of ['labs.markedWrong', 'labs.markedWrongAgain'].entries()) {
    for (const field of await figureFields(page).all())
      if ((await field.getAttribute('type')) === 'text') await field.fill(String(attempt - 9))
      else await chooseEvent(field, '', attempt * 500_000)
    await bench.button('labs.checkFigures').click()
    await expect(page.getByText(t(feedback))).toBeVisible()
  }
  await bench.button('labs.next').click()
}

/** Answers the observation of the lab on failover: at first with a wrong duration, and then correctly. */
async function findFailover(bench: Workbench, successor: string): Promise<void> {
  const { page } = bench
  const fields = figureFields(page)
  const crash = page.getByTestId('feed').locator('.row').filter({ hasText: 'Crash injected' })
  const crashSeconds = parseFloat(await crash.innerText())
  await chooseEvent(fields.nth(0), 'election timeout fires', crashSeconds * 1e6)
  await chooseEvent(fields.nth(1), `${successor} is elected leader`, crashSeconds * 1e6)
  await fields.nth(2).fill('0')
  await bench.button('labs.checkFigures').click()
  const marks = ['labs.markRight', 'labs.markRight', 'labs.markWrong'].map((key) => t(key))
  await expect(page.locator('[data-right]')).toHaveText(marks)
  await fields.nth(2).fill((parseFloat(await fields.nth(0).innerText()) - crashSeconds).toFixed(3))
  await bench.button('labs.checkFigures').click()
}

/** Answers the observation of the one-machine-more lab from the events of the controller and of the new owner. */
async function findMigration(app: Page): Promise<void> {
  await app.getByRole('button', { name: t('feed.showFilters'), exact: true }).click()
  const linesOf = async (node: string, text: string): Promise<number[][]> => {
    await app.getByRole('combobox', { name: t('feed.filter') }).selectOption(node)
    const rows = app.getByTestId('feed').locator('.row').filter({ hasText: text })
    await rows.first().waitFor({ state: 'attached' })
    return (await rows.allInnerTexts()).map((line) => line.match(/\b\d+(\.\d+)?/g)!.map(Number))
  }
  const [, , moved, keys] = (await linesOf('n1', 'keys moved'))[0]!
  const batches = await linesOf('n6', 'has persisted')
  const received = batches.reduce((sum, [, count]) => sum + count!, 0)
  const fields = figureFields(app)
  await fields.nth(0).fill(String(keys! - moved!))
  await fields.nth(1).fill(String(moved! - received))
  await fields.nth(2).click()
  await app.getByTestId('feed').locator('.row').filter({ hasText: 'has persisted' }).last().click()
}

/** Starts the step's run and waits until it is running; until then the previous run is still displayed. */
async function run(bench: Workbench): Promise<void> {
  await bench.run()
  await expect(bench.phase).toHaveAttribute('data-phase', 'running')
}

/** Runs the step unchanged to its end and submits the result. */
async function runAndSubmit(bench: Workbench, passes: boolean): Promise<void> {
  await bench.run()
  await bench.runToEnd()
  await submitAndExpect(bench, passes)
}

async function finishAndSubmit(bench: Workbench, passes: boolean): Promise<void> {
  await bench.finish()
  await submitAndExpect(bench, passes)
}

async function submitAndExpect(bench: Workbench, passes: boolean): Promise<void> {
  await bench.button('labs.handIn').click()
  await expect(bench.page.getByTestId('lab-result')).toHaveAttribute('data-passed', String(passes))
}

test('A lab on failover fails a run without a crash, passes one with a failover, and keeps its progress after a reload', async ({
  app,
}) => {
  const bench = await open(app, await installFailoverLab(app), 'pause', '0.8')
  await run(bench)
  await bench.leaderId()
  await finishAndSubmit(bench, false)

  await run(bench)
  await bench.leaderId()
  const leader = await bench.crashLeader()
  const next = await bench.anotherLeaderThan(leader)
  await bench.runFor(2)
  await finishAndSubmit(bench, true)
  await bench.button('labs.next').click()
  await expect(bench.phase).toHaveText(t('bench.recorded'))
  await findFailover(bench, next)
  await expect(app.getByText(t('labs.right'), { exact: true })).toBeVisible()
  await bench.button('labs.next').click()
  await expect(app.getByText(t('labs.predictionRight'))).toHaveCount(2)
  const explained = new RegExp(`the leader ${leader} crashed .* ${next} was elected \\d+ ms later`)
  await expect(app.getByRole('main')).toContainText(explained)
  await expect(app.getByRole('main')).not.toContainText(/[{}]/)

  await expect(app.getByRole('main')).toContainText(t('labs.you', { value: '1600 ms' }))
  await expect(app.getByRole('main')).toContainText(/measured: \d+ ms/)

  await app.reload()
  await bench.open('app.labs')
  await expect(app.locator('[data-lab=failover]')).toHaveAccessibleDescription(
    new RegExp(t('labs.progress', { done: 4, of: 4 })),
  )

  await app.locator('[data-lab=failover]').click()
  await bench.button('labs.reset').click()
  await bench.button('labs.resetCancel').click()
  await expect(app.getByRole('main')).toContainText(explained)
  await bench.button('labs.reset').click()
  await bench.button('labs.resetConfirm').click()
  await expect(app.locator('[data-step=story]')).toHaveAttribute('aria-current', 'step')
})

test(
  'The minority lab fails a run without a partition, and passes one that isolates the leader',
  { tag: '@soak' },
  async ({ app }) => {
    const bench = await open(app, 'minority-cut-off', 'larger')
    await run(bench)
    await bench.leaderId()
    await finishAndSubmit(bench, false)

    await run(bench)
    const leader = await bench.leaderId()
    await bench.command('command.isolateLeader')
    await bench.anotherLeaderThan(leader)
    await bench.runFor(2)
    await finishAndSubmit(bench, true)
  },
)

test(
  'The injected-bug lab fails a run that ends before the power cut, and explains the bug after a violating run',
  { tag: '@soak' },
  async ({ app }) => {
    const bench = await open(app, 'find-the-planted-bug', 'all')
    await app.locator('[data-step=explanation]').click()
    await expect(app.getByRole('main')).toContainText(t('labs.explanationLocked', { steps: '3, 4, 5' }))
    await expect(app.getByRole('main')).not.toContainText('fsync')
    await app.locator('[data-step=experiment]').click()
    // A click on Finish would race with the power cut at 4 s.
    const { steps } = await request(app, 'labs.open', 'find-the-planted-bug', labFormat)
    const { experiment } = steps.find((step) => step.kind === 'experiment')!
    await request(app, 'session.start', { ...experiment, durationSeconds: 3 })
    await bench.runToEnd()
    await submitAndExpect(bench, false)
    const result = app.getByTestId('lab-result')
    await expect(result).toContainText('Linearizability held')

    await bench.run()
    await bench.runToEnd()
    await expect(bench.verdict).toHaveAttribute('data-answer', 'illegal')
    await expect(result).toContainText(t('labs.otherRunResult'))
    await submitAndExpect(bench, true)
    await expect(result).not.toContainText(t('labs.otherRunResult'))
    await failObservation(bench)
    await app.locator('[data-option]:not([data-option=keeps-log-in-memory])').first().click()
    await bench.button('labs.checkAnswer').click()
    await expect(feedbackOf(app)).not.toContainText(t('labs.right'))
    await app.locator('[data-option=keeps-log-in-memory]').click()
    await bench.button('labs.checkAnswer').click()
    await expect(feedbackOf(app)).toContainText(t('labs.right'))
    await bench.button('labs.next').click()
    await expect(app.getByRole('main')).toContainText(/The injected bug: Acknowledged entries/)
  },
)

test(
  'The two-proposers lab fails unchanged settings, passes randomized backoff, and explains both runs',
  { tag: '@soak' },
  async ({ app }) => {
    const bench = await open(app, 'two-proposers', 'soon')
    await runAndSubmit(bench, true)
    await failObservation(bench)
    await runAndSubmit(bench, false)
    await expect(app.getByTestId('lab-result')).toContainText(
      'What should a proposer do after it is preempted?',
    )

    await app
      .getByRole('combobox', { name: 'Backoff after preemption' })
      .selectOption({ label: 'randomized backoff' })
    await runAndSubmit(bench, true)
    await bench.button('labs.next').click()
    await expect(app.getByRole('main')).toContainText(/That happened \d+ times in your first run/)
    await expect(app.getByRole('main')).toContainText(/preempted \d+ times and .* it was \d+ times/)
  },
)

test('A lab that was begun in release 0.4.0 can be finished, shows its key points, and saves a submission that can be graded', async ({
  app,
  dataFolder,
}) => {
  const bench = new Workbench(app)
  await request(app, 'labs.answer', { id: 'one-machine-more', format: 3 }, 'remainder-guess', 50)
  await bench.open('app.labs')
  await app.locator('[data-lab=one-machine-more]').click()
  await bench.enterStudentName()
  await runAndSubmit(bench, true)
  await bench.button('labs.next').click()
  await expect(bench.phase).toHaveText(t('bench.recorded'))
  await findMigration(app)
  await bench.button('labs.checkFigures').click()
  await expect(app.getByText(t('labs.right'), { exact: true })).toBeVisible()
  await bench.button('labs.next').click()
  await app.getByTestId('keep-guess').click()
  await app.getByRole('combobox', { name: 'Placement' }).selectOption({ label: 'consistent hashing (ring)' })
  await runAndSubmit(bench, true)
  // The step is about the keys that move, and not about availability.
  await expect(app.getByTestId('step-figures')).toContainText(
    /Keys moved \(%\).*Step \d · Placement: .*[\d.]+This run · Placement: consistent hashing[\d.]+/,
  )
  await expect(app.locator('[data-row=availability]')).toHaveCount(0)
  await bench.button('labs.next').click()
  await expect(app.getByText('and consistent hashing about 1/n.')).toBeVisible()
  await expect(app.getByRole('button', { name: /^Next: You hold the lock/ })).toBeVisible()

  await expect(app.getByRole('term')).toContainText(['shard', 'consistent hashing'])
  await expect(app.getByLabel(t('labs.yourName'))).toHaveValue('Ada')
  const saved = app.waitForEvent('download')
  await bench.button('labs.saveSubmission').click()
  const file = join(dataFolder, (await saved).suggestedFilename())
  await (await saved).saveAs(file)
  expect(await cliOutput(['labs', 'check', file])).toContain('Ada')

  const half = join(dataFolder, 'half.handin')
  writeFileSync(half, readFileSync(file, 'utf8').slice(0, 500))
  await bench.openGrading()
  const chooser = app.waitForEvent('filechooser')
  await bench.button('labs.chooseFiles').click()
  await (await chooser).setFiles([file, half])
  await expect(app.getByRole('row', { name: /^Ada/ })).toContainText(t('labs.progress', { done: 5, of: 5 }))
  await expect(app.getByRole('alert')).toContainText('half.handin: this file is truncated')
})

test(
  'A whole lab can be completed by keyboard, and each step receives the focus',
  { tag: '@soak' },
  async ({ app }) => {
    const bench = new Workbench(app)
    const { keyboard } = app
    const focused = app.locator('*:focus')
    /** Presses Tab until the target has the focus, at most 25 times. */
    const goTo = async (target: Locator): Promise<void> => {
      for (let pressed = 0; pressed < 25; pressed++) {
        if (await target.evaluate((element) => element === document.activeElement)) return
        await keyboard.press('Tab')
      }
      expect(await focused.textContent()).toBe(await target.textContent())
    }
    const next = async (kind: string): Promise<void> => {
      await goTo(bench.button('labs.next'))
      await keyboard.press('Enter')
      await expect(focused).toHaveAccessibleName(t(`step.${kind}`))
    }

    await installFailoverLab(app)
    await goTo(bench.button('app.learn'))
    await keyboard.press('Enter')
    await expect(app.getByTestId('forward')).toBeFocused()
    await bench.button('app.labs').press('Enter')
    await goTo(app.locator('[data-lab=leader-dies]'))
    await app.locator('[data-lab=failover]').press('Enter')
    await expect(focused).toHaveAccessibleName(t('step.story'))

    await next('prediction')
    await keyboard.press('Tab')
    await keyboard.press('ArrowDown')
    await keyboard.press('Space')
    await expect(feedbackOf(app)).toHaveText(t('labs.predicted'))

    await next('estimate')
    await keyboard.press('Tab')
    for (let i = 0; i < 5; i++) await keyboard.press('ArrowRight')
    await goTo(app.getByTestId('keep-guess'))
    await keyboard.press('Enter')
    await expect(app.getByLabel(t('labs.yourName'))).toBeFocused()
    await keyboard.type('Ada')
    await keyboard.press('Enter')
    await expect(focused).toHaveAccessibleName(t('step.experiment'))

    await keyboard.press('Space')
    await expect(bench.phase).toHaveAttribute('data-phase', 'running')
    const leader = await bench.leaderId()
    await keyboard.press(leader.slice(1))
    await keyboard.press('c')
    await bench.anotherLeaderThan(leader)
    await bench.runFor(2)
    await keyboard.press('f')
    await bench.untilSaved()
    await goTo(bench.button('labs.handIn'))
    await keyboard.press('Enter')
    await expect(app.getByTestId('lab-result')).toHaveAttribute('data-passed', 'true')
    await expect(bench.button('labs.handIn')).toBeFocused()

    await next('observation')
    await expect(bench.phase).toHaveText(t('bench.recorded'))
    for (const field of await app.getByTestId('event-field').all()) {
      await keyboard.press('Tab')
      await keyboard.press('Enter')
      await expect(app.getByTestId('feed')).toBeFocused()
      await keyboard.press('ArrowDown')
      await expect(focused).toContainText(`${leader} has crashed`)
      await keyboard.press('Enter')
      await expect(field).toBeFocused()
      await expect(field).toContainText(`${leader} has crashed`)
    }
    await keyboard.press('Tab')
    await keyboard.type('3')
    await keyboard.press('Enter')
    await expect(app.getByText(t('labs.markedWrong'))).toBeVisible()
    await keyboard.type('4')
    await keyboard.press('Enter')
    await expect(app.getByText(t('labs.markedWrongAgain'))).toBeVisible()

    await next('explanation')
    const clock = app.getByTestId('clock')
    const shown = await clock.textContent()
    await keyboard.press('ArrowRight')
    await expect(clock).not.toHaveText(shown!)

    await goTo(app.getByLabel(t('labs.yourName')))
    const saved = app.waitForEvent('download')
    await keyboard.press('Enter')
    expect((await saved).suggestedFilename()).toBe('failover-ada.handin')
  },
)

test(
  'The linearizability lab typesets formulas, and a history question can be answered by keyboard',
  { tag: '@soak' },
  async ({ app }) => {
    const bench = new Workbench(app)
    await bench.open('app.labs')
    await app.locator('[data-lab=linearizability]').click()
    await expect(app.locator('.katex-display')).toBeVisible()
    const fonts = await app.evaluate(async () => (await document.fonts.load('1em KaTeX_Main')).length)
    expect(fonts).toBe(1)

    await app.locator('[data-step=history]').nth(1).click()
    await expect(feedbackOf(app)).toHaveText(t('labs.stepLocked', { number: 2 }))
    await app.getByTestId('go-to-prediction').click()
    await app.locator('[data-option]').first().click()
    await app.locator('[data-step=history]').nth(1).click()
    const timeline = app.getByRole('application', {
      name: t('analysis.picture', { operations: 7, lanes: 3 }),
    })
    await expect(timeline).toBeVisible()
    await app.getByTestId('history-is-legal').click()
    await expect(feedbackOf(app)).toHaveText(t('labHistory.notLegal'))
    // The stale read is the last operation of the third process.
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown', 'End', 'Enter']) await timeline.press(key)
    await expect(feedbackOf(app)).toHaveText(t('labs.right'))
  },
)

test(
  'The happens-before lab keeps vector timestamps visible for its question, and its run does not block the next lab',
  { tag: '@soak' },
  async ({ app }) => {
    const bench = await open(app, 'happens-before', 'not-after')
    await runAndSubmit(bench, true)
    await app.getByText('n1 commits T1-1.').click()
    await expect(app.getByRole('button', { name: t('bench.play'), exact: true })).toBeVisible()
    await bench.openTab('timeline')
    await app.getByRole('combobox', { name: t('timeline.clock-label') }).selectOption('vector')
    await bench.button('labs.next').click()
    await expect(app.locator('[data-option=concurrent]')).toBeVisible()
    await expect(
      app.getByRole('button', { name: /^Vote from n2 .* timestamp \[7,5,3\] when sent/ }),
    ).toBeAttached()

    await bench.open('app.labs')
    await app.locator('[data-lab=nines]').click()
    await expect(bench.button('bench.run')).toBeVisible()
  },
)
