import ts from 'typescript'
import type { SourceText } from './repository.ts'
import { nodesOf } from './syntax.ts'

/** An IPC entry point, and the folder of the one file that may use it. */
interface IpcEntryPoint {
  readonly name: string
  readonly folder: string
}

const entryPoints: readonly IpcEntryPoint[] = [
  { name: 'ipcMain', folder: 'src/main/' },
  { name: 'ipcRenderer', folder: 'src/preload/' },
  { name: 'window.lab', folder: 'src/renderer/api/' },
]

/**
 * Reports IPC entry points used in several files or in the wrong folder, since each extra use would bypass validation.
 */
export function ipcOffences(files: readonly SourceText[]): string[] {
  return entryPoints.flatMap(({ name, folder }) => {
    const paths = files.filter((file) => usesName(file, name)).map(({ path }) => path)
    const misplaced = paths.filter((path) => !path.startsWith(folder))
    return [
      ...misplaced.map((path) => `${path} names ${name}, which belongs to one file in ${folder}`),
      ...(paths.length - misplaced.length > 1
        ? [`${name} is named in ${paths.length} files: ${paths.join(', ')}`]
        : []),
    ]
  })
}

function usesName(file: SourceText, name: string): boolean {
  // Parsing takes most of the time.
  if (!file.text.includes(name)) return false
  return nodesOf(file).some((node) => {
    if (ts.isIdentifier(node)) return node.text === name
    return ts.isPropertyAccessExpression(node) && node.getText().replace('globalThis.', '') === name
  })
}
