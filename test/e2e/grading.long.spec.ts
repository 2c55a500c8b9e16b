import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { zipSync } from 'fflate'
import { expect, test } from './app.fixture.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

const labFile = fileURLToPath(new URL('../inputs/graded/lab.json', import.meta.url))

test('A lab with a free text is taken, submitted, graded from a zip archive and entered into a gradebook', async ({
  app,
  dataFolder,
}) => {
  const bench = new Workbench(app)
  const choose = async (button: string, path: string): Promise<void> => {
    const chooser = app.waitForEvent('filechooser')
    await bench.button(button).click()
    await (await chooser).setFiles(path)
  }
  const downloaded = async (action: () => Promise<void>): Promise<Buffer> => {
    const download = app.waitForEvent('download')
    await action()
    return readFileSync(await (await download).path())
  }
  const text = 'They share a node, <b>which</b> has the latest write.'

  await bench.open('app.labs')
  await choose('labs.openFile', labFile)
  await app.locator('[data-option=yes]').click()
  await bench.button('labs.next').click()
  await app.getByRole('slider', { name: t('step.estimate') }).fill('0.9')
  await app.getByTestId('keep-guess').click()
  await bench.runStep()
  await bench.runToEnd()
  await bench.button('labs.handIn').click()
  await expect(app.getByTestId('lab-points')).toHaveText('4 of 13 points')
  await bench.button('labs.next').click()
  for (const option of ['one', 'two']) {
    await app.locator(`[data-option=${option}]`).click()
    await bench.button('labs.checkAnswer').click()
    await expect(app.locator('.now').getByRole('status')).toBeVisible()
  }
  await bench.button('labs.next').click()
  await app.getByRole('textbox', { name: t('step.free-text') }).fill(text)
  await bench.button('labs.next').click()
  // The points come from the prediction, the experiment, and half of the question.
  await expect(app.getByTestId('lab-points')).toHaveText('6 of 13 points, 5 pending')
  await app.getByLabel(t('labs.yourName')).fill('Student 001')
  await app.getByLabel(t('grading.studentId')).fill('S001')
  const submission = await downloaded(() => bench.button('labs.saveSubmission').click())

  const [archive, gradebook] = [join(dataFolder, 'class.zip'), join(dataFolder, 'gradebook.csv')]
  writeFileSync(
    archive,
    zipSync({
      'Student 001_71_assignsubmission_file/graded.handin': submission,
      'b/graded.handin': submission.subarray(0, 300),
    }),
  )
  const rows = (points: string): string =>
    `First name,Last name,ID number,Homework 1 (Real)\nStudent,001,S001,${points}\nStudent,002,S002,-\n`
  writeFileSync(gradebook, rows('-'))
  await bench.openGrading()
  await choose('labs.chooseFiles', archive)
  const row = app.getByRole('row', { name: /^Student 001 \[71\] Student 001 S001/ })
  await expect(row).toContainText('6 of 13 points, 5 pending')
  await expect(app.getByRole('alert')).toContainText('class.zip/b/graded.handin: this file is truncated')
  await expect(app.getByText(text)).toBeVisible()
  await app.getByPlaceholder(t('grading.pending')).fill('4.5')
  await app.getByRole('textbox', { name: t('grading.column') }).fill('Homework 1')
  await app.getByRole('textbox', { name: t('grading.outOf') }).fill('26')
  expect(String(await downloaded(() => choose('grading.fillGradebook', gradebook)))).toBe(rows('21'))
  await expect(row).toContainText('10.5 of 13 points')
  await expect(app.getByTestId('gradebook-messages')).toContainText(
    'Student 002 (line 3) has no matching submission',
  )
  expect(String(await downloaded(() => bench.button('grading.saveCsv').click()))).toContain('S001,10.5,13,0,')
  // The headings are in GBK.
  writeFileSync(gradebook, '\xD1\xA7\xBA\xC5,\xD0\xD5\xC3\xFB,Homework 1\nS001,Student 001,\n', 'latin1')
  expect(String(await downloaded(() => choose('grading.fillGradebook', gradebook)))).toBe(
    '\uFEFF学号,姓名,Homework 1\nS001,Student 001,21\n',
  )

  await app.reload()
  await bench.openGrading()
  await choose('labs.chooseFiles', archive)
  await expect(row).toContainText('10.5 of 13 points')
})

test('Progress that an earlier release set aside as broken is offered, and restored by a click @node', async ({
  app,
  dataFolder,
}) => {
  const released = new URL('../released/79d9bcb0/data/labs.json', import.meta.url)
  writeFileSync(join(dataFolder, 'labs.json.broken'), readFileSync(released))
  await app.reload()
  const bench = new Workbench(app)
  await bench.open('app.labs')
  const notices = app.getByRole('list', { name: t('app.notices') })
  await expect(notices).toContainText('labs.json.broken')
  await notices.getByRole('button', { name: t('storage.restoreFile') }).click()
  await expect(notices).toHaveText(t('storage.fileRestored', { name: 'progress' }))
  expect(JSON.parse(readFileSync(join(dataFolder, 'labs.json'), 'utf8'))).toEqual(
    JSON.parse(readFileSync(released, 'utf8')),
  )
})
