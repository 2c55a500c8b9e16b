import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { studentSetting } from '../../src/contract/api.ts'
import { factsOf } from '../../src/core/lab/facts.ts'
import { forStudent } from '../../src/core/lab/for-student.ts'
import { labFormat } from '../../src/core/lab/lab.ts'
import { expectedFigures, observedQuantities } from '../../src/core/lab/observation.ts'
import { narrate } from '../../src/core/narrative/narration.ts'
import { protocolInfoOf } from '../../src/core/protocol/protocol-info-of.ts'
import { formatText } from '../../src/core/text/format.ts'
import { loadCode } from '../../src/drivers/code/load-code.ts'
import { simulateAttempt } from '../../src/host/labs/lab-attempt.ts'
import { solutionsOf } from '../../src/host/labs/lab-solutions.ts'
import { readLabs, stepOf } from '../../src/host/labs/labs.ts'
import { readRunFile, writeRunFile } from '../../src/host/recording/run-file.ts'
import { runExperiment } from '../unit/host/traced-run.ts'
import { request } from './app-request.ts'
import { expect, test } from './app.fixture.ts'
import { chooseEvent, figureFields } from './observation-form.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

test(
  "Every lab's observation can be answered on the screen for the model solution's run",
  { tag: ['@soak', '@node'] },
  async ({ app, dataFolder }, testInfo) => {
    test.setTimeout(testInfo.timeout * 20)
    const bench = new Workbench(app)
    const { layout } = await request(app, 'settings.get')
    await request(app, 'settings.set', { layout: { ...layout, [studentSetting]: 'Ada' } })
    await app.reload()
    for (const lab of readLabs(console.error).map((shared) => forStudent(shared, 'Ada'))) {
      const step = lab.steps.find((candidate) => candidate.kind === 'observation')
      if (step === undefined) continue
      await request(app, 'labs.open', lab.id, labFormat)
      const solutions = solutionsOf(readFileSync(`resources/labs/${lab.id}/lab.json`, 'utf8'), lab)
      const pass = async (id: string): Promise<string> => {
        const { experiment, against } = stepOf(lab, id, ['experiment'])
        if (against !== null) await pass(against)
        await loadCode(experiment)
        const solution = solutions.get(id)!.solution!
        const attempt = { ...solution, experiment: { ...solution.experiment, seed: experiment.seed } }
        const played = attempt.faults.length === 0 ? attempt.experiment : simulateAttempt(attempt).experiment
        const durationSeconds = (solution.finishAtMs ?? played.durationSeconds * 1000) / 1000
        const path = join(dataFolder, `${lab.id}-${id}.faultline`)
        writeRunFile(path, await runExperiment({ ...played, durationSeconds }))
        const content = readFileSync(path, 'base64')
        const file = { name: 'run.faultline', mediaType: '', encoding: 'base64', content } as const
        const run = await request(app, 'runs.import', file)
        const { items } = await request(app, 'labs.check', lab.id, id, run.id)
        expect(
          items.filter(({ passed }) => !passed),
          lab.id,
        ).toEqual([])
        return path
      }
      for (const earlier of lab.steps.slice(0, lab.steps.indexOf(step)))
        if (earlier.kind === 'prediction' || earlier.kind === 'estimate')
          await request(
            app,
            'labs.answer',
            lab.id,
            earlier.id,
            earlier.kind === 'estimate' ? 1 : earlier.correct,
          )
      const run = readRunFile(await pass(step.about))
      const figures = expectedFigures(step, factsOf(run, observedQuantities(step)))!

      await bench.open('app.labs')
      await app.locator(`[data-lab=${lab.id}]`).click()
      await app.locator('[data-step=observation]').first().click()
      await expect(bench.phase).toHaveText(t('bench.recorded'))
      const { explain, id: protocol } = protocolInfoOf(run.experiment)
      for (const [index, figure] of step.figures.entries()) {
        const field = figureFields(app).nth(index)
        if (!('event' in figure)) {
          await field.fill(figures[index]!.toFixed(3))
          continue
        }
        const timeUs = Math.round(figures[index]! * 1e6)
        const [sentence] = [...run.events]
          .filter(
            (event) =>
              event.timeUs === timeUs && event.kind === 'noted' && event.note.kind === figure.event.note,
          )
          .flatMap((event) => narrate(event, explain, protocol))
        await chooseEvent(field, formatText(sentence!, 'en'), timeUs)
      }
      await bench.button('labs.checkFigures').click()
      await expect(app.getByRole('main').getByText(t('labs.right'), { exact: true }), lab.id).toBeVisible()
      await app.screenshot({ path: testInfo.outputPath(`${lab.id}.png`) })
    }
  },
)
