/** Plays the solution of each listed step that runs a cluster, and looks at the screen on which its run opens. */
import assert from 'node:assert'
import { readFileSync } from 'node:fs'
import { studentSetting } from '../../src/contract/api.ts'
import { isPrediction } from '../../src/core/lab/grading/answers.ts'
import { coveredLabs } from '../../src/core/lab/course.ts'
import type { ExperimentStep, Lab } from '../../src/core/lab/lab.ts'
import { momentUs } from '../../src/core/lab/display/step-display.ts'
import { isOwnClient } from '../../src/core/model/identity.ts'
import { narrate } from '../../src/core/narrative/narration.ts'
import { protocolInfoOf } from '../../src/core/protocol/protocol-info-of.ts'
import { formatText } from '../../src/core/text/format.ts'
import { loadCode } from '../../src/drivers/code/load-code.ts'
import { forStudent } from '../../src/host/labs/for-student.ts'
import { readLabs, stepOf } from '../../src/host/labs/labs.ts'
import { simulateAttempt } from '../../src/host/labs/verification/lab-attempt.ts'
import { solutionsOf } from '../../src/host/labs/verification/lab-solutions.ts'
import { t } from '../e2e/screen-text.ts'
import { isSoak } from '../soak.ts'
import { test, type App } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { User } from './user.ts'

const student = 'Ada'
const labs = readLabs(assert.fail)
  .filter(({ id }) => !coveredLabs.has(id))
  .map((lab) => forStudent(lab, student))
/** One for each view. The soak run plays all. */
const sample = ['whose-value/live', 'happens-before/chain', 'acknowledged/your-choice']

/** Simulates the solution, also of a live step, as the web edition does. Returns its trace. */
async function solve(app: App, lab: Lab, step: ExperimentStep): Promise<ReturnType<typeof simulateAttempt>> {
  const { request } = app.host
  await request('settings.set', { layout: { [studentSetting]: student } })
  for (const earlier of lab.steps.slice(0, lab.steps.indexOf(step)).filter(isPrediction))
    await request('labs.answer', lab.id, earlier.id, 'correct' in earlier ? earlier.correct : 50)
  const solutions = solutionsOf(readFileSync(`resources/labs/${lab.id}/lab.json`, 'utf8'), lab)
  const solved = async ({ id, experiment: { seed } }: ExperimentStep) => {
    const solution = solutions.get(id)!.solution!
    await loadCode(solution.experiment)
    return simulateAttempt({ ...solution, experiment: { ...solution.experiment, seed, driver: 'simulated' } })
  }
  if (step.against !== null) {
    const { experiment } = await solved(stepOf(lab, step.against, ['experiment']))
    await request('labs.check', lab.id, step.against, await request('runs.simulate', experiment, null))
  }
  const run = await solved(step)
  await app.goto(`#lab=${lab.id}`)
  await app.reload()
  await app.locator('[data-step]').nth(lab.steps.indexOf(step)).click()
  await request('session.start', run.experiment)
  await new User(app).runToEnd()
  await expect(app.getByTestId('lab-result')).toHaveAttribute('data-passed', 'true')
  // A scheduled fault has other positions in the trace than one that is injected.
  return simulateAttempt({ experiment: run.experiment, faults: [], finishAtMs: null })
}

for (const lab of labs)
  for (const step of lab.steps) {
    if (step.kind !== 'experiment' || step.shows === undefined) continue
    const { shows, checks, staging = [] } = step
    const name = `${lab.id}/${step.id}`
    test.runIf(isSoak || sample.includes(name))(
      `${name} opens at its evidence, and shows only its goals`,
      async ({ app }) => {
        const user = new User(app)
        const { experiment, events } = await solve(app, lab, step)
        const { evidence } = await app.host.request('labs.goals', lab.id, step.id, null)
        const atUs = momentUs(shows.moment, evidence, experiment.durationSeconds)!
        await expect(user.tab(shows.view)).toHaveAttribute('aria-checked', 'true')
        await app.until(() => expect(Math.abs(user.seconds() - atUs / 1e6)).toBeLessThan(0.0011))

        const main = app.getByRole('main')
        const met =
          typeof shows.moment === 'object' && 'check' in shows.moment
            ? evidence.byCheck[shows.moment.check]
            : null
        const note = events.find(({ seq }) => met?.kind === 'moment' && seq === met.noteSeq)
        if (note !== undefined && shows.view === 'cluster') {
          const { explain, id } = protocolInfoOf(experiment)
          const sentence = formatText(narrate(note, explain, id)[0]!, 'en').replace(/\.$/, '')
          await expect(main.getByRole('heading', { name: sentence })).toBeVisible()
        }
        if (met?.kind === 'read') {
          const name = isOwnClient(met.client)
            ? `Your ${met.request} returned ${met.result}, although`
            : 'A read was stale'
          await expect(main.getByRole('heading', { name: new RegExp(`^${name}`) })).toBeVisible()
        }
        if (shows.panel === 'crash') await expect(app.getByTestId('crashes')).toBeVisible()
        if (shows.timestamps !== undefined)
          await expect(app.getByTestId('window')).toContainText(
            shows.timestamps === 'vector' ? '[1,0,0] →n2' : '1 →n2',
          )
        await expect(app.locator('.step-figure')).toHaveCount(shows.figures.length)

        const goals = checks.filter(({ guard }) => guard !== true)
        const labels = goals.flatMap(({ label }) => label?.en ?? [])
        for (const label of labels) await expect(app.getByTestId('goals')).toContainText(label)
        if (!checks.some(({ kind }) => kind === 'restarted'))
          await expect(app.getByTestId('goals').locator('[data-state=met]')).toHaveCount(goals.length)
        await expect(main).not.toContainText('The end of the run')
        if (staging.includes('slow-node')) await expect(main).not.toContainText(t('fault.kind.slow-node'))
        if (staging.length > 0) await expect(main).not.toContainText(/\d+ (moves|faults)|ms delay on/)
      },
    )
  }

test('The explanation of Paxos opens at the decision, with the promise and the reason, and without the inspector', async ({
  app,
}) => {
  const user = new User(app)
  const lab = labs.find(({ id }) => id === 'whose-value')!
  await solve(app, lab, stepOf(lab, 'live', ['experiment']))
  await app.press('End')
  await expect(app.getByRole('heading', { name: t('heading.ended') })).toBeVisible()
  await user.chooseFromNodeMenu('n1', 'faults.inspect')
  await expect(app.getByTestId('role-explanation')).toBeVisible()
  await app.locator('[data-step]').last().click()
  await expect(app.getByTestId('role-explanation')).toHaveCount(0)
  await expect(app.getByRole('heading', { name: /^n3 adopts "A"/ })).toBeVisible()
  await expect(app.getByTestId('transcript')).toContainText('I accepted "A" in ballot 1.n1')
  await expect(app.getByTestId('transcript')).toContainText('So I propose "A"')

  const open = app.getByTestId('open-steps').getByRole('button')
  await expect(open).toHaveText([/^Step 4/, /^Step 5/, /^Step 8/, /^Step 9/])
  await open.first().click()
  await expect(app.locator('[data-step]').nth(3)).toHaveAttribute('aria-current', 'step')
})

test('A step that is opened again has the settings of the run beside it, and keeps an edit for the next run', async ({
  app,
}) => {
  const lab = labs.find(({ id }) => id === 'byzantine-replicas')!
  const step = stepOf(lab, 'enough', ['experiment'])
  await solve(app, lab, step)
  const nodes = app.getByTestId('lab-panel').getByLabel(t('editor.nodes'), { exact: true })
  await app.locator('[data-step]').first().click()
  await app.locator('[data-step]').nth(lab.steps.indexOf(step)).click()
  // Two liars need 3f + 1 replicas.
  await expect(nodes).toHaveValue('7')
  await app.reload()
  await app.locator('[data-step]').nth(lab.steps.indexOf(step)).click()
  await expect(nodes).toHaveValue('7')

  await nodes.fill('8')
  await nodes.press('Tab')
  await new User(app).tab('cluster').click()
  await expect(nodes).toHaveValue('8')
})
