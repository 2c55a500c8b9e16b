/**
 * Tests the window's startup and its failures. `npm start` opens the browser unless the last line of the start report
 * is `ready` or `done`.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { HiddenWindow } from './stand-in/hidden-window.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'

function start(dataFolder: string, load = async (): Promise<void> => undefined) {
  const path = join(scratchFolder(), 'report')
  const window = new HiddenWindow({
    appPath: rootFolder,
    dataFolder,
    load,
    env: { FAULTLINE_START_REPORT: path },
  })
  return { window, report: () => (existsSync(path) ? readFileSync(path, 'utf8') : '') }
}

test('a window is ready only once its page makes a request, and each value of FAULTLINE_DATA has one window', async () => {
  const dataFolder = scratchFolder()
  const { window, report } = start(dataFolder)
  await window.until(1)
  expect(report()).toBe('')
  await window.request('settings.get')
  expect(report()).toBe('ready\n')

  const second = start(dataFolder)
  expect(await second.window.exitCode).toBe(0)
  expect(second.report()).toBe('done\n')

  const other = start(scratchFolder()).window
  expect(await other.until(1)).toEqual(['show'])

  expect([await window.close(), await other.close()]).toEqual([0, 0])
  expect(report()).toBe('ready\ndone\n')
})

test('the window is visible while its page is still loading', async () => {
  const { window } = start(scratchFolder(), () => new Promise(() => undefined))
  expect(await window.until(1)).toEqual(['show'])
  await window.close()
})

test('a page that does not load is reported, and no dialog keeps the app from ending', async () => {
  const { window, report } = start(scratchFolder(), () => Promise.reject(new Error('ERR_FAILED')))
  await window.exitCode
  expect(report()).toMatch(/^failed .*ERR_FAILED.*\n$/)
  expect(window.events).toEqual(['show'])
})

test('a page that crashes before its first request is reported', async () => {
  const { window, report } = start(scratchFolder())
  await window.until(1)
  void window.program('crashPage', 'launch-failed').catch(() => undefined)
  await window.exitCode
  expect(report()).toBe("failed The window's process ended (launch-failed).\n")
})

test.each([
  ['does not load', () => Promise.reject(new Error('ERR_FAILED')), 'ERR_FAILED'],
  ['never loads', () => new Promise<void>(() => undefined), 'not ready within 0.1 s'],
])('without npm start, a page that %s is explained in a visible window', async (_, load, reason) => {
  const env = { FAULTLINE_ELECTRON_TIMEOUT: reason === 'ERR_FAILED' ? '3600' : '0.1' }
  const window = new HiddenWindow({ appPath: rootFolder, dataFolder: scratchFolder(), load, env })
  expect(await window.exitCode).toBe(1)
  expect(window.events).toEqual(['show', expect.stringContaining(reason)])
})

test('a window that becomes usable after its timeout closes the dialog and stays open', async () => {
  let [finishLoading, press] = [(): void => undefined, (_label: string): void => undefined]
  const loaded = new Promise<void>((resolve) => (finishLoading = resolve))
  const pressed = new Promise<string>((resolve) => (press = resolve))
  const window = new HiddenWindow({
    appPath: rootFolder,
    dataFolder: scratchFolder(),
    env: { FAULTLINE_ELECTRON_TIMEOUT: '0.1' },
    load: () => loaded,
    answer: () => pressed,
  })
  await window.until(2)
  finishLoading()
  await window.request('settings.get')
  // A dialog that was still open would now start a server.
  press('Open in the browser')
  expect(await window.request('about.get')).toMatchObject({ shell: 'window' })
  expect(await window.close()).toBe(0)
  expect(window.events).toHaveLength(2)
})
