/** Tests the main process on the Electron stand-in, without a page. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { lockFolder } from '../../src/platform/node/folders.ts'
import { HiddenWindow } from './stand-in/hidden-window.ts'

const appPath = fileURLToPath(new URL('../..', import.meta.url))

let dataFolder: string

beforeEach(() => void (dataFolder = mkdtempSync(join(tmpdir(), 'faultline-window-'))))
afterEach(() => rmSync(dataFolder, { recursive: true, force: true }))

test('A file among the arguments, and one that macOS hands over later, wait for the page', async () => {
  const [first, second] = [join(dataFolder, 'a friend’s run.faultline'), join(dataFolder, 'history.edn')]
  for (const path of [first, second]) writeFileSync(path, 'text')
  const window = new HiddenWindow({ appPath, dataFolder, args: [first] })
  await window.until(1)
  await window.program('tellApp', 'open-file', second)
  const taken: unknown[] = []
  while (taken.length < 2) taken.push(...((await window.request('window.takeFiles')) as unknown[]))
  expect(taken).toMatchObject([{ path: first }, { path: second }])
  expect(await window.close()).toBe(0)
})

test('The app shows an error and exits if a server has locked its data folder', async () => {
  const release = lockFolder(dataFolder, [])
  const window = new HiddenWindow({ appPath, dataFolder })
  const message = await window.until(2).finally(release)
  expect(message).toEqual([
    'show',
    expect.stringContaining('another Faultline process is using this data folder'),
  ])
  expect(await window.exitCode).toBe(1)
})
