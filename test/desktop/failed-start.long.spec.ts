/** The dialog's texts are tested on the stand-in, because X11 does not reveal them. */
import { mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from './desktop.fixture.ts'

test('With a read-only data folder, a dialog offers the log, and the app ends with code 1', async ({
  program,
  desktop,
  home,
}) => {
  const folder = join(home, 'read-only')
  mkdirSync(folder, { mode: 0o555 })
  program.env.TMPDIR = home
  program.allowError(/^faultline: .*read-only: no permission/)
  const exitCode = program.start(['--data', folder])
  // Show the log is the last button but one.
  await desktop.answer('Right', 'Right', 'Left', 'space')
  await expect.poll(() => program.opened()).toHaveLength(1)
  expect(readFileSync(join(program.opened()[0]!, 'failed-start.log'), 'utf8')).toContain(
    `Reason: ${folder}: `,
  )
  await desktop.cancel()
  expect(await exitCode).toBe(1)
})
