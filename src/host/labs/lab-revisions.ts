/**
 * Loads earlier revisions of labs. `resources/lab-revisions/<release>` holds the labs and presets that changed after
 * that release. `lab-revisions/<hash>` in the data folder holds a revision of a teacher's lab.
 */
import {
  baseNameOf,
  joinPath,
  isFolder,
  pathExists,
  makeFolder,
  listFolder,
  readBytes,
  writeAtomically,
} from '#platform/files.ts'
import { resourcesFolder } from '#platform/shipped.ts'
import type { Preset } from '../../contract/preset.ts'
import type { Lab } from '../../core/lab/lab.ts'
import { currentLabId, hasSameGrading, hasSamePoints, releases } from '../../core/lab/revision.ts'
import { withDiskErrors } from '../../platform/disk-problem.ts'
import { readPresets } from '../presets/presets.ts'
import { isShipped, labFileName, teacherLabsFolder, readLabOrNothing, readLabs } from './labs.ts'

const folderName = 'lab-revisions'

/**
 * Ignores load errors. Errors in current labs are reported when they are listed, and a lab may be invalid under an
 * earlier release.
 */
const ignore = (): void => undefined

/** The revisions that a learner may have begun: those of the releases, and the archived ones of teachers' labs. */
export function earlierRevisions(dataFolder: string): Lab[] {
  const archive = joinPath(dataFolder, folderName)
  const archived = (isFolder(archive) ? listFolder(archive) : []).map((name) => joinPath(archive, name))
  const readOwn = (presets: Preset[]): Lab[] =>
    [teacherLabsFolder(dataFolder), ...archived].flatMap((folder) => readLabs(ignore, folder, presets))
  const own = readOwn(readPresets(ignore)).map((lab): Lab => ({ ...lab, earlier: { release: null } }))
  return [...own, ...revisionsOfReleases(readOwn)]
}

/**
 * The earlier revisions that grading uses. They leave out the archive, so that a grade depends only on the teacher's
 * current file. `files` take precedence over the labs in the data folder.
 */
export function gradedRevisions(dataFolder: string, files: readonly string[] = []): Lab[] {
  const given = files.map((path) => baseNameOf(joinPath(path, '..')))
  return revisionsOfReleases((presets) => [
    ...files.flatMap((path) => readLabOrNothing(path, ignore, presets)),
    ...readLabs(ignore, teacherLabsFolder(dataFolder), presets).filter(({ id }) => !given.includes(id)),
  ])
}

/** The labs of every release, newest first. A teacher's lab is read once per release, since it inherits its presets. */
function revisionsOfReleases(readOwn: (presets: Preset[]) => Lab[]): Lab[] {
  const builtInFolders = [joinPath(resourcesFolder, 'labs')]
  let presets = readPresets(ignore)
  return releases.flatMap((release) => {
    presets = presetsOfRelease(release, presets)
    builtInFolders.unshift(joinPath(resourcesFolder, folderName, release, 'labs'))
    const builtIn = builtInFolders.flatMap((folder) => readLabs(ignore, folder, presets))
    const labs = uniqueById(builtIn.map((lab) => ({ ...lab, id: currentLabId(lab.id) })))
    return [...labs, ...readOwn(presets)].map((lab) => ({ ...lab, earlier: { release } }))
  })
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
  const folder = joinPath(resourcesFolder, folderName, release, 'presets')
  return uniqueById([...(isFolder(folder) ? readPresets(ignore, folder) : []), ...later])
}

/** Copies a teacher's lab, so that a learner can finish this revision after the lab is edited. */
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
