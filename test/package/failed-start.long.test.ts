/** Fails the desktop app's start on the stand-in. Each must say why it failed and what to do, and lose nothing. */
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { t } from '../e2e/screen-text.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'
import { HiddenWindow } from './stand-in/hidden-window.ts'

const progress = readFileSync(join(rootFolder, 'test/released/6c409736/data/labs.json'), 'utf8')

/** A data folder that holds a student's progress. */
function studentFolder(): string {
  const folder = scratchFolder()
  writeFileSync(join(folder, 'labs.json'), progress)
  return folder
}

/** Starts an app whose user presses Show the log and then Quit. */
function start(appPath: string, dataFolder: string, env = {}): HiddenWindow {
  const presses = [t('desktop.showLog'), t('menu.quit')]
  return new HiddenWindow({ appPath, dataFolder, env, answer: () => presses.shift() })
}

/** The dialog's text and the log. */
async function failureOf(window: HiddenWindow) {
  expect(await window.exitCode).toBe(1)
  const [text, logPath] = window.events.filter((event) => event !== 'show')
  expect(text).toContain(t('desktop.startFailed'))
  expect(text).toContain(logPath)
  return { text, logPath: logPath!, log: readFileSync(logPath!, 'utf8') }
}

test('If the preload script throws, Open in the browser serves the app with its progress', async () => {
  const dataFolder = studentFolder()
  let press = (_label: string): void => undefined
  const lastPress = new Promise<string>((resolve) => (press = resolve))
  const presses = [t('desktop.openInBrowser'), t('desktop.copyAddress'), lastPress]
  const window = new HiddenWindow({ appPath: rootFolder, dataFolder, answer: () => presses.shift() })
  await window.until(1)
  await window.program('failPreload', 'The preload script is broken.')
  const [, text, invitation] = await window.until(5)
  expect(text).toContain(`The preload script is broken.\n\n${t('desktop.windowAdvice')}`)
  expect(readFileSync(join(dataFolder, 'failed-start.log'), 'utf8')).toContain(
    'The preload script is broken.',
  )

  const copied = new URL(await window.program('clipboardText'))
  const token = copied.searchParams.get('token')!
  for (const address of [invitation!, copied]) expect(await (await fetch(address)).text()).toContain(token)
  const headers = { 'content-type': 'application/json', 'x-faultline-token': token }
  const labs = await fetch(new URL('/api/labs.list', copied), { method: 'POST', headers, body: '[]' })
  expect(await labs.text()).toContain('"passed":["prediction","how-long","crash"]')
  press(t('menu.quit'))
  expect(await window.exitCode).toBe(1)
})

test("If the page's script is missing, the app names it and advises to install again", async () => {
  const dataFolder = studentFolder()
  const window = start(rootFolder, dataFolder)
  await window.until(1)
  const script = 'faultline://app/assets/missing.js'
  expect(await window.program('fetch', script)).toBe(404)
  const { text, log } = await failureOf(window)
  expect(text).toContain(`${script}\n\n${t('desktop.installationAdvice')}`)
  expect(log).toContain(script)
  expect(readFileSync(join(dataFolder, 'labs.json'), 'utf8')).toContain('how-long')
})

test('If SQLite does not load, the app gives the reason and both remedies, and only the log has the stack', async () => {
  // A copy of the built app, laid out as a package, without SQLite's native library.
  const path = join(scratchFolder(), 'app.asar')
  const sqlite = ['package.json', 'lib'].map((name) => `node_modules/better-sqlite3/${name}`)
  for (const name of ['package.json', 'out/main', ...sqlite])
    cpSync(join(rootFolder, name), join(path, name), { recursive: true })
  symlinkSync(path, `${path}.unpacked`, 'junction')
  symlinkSync(join(rootFolder, 'resources'), join(dirname(path), 'resources'), 'junction')
  const dataFolder = studentFolder()
  const { text, log } = await failureOf(start(path, dataFolder))
  expect(text).toMatch(
    /SQLite library cannot be loaded \(.*better.sqlite3.*install Faultline again.*web edition/,
  )
  expect(text).toContain(t('desktop.workKept'))
  expect(text).not.toContain('Require stack')
  expect(log).toContain('Require stack')
  expect(readFileSync(join(dataFolder, 'labs.json'), 'utf8')).toBe(progress)
})

test('If the data folder cannot be written, a dialog names it, and the log is in a temporary folder', async () => {
  // No permission stops root, but nobody can write below a file.
  const [unwritable, temporary] = [join(studentFolder(), 'labs.json', 'data'), scratchFolder()]
  const { text, logPath, log } = await failureOf(
    start(rootFolder, unwritable, { TMPDIR: temporary, TEMP: temporary }),
  )
  expect(text).toContain(`${unwritable}: `)
  expect(text).toContain(t('desktop.dataFolderAdvice'))
  expect(log).toContain(`Reason: ${unwritable}: `)
  expect(dirname(dirname(logPath))).toBe(temporary)
})
