/**
 * What a handout says about the versions before it: their dates, the teacher's choices, and the forms of its steps that
 * differ. With these, a student's app grades her earlier work as the teacher's does.
 */
import { joinPath, pathExists, remove, writeAtomically } from '#platform/files.ts'
import { handoutHistoryGuard, type HandoutHistory } from '../../../contract/guard/lab-package-guard.ts'
import { validateWith } from '../../../contract/guard/validate.ts'
import { handoutHistoryName } from '../../../contract/lab-package.ts'
import { fileBytesMax } from '../../../contract/text-file.ts'
import { UserError } from '../../../contract/user-error.ts'
import { isSame } from '../../../core/lab/editing/merged-lab.ts'
import { withStep } from '../../../core/lab/grading/edited-work.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { acceptingEarlierFigures } from '../../../core/lab/revision.ts'
import { withDiskErrors } from '../../../platform/disk-problem.ts'
import { labFileName } from '../../presets/shipped-labs.ts'
import { parseJson, readTextFile } from '../../user-json.ts'
import { labOf } from '../files/lab-file.ts'
import { bytesIn } from '../files/lab-folder.ts'
import type { JsonObject } from '../files/lab-migration.ts'
import { without, type LabJson } from './homework-file.ts'
import { unpackedFiles } from './lab-package.ts'
import { recordOf } from './lab-versions.ts'

/** Stores it beside the installed lab.json. A file without a history removes that of the lab which it replaces. */
export function storeHistory(labFolder: string, history: HandoutHistory | undefined): void {
  const path = joinPath(labFolder, handoutHistoryName)
  if (history === undefined) withDiskErrors(path, () => remove(path))
  else writeAtomically(path, JSON.stringify(history))
}

/** Empty if there is none, or if it is damaged or belongs to another lab.json. The lab is then an undated handout. */
export function readHistory(labFolder: string, { hash }: Pick<Lab, 'hash'>): HandoutHistory {
  const path = joinPath(labFolder, handoutHistoryName)
  const history = unlessInvalid(() =>
    pathExists(path)
      ? validateWith(handoutHistoryGuard, parseJson(readTextFile(path, fileBytesMax.labPackage)))
      : [],
  )
  return history?.at(-1)?.hash === hash ? history : []
}

/** The installed lab as its last version, followed by the earlier ones. */
export function revisionsInHistory(labFolder: string, installed: Lab): Lab[] {
  const history = readHistory(labFolder, installed)
  if (history.length === 0) return [installed]
  const file = parseJson(readTextFile(joinPath(labFolder, labFileName), fileBytesMax.lab)) as LabJson
  return history.toReversed().map((entry, index) => {
    const lab = unlessInvalid(() => labOfVersion(entry, installed, file, labFolder)) ?? installed
    const { hash } = entry
    return { ...lab, hash, version: recordOf(entry), ...(index > 0 && { earlier: { release: null } }) }
  })
}

function labOfVersion(version: HandoutHistory[number], lab: Lab, file: LabJson, labFolder: string): Lab {
  const { format, title, order, steps: forms, files } = version
  const isHomework = lab.homework !== undefined
  const isInOrder =
    isHomework ||
    isSame(
      order,
      lab.steps.map(({ id }) => id),
    )
  if (isInOrder && format === lab.format && forms.length + files.length === 0) return lab
  const known: readonly JsonObject[] = [...forms, ...file.steps]
  const specs = order
    .flatMap((id) => known.filter((step) => step['id'] === id).slice(0, 1))
    // The run that a question opens is that of the step before it, which may have been left out.
    .map((step) => (step['kind'] === 'experiment' ? step : without(step, 'shows')))
  const own = unpackedFiles(files)
  const folder = { get: (name: string) => own.get(name) ?? bytesIn(labFolder, name) }
  const earlierFile = { format, id: lab.id, title, steps: specs, ...(isHomework && { homework: true }) }
  const earlier = acceptingEarlierFigures(labOf(earlierFile, { presets: [], folder }))
  // The history of homework has only its tasks.
  return isHomework
    ? earlier.steps.reduce(withStep, lab)
    : { ...lab, format: earlier.format, steps: earlier.steps }
}

function unlessInvalid<T>(read: () => T): T | null {
  try {
    return read()
  } catch (error) {
    if (error instanceof UserError) return null
    throw error
  }
}
