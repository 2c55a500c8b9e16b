/**
 * Loads earlier revisions of labs. `resources/lab-revisions/<release>` holds the presets that changed after that release,
 * and the labs whose grading did. Any other lab is that of the next release, under the hash in `hashes.json`.
 * `lab-revisions/<hash>` in the data folder holds a revision of a teacher's lab.
 */
import {
  baseNameOf,
  joinPath,
  isFolder,
  pathExists,
  makeFolder,
  listFolder,
  readBytes,
  readText,
  writeAtomically,
} from '#platform/files.ts'
import { resourcesFolder } from '#platform/shipped.ts'
import type { Preset } from '../../../contract/preset.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import {
  acceptingEarlierFigures,
  currentLabId,
  hasSameGrading,
  hasSamePoints,
  releases,
} from '../../../core/lab/revision.ts'
import { withDiskErrors } from '../../../platform/disk-problem.ts'
import { readPresets } from '../../presets/presets.ts'
import { isShipped, teacherLabsFolder, readLabOrNothing } from '../labs.ts'
import { withCorrectedKeys } from './corrected-keys.ts'
import { filesShownBy } from './lab-folder.ts'
import { labFileName, labNamesIn } from '../../presets/shipped-labs.ts'

/** Releases between which no preset has changed share one list. */
interface Release {
  readonly release: string
  readonly presets: Preset[]
}

interface KnownReleases {
  /** Those of this version. */
  readonly presets: Preset[]
  readonly all: readonly Release[]
}

/** By release and lab. A release need not list a hash that the next one has too. */
type ReleasedHashes = Record<string, Record<string, string>>

const folderName = 'lab-revisions'

let known: KnownReleases | null = null
/** Each release's built-in labs, by the id that was asked for. All take a second to read, and they never change. */
const shippedLabs = new Map<string | undefined, readonly Lab[][]>()

/**
 * Ignores load errors. Errors in current labs are reported when they are listed, and a lab may be invalid under an
 * earlier release.
 */
const ignore = (): void => undefined

/**
 * The labs of every release, newest first, and the former files of teachers' labs, whose `earlier.release` is null.
 * A teacher's file is read once per list of presets, since it inherits its release's. `files` replace the labs in the
 * data folder, which then count as former files. With `onlyId`, no other lab of the data folder or the app is read.
 */
export function earlierRevisions(dataFolder: string, files: readonly string[] = [], onlyId?: string): Lab[] {
  const archive = joinPath(dataFolder, folderName)
  const archived = (isFolder(archive) ? listFolder(archive) : []).map((name) => joinPath(archive, name))
  const given = files.map((path) => baseNameOf(joinPath(path, '..')))
  const readOwn = (presets: Preset[]): { current: Lab[]; former: Lab[] } => {
    const readFile = (path: string): Lab[] => readLabOrNothing(path, ignore, presets)
    const readFolder = (folder: string): Lab[] =>
      labNamesIn(folder)
        .filter((name) => name === (onlyId ?? name))
        .flatMap((name) => readFile(joinPath(folder, name, labFileName)))
    const installed = readFolder(teacherLabsFolder(dataFolder))
    const replaced = installed.filter(({ id }) => given.includes(id))
    return {
      current: [...files.flatMap(readFile), ...installed.filter((lab) => !replaced.includes(lab))],
      former: [...replaced, ...archived.flatMap(readFolder)],
    }
  }
  const { presets: currentPresets, all } = (known ??= readReleases())
  const shipped = shippedLabs.get(onlyId) ?? readShippedLabs(all, onlyId)
  shippedLabs.set(onlyId, shipped)
  const presetLists = new Set([currentPresets, ...all.map(({ presets }) => presets)])
  const own = new Map([...presetLists].map((presets) => [presets, readOwn(presets)]))
  const released = all.flatMap(({ release, presets }, index) =>
    [...shipped[index]!, ...own.get(presets)!.current].map((lab) => ({ ...lab, earlier: { release } })),
  )
  const formerFiles = [...own.values()].flatMap(({ former }) => former)
  return [...released, ...formerFiles.map((lab) => ({ ...lab, earlier: { release: null } }))]
}

function readReleases(): KnownReleases {
  const presets = readPresets(ignore)
  const all: Release[] = []
  for (const release of releases)
    all.push({ release, presets: presetsOfRelease(release, all.at(-1)?.presets ?? presets) })
  return { presets, all }
}

function readShippedLabs(all: readonly Release[], onlyId: string | undefined): Lab[][] {
  const builtInFolders = [joinPath(resourcesFolder, 'labs')]
  /** By path. Most files serve several releases, and give the same lab until one of these has other presets. */
  const builtInLabs = new Map<string, Lab[]>()
  const table = JSON.parse(readText(joinPath(resourcesFolder, folderName, 'hashes.json'))) as ReleasedHashes
  const hashes: ReleasedHashes[string] = {}
  return all.map(({ release, presets }, index) => {
    Object.assign(hashes, table[release])
    if (presets !== all[index - 1]?.presets) builtInLabs.clear()
    builtInFolders.unshift(joinPath(resourcesFolder, folderName, release, 'labs'))
    const labs: Lab[] = []
    for (const folder of builtInFolders)
      for (const name of labNamesIn(folder)) {
        const [id, path] = [currentLabId(name), joinPath(folder, name, labFileName)]
        if (id !== (onlyId ?? id) || labs.some((lab) => lab.id === id)) continue
        if (!builtInLabs.has(path)) builtInLabs.set(path, readLabOrNothing(path, ignore, presets))
        labs.push(
          ...builtInLabs
            .get(path)!
            .map((lab) =>
              withCorrectedKeys({ ...acceptingEarlierFigures(lab), id, hash: hashes[id] ?? lab.hash }),
            ),
        )
      }
    return labs
  })
}

/** Whether a revision of a teacher's lab is another file than the current one. */
export function isFormerFile(revision: Lab, current: Lab): boolean {
  return revision !== current && !isShipped(current.id) && typeof revision.earlier?.release !== 'string'
}

/**
 * Whether work for an earlier revision is graded as work for the current one. A teacher's new points apply to the whole
 * class, but an update of Faultline never changes the points of work that was done before it.
 */
export function isGradedAsCurrent(earlier: Lab, current: Lab): boolean {
  return hasSameGrading(earlier, current) && (!isShipped(current.id) || hasSamePoints(earlier, current))
}

/** The presets of a release. `later` holds those of the following release. */
export function presetsOfRelease(release: string, later: Preset[]): Preset[] {
  const folder = presetsFolderOf(release)
  return isFolder(folder) ? uniqueById([...readPresets(ignore, folder), ...later]) : later
}

function presetsFolderOf(release: string): string {
  return joinPath(resourcesFolder, folderName, release, 'presets')
}

/** Copies a teacher's lab, so that work for this revision can be finished and graded after the lab is edited. */
export function archiveTeacherLab({ id, hash, steps, images = {} }: Lab, dataFolder: string): void {
  const [from, to] = [joinPath(teacherLabsFolder(dataFolder), id), joinPath(dataFolder, folderName, hash, id)]
  if (pathExists(joinPath(to, labFileName))) return
  withDiskErrors(to, () => {
    makeFolder(to)
    // lab.json comes last: its presence marks a complete copy.
    for (const name of [...steps.flatMap(filesShownBy), ...Object.keys(images), labFileName])
      if (pathExists(joinPath(from, name)))
        writeAtomically(joinPath(to, name), readBytes(joinPath(from, name)))
  })
}

function uniqueById<T extends { readonly id: string }>(items: readonly T[]): T[] {
  return items.filter((item) => items.find(({ id }) => id === item.id) === item)
}
