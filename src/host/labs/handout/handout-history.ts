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
import type { Lab } from '../../../core/lab/lab.ts'
import { acceptingEarlierFigures } from '../../../core/lab/revision.ts'
import { withDiskErrors } from '../../../platform/disk-problem.ts'
import { labFileName } from '../../presets/shipped-labs.ts'
import { parseJson, readTextFile } from '../../user-json.ts'
import { labOf } from '../files/lab-file.ts'
import type { JsonObject } from '../files/lab-migration.ts'
import { without, type LabJson } from './homework-file.ts'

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
  const labWith = (forms: readonly JsonObject[]): Lab | null => {
    if (forms.length === 0) return installed
    const steps = file.steps.map((step) => forms.find(({ id }) => id === step['id']) ?? step)
    return unlessInvalid(() =>
      acceptingEarlierFigures(labOf({ ...file, steps }, { presets: [], folder: labFolder })),
    )
  }
  return history.toReversed().map(({ hash, steps, ...version }, index) => {
    const forms = steps.map((step) => withoutEarlierCase(step, file))
    // A form may need a file or a task that the lab no longer has, which must not cost the others their keys.
    const lab = labWith(forms) ?? labWith(forms.filter((form) => labWith([form]) !== null)) ?? installed
    return { ...lab, hash, version, ...(index > 0 && { earlier: { release: null } }) }
  })
}

/** A form's key was checked against its case as it was then, which the history does not hold. */
function withoutEarlierCase(form: JsonObject, { steps }: LabJson): JsonObject {
  const unchecked = form['kind'] === 'question' ? without(form, 'model') : form
  return steps.some(({ id }) => id === form['about']) ? unchecked : without(unchecked, 'about')
}

function unlessInvalid<T>(read: () => T): T | null {
  try {
    return read()
  } catch (error) {
    if (error instanceof UserError) return null
    throw error
  }
}
