import { t } from '../e2e/screen-text.ts'
import { test } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { quietRaft } from './quiet-raft.ts'

test('A row of the transcript leads back to its messages, where Drop continues the run', async ({ app }) => {
  const { user, leader, follower, send, heading } = await quietRaft(app)
  const transcript = app.getByTestId('transcript')
  const row = (text: string) => transcript.locator('[data-row] > .row').filter({ hasText: text }).last()
  await send('write x "<i>1</i>"', leader)
  await expect(heading).toContainText('was acknowledged')
  await expect(row('write x')).toContainText('<i>1</i>')
  await expect(transcript.locator('i')).toHaveCount(0)
  await expect(row(t('transcript.toYou'))).toContainText(t('transcript.answer.done'))

  await row('AppendEntries').click()
  await expect(app.getByTestId('past')).toBeVisible()
  await expect(row(t('transcript.toYou'))).toBeVisible()
  await transcript.getByRole('button', { name: `${leader} → ${follower}`, exact: true }).click()
  await user.button('message.drop').click()
  await expect(row('Drop AppendEntries')).toBeVisible()
  await expect(transcript.locator('[data-row] s')).toContainText(follower)
  await expect(row(t('transcript.toYou'))).toHaveCount(0)
})
