import { readFileSync } from 'node:fs'
import { t } from '../e2e/screen-text.ts'
import { test, type App } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { User } from './user.ts'

const countOf = (app: App, name: string): number => app.calls.filter(({ channel }) => channel === name).length

test('A test goes on while the student leaves its step and lab, and the next step’s test waits for it', async ({
  app,
}) => {
  const user = new User(app)
  const outcome = app.getByTestId('code-outcome')
  await app.goto('#lab=write-abd')
  await user.button('labs.next').click()
  await app.locator('[data-option=no]').click()
  await user.button('labs.next').click()
  app.hold(({ channel }) => channel === 'labs.testCode')
  await user.button('code.saveAndTest').click()
  await app.locator('[data-step=programming]').nth(1).click()
  await expect(outcome).toBeHidden()
  await user.button('code.saveAndTest').click()
  await expect(outcome).toContainText(t('code.waiting'))
  // Cancelling the test that waits must not stop the one that runs.
  await outcome.getByRole('button').click()
  await user.open('app.labs')
  await app.release()
  await expect(app.getByText('step 3: your code has not passed yet').first()).toBeVisible()
  expect([countOf(app, 'labs.testCode'), countOf(app, 'code.stop')]).toEqual([1, 0])

  await app.locator('[data-lab=write-abd]').click()
  await app.locator('[data-step=programming]').first().click()
  await expect(outcome).toContainText('violates')
})

test('A test that passes closes the board, so that the way to the next step is in sight', async ({
  app,
  host,
}) => {
  const user = new User(app)
  const solution = readFileSync('resources/labs/write-raft/solution.ts', 'utf8')
  await host.request('labs.saveCode', 'write-raft', 'replicate', solution)
  await app.goto('#lab=write-raft')
  await app.locator('[data-step=prediction]').click()
  await app.locator('[data-option=partition]').click()
  await user.button('labs.next').click()
  await user.button('codeBoard.emptyBoard').click()
  await expect(user.button('labs.next')).toBeHidden()
  await user.button('code.saveAndTest').click()
  await expect(app.getByTestId('lab-panel')).toContainText(t('program.passed'))
  await expect(user.button('labs.next')).toBeVisible()
})
