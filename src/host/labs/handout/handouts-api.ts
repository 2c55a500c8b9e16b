/** The channels with which a teacher hands out a lab, and anyone opens a lab's file. */
import { bytesOf } from '#platform/bytes.ts'
import type { ApiSection, AppApi } from '../../../contract/channels.ts'
import type { OpenedLabFile } from '../../../contract/lab-package.ts'
import { checkSize, decodeText, fileBytesMax } from '../../../contract/text-file.ts'
import { UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import type { Uploads } from '../../run-store/uploads.ts'
import type { EditorThread } from '../editor/editor-thread.ts'
import type { LabDrafts } from '../editor/lab-drafts.ts'
import { missingImages } from '../files/lab-images.ts'
import type { LibraryThread } from '../lab-library.ts'
import type { LabRegistry } from '../lab-registry.ts'
import { handOut, importTeacherCopy, teacherCopyFile } from './hand-out.ts'
import { isLabPackageName, isLabPackageText, parseLabPackage, unpackedFiles } from './lab-package.ts'
import { readVersions, sourceHash } from './lab-versions.ts'

export type HandoutsApi = ApiSection<'handouts'> & Pick<AppApi, 'labs.openFile'>

export function handoutsApi(
  registry: LabRegistry,
  drafts: LabDrafts,
  editor: EditorThread,
  { call }: LibraryThread,
  uploads: Uploads,
): HandoutsApi {
  function open(name: string, bytes: Uint8Array): OpenedLabFile {
    const text = decodeText(bytes, fileBytesMax.labPackage)
    const isPackage = isLabPackageText(text) || (isLabPackageName(name) && !text.includes('"steps"'))
    if (!isPackage) checkSize(bytes.length, fileBytesMax.lab)
    const packed = isPackage ? parseLabPackage(text) : null
    if (packed?.versions !== undefined) {
      const notice = importTeacherCopy(packed, drafts) ? null : textFor('handout.ownEditsKept')
      return { id: packed.lab.id, isTeacherCopy: true, notice }
    }
    const { lab, redone } =
      packed === null
        ? { lab: registry.install(text), redone: [] }
        : registry.installHandout(JSON.stringify(packed.lab), unpackedFiles(packed.files))
    const missing = missingImages(registry.find(lab.id))
    const notice =
      missing.length > 0
        ? textFor('handout.picturesMissing', { names: missing.join(', ') })
        : redone.length > 0
          ? textFor('handout.stepsChanged', { count: redone.length, numbers: redone.join(', ') })
          : null
    return { id: lab.id, isTeacherCopy: false, notice }
  }

  return {
    async 'labs.openFile'(file) {
      const { name, content, encoding } =
        'upload' in file ? await uploads.takeContent(file.upload, fileBytesMax.labPackage) : file
      try {
        return open(name, bytesOf(content, encoding))
      } catch (error) {
        throw error instanceof UserError ? new UserError(problemAt(name, error.sentence)) : error
      }
    },
    async 'handouts.state'(id) {
      const source = sourceHash(drafts.read(id))
      const stored = readVersions(drafts.folderOf(id))
      const versions = stored.versions.filter(({ lab }) => lab.id === id)
      return {
        handedOut: versions.flatMap(({ isHandedOut, handout: kind, madeAt }) =>
          isHandedOut ? { kind, madeAt } : [],
        ),
        hasUnappliedEdits: versions.length > 0 && versions.at(-1)!.source !== source,
        versionProblem: registry.copyProblems.get(id) ?? null,
      }
    },
    'handouts.make': async (id, kind) =>
      handOut(drafts.folderOf(id), kind, async (path) =>
        call(
          'handoutProblems',
          path,
          await editor.call('workingTasks', drafts.read(id), drafts.folderOf(id)),
        ),
      ),
    'handouts.teacherCopy': async (id) => teacherCopyFile(drafts.folderOf(id), registry.language),
  }
}
