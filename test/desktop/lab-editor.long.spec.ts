/** A homework of seven steps is made, solved, graded and returned, without a text editor or a terminal. */
import { copyFileSync, mkdirSync, existsSync, readFileSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import type { Locator, Page } from '@playwright/test'
import type { MyLab } from '../../src/contract/lab-editor.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import type { BoardStep } from '../../src/core/lab/editing/board-task.ts'
import { axeViolations } from '../e2e/axe.ts'
import { request } from '../e2e/app-request.ts'
import { playMoves } from '../e2e/puzzle-player.ts'
import { t } from '../e2e/screen-text.ts'
import { Workbench } from '../e2e/workbench.ts'
import { Camera } from './camera.ts'
import { expect, test } from './desktop.fixture.ts'
import { handOver } from './ordinary-user.ts'

const replicated = {
  name: 'Asynchronous replication',
  protocol: 'primary-backup',
  driver: 'simulated',
  nodes: 4,
  config: { mode: 'asynchronous' },
  workload: { kind: 'set', clients: 4, ratePerSecond: 12, targeting: 'any' },
  faults: [{ kind: 'delay', links: 'all', meanMs: 10, jitterMs: 0, atMs: 0, untilMs: null }],
}
const isolation = { kind: 'partition', shape: 'isolate', target: 'leader', clients: 'home', atMs: 2_000 }

/** A trial is a hundred simulations, so only the test's own time limits it. */
const untilTried = { timeout: 0 }

/** To look at the screens, run the test with `--update-snapshots all`. */
async function saveScreen(app: Page, name: string): Promise<void> {
  if (test.info().config.updateSnapshots === 'all')
    await app.screenshot({ path: test.info().outputPath(`${name}.png`) })
}

async function primaryOf(bench: Workbench): Promise<string> {
  return (await bench.nodesWithStatus('primary').getAttribute('data-node'))!
}

class Teacher {
  readonly app: Page
  readonly bench: Workbench
  /** Since the last task was solved. */
  clickCount = 0

  constructor(app: Page) {
    this.app = app
    this.bench = new Workbench(app)
  }

  async click(target: Locator | string): Promise<void> {
    this.clickCount++
    await (typeof target === 'string' ? this.bench.button(target) : target).click()
  }

  /** The step's text has the focus. */
  async write(text: string): Promise<void> {
    await expect(this.app.getByTestId('step-form').locator('textarea').first()).toBeFocused()
    await this.app.keyboard.insertText(text)
  }

  async ask(kind: string, question: string): Promise<void> {
    await this.bench.choose('labEditor.addQuestion', `labEditor.add.${kind}`)
    await this.write(question)
  }

  async addTo(title: string): Promise<void> {
    await this.click(this.app.getByRole('dialog').getByRole('button', { name: title }))
  }

  async addRun(title: string): Promise<void> {
    this.clickCount = 0
    await this.click('runs.export')
    await this.click(this.app.getByRole('menuitem', { name: t('myLabs.add') }))
    await this.addTo(title)
  }

  parse(experiment: object): Promise<Experiment> {
    return request(this.app, 'experiments.parse', JSON.stringify(experiment))
  }

  async simulate(experiment: object): Promise<void> {
    const id = await request(this.app, 'runs.simulate', await this.parse(experiment), null)
    await this.app.evaluate((hash) => void (location.hash = hash), `#run=${id}`)
    await expect(this.bench.phase).toHaveAttribute('data-bench-run', id)
  }

  async start(experiment: object): Promise<void> {
    const parsed = await this.parse(experiment)
    await this.bench.choose('labEditor.addTask', 'labEditor.solve.run')
    await request(this.app, 'session.start', parsed, 0.5)
    await this.app.reload()
    await this.bench.openTab('cluster')
  }

  async expectWorking(): Promise<void> {
    const trial = this.app.getByTestId('trial')
    await expect(trial).toHaveAttribute('data-state', 'yes', untilTried)
    expect(this.clickCount, 'clicks beyond solving the task').toBeLessThanOrEqual(10)
  }

  async look(name: string): Promise<void> {
    await saveScreen(this.app, name)
    expect.soft(await axeViolations(this.app), name).toEqual([])
  }
}

test(
  'A teacher makes a homework by solving its tasks once',
  { tag: '@soak' },
  async ({ openWindow, desktop, home, program }) => {
    test.setTimeout(2 * test.info().timeout)
    const { app, quit } = await openWindow()
    await new Camera(app, desktop, 'en').frame(768, 1366)
    const teacher = new Teacher(app)
    const { bench } = teacher
    const form = app.getByTestId('step-form')
    const goal = (key: string): Locator => app.locator(`[data-goal="${key}"]`)
    const title = 'Homework 3: replication and failover'

    await bench.open('app.labs')
    await bench.button('myLabs.new').click()
    await app.getByLabel(t('labEditor.title')).fill(title)
    await teacher.look('new')

    await teacher.ask('prediction', 'Is the write still there?')
    await form.getByLabel(t('labEditor.option', { number: 1 }), { exact: true }).fill('Yes, always.')
    await form
      .getByLabel(t('labEditor.option', { number: 2 }), { exact: true })
      .fill('Not if only the primary had it.')
    await form.getByLabel(t('labEditor.isCorrect', { number: 2 })).check()
    await teacher.look('prediction')

    await teacher.start({ ...replicated, durationSeconds: 600 })
    await bench.runFor(1)
    await bench.chooseFromNodeMenu(await primaryOf(bench), 'faults.isolate')
    await bench.runFor(2.5)
    await bench.finish()
    await teacher.addRun(title)
    await teacher.write(
      'Lose an acknowledged write\n\nWith one move, make the cluster lose a write that a client was told had succeeded.',
    )
    await expect(goal('lostWrites')).toBeVisible(untilTried)
    await teacher.look('no-goal')
    await teacher.click(goal('lostWrites').getByRole('checkbox'))
    await teacher.expectWorking()
    await teacher.look('moves')

    await teacher.ask('free-text', 'Which write did you lose?')
    await form.getByLabel(t('labEditor.field.about')).selectOption({ index: 1 })
    await teacher.look('written')

    await teacher.simulate({
      ...replicated,
      config: { mode: 'semi-synchronous' },
      durationSeconds: 6,
      faults: [...replicated.faults, isolation],
    })
    await teacher.addRun(title)
    await teacher.write('Safe, and under 60 ms')
    await teacher.click(form.getByRole('radio', { name: t('labEditor.mode.settings') }))
    const mode = app.locator('[data-setting="config.mode"]')
    await teacher.click(mode.getByRole('checkbox'))
    await mode.getByRole('combobox').last().selectOption('asynchronous')
    teacher.clickCount += 2
    await teacher.click(goal('latencyP50Ms').getByRole('checkbox'))
    await goal('latencyP50Ms').getByRole('textbox').fill('60')
    await expect(app.getByTestId('trial')).toHaveAttribute('data-state', 'no', untilTried)
    await teacher.look('suggestion')
    await teacher.click('labEditor.remedyButton.goal')
    await teacher.expectWorking()
    await teacher.look('settings')

    await teacher.ask('free-text', 'What do your settings cost?')
    await form.getByLabel(t('labEditor.field.about')).selectOption({ index: 2 })

    await expect(app.getByTestId('save-status')).toHaveText(t('labEditor.saved', { points: 13 }))
    await app.evaluate(() => (location.hash = '#play=paxos-second'))
    const board = app.getByTestId('play')
    for (let step = 1; step <= 5; step++) {
      await board.getByTestId('forward').or(board.locator('[data-choice]').first()).click()
      if (await board.locator('[data-choice]').first().isVisible())
        await board.locator('[data-choice]').first().click()
      await expect(board).toHaveAttribute('aria-busy', 'false')
    }
    await teacher.look('board-before')
    await board
      .getByRole('button', { name: /^Switch/ })
      .first()
      .click()
    teacher.clickCount = 0
    await teacher.click('myLabs.add')
    await teacher.look('dialog')
    await teacher.addTo(title)
    await teacher.write(
      'Make Paxos choose two values. The proposers ignore what the acceptors have accepted.',
    )
    await teacher.expectWorking()
    await teacher.look('board')

    await teacher.ask(
      'number',
      'The smallest R\n\nWith \\(N = 5\\) and \\(W = 2\\), which is the smallest \\(R\\) that overlaps every write?',
    )
    await form.getByLabel(t('labEditor.correctNumber')).fill('4')
    await expect(app.getByTestId('save-status')).toHaveText(t('labEditor.saved', { points: 19 }))
    await teacher.look('number')

    const steps = app.getByRole('navigation', { name: t('board.steps') }).getByRole('listitem')
    await steps.nth(1).click()
    await app.locator('[data-row=nothing]').getByRole('button').click()
    await expect(bench.verdict).toHaveAttribute('data-final', 'true')
    await teacher.look('row')
    await bench.button('myLabs.backToEditor').click()
    await bench.button('labEditor.try').click()
    await expect(bench.button('myLabs.backToEditor')).toBeVisible(untilTried)
    await teacher.look('tryout')
    await bench.button('myLabs.backToEditor').click()

    await request(app, 'settings.set', { language: 'zh-CN', theme: 'dark' })
    await app.reload()
    for (const index of [1, 3, 5]) {
      await app.locator('.steps li').nth(index).click()
      await expect(app.getByTestId('trial')).toHaveAttribute('data-state', 'yes', untilTried)
      await teacher.look(`zh-${index + 1}`)
    }
    await request(app, 'settings.set', { language: 'en', theme: 'light' })
    await app.reload()
    const [handout, submission, returned] = ['homework.faultlab', 'ada.handin', 'returned.zip'].map((name) =>
      join(home, name),
    ) as [string, string, string]
    await bench.button('handout.button').click()
    await bench.button('handout.save').click()
    await expect(() => desktop.dialog()).toPass(untilTried)
    await desktop.save(handout)
    await expect.poll(() => existsSync(handout)).toBe(true)
    await app
      .getByTestId('hand-out')
      .getByRole('button', { name: t('handout.close'), exact: true })
      .click()
    await expect(app.getByTestId('hand-out')).toHaveCount(0)
    await bench.button('labs.back').click()
    await teacher.look('course')
    const [mine] = await request(app, 'editor.list')
    const puzzle = (await request(app, 'editor.open', mine!.id)).lab.steps[5] as BoardStep
    await quit()

    const aside = join(home, 'teacher')
    renameSync(program.dataFolder, aside)
    mkdirSync(program.dataFolder)
    copyFileSync(join(aside, 'settings.json'), join(program.dataFolder, 'settings.json'))
    handOver(home)
    const student = await openWindow(handout)
    await new Camera(student.app, desktop, 'en').frame(768, 1366)
    await solve(student.app, puzzle.solution!)
    await desktop.save(submission)
    await student.quit()
    renameSync(program.dataFolder, join(home, 'student'))
    renameSync(aside, program.dataFolder)

    const { app: grader, drop } = await openWindow()
    await drop([submission])
    await expect(grader.getByTestId('total')).toContainText('13 + ? / 19', untilTried)
    for (const index of [2, 4]) {
      await grader.locator('[data-cell]').nth(index).click()
      await grader.getByTestId('points').fill('3')
      await grader.getByTestId('points').press('Enter')
      await saveScreen(grader, `graded-${index + 1}`)
      await grader.evaluate(() => void (location.hash = '#screen=labs'))
      await new Workbench(grader).choose('labs.forTeachers', 'labs.grade')
    }
    await expect(grader.getByTestId('total')).toContainText('19 / 19')
    await new Workbench(grader).button('class.return').click()
    await grader.getByRole('dialog').locator('.primary').click()
    await desktop.save(returned)
    await expect(grader.getByRole('dialog')).toHaveCount(0)
    expect(Object.keys(unzipSync(readFileSync(returned))).join()).toMatch(/Ada/i)
  },
)

test('A picture of 20 MB is pasted, the line is dragged, and a comparison and a state become questions', async ({
  openWindow,
  desktop,
}) => {
  test.slow()
  const { app } = await openWindow()
  await new Camera(app, desktop, 'en').frame(768, 1366)
  const teacher = new Teacher(app)
  const { bench } = teacher
  const text = app.getByTestId('step-form').locator('textarea').first()
  const steps = async () =>
    (await request(app, 'editor.open', (await request(app, 'editor.list'))[0]!.id)).lab.steps

  const crash = { kind: 'crash', target: 'leader', atMs: 1_000, untilMs: 3_000 }
  await teacher.simulate({ ...replicated, durationSeconds: 4, faults: [crash] })
  await bench.choose('runs.export', 'myLabs.add')
  const line = app.getByRole('slider', { name: t('labEditor.line') })
  const timeline = (await app.getByTestId('task-timeline').boundingBox())!
  await line.hover()
  await app.mouse.down()
  await app.mouse.move(timeline.x + timeline.width / 2, timeline.y + timeline.height / 2)
  await app.mouse.up()
  await expect.poll(steps).toMatchObject([{ solution: { heals: [{ fault: 0, atMs: 3_000 }] } }])

  const bytes = await text.evaluate(async (area) => {
    const canvas = new OffscreenCanvas(2_700, 2_000)
    const noise = new ImageData(canvas.width, canvas.height)
    for (let start = 0; start < noise.data.length; start += 65_536)
      crypto.getRandomValues(noise.data.subarray(start, start + 65_536))
    canvas.getContext('2d')!.putImageData(noise, 0, 0)
    const file = new File([await canvas.convertToBlob()], 'noise.png', { type: 'image/png' })
    const clipboardData = new DataTransfer()
    clipboardData.items.add(file)
    area.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
    return file.size
  })
  expect(bytes).toBeGreaterThan(20e6)
  await expect(app.getByTestId('step-preview').locator('img')).toHaveAttribute('src', /^data:image\/jpeg/)
  await expect(app.locator('[data-goal]').first()).toBeVisible(untilTried)
  await teacher.look('repair')

  await bench.choose('labEditor.addTask', 'labEditor.solve.acceptors')
  await app.getByTestId('given').locator('textarea').fill('accepted 2 x\naccepted 2 y\npromised 2')
  await teacher.look('given')
  await expect(app.getByTestId('solving')).toContainText(t('myLabs.untitled'))
  await bench.button('myLabs.addState').click()
  await expect(app.getByLabel(t('labEditor.isCorrect', { number: 2 }))).toBeChecked()
  await teacher.look('state')

  await bench.setUp('simulated', 2)
  await bench.compare('node-settings', '3 nodes')
  await teacher.click('runs.export')
  await app.getByRole('menuitem', { name: t('myLabs.add') }).click(untilTried)
  await teacher.addTo(t('myLabs.untitled'))
  await teacher.write('What do more nodes cost?')
  await expect
    .poll(async () => (await steps())[2])
    .toMatchObject({ kind: 'free-text', comparison: { vary: 'nodes' } })
  const [{ id }] = (await request(app, 'editor.list')) as [MyLab]
  expect(await request(app, 'editor.problems', (await request(app, 'editor.open', id)).lab)).toEqual([])
})

/** Answers the seven steps, and clicks the button that saves the submission. */
async function solve(app: Page, puzzleMoves: readonly string[]): Promise<void> {
  const bench = new Workbench(app)
  const look = (name: string) => saveScreen(app, `student-${name}`)
  const goTo = (number: number) =>
    app
      .locator('[data-step]')
      .nth(number - 1)
      .click()
  const write = async (text: string): Promise<void> => {
    await app.getByLabel(t('step.free-text'), { exact: true }).and(app.locator('textarea')).fill(text)
    await bench.button('grading.saveAnswer').click()
  }
  await app.locator('[data-option]').filter({ hasText: 'Not if' }).click()
  await goTo(2)
  await look('lock')
  await bench.button('labs.homework.lock').click()
  await bench.enterStudentName()
  await bench.runStep()
  await bench.runFor(1)
  await bench.chooseFromNodeMenu(await primaryOf(bench), 'faults.isolate')
  await bench.runFor(3)
  await look('2')
  await bench.button('bench.finish').first().click()
  await expect(app.getByTestId('lab-result')).toHaveAttribute('data-passed', 'true')
  await goTo(3)
  await write('The first one after the partition.')
  await goTo(4)
  await app.getByLabel(t('primary-backup.config.mode'), { exact: true }).selectOption('semi-synchronous')
  await bench.runStep()
  await bench.runToEnd()
  await expect(app.getByTestId('lab-result')).toHaveAttribute('data-passed', 'true')
  await look('4')
  await goTo(5)
  await write('One round trip for each write.')
  await goTo(6)
  await expect(app.getByTestId('puzzle')).toHaveAttribute('aria-busy', 'false')
  await look('6')
  // The student has the teacher's tools, so a request is chosen from a menu of all nodes.
  expect(puzzleMoves[0]).toBe('request B')
  await bench.button('board.button.send').click()
  await app.getByRole('menuitem', { name: /B. → n2$/ }).click()
  await expect(app.getByTestId('puzzle')).toHaveAttribute('data-moves', '1')
  await playMoves(app, puzzleMoves.slice(1))
  await goTo(7)
  await app.getByLabel(t('labs.yourAnswer')).fill('4')
  await app.getByLabel(t('labs.yourAnswer')).press('Enter')
  await expect(app.getByText(t('labs.homework.saved'))).toBeVisible()
  await look('7')
  await bench.button('labs.saveSubmission').click()
}
