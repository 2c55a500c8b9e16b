/** Finds, reads and installs labs: the bundled ones and those in the data folder. */
import {
  joinPath,
  isFolder,
  pathExists,
  makeFolder,
  baseNameOf,
  listFolder,
  modifiedAtMs,
  readText,
  writeAtomically,
} from '#platform/files.ts'
import { resourcesFolder } from '#platform/shipped.ts'
import type { Preset } from '../../contract/preset.ts'
import { UserError } from '../../contract/user-error.ts'
import { fileBytesMax } from '../../contract/text-file.ts'
import { course } from '../../core/lab/course.ts'
import type { Lab, LabStep, LocalizedText } from '../../core/lab/lab.ts'
import { currentLabId } from '../../core/lab/revision.ts'
import { positionProblems } from '../../core/puzzle/position-problem.ts'
import { playProblems } from '../../core/puzzle/puzzle-problem.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { withDiskErrors } from '../../platform/disk-problem.ts'
import { findPlay } from '../plays/saved-plays.ts'
import { readPresets } from '../presets/presets.ts'
import { readTextFile } from '../user-json.ts'
import { parseLab } from './lab-file.ts'
import { LabError } from './lab-error.ts'

const shippedFolder = joinPath(resourcesFolder, 'labs')

const courseOrder: readonly string[] = course.flatMap(({ labs }) => labs)

/**
 * Reads the labs of a folder, one subfolder each, in course order; others follow by name. An invalid lab is reported to
 * `onProblem` and skipped.
 */
export function readLabs(
  onProblem: (sentence: string) => void,
  folder = shippedFolder,
  presets = readPresets(onProblem),
): Lab[] {
  return labNamesIn(folder).flatMap((name) =>
    readLabOrNothing(joinPath(folder, name, labFileName), onProblem, presets),
  )
}

/** The subfolders that hold a lab, in course order and then by name. A lab's id is the name of its folder. */
export function labNamesIn(folder: string): string[] {
  return (isFolder(folder) ? listFolder(folder) : [])
    .filter((name) => pathExists(joinPath(folder, name, labFileName)))
    .sort((a, b) => coursePosition(a) - coursePosition(b) || (a < b ? -1 : 1))
}

export function readLabOrNothing(
  path: string,
  onProblem: (sentence: string) => void,
  presets: Preset[],
): Lab[] {
  try {
    return [readLab(path, presets)]
  } catch (error) {
    onProblem((error as Error).message)
    return []
  }
}

/** The bundled labs, followed by those in the data folder. */
export function readAllLabs(
  dataFolder: string,
  onProblem: (sentence: string) => void,
  presets = readPresets(onProblem),
): Lab[] {
  const shipped = readLabs(onProblem, shippedFolder, presets)
  const teacherLabs = readLabs(onProblem, teacherLabsFolder(dataFolder), presets).filter(({ id }) => {
    if (!isShipped(id)) return true
    onProblem(
      `${joinPath(teacherLabsFolder(dataFolder), id)}: a built-in lab has this id, expected another id`,
    )
    return false
  })
  return [...shipped, ...teacherLabs]
}

/** The folder of a teacher's own labs, with a subfolder for each. */
export function teacherLabsFolder(dataFolder: string): string {
  return joinPath(dataFolder, 'labs')
}

/** Changes whenever a file of a teacher's lab is added, saved or removed. */
export function teacherLabsStamp(dataFolder: string): string {
  const pathsIn = (folder: string): string[] =>
    isFolder(folder) ? listFolder(folder).map((name) => joinPath(folder, name)) : []
  return pathsIn(teacherLabsFolder(dataFolder))
    .flatMap(pathsIn)
    .filter((path) => pathExists(path))
    .map((path) => `${path} ${modifiedAtMs(path)}`)
    .join('\n')
}

export function isShipped(id: string): boolean {
  return pathExists(joinPath(shippedFolder, id, labFileName))
}

/** The title of the built-in lab after which a run is named, as `title: step`; null if there is none. */
export function labTitleOfRun(name: string): LocalizedText | null {
  if (!name.includes(': ')) return null
  // Validating all labs would take longer than the report.
  const titles = labNamesIn(shippedFolder).map(
    (id) => (JSON.parse(readText(joinPath(shippedFolder, id, labFileName))) as Pick<Lab, 'title'>).title,
  )
  return titles.find(({ en }) => name.startsWith(`${en}: `)) ?? null
}

/** Installs a lab.json into the user's own labs folder. Nothing is written if the text is not a valid lab. */
export function installLab(text: string, dataFolder: string): Lab {
  const lab = parseLab(text, { presets: readPresets(() => undefined), folder: null })
  if (isShipped(lab.id))
    throw new UserError(problemAt('id', textFor('labFile.idTakenByBuiltIn', { id: lab.id })))
  const problems = [...playProblems(lab, 0), ...positionProblems(lab, findPlay)]
  if (problems.length > 0) throw new LabError(problems)
  const folder = joinPath(teacherLabsFolder(dataFolder), lab.id)
  withDiskErrors(folder, () => makeFolder(folder))
  writeAtomically(joinPath(folder, labFileName), text)
  return lab
}

export const labFileName = 'lab.json'

/** Reads a lab.json. Throws a `UserError` that begins with the path. */
export function readLab(path: string, presets = readPresets(() => undefined)): Lab {
  const folder = joinPath(path, '..')
  if (!pathExists(path)) throw new UserError(problemAt(path, textFor('file.noSuchFile')))
  try {
    const lab = parseLab(readTextFile(path, fileBytesMax.lab), { presets, folder })
    if (lab.id !== baseNameOf(folder) && baseNameOf(path) === labFileName)
      throw new UserError(
        problemAt('id', textFor('labFile.idDiffersFromFolder', { id: lab.id, folder: baseNameOf(folder) })),
      )
    return lab
  } catch (error) {
    if (error instanceof LabError)
      throw new LabError(error.problems.map((problem) => problemAt(path, problem)))
    throw error instanceof UserError ? new UserError(problemAt(path, error.sentence)) : error
  }
}

function coursePosition(id: string): number {
  const found = courseOrder.indexOf(id)
  return found === -1 ? courseOrder.length : found
}

/** The first lab with that id, which may be the former id of a renamed lab. */
export function findLab(labs: readonly Lab[], id: string): Lab {
  const found = labs.find((lab) => lab.id === id) ?? labs.find((lab) => lab.id === currentLabId(id))
  if (found === undefined)
    throw new UserError(textFor('lab.unknownLab', { id, labs: labIds(labs).join(', ') }))
  return found
}

/** Returns the distinct lab ids; `labs` may hold several revisions of a lab. */
export function labIds(labs: readonly Lab[]): string[] {
  return [...new Set(labs.map(({ id }) => id))]
}

export function stepOf<K extends LabStep['kind']>(
  lab: Lab,
  id: string,
  kinds: readonly K[],
): LabStep & { readonly kind: K } {
  const found = lab.steps.find((step) => step.id === id)
  if (found === undefined) throw new UserError(textFor('lab.unknownStep', { lab: lab.id, step: id }))
  if (!(kinds as readonly string[]).includes(found.kind))
    throw new UserError(
      textFor('lab.wrongStepKind', { step: id, lab: lab.id, kind: found.kind, kinds: kinds.join(' or ') }),
    )
  return found as LabStep & { readonly kind: K }
}
