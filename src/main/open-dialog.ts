import { app, dialog, type BrowserWindow } from 'electron'
import { dirname, join } from 'node:path'
import { isFolder, readText, writeAtomically } from '../platform/node/files.ts'

/**
 * Asks for a file, starting in the folder of the last one; null if the user cancels. Electron alone would always start
 * in Downloads.
 */
export async function chooseFile(window: BrowserWindow): Promise<string | null> {
  const memory = join(app.getPath('sessionData'), 'last-folder.txt')
  const { filePaths } = await dialog.showOpenDialog(window, {
    properties: ['openFile'],
    ...lastFolder(memory),
  })
  const [path = null] = filePaths
  try {
    if (path !== null) writeAtomically(memory, dirname(path))
  } catch {
    // A full disk must not keep the file from opening.
  }
  return path
}

function lastFolder(memory: string): { readonly defaultPath?: string } {
  try {
    const defaultPath = readText(memory)
    return isFolder(defaultPath) ? { defaultPath } : {}
  } catch {
    // No file has been chosen yet.
    return {}
  }
}
