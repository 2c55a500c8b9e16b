/** Tests quitting, dialogs, links and the context menu on the Electron stand-in, without a page. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openRunFile, writeRunFile } from '../../src/host/recording/run-file.ts'
import { rootFolder as appPath } from '../../src/platform/node/shipped.ts'
import { faultline } from '../bundle.ts'
import { HiddenWindow } from '../e2e/stand-in/hidden-window.ts'
import { menuPaths } from '../e2e/stand-in/menu-paths.ts'
import { sampleRun } from '../unit/host/sample-run.ts'
import { closeAfterTest, scratchFolder } from '../unit/host/scratch-folder.ts'

type Options = Partial<ConstructorParameters<typeof HiddenWindow>[0]>

async function start(dataFolder: string, options: Options = {}): Promise<HiddenWindow> {
  const window = new HiddenWindow({ appPath, dataFolder, ...options })
  await window.until(1)
  return window
}

function quit(window: HiddenWindow): Promise<number | null> {
  void window.program('pressMenu', ...menuPaths('en').quit).catch(() => undefined)
  return window.exitCode
}

test.each([
  ['Quit', quit],
  ['closing the window', (window: HiddenWindow) => window.close()],
])('Notes that the page saves as it unloads are kept after %s', async (_way, end) => {
  const [dataFolder, run] = [scratchFolder(), await sampleRun()]
  mkdirSync(join(dataFolder, 'runs'))
  const path = join(dataFolder, 'runs', `${run.id}.faultline`)
  writeRunFile(path, run)
  const window: HiddenWindow = await start(dataFolder, {
    unload: () => void window.request('runs.setNotes', run.id, 'typed last'),
  })
  expect(await end(window)).toBe(0)
  expect(closeAfterTest(openRunFile(path, 'trusting')).record.notes).toBe('typed last')
})

test('Quit waits for a file that is being saved, but not for an open save dialog', async () => {
  const dataFolder = scratchFolder()
  const window = await start(dataFolder)
  await window.program('download', 'blob:1', 'saving.csv', join(dataFolder, 'saving.csv'))
  await window.program('download', 'blob:2', 'undecided.csv')
  expect(await quit(window)).toBe(0)
  expect(existsSync(join(dataFolder, 'saving.csv'))).toBe(true)
})

test('Every open-file dialog starts in the folder of the last chosen file, also after a restart', async () => {
  const [dataFolder, first, second] = [scratchFolder(), scratchFolder(), scratchFolder()]
  const folders: string[] = []
  const answers = [[join(first, 'a.ts')], [], [join(second, 'b.py')], []]
  const choose = (folder: string): string[] => answers[folders.push(folder) - 1]!
  const window = await start(dataFolder, { choose })
  expect(await window.request('code.chooseFile')).toBe(join(first, 'a.ts'))
  await window.program('pressMenu', 'File', 'Open a run, comparison or history…')
  await window.request('maelstrom.chooseProgram')
  await window.close()
  const restarted = await start(dataFolder, { choose })
  expect(await restarted.request('code.chooseFile')).toBeNull()
  await restarted.close()
  expect(folders).toEqual(['Downloads', first, first, second])
})

test('Links to websites open in the browser, and other links nowhere', async () => {
  const window = await start(scratchFolder())
  const websites = ['https://example.org/a', 'http://example.org/b']
  for (const url of ['file:///srv/a', 'mailto:a@example.org', 'faultline://app/', 'about:blank', ...websites])
    expect(await window.program('mayOpen', 1, url)).toBe(false)
  expect(await window.until(3)).toEqual(['show', ...websites])
  await window.close()
})

test('The context menu edits a field, copies a selection, and opens or copies a link', async () => {
  const window = await start(scratchFolder())
  const menuOf = (target: object) => window.program('rightClick', 1, target)
  const editFlags = {
    canUndo: true,
    canRedo: false,
    canCut: false,
    canCopy: false,
    canPaste: true,
    canSelectAll: true,
  }
  expect(await menuOf({ isEditable: true, editFlags })).toEqual(['Undo', 'Paste', 'Select all'])
  expect(await menuOf({ selectionText: 'n1', editFlags: { canCopy: true } })).toEqual(['Copy'])
  expect(await menuOf({})).toEqual([])
  expect(await menuOf({ linkURL: 'file:///srv/a' })).toEqual([])
  const linkURL = 'https://example.org/a'
  expect(await menuOf({ linkURL })).toEqual(['Open link in browser', 'Copy link'])
  await window.program('pressContextMenu', 'Copy link')
  expect(await window.program('clipboardText')).toBe(linkURL)
  await window.program('pressContextMenu', 'Open link in browser')
  expect(await window.until(2)).toEqual(['show', linkURL])
  await window.close()
})

test('A campaign file among the arguments is opened', async () => {
  const folder = scratchFolder()
  const [experiment, path] = [join(folder, 'x.json'), join(folder, 'x.campaign')]
  writeFileSync(experiment, JSON.stringify({ name: 'Short', protocol: 'raft', durationSeconds: 1 }))
  await faultline('campaign', experiment, '--seeds', '1..1', '--workers', '1', '--out', path)
  const window = new HiddenWindow({ appPath, dataFolder: scratchFolder(), args: [path] })
  await window.frame('library', ({ kind }) => kind === 'campaignArrived')
  expect(await window.request('campaigns.get')).toMatchObject({ plan: { experiment: { name: 'Short' } } })
  expect(await window.close()).toBe(0)
})
