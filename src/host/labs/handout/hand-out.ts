/** Hands out the lab in a folder, and packs or unpacks the teacher's copy. The app and the command line share it. */
import { joinPath, pathExists } from '#platform/files.ts'
import type { FileContent } from '../../../contract/api.ts'
import { exportFile } from '../../../contract/export-formats.ts'
import type { LabPackage } from '../../../contract/guard/lab-package-guard.ts'
import { labPackageExtension, type HandoutKind, type HandoutResult } from '../../../contract/lab-package.ts'
import { UserError } from '../../../contract/user-error.ts'
import { firstLanguageOf } from '../../../core/lab/editing/edited-lab.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { formatText } from '../../../core/text/format.ts'
import { languages, type Language } from '../../../core/text/language.ts'
import { readPresets } from '../../presets/presets.ts'
import { labFileName } from '../../presets/shipped-labs.ts'
import { safeFileName } from '../../run-store/safe-file-name.ts'
import { filesBeside, readEditedLab, type LabDrafts } from '../editor/lab-drafts.ts'
import { isSealedFile } from '../files/sealed-lab.ts'
import { isShipped } from '../labs.ts'
import { labPackageText, packedFiles, unpackedFiles } from './lab-package.ts'
import {
  gradingRevisions,
  handoutText,
  nextVersion,
  readVersions,
  sourceHash,
  storeVersion,
  type TeacherCopy,
} from './lab-versions.ts'

/** `problems` name the versions that are left out. */
export function readTeacherCopy(folder: string): TeacherCopy & ReturnType<typeof readVersions> {
  return { lab: readEditedLab(joinPath(folder, labFileName)), folder, ...readVersions(folder) }
}

/**
 * Makes the lab the version that grades, unless `problemsOf` finds any in its lab.json. Without a `kind` there is no file,
 * and the version is of the kind that was handed out last.
 */
export async function handOut(
  folder: string,
  kind: HandoutKind | null,
  problemsOf: (path: string) => Promise<HandoutResult['problems']>,
): Promise<HandoutResult> {
  const tried = readTeacherCopy(folder).lab
  if (isSealedFile(tried)) throw new UserError(textFor('handout.hasNoKeys'))
  if (isShipped(tried.id)) throw new UserError(textFor('labFile.idTakenByBuiltIn', { id: tried.id }))
  const problems = await problemsOf(joinPath(folder, labFileName))
  if (problems.length > 0) return { file: null, problems }
  const copy = readTeacherCopy(folder)
  if (sourceHash(copy.lab) !== sourceHash(tried)) throw new UserError(textFor('handout.changedMeanwhile'))
  const last = copy.versions.at(-1)
  const wanted = { handout: kind ?? last?.handout ?? 'homework', isHandedOut: kind !== null }
  const version = nextVersion(
    copy,
    wanted,
    readPresets(() => undefined),
  )
  const text = kind && handoutText(version, folder)
  const isRepeated = last?.isHandedOut === true && isSameContent(last, version)
  if (!isRepeated) storeVersion(folder, version)
  const name = nameOf(copy, firstLanguageOf(copy.lab, languages[0]))
  return { file: text === null ? null : exportFile('faultlab', name + labPackageExtension, text), problems }
}

type Version = TeacherCopy['versions'][number]

function isSameContent(a: Version, b: Version): boolean {
  return (
    a.handout === b.handout && a.source === b.source && JSON.stringify(a.files) === JSON.stringify(b.files)
  )
}

function nameOf({ lab }: TeacherCopy, language: Language): string {
  return safeFileName(lab.title[firstLanguageOf(lab, language)] ?? '', lab.id)
}

/** Its name warns of the answers. */
export function teacherCopyFile(folder: string, language: Language): FileContent {
  const copy = readTeacherCopy(folder)
  const files = new Map([...filesBeside(folder)].filter(([name]) => !/^\.|\.faultlab$/i.test(name)))
  const text = labPackageText({ lab: copy.lab, files: packedFiles(files), versions: [...copy.versions] })
  const name = formatText(textFor('handout.copyName', { name: nameOf(copy, language) }), language)
  return exportFile('faultlab', name + labPackageExtension, text)
}

/** The revisions with which a `.faultlab` grades. One that was saved before the lab was handed out grades either kind of handout of its text. */
export function revisionsInPackage({ lab, files, versions = [] }: LabPackage): Lab[] {
  if (isSealedFile(lab)) throw new UserError(textFor('handout.hasNoKeys'))
  const folder = unpackedFiles(files)
  if (versions.length > 0) return gradingRevisions({ versions, folder })
  const presets = readPresets(() => undefined)
  const either = (['practice', 'homework'] as const).map((handout) =>
    nextVersion({ lab, folder, versions }, { handout, isHandedOut: false }, presets),
  )
  return gradingRevisions({ versions: either, folder })
}

/**
 * Adds the versions of a teacher's copy to the user's own. Its text replaces hers only if hers is one of the versions, so
 * that nothing is lost. Returns whether the lab now reads as in the file.
 */
export function importTeacherCopy({ lab, files, versions = [] }: LabPackage, drafts: LabDrafts): boolean {
  if (isShipped(lab.id)) throw new UserError(textFor('labFile.idTakenByBuiltIn', { id: lab.id }))
  const unpacked = unpackedFiles(files)
  // A damaged version must not get into a copy that grades.
  gradingRevisions({ versions, folder: unpacked })
  const folder = drafts.folderOf(lab.id)
  const own = drafts.has(lab.id) ? sourceHash(drafts.read(lab.id)) : null
  const isSuperseded = own === null || versions.some(({ source }) => source === own)
  if (isSuperseded) drafts.create(lab, unpacked)
  else
    for (const [name, bytes] of unpacked)
      if (!pathExists(joinPath(folder, name))) drafts.addFile(lab.id, name, bytes)
  for (const version of versions) storeVersion(folder, version)
  return isSuperseded || own === sourceHash(lab)
}
