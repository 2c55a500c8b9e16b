import { once } from 'node:events'
import { forStudent } from '../../src/host/labs/for-student.ts'
import { isIncidentStep, type WayOutcome } from '../../src/core/lab/incident/incident.ts'
import { t } from '../e2e/screen-text.ts'
import { isSoak } from '../soak.ts'
import { test, type App } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { User } from './user.ts'

const lab = 'full-disk'

async function openQuestion(app: App): Promise<User> {
  const user = new User(app)
  await app.goto(`#lab=${lab}`)
  await app.locator('[data-step=question]').click()
  await user.field('labs.yourName').fill('Ada')
  await user.button('labs.begin').click()
  await expect(user.button('happened.reveal')).toBeVisible()
  return user
}

test('the question after an incident waits until the student asks for the cause', async ({ app }) => {
  const user = await openQuestion(app)
  const picture = app.getByTestId('what-happened')
  await expect(app.locator('[data-option]')).toHaveCount(0)
  await expect(picture).not.toContainText('is full')
  await user.button('happened.reveal').click()
  await expect(picture).toContainText('is full')
  await expect(picture).not.toContainText(t('happened.otherWays'))
  await expect(app.locator('[data-option]').first()).toBeVisible()
  await user.button('happened.tryAgain').click()
  await expect(user.button('onCall.again')).toBeVisible()
})

test.runIf(isSoak)(
  'What happened reveals what has been earned, opens a live attempt, and goes into the submission',
  async ({ app, host }) => {
    const user = await openQuestion(app)
    const [current] = await host.request('labs.revisions', lab)
    const { incident, id } = forStudent(current!, 'Ada').steps.find(isIncidentStep)!
    const picture = app.getByTestId('what-happened')

    async function attempt(outcome: WayOutcome): Promise<void> {
      const { runId } = await host.request('labs.startAttempt', lab, id)
      await host.request(
        'labs.takeAction',
        runId,
        incident.ways.find((way) => way.outcome === outcome)!.actions[0]!,
      )
      await once(host, 'frame')
      await host.untilIdle()
      await app.reload()
      await app.locator('[data-step=question]').click()
    }

    await attempt('harmed')
    await expect(picture).toContainText('confirmed writes lost')
    await expect(picture).not.toContainText(incident.why.en)
    await expect(app.locator('[data-option], [data-run]')).toHaveCount(0)

    await user.button('happened.reveal').click()
    await expect(picture).toContainText(incident.why.en)
    await expect(picture).not.toContainText(t('happened.otherWays'))
    await expect(app.locator('[data-option]').first()).toBeVisible()

    await attempt('repaired')
    await expect(picture).toContainText(
      /attempt 1 · live.*my log is empty.*attempt 2 · live.*Repaired.*Other repairs/,
    )
    await expect(app.getByTestId('goals')).toBeVisible()
    await user.button('happened.openRun').first().click()
    await expect(user.topology).toBeVisible()
    await expect(app.getByTestId('goals')).toHaveCount(0)
    await user.button('happened.back').click()
    await expect(picture).toContainText(t('happened.title.passed'))

    const grade = await host.request('labs.grade', await host.request('labs.submit', lab, 'Ada'))
    expect(grade).toMatchObject({ points: 4, remarks: [] })
    expect((await host.request('labs.reportDraft', lab, 'en', 'Ada')).md).toMatch(
      /attempt 1 · live[^]*attempt 2 · live/,
    )
  },
)
