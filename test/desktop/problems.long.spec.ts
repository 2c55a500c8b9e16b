/** Three exercises with parts, from the editor to the returned report: a Paxos position, a history, and logical clocks. */
import '../catalogue.ts'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import type { EditedLab } from '../../src/core/lab/editing/edited-lab.ts'
import { languages, type Language } from '../../src/core/text/language.ts'
import { request } from '../e2e/app-request.ts'
import { axeViolations } from '../e2e/axe.ts'
import { uiTexts } from '../e2e/screen-text.ts'
import { Camera } from './camera.ts'
import { expect, test } from './desktop.fixture.ts'
import { handOver } from './ordinary-user.ts'

const untilTried = { timeout: 0 }
const proposal = (client: string, node: string, value: string) => ({
  client,
  node,
  operation: { f: 'propose', key: 'd1', value },
})
const fromN2 = ['n2>n4 Prepare', 'n2>n5 Prepare']
const solution = ['n4>n2 Promise', 'n5>n2 Promise', 'n2>n4 Accept', 'n2>n5 Accept'].map(
  (message) => `deliver ${message}`,
)

/** Making a task on a board has a spec of its own. */
const paxosTask = (words: (en: string, zh: string) => object) => ({
  kind: 'puzzle',
  id: 'paxos',
  title: words('A value is chosen', '选定一个值'),
  text: words(
    'Both proposers have sent Prepare, and one message was lost. Continue until a value is chosen.',
    '两个提议者都发出了 Prepare，其中一条消息丢失了。请继续，直到选定一个值。',
  ),
  goal: [{ kind: 'fact', fact: 'chosen', label: words('A value is chosen', '选定了一个值') }],
  experiment: {
    protocol: 'paxos',
    nodes: 5,
    config: { acceptors: 3, learners: 2, proposers: 2, backOff: 'none', retryMs: 5000, catchUpMs: 10000 },
    workload: { kind: 'decree', clients: 2 },
  },
  requests: { A: proposal('c1', 'n1', 'A'), B: proposal('c2', 'n2', 'B') },
  opening: [
    'request A',
    'request B',
    ...['n3', 'n4', 'n5'].map((node) => `deliver n1>${node} Prepare`),
    'drop n2>n3 Prepare',
    ...fromN2.map((message) => `deliver ${message}`),
  ],
  solution,
})

/** P1 sends to Q1, and Q2 to R2. */
const clocks = [
  ['P1', '1', '[1,0,0]'],
  ['P2', '2', '[2,0,0]'],
  ['Q1', '2', '[1,1,0]'],
  ['Q2', '3', '[1,2,0]'],
  ['R1', '1', '[0,0,1]'],
  ['R2', '4', '[1,2,2]'],
] as const
const events = [
  ['P1', 90, 30],
  ['P2', 260, 30],
  ['Q1', 170, 100],
  ['Q2', 290, 100],
  ['R1', 130, 170],
  ['R2', 380, 170],
] as const
const figure = `<svg xmlns="http://www.w3.org/2000/svg" width="460" height="200" font-size="15" font-family="sans-serif"><rect width="460" height="200" fill="#fff"/><path d="M20 30H440M20 100H440M20 170H440" stroke="#999"/><path d="M90 30L170 100M290 100L380 170" stroke="#06c"/>${events.map(([name, x, y]) => `<circle cx="${x}" cy="${y}" r="4"/><text x="${x + 4}" y="${y - 8}">${name}</text>`).join('')}</svg>`

class Screen {
  readonly app: Page
  readonly t: ReturnType<typeof uiTexts>

  constructor(app: Page, language: Language) {
    this.app = app
    this.t = uiTexts(language)
  }

  button(key: string, values = {}) {
    return this.app.getByRole('button', { name: this.t(key, values), exact: true })
  }

  field(key: string, values = {}) {
    return this.app.getByLabel(this.t(key, values), { exact: true })
  }

  async choose(menu: string, item: string): Promise<void> {
    const count = await this.app.locator('.steps li').count()
    await this.button(menu).click()
    await this.app.getByRole('menuitem', { name: this.t(item), exact: true }).click()
    await expect(this.app.locator('.steps li')).toHaveCount(count + 1)
  }

  async addPart(kind: string, question: string): Promise<void> {
    await this.choose('parts.addPart', `labEditor.add.${kind}`)
    await this.field('labEditor.field.question').fill(question)
  }

  async look(name: string): Promise<void> {
    await this.app.screenshot({ path: test.info().outputPath(`${name}.png`) })
    expect.soft(await axeViolations(this.app), name).toEqual([])
  }
}

for (const language of languages)
  test(
    `problems with parts are made, handed out, answered, graded and returned, in ${language}`,
    { tag: '@soak' },
    async ({ desktop, home, program, openWindow }) => {
      test.slow()
      const say = (en: string, zh: string): string => (language === 'en' ? en : zh)
      const [handout, submission, returned, picture] = [
        'set.faultlab',
        'ada.handin',
        'returned.zip',
        'events.svg',
      ].map((name) => join(home, name)) as [string, string, string, string]
      writeFileSync(picture, figure)
      async function start(...args: string[]) {
        const settings = { format: 2, language, theme: language === 'en' ? 'light' : 'dark', layout: {} }
        writeFileSync(join(program.dataFolder, 'settings.json'), JSON.stringify(settings))
        handOver(home)
        const window = await openWindow(...args)
        await new Camera(window.app, desktop, language).frame(768, 1366)
        return { ...window, screen: new Screen(window.app, language) }
      }
      const modelAnswer = say('Let P4 read b before a.', '让 P4 先读到 b，再读到 a。')

      const id = await test.step('the teacher makes them', async () => {
        const { app, screen, quit } = await start()
        const made = await request(app, 'editor.create', language)
        const { lab } = await request(app, 'editor.open', made)
        const steps = [paxosTask((en, zh) => ({ [language]: say(en, zh) }))]
        await request(app, 'editor.save', lab, { ...lab, steps } as unknown as EditedLab)
        await app.evaluate(() => void (location.hash = '#screen=labs'))
        await app.getByTestId('my-labs').getByRole('button').first().click()
        await screen.field('labEditor.title').fill(say('Problem set 2', '习题二'))

        await screen.addPart(
          'prediction',
          say('All remaining messages arrive. Which value is chosen?', '其余消息都会到达。哪个值被选定？'),
        )
        await screen.button('labEditor.addOption').click()
        for (const [index, text] of ['B', 'A', say('None of the above', '以上都不是')].entries())
          await screen.field('labEditor.option', { number: index + 1 }).fill(text)
        await screen.field('labEditor.isCorrect', { number: 1 }).check()
        await screen.button('parts.optionDown', { number: 1 }).click()
        await screen.field('parts.keepsOrder').check()
        await expect(app.getByTestId('step-preview').locator('[data-party=n1]')).toBeVisible(untilTried)
        await screen.look('editor-board')
        await screen.addPart(
          'short-answer',
          say('Which acceptors refuse the Accept of n1?', '哪些接受者会拒绝 n1 的 Accept？'),
        )
        await screen.field('parts.key').fill('n4, n5')
        await screen.field('parts.orderCounts').uncheck()

        await app.locator('.steps li').last().click()
        await screen.choose('parts.addProblem', 'parts.add.typedHistory')
        await screen
          .field('parts.field.typedHistory')
          .fill('P1: W(x)a\nP2:       W(x)b\nP3:             R(x)b R(x)a\nP4:             R(x)a       R(x)b')
        await screen.look('editor-history')
        await screen.choose('parts.addPart', 'parts.ask.causal')
        await screen.choose('parts.addPart', 'parts.ask.sequential')
        await screen.look('editor-key')
        await screen.addPart(
          'free-text',
          say(
            'Change one process so that the history is sequentially consistent.',
            '修改一个进程，使这段历史满足顺序一致性。',
          ),
        )
        await screen.field('parts.modelAnswer').fill(modelAnswer)

        await screen.choose('parts.addProblem', 'parts.add.text')
        await screen
          .field('labEditor.field.text')
          .fill(
            say(
              'P1 sends a message to Q1, and Q2 one to R2. All clocks start at 0.',
              'P1 向 Q1 发送一条消息，Q2 向 R2 发送一条消息。所有时钟从 0 开始。',
            ),
          )
        const chooser = app.waitForEvent('filechooser')
        await screen.button('labEditor.addPicture').click()
        await (await chooser).setFiles(picture)
        await expect(app.getByTestId('step-preview').locator('img')).toBeVisible()
        await screen.addPart(
          'short-answer',
          say('Give the timestamps of each event.', '写出每个事件的时间戳。'),
        )
        await screen.button('parts.addColumn').click()
        for (const [index, heading] of ['Lamport', say('Vector', '向量')].entries())
          await screen.field('parts.column', { number: index + 1 }).fill(heading)
        for (const [index, [event, ...keys]] of clocks.entries()) {
          if (index > 0) await app.keyboard.press('Enter')
          await screen.field('parts.row', { number: index + 1 }).fill(event)
          for (const [column, key] of keys.entries())
            await screen.field('parts.keyAt', { row: index + 1, column: column + 1 }).fill(key)
        }
        await screen.field('labEditor.points').fill('6')
        await screen.look('editor-table')

        await screen.button('handout.button').click()
        await screen.button('handout.save').click()
        await expect(() => desktop.dialog()).toPass(untilTried)
        await desktop.save(handout)
        await expect.poll(() => existsSync(handout)).toBe(true)
        expect(readFileSync(handout, 'utf8')).not.toMatch(/"(accepted|model|modelAnswer|why|correct)"/)
        await quit()
        return made
      })

      await test.step('a student answers them', async () => {
        const aside = join(home, 'teacher')
        renameSync(program.dataFolder, aside)
        mkdirSync(program.dataFolder)
        const { app, screen, quit } = await start(handout)
        const parts = app.getByTestId('part')
        await expect(app.getByTestId('asked-board')).toBeVisible()
        await expect(parts.getByRole('radio')).toHaveText(['A', 'B', say('None of the above', '以上都不是')])
        await parts.getByRole('radio', { name: 'B', exact: true }).click()
        await screen.look('student-prediction')
        await screen.button('labs.homework.lock').click()
        await screen.field('labs.yourAnswer').fill('{N5，n4}')
        await expect(parts.getByText(screen.t('labs.homework.saved'))).toBeVisible()
        await screen.look('student-board')
        await request(app, 'labs.play', id, 'paxos', solution)

        await app.locator('[data-step=problem]').first().click()
        for (const index of [0, 1])
          await parts
            .nth(index)
            .getByRole('radio', { name: screen.t('parts.answer.ok') })
            .click()
        await parts.getByRole('textbox').fill(say('Swap the reads of P4.', '交换 P4 的两次读。'))
        await expect(parts.getByText(screen.t('grading.answerSaved'))).toBeVisible()
        await screen.look('student-history')
        await screen.button('labs.next').click()
        const typed = clocks.flatMap(([, lamport, vector]) => [
          lamport,
          vector.replace('[', '(').replace(']', ')'),
        ])
        for (const [index, text] of typed.with(10, 'four').with(11, '<b>(1,2,1)</b>').entries())
          await parts.getByRole('textbox').nth(index).fill(text)
        await screen.field('labs.yourName').fill('Ada')
        await expect(parts.getByText(screen.t('labs.homework.saved'))).toBeVisible()
        await screen.look('student-table')
        await app.getByTestId('case').locator('img').click()
        await expect(app.getByRole('dialog')).toBeVisible()
        await screen.look('student-picture')
        await app.keyboard.press('Escape')
        await screen.button('labs.saveSubmission').click()
        await desktop.save(submission)
        await expect.poll(() => existsSync(submission)).toBe(true)
        await screen.button('labs.back').click()
        await screen.look('student-course')
        await quit()
        renameSync(program.dataFolder, join(home, 'student'))
        renameSync(aside, program.dataFolder)
      })

      await test.step('the teacher grades and returns them', async () => {
        const { app, screen, drop } = await start()
        await drop([submission])
        const cells = app.getByTestId('class-grid').locator('tbody [data-cell]')
        await expect(cells).toHaveText(['1', '2', '4', '2', '0', screen.t('class.toGrade'), '5'], untilTried)
        await cells.first().click()
        await expect(app.getByTestId('work')).toHaveAttribute('aria-busy', 'false')
        await screen.look('grading-prediction')
        await screen.button('class.toClass').click()
        await cells.nth(5).click()
        await expect(app.getByTestId('model-answer')).toContainText(modelAnswer)
        await app.keyboard.press('3')
        await screen.look('grading-history')
        await screen.button('class.toClass').click()
        await cells.last().click()
        await screen.look('grading-table')
        await screen.button('parts.acceptAnswer', { answer: 'four' }).click()
        await expect(screen.button('handout.edits.confirm')).toBeEnabled()
        await screen.look('grading-accept')
        await screen.button('handout.edits.confirm').click()
        await expect(app.getByRole('dialog')).toHaveCount(0, untilTried)
        await expect(screen.button('parts.acceptAnswer', { answer: 'four' })).toHaveCount(0)
        await screen.button('class.toClass').click()
        await expect(cells.last()).toHaveText('5.5')
        await screen.button('class.return').click()
        await app.getByRole('dialog').getByRole('checkbox').first().check()
        await screen.button('class.saveReports', { count: 1 }).click()
        await expect(() => desktop.dialog()).toPass(untilTried)
        await desktop.save(returned)
        await expect.poll(() => existsSync(returned)).toBe(true)
        await app.evaluate(() => void (location.hash = '#screen=labs'))
        await expect(app.getByTestId('my-labs')).toBeVisible()
        await screen.look('teacher-course')
        const [, page] = Object.entries(unzipSync(readFileSync(returned))).find(([name]) =>
          name.endsWith('.html'),
        )!
        const report = strFromU8(page)
        writeFileSync(test.info().outputPath('report.html'), report)
        for (const text of [modelAnswer, 'R(x)b', 'data:image/', '&lt;b&gt;(1,2,1)'])
          expect(report).toContain(text)
      })
    },
  )
