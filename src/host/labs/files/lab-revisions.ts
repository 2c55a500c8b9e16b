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
import { isShipped, teacherLabsFolder, readLabOrNothing, readLabs } from '../labs.ts'
import { withCorrectedKeys } from './corrected-keys.ts'
import { labFileName, labNamesIn } from '../../presets/shipped-labs.ts'

interface ShippedRelease {
  readonly release: string
  readonly presets: Preset[]
  readonly labs: readonly Lab[]
}

/** By release and lab. A release need not list a hash that the next one has too. */
type ReleasedHashes = Record<string, Record<string, string>>

const folderName = 'lab-revisions'

/** They take a second to read, and do not change when a teacher's lab does. */
let shipped: readonly ShippedRelease[] | null = null

/**
 * Ignores load errors. Errors in current labs are reported when they are listed, and a lab may be invalid under an
 * earlier release.
 */
const ignore = (): void => undefined

/**
 * The labs of every release, newest first, and the former files of teachers' labs, whose `earlier.release` is null.
 * A teacher's file is read once per release, since it inherits that release's presets. `files` replace the labs in the
 * data folder, which then count as former files.
 */
export function earlierRevisions(dataFolder: string, files: readonly string[] = []): Lab[] {
  const archive = joinPath(dataFolder, folderName)
  const archived = (isFolder(archive) ? listFolder(archive) : []).map((name) => joinPath(archive, name))
  const given = files.map((path) => baseNameOf(joinPath(path, '..')))
  const readOwn = (presets: Preset[]): { current: Lab[]; former: Lab[] } => {
    const installed = readLabs(ignore, teacherLabsFolder(dataFolder), presets)
    const replaced = installed.filter(({ id }) => given.includes(id))
    return {
      current: [
        ...files.flatMap((path) => readLabOrNothing(path, ignore, presets)),
        ...installed.filter((lab) => !replaced.includes(lab)),
      ],
      former: [...replaced, ...archived.flatMap((folder) => readLabs(ignore, folder, presets))],
    }
  }
  const formerFiles = readOwn(readPresets(ignore)).former
  const released = (shipped ??= readReleases()).flatMap(({ release, presets, labs }) => {
    const { current, former } = readOwn(presets)
    formerFiles.push(...former)
    return [...labs, ...current].map((lab) => ({ ...lab, earlier: { release } }))
  })
  return [...released, ...formerFiles.map((lab) => ({ ...lab, earlier: { release: null } }))]
}

function readReleases(): ShippedRelease[] {
  const builtInFolders = [joinPath(resourcesFolder, 'labs')]
  let presets = readPresets(ignore)
  /** By path. Most files serve several releases, and give the same lab until one of these has other presets. */
  const builtInLabs = new Map<string, Lab[]>()
  const table = JSON.parse(readText(joinPath(resourcesFolder, folderName, 'hashes.json'))) as ReleasedHashes
  const hashes: ReleasedHashes[string] = {}
  return releases.map((release) => {
    Object.assign(hashes, table[release])
    if (isFolder(presetsFolderOf(release))) builtInLabs.clear()
    presets = presetsOfRelease(release, presets)
    builtInFolders.unshift(joinPath(resourcesFolder, folderName, release, 'labs'))
    const labs: Lab[] = []
    for (const folder of builtInFolders)
      for (const name of labNamesIn(folder)) {
        const [id, path] = [currentLabId(name), joinPath(folder, name, labFileName)]
        if (labs.some((lab) => lab.id === id)) continue
        if (!builtInLabs.has(path)) builtInLabs.set(path, readLabOrNothing(path, ignore, presets))
        labs.push(
          ...builtInLabs
            .get(path)!
            .map((lab) =>
              withCorrectedKeys({ ...acceptingEarlierFigures(lab), id, hash: hashes[id] ?? lab.hash }),
            ),
        )
      }
    return { release, presets, labs }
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
export function presetsOfRelease(release: string, later: readonly Preset[]): Preset[] {
  const folder = presetsFolderOf(release)
  return uniqueById([...(isFolder(folder) ? readPresets(ignore, folder) : []), ...later])
}

function presetsFolderOf(release: string): string {
  return joinPath(resourcesFolder, folderName, release, 'presets')
}

/** Copies a teacher's lab, so that work for this revision can be finished and graded after the lab is edited. */
export function archiveTeacherLab({ id, hash, steps, images = {} }: Lab, dataFolder: string): void {
  const [from, to] = [joinPath(teacherLabsFolder(dataFolder), id), joinPath(dataFolder, folderName, hash, id)]
  if (pathExists(joinPath(to, labFileName))) return
  const histories = steps.flatMap((step) => (step.kind === 'history' ? [step.history.name] : []))
  const skeletons = steps.flatMap((step) => (step.kind === 'programming' ? [step.skeleton.file] : []))
  withDiskErrors(to, () => {
    makeFolder(to)
    // lab.json comes last: its presence marks a complete copy.
    for (const name of [...histories, ...skeletons, ...Object.keys(images), labFileName])
      if (pathExists(joinPath(from, name)))
        writeAtomically(joinPath(to, name), readBytes(joinPath(from, name)))
  })
}

function uniqueById<T extends { readonly id: string }>(items: readonly T[]): T[] {
  return items.filter((item) => items.find(({ id }) => id === item.id) === item)
}
