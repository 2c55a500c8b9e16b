/**
 * The versions of a teacher's lab: each that she has handed out, or has applied to the grades. The last one has the
 * steps and their points, and `corrections.ts` decides which grade a step's work. A version is never changed, so two copies merge by their union,
 * to which `joined-copies.ts` may add one.
 */
import {
  baseNameOf,
  isFolder,
  joinPath,
  listFolder,
  makeFolder,
  pathExists,
  remove,
  writeAtomically,
} from '#platform/files.ts'
import {
  labVersionGuard,
  labVersionsMax,
  type HandoutHistory,
  type LabPackage,
  type LabVersion,
} from '../../../contract/guard/lab-package-guard.ts'
import { refuseNewerFormat } from '../../../contract/guard/newer-format.ts'
import { validateWith } from '../../../contract/guard/validate.ts'
import type { HandoutKind } from '../../../contract/lab-package.ts'
import type { Preset } from '../../../contract/preset.ts'
import { fileBytesMax } from '../../../contract/text-file.ts'
import { reasonOf, UserError } from '../../../contract/user-error.ts'
import { canonicalJson } from '../../../core/base/canonical-json.ts'
import { hashOf } from '../../../core/base/hash.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { illustrationOf } from '../../../core/lab/display/illustration.ts'
import { isSame } from '../../../core/lab/editing/merged-lab.ts'
import { takesAnswer } from '../../../core/lab/grading/answers.ts'
import type { VersionRecord } from '../../../core/lab/grading/corrections.ts'
import { isScored } from '../../../core/lab/grading/score.ts'
import { taskFormat, type Lab, type LabStep } from '../../../core/lab/lab.ts'
import { acceptingEarlierFigures } from '../../../core/lab/revision.ts'
import { withReferences } from '../../../core/lab/step-references.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { withDiskErrors } from '../../../platform/disk-problem.ts'
import { storedFormats } from '../../stored-formats.ts'
import { parseJson, readTextFile } from '../../user-json.ts'
import { labOf, parsedWithFiles } from '../files/lab-file.ts'
import { bytesIn, filesShownBy, type LabFolder } from '../files/lab-folder.ts'
import { isImageName } from '../files/lab-images.ts'
import { migrateLab, type JsonObject } from '../files/lab-migration.ts'
import { keyedHomework, sealedHomework, without, type LabJson } from './homework-file.ts'
import { labPackageText, packedFiles, unpackedFiles } from './lab-package.ts'

/** A lab with its keys. `folder` has its pictures, and `versions` are oldest first. */
export interface TeacherCopy {
  readonly lab: LabPackage['lab']
  readonly folder: LabFolder
  readonly versions: readonly LabVersion[]
}

/** The lab as it is now, as the version that follows the others. */
export function nextVersion(
  { lab: source, folder, versions }: TeacherCopy,
  { handout, isHandedOut }: Pick<LabVersion, 'handout' | 'isHandedOut'>,
  presets: readonly Preset[],
): LabVersion {
  const { lab, files } = parsedWithFiles(source, folder, presets)
  const file = migrateLab(source) as LabJson
  const steps = file.steps.map((spec, index) => withoutPresets(spec, lab.steps[index]!))
  // A colleague's clock may be ahead.
  const madeAtMs = Math.max(Date.now(), ...versions.map(({ madeAt }) => Date.parse(madeAt) + 1))
  return {
    format: storedFormats.labPackage,
    madeAt: new Date(madeAtMs).toISOString(),
    handout,
    isHandedOut,
    source: sourceHash(source),
    lab: {
      ...file,
      steps,
      ...('yourWay' in file && { yourWay: lab.yourWay }),
    } as unknown as LabVersion['lab'],
    files: packedFiles(new Map([...files].filter(([name]) => !isImageName(name)))),
  }
}

/** A later release may change a preset, which must not change what was handed out. */
function withoutPresets(spec: JsonObject, step: LabStep): JsonObject {
  const resolved = (holder: unknown, experiment: Experiment): JsonObject => ({
    ...(holder as JsonObject),
    experiment: without(experiment, 'secret'),
  })
  if (step.kind === 'experiment' || step.kind === 'puzzle') return resolved(spec, step.experiment)
  if (step.kind === 'play' && typeof step.play !== 'string')
    return { ...spec, play: resolved(spec['play'], step.play.experiment) }
  const { comparison } = illustrationOf(step)
  return comparison ? { ...spec, comparison: resolved(spec['comparison'], comparison.experiment) } : spec
}

/** Raising a lab to a format in which it means the same is no edit. */
export function sourceHash(lab: unknown): string {
  const file = migrateLab(lab) as { readonly format: number }
  return hashOf(canonicalJson({ ...file, format: Math.min(file.format, taskFormat) }))
}

/** A version as its author wrote it, whichever kind of handout it is. */
export function authorsLab(version: LabVersion, pictures: LabFolder): Lab {
  return labOf(version.lab, { presets: [], folder: folderOf(version, pictures) })
}

/** The hash by which its students' work names it. */
export function handoutHash(version: LabVersion, pictures: LabFolder): string {
  const read = (): Lab =>
    labOf(stagesOf(version, pictures).file, { presets: [], folder: folderOf(version, pictures) })
  return version.hash ?? read().hash
}

/** The file for students, of the last version. It has only the files that their steps show. */
export function handoutText({ versions, folder }: Omit<TeacherCopy, 'lab'>): string {
  const version = versions.at(-1)!
  const { file } = stagesOf(version, folder)
  const files = packedFiles(parsedWithFiles(file, folderOf(version, folder)).files)
  const ids = new Set(file.steps.map((step) => step['id']))
  // Homework marks no answer, and the earlier words of a question or its case may have given its key away.
  const isCarried = (step: LabStep): boolean =>
    ids.has(step.id) && (version.handout === 'practice' || (isScored(step) && !takesAnswer(step)))
  const history = versions.map((one) => {
    const then = stagesOf({ ...one, handout: version.handout }, folder)
    const needed = withReferences(then.keyed, then.keyed.steps.filter(isCarried))
    const order = needed.map(({ id }) => id)
    const differing = then.file.steps.filter(
      (step) => order.some((id) => id === step['id']) && !file.steps.some((now) => isSame(now, step)),
    )
    const shown = needed.flatMap(filesShownBy)
    return {
      ...recordOf(one),
      hash: handoutHash(one, folder),
      format: then.keyed.format,
      title: one.lab.title,
      order,
      steps: differing as HandoutHistory[number]['steps'],
      files: one.files.filter((own) => shown.includes(own.name) && !files.some((now) => isSame(now, own))),
    }
  })
  return labPackageText({ lab: file as unknown as LabPackage['lab'], files, history })
}

/** The revisions that grade a lab's submissions, the current one first. Each has the hash of its handout. */
export function gradingRevisions({ versions, folder }: Omit<TeacherCopy, 'lab'>): Lab[] {
  return versions.toReversed().map((version, index) => {
    const lab = acceptingEarlierFigures(stagesOf(version, folder).keyed)
    const own = { version: recordOf(version), ...(index > 0 && { earlier: { release: null } }) }
    if (version.handout === 'practice') return { ...lab, ...own, hash: version.hash ?? lab.hash }
    const { formerHashes: _, ...keyed } = lab
    return { ...keyed, ...own, hash: handoutHash(version, folder), homework: 'keyed' as const }
  })
}

export function recordOf({
  madeAt,
  isHandedOut,
  choices,
  unchangedSince,
  replacedAt,
  formerChoices,
}: VersionRecord): VersionRecord {
  return {
    madeAt,
    isHandedOut,
    ...(choices && { choices }),
    ...(unchangedSince && { unchangedSince }),
    ...(replacedAt && { replacedAt }),
    ...(formerChoices && { formerChoices }),
  }
}

const handoutFiles: Record<HandoutKind, (file: LabJson, lab: Lab) => LabJson> = {
  homework: sealedHomework,
  practice: (file) => ({
    ...file,
    steps: file.steps.map((step) =>
      step['kind'] === 'programming'
        ? without(step, 'solution', 'wrongAttempts')
        : without(step, 'modelAnswer'),
    ),
  }),
}

function stagesOf(version: LabVersion, pictures: LabFolder): { readonly keyed: Lab; readonly file: LabJson } {
  const source = version.lab as unknown as LabJson
  const withKeys = version.handout === 'homework' ? keyedHomework(source) : source
  const keyed = labOf(withKeys, { presets: [], folder: folderOf(version, pictures) })
  return { keyed, file: handoutFiles[version.handout](withKeys, keyed) }
}

function folderOf(version: LabVersion, pictures: LabFolder): LabFolder {
  const own = unpackedFiles(version.files)
  return { get: (name) => own.get(name) ?? bytesIn(pictures, name) }
}

const versionsFolder = 'handed-out'

/** The names sort by time. */
export function versionPathsIn(labFolder: string): string[] {
  const folder = joinPath(labFolder, versionsFolder)
  const names = isFolder(folder) ? listFolder(folder).filter((name) => /^\d.*\.json$/.test(name)) : []
  return names.toSorted().map((name) => joinPath(folder, name))
}

/** The versions that only stand in for a copy which was saved before handing out are dated 1970. */
export function wasHandedOut(labFolder: string): boolean {
  return versionPathsIn(labFolder).some((path) => !baseNameOf(path).startsWith('1970'))
}

/** The versions that can be read, and why each other cannot. A sync tool's copy of a file counts once. */
export function readVersions(labFolder: string): {
  readonly versions: LabVersion[]
  readonly problems: CatalogueText[]
} {
  const [versions, problems] = [new Map<string, LabVersion>(), [] as CatalogueText[]]
  for (const path of versionPathsIn(labFolder))
    try {
      const version = readVersion(path)
      versions.set(fileNameOf(version), version)
    } catch (error) {
      problems.push(problemAt(path, reasonOf(error)))
    }
  return { versions: [...versions.values()], problems }
}

function readVersion(path: string): LabVersion {
  const value = parseJson(readTextFile(path, fileBytesMax.labPackage))
  refuseNewerFormat(value, storedFormats.labPackage)
  return validateWith(labVersionGuard, value)
}

function fileNameOf({ madeAt, source }: LabVersion): string {
  return `${madeAt.replace(/\D/g, '')}-${source}.json`
}

/** A version has the same content under its name everywhere, so storing it again repairs a damaged file. */
export function storeVersion(labFolder: string, version: LabVersion): void {
  const folder = joinPath(labFolder, versionsFolder)
  const path = joinPath(folder, fileNameOf(version))
  if (!pathExists(path) && versionPathsIn(labFolder).length >= labVersionsMax)
    throw new UserError(textFor('handout.tooManyVersions', { count: labVersionsMax }))
  withDiskErrors(folder, () => makeFolder(folder))
  writeAtomically(path, `${JSON.stringify(version)}\n`)
}

/** Removes the last version if it has this date. Any later one may rest on it. */
export function withdrawVersion(labFolder: string, madeAt: string): void {
  const last = readVersions(labFolder).versions.at(-1)
  if (last?.madeAt !== madeAt) return
  const path = joinPath(labFolder, versionsFolder, fileNameOf(last))
  withDiskErrors(path, () => remove(path))
}
