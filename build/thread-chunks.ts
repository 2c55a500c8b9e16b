import { normalizePath, type Rolldown } from 'vite'

/**
 * Puts the modules that the same entries import into one chunk. By default each command of the command line splits the
 * chunks further, so that a thread loads hundreds of files, which slows its start.
 * The chunks have no cycles, because an entry that imports a module also imports that module's dependencies.
 */
export function threadChunks(entries: readonly string[]): Rolldown.CodeSplittingOptions {
  const entriesByModule = new Map<string, Set<number>>()
  const names = new Map<string, string>()

  function visit(id: string, entry: number, context: Rolldown.ChunkingContext): void {
    const importers = entriesByModule.get(id) ?? new Set()
    if (importers.has(entry)) return
    entriesByModule.set(id, importers.add(entry))
    for (const imported of context.getModuleInfo(id)?.importedIds ?? []) visit(imported, entry, context)
  }

  function name(id: string, context: Rolldown.ChunkingContext): string | null {
    if (entriesByModule.size === 0)
      for (const [index, path] of entries.entries())
        for (const entry of [path, normalizePath(path)]) visit(entry, index, context)
    const importers = [...(entriesByModule.get(id) ?? [])]
    // The modules of a single entry may start it, or import Electron.
    if (importers.length < 2) return null
    const key = importers.join()
    return names.getOrInsertComputed(key, () => `shared${names.size}`)
  }

  return { includeDependenciesRecursively: false, groups: [{ name }] }
}
