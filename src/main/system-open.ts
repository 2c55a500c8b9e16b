/** Hands files and folders to the system's programs. Each function resolves to the reason of a failure, or else to ''. */
import { shell } from 'electron'
import { spawn } from 'node:child_process'
import { dirname } from 'node:path'

/** `path` is absolute. On Linux, the promise may stay pending until the user closes that program. */
export function openInSystem(path: string): Promise<string> {
  if (process.platform !== 'linux') return shell.openPath(path)
  // Electron 41 runs the same command, but never settles its promise.
  return new Promise((resolve) => {
    spawn('xdg-open', [path], { detached: true, stdio: 'ignore' })
      .on('error', ({ message }) => resolve(message))
      .on('exit', (code) => resolve(code ? `xdg-open: exit ${code}` : ''))
      .unref()
  })
}

export async function showInFolder(path: string): Promise<string> {
  // Without a file manager on D-Bus, Electron 41 would open the folder above the file's.
  if (process.platform === 'linux') return openInSystem(dirname(path))
  shell.showItemInFolder(path)
  return ''
}
