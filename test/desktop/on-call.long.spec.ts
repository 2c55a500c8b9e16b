import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { isPersonalized } from '../../src/core/lab/for-student.ts'
import { forStudent } from '../../src/host/labs/for-student.ts'
import { isIncidentStep, type IncidentStep, type IncidentWay } from '../../src/core/lab/incident/incident.ts'
import type { OperatorAction } from '../../src/core/model/operator-action.ts'
import { readLabs } from '../../src/host/labs/labs.ts'
import { axeViolations } from '../e2e/axe.ts'
import { t } from '../e2e/screen-text.ts'
import { Workbench } from '../e2e/workbench.ts'
import { isSoak, widerInSoak } from '../soak.ts'
import { expect, test } from './desktop.fixture.ts'

const student = 'Student 1'
const pictures = process.env.FAULTLINE_LAB_PICTURES
const labs = readLabs((problem) => {
  throw new Error(problem)
}).filter(({ steps }) => steps.some(isIncidentStep))
/** On a busy machine, the cluster's clock runs up to 16 times slower. */
const timeout = 300_000

async function click(page: Page, { incident }: IncidentStep, action: OperatorAction): Promise<void> {
  const actions = page.getByTestId('actions').getByRole('listitem')
  const count = await actions.count()
  if (action.kind === 'set') {
    const { values } = incident.settings.find(({ setting }) => setting === action.setting)!
    await page.getByRole('button', { name: t('onCall.settings') }).click()
    await page
      .locator(`[data-setting=${action.setting}]`)
      .getByRole('menuitemradio')
      .nth(values.indexOf(action.value))
      .click()
  } else if ('node' in action) {
    await page.locator(`.cluster-view [data-node=${action.node}]`).click()
    await page
      .getByRole('menu')
      .getByText(t(`incident.menu.${action.kind}`), { exact: true })
      .click()
  } else await page.getByRole('button', { name: t(`incident.menu.${action.kind}`) }).click({ timeout })
  await expect(actions).toHaveCount(count + 1)
  await expect(actions.first()).not.toContainText(t('incident.result.pending'), { timeout })
}

async function follow(page: Page, step: IncidentStep, { actions, outcome }: IncidentWay): Promise<void> {
  const verdict = page.getByTestId('outcome')
  for (const action of actions) await click(page, step, action)
  if (outcome === 'unrepaired') {
    const bench = new Workbench(page)
    const end = (await bench.seconds()) + 8
    await expect.poll(() => bench.seconds(), { timeout }).toBeGreaterThan(end)
    return expect(verdict).toHaveCount(0)
  }
  if (step.incident.goals.some(({ kind }) => kind === 'drill')) await click(page, step, { kind: 'drill' })
  await expect(verdict).toHaveAttribute('data-verdict', /passed|failed/, { timeout })
  expect(await verdict.getAttribute('data-verdict'), await verdict.innerText()).toBe(
    outcome === 'repaired' ? 'passed' : 'failed',
  )
}

for (const lab of labs)
  test(
    `${lab.id}: the right repair passes${isSoak ? ', after a wrong one that does not' : ''}`,
    lab.id === 'full-disk' ? widerInSoak : { tag: '@soak' },
    async ({ openWindow }) => {
      test.setTimeout(3 * timeout)
      const step = forStudent(lab, student).steps.find(isIncidentStep)!
      const way = (...outcomes: string[]): IncidentWay =>
        outcomes.flatMap((wanted) =>
          step.incident.ways.filter(({ outcome, actions }) => outcome === wanted && actions.length > 0),
        )[0]!
      const { app } = await openWindow()
      const bench = new Workbench(app)
      await bench.open('app.labs')
      await app.locator(`[data-lab=${lab.id}]`).first().click()
      if (isPersonalized(lab)) {
        await app.getByLabel(t('labs.yourName')).fill(student)
        await bench.button('labs.begin').click()
      }

      await bench.button('onCall.start').click()
      if (isSoak) {
        await expect(bench.button('bench.pause')).toBeEnabled()
        await follow(app, step, way('harmed', 'fragile', 'unrepaired'))
        await bench.button('onCall.again').click()
        await expect(app.getByTestId('lab-panel')).toContainText(t('onCall.attempt', { number: 2 }))
      }
      await expect(bench.button('bench.pause')).toBeEnabled()
      await follow(app, step, way('repaired'))
      await expect(app.getByTestId('goals').locator('[data-state=met]')).toHaveCount(
        step.incident.goals.length,
      )
      await expect(bench.button('labs.next')).toBeVisible()
      if (pictures !== undefined) await app.screenshot({ path: join(pictures, `${lab.id}-incident.png`) })
      expect(await axeViolations(app)).toEqual([])

      await bench.button('labs.next').click()
      for (const { label } of step.incident.causes)
        await expect(app.getByRole('main')).toContainText(label.en)
    },
  )
