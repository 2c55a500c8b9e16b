/** The dialog's texts are tested on the stand-in, because X11 does not reveal them. */
import { globSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from './desktop.fixture.ts'

test('With a read-only data folder, a dialog offers the log, and the app ends with code 1', async ({
  program,
  desktop,
  home,
}) => {
  const folder = join(home, 'read-only')
  mkdirSync(folder, { mode: 0o555 })
  program.env.TMPDIR = join(home, 'temporary')
  mkdirSync(program.env.TMPDIR)
  program.allowError(/^faultline: .*read-only: no permission/)
  const exitCode = program.start(['--data', folder])
  // Show the log is the last button but one.
  await desktop.answer('Right', 'Right', 'Left', 'space')
  await expect.poll(() => program.opened()).toHaveLength(1)
  // Without a file manager on D-Bus, Electron 41 opens the folder above the file's.
  const [log] = globSync(join(program.opened()[0]!, '{,*/}failed-start.log'))
  expect(readFileSync(log!, 'utf8')).toContain(`Reason: ${folder}: `)
  await desktop.cancel()
  expect(await exitCode).toBe(1)
})
