import { posix } from 'node:path'
import {
  hostAssembly,
  hostFolders,
  sharedProtocolFolders,
  nestedProtocols,
  toolLists,
  type ZoneRule,
} from './import-table.ts'
import { importsOf, type Import } from './imports.ts'
import { layerPath, type SourceText } from './repository.ts'

/** Reports every import that the table does not allow. */
export function importOffences(
  files: readonly SourceText[],
  table: Readonly<Record<string, ZoneRule>>,
): string[] {
  return files.flatMap((file) => importsOf(file).flatMap((found) => offencesOfImport(found, table)))
}

/** Imports of a restricted file or folder, types included, by a file that is not listed for it. */
export function restrictionOffences(
  files: readonly SourceText[],
  restrictions: Readonly<Record<string, readonly string[]>>,
): string[] {
  return files
    .flatMap(importsOf)
    .filter(({ specifier }) => isInternal(specifier))
    .flatMap(({ location, from, specifier }) =>
      Object.entries(restrictions)
        .filter(([restricted]) => resolved(from, specifier).startsWith(restricted))
        .filter(([, importers]) => !importers.some((importer) => from.startsWith(importer)))
        .map(([restricted]) => `${location} imports ${restricted}, and is not listed among its importers`),
    )
}

/** Folders of the host that have no place in its order, and imports that point upwards in it. */
export function hostOrderOffences(files: readonly SourceText[]): string[] {
  const partOf = (path: string): string | undefined => /^src\/host\/([^/]+)/.exec(path)?.[1]
  const isFile = (part: string): boolean => part.includes('.')
  const levelOf = (part: string): number =>
    hostAssembly.includes(part) ? hostFolders.length : hostFolders.indexOf(part)
  return files.flatMap((file) => {
    const part = partOf(file.path)
    if (part === undefined || toolLists.includes(file.path)) return []
    if (!isFile(part) && !hostFolders.includes(part))
      return [`${file.path} is in ${part}, which is not among the host's folders`]
    return importsOf(file).flatMap(({ location, from, specifier }) => {
      const target = isInternal(specifier) ? partOf(resolved(from, specifier)) : undefined
      const isUpwards = target !== undefined && levelOf(target) > levelOf(part)
      return isUpwards ? `${location} imports ${target}, which is above ${part}` : []
    })
  })
}

/**
 * Reports the first import cycle between zones, or between the groups that `groupOf` assigns files to. A list of tools
 * and its tools know each other, so that import does not count.
 */
export function cycleOffences(files: readonly SourceText[], groupOf = zoneOf): string[] {
  const graph = new Map<string, Set<string>>()
  for (const { from, specifier } of files.flatMap(importsOf)) {
    if (toolLists.includes(from) && toolOf(resolved(from, specifier)) !== undefined) continue
    const source = groupOf(from)
    const target = isInternal(specifier) ? groupOf(resolved(from, specifier)) : undefined
    if (source === undefined || target === undefined || source === target) continue
    graph.set(source, (graph.get(source) ?? new Set()).add(target))
  }
  const cycle = findCycle(graph)
  return cycle === undefined ? [] : [`zones import each other in a ring: ${cycle.join(' -> ')}`]
}

/** Files that `folder` loads although `loadable` does not list them, each with its import chain. Type imports do not count. */
export function loadOffences(
  files: readonly SourceText[],
  folder: string,
  loadable: Readonly<Record<string, readonly RegExp[]>>,
): string[] {
  const isForbidden = (path: string): boolean =>
    Object.entries(loadable).some(
      ([prefix, allowed]) =>
        layerPath(path).startsWith(prefix) &&
        !allowed.some((pattern) => pattern.test(layerPath(path).slice(prefix.length))),
    )
  const loads = new Map<string, string[]>(files.map(({ path }) => [path, []]))
  for (const { from, specifier, typesOnly } of files.flatMap(importsOf))
    if (isInternal(specifier) && !typesOnly) loads.get(from)!.push(resolved(from, specifier))
  const chains = new Map(
    [...loads.keys()].filter((path) => path.startsWith(folder)).map((path) => [path, path]),
  )
  const offences: string[] = []
  for (const [path, chain] of chains) {
    if (isForbidden(path)) offences.push(`${folder} must not load ${chain}`)
    else
      for (const next of loads.get(path) ?? []) if (!chains.has(next)) chains.set(next, `${next} <- ${chain}`)
  }
  return offences
}

/** The implementations in src/platform/. */
const platforms = ['node', 'web']

/**
 * Returns the zone of a path, such as `core/base` for src/core/base/prng.ts or `host` for a file in src/host/. Returns
 * undefined outside src/. A tool's folders belong to the zones of the same names.
 */
function zoneOf(path: string): string | undefined {
  const [top, folder, subfolder] = layerPath(path).split('/')
  if (top !== 'src' || folder === undefined) return undefined
  if (folder === 'platform') return platforms.includes(subfolder ?? '') ? `platform/${subfolder}` : 'platform'
  if (/^src\/drivers\/live\/[^/]+\//.test(path)) return 'drivers/live/*'
  if (path.startsWith('src/drivers/code/')) return 'drivers/code'
  if (folder === 'drivers' && toolOf(path) !== undefined) return 'drivers/external'
  if (path === 'src/drivers/drivers.ts') return 'drivers/drivers.ts'
  // The files at the top of the renderer start the app.
  if (folder === 'renderer') return subfolder?.includes('.') ? 'renderer/app' : `renderer/${subfolder}`
  return folder === 'core' ? `core/${subfolder}` : folder
}

/** Returns the tool of a path, such as `queue` for src/tools/queue/redis/queue.ts. */
function toolOf(path: string): string | undefined {
  return /^src\/tools\/([^/]+)\//.exec(path)?.[1]
}

/** The folder of a file of the renderer; undefined for other files. */
export function rendererFolderOf(path: string): string | undefined {
  return layerPath(path).startsWith('src/renderer/') ? posix.dirname(path) : undefined
}

function offencesOfImport(found: Import, table: Readonly<Record<string, ZoneRule>>): string[] {
  const zone = zoneOf(found.from)
  if (zone === undefined) return []
  const rule = table[zone]
  if (rule === undefined) return [`${found.location} is in ${zone}, which is not in the import table`]
  const { specifier } = found
  if (isInternal(specifier)) return offencesOfInternal(found, zone, rule)
  if (specifier.startsWith('node:')) {
    return rule.node ? [] : [`${found.location} imports ${specifier}, and ${zone} must not use Node modules`]
  }
  const name = packageOf(specifier)
  return rule.packages?.includes(name)
    ? []
    : [`${found.location} imports the package ${name}, which ${zone} must not`]
}

function offencesOfInternal(
  { location, from, specifier, typesOnly, isDynamic }: Import,
  zone: string,
  rule: ZoneRule,
): string[] {
  const path = resolved(from, specifier)
  const target = zoneOf(path)
  if (target === undefined) return [`${location} imports ${specifier}, which lies outside src/`]
  const tool = toolOf(path)
  if (tool !== undefined && tool !== toolOf(from)) {
    const isListed = toolLists.includes(from) && layerPath(path).split('/')[1] === from.split('/')[1]
    return isListed ? [] : [`${location} imports the tool ${tool}, which only its layer's list of tools may`]
  }
  if (target === 'core/protocol') {
    const offence = offenceOfProtocol(from, path)
    if (offence !== undefined) return [`${location} ${offence}`]
  }
  if (zone === 'renderer/screens' && target === zone && screenOf(from) !== screenOf(path))
    return [`${location} imports another screen; move what they share to panels/ or stores/`]
  if (target === zone || rule.zones.includes(target) || (isDynamic && rule.dynamic?.includes(target)))
    return []
  if (!rule.types?.includes(target)) return [`${location} imports ${target}, which ${zone} must not`]
  return typesOnly ? [] : [`${location} imports more than types from ${target}, which ${zone} must not`]
}

/** The shared files that every protocol may import: the contract and common helpers. */
const sharedByProtocols = /^src\/core\/protocol\/(contract|_parts\/(on-disk\/)?[^/]+)\.ts$/

/**
 * A protocol may import only the contract, its own folder, the folder shared by its family, and the entry files of a
 * protocol that it nests. Other code uses the registry or the contract.
 */
function offenceOfProtocol(from: string, path: string): string | undefined {
  const importer = protocolOf(from)
  const imported = protocolOf(path)
  if (importer === undefined || imported === importer || sharedByProtocols.test(path)) return undefined
  if (imported !== undefined && sharedProtocolFolders[imported]?.includes(importer) === true) return undefined
  const contained = nestedProtocols[importer] ?? []
  const entryFiles = contained.flatMap((inner) =>
    ['info', 'machine'].map((entryFile) => `${inner}/${entryFile}`),
  )
  if (!entryFiles.some((entryFile) => path === `src/core/protocol/${entryFile}.ts`)) {
    return `imports ${path}, but a protocol may import only its own folder and the contract`
  }
  return undefined
}

/**
 * Returns the protocol folder of a path, such as `raft` for src/core/protocol/raft/step.ts, or undefined for files
 * outside those folders.
 */
function protocolOf(path: string): string | undefined {
  return /^src\/core\/protocol\/(?:_parts\/)?(?!_parts\/|_user-code\/|on-disk\/)([^/]+)\//.exec(path)?.[1]
}

/** Returns the screen of a path, such as `runs` for src/renderer/screens/runs/RunsView.vue. */
function screenOf(path: string): string | undefined {
  return toolOf(path) ?? path.split('/')[3]
}

function isInternal(specifier: string): boolean {
  return /^[.#]/.test(specifier)
}

/** Resolves a specifier to a path. `#` specifiers are mapped per platform by `imports` in package.json. */
function resolved(from: string, specifier: string): string {
  if (specifier === '#drivers') return 'src/drivers/drivers.ts'
  return specifier.startsWith('#') ? `src/${specifier.slice(1)}` : posix.join(posix.dirname(from), specifier)
}

function packageOf(specifier: string): string {
  const [first = '', second = ''] = specifier.split('/')
  return first.startsWith('@') ? `${first}/${second}` : first
}

function findCycle(graph: ReadonlyMap<string, ReadonlySet<string>>): string[] | undefined {
  const finished = new Set<string>()
  const follow = (zone: string, trail: readonly string[]): string[] | undefined => {
    if (trail.includes(zone)) return [...trail.slice(trail.indexOf(zone)), zone]
    if (finished.has(zone)) return undefined
    for (const next of graph.get(zone) ?? []) {
      const cycle = follow(next, [...trail, zone])
      if (cycle !== undefined) return cycle
    }
    finished.add(zone)
    return undefined
  }
  for (const zone of graph.keys()) {
    const cycle = follow(zone, [])
    if (cycle !== undefined) return cycle
  }
  return undefined
}
