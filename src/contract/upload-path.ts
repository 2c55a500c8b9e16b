/**
 * Reads who uploaded a file from the names that Canvas and Moodle give to files and folders. Ordinary names can look like
 * Canvas's, so `withoutFalseUploaders` decides once the files have been read.
 */
import { isUnreadable } from '../core/text/unreadable.ts'
import type { Uploader } from '../core/lab/grading/uploader.ts'

/** A file or folder on a submission's path that a platform may have named. */
interface Upload {
  readonly path: string
  readonly uploader: Uploader
}

/** `NAME[_LATE]_USERID_FILEID_ORIGINAL`, or `[LATE_]anon_ID_FILEID_ORIGINAL` (Canvas, lib/content_zipper.rb). */
const canvasName = /^([\p{Ll}\p{Lm}\p{Lo}\p{M}\p{N}\uFFFD_-]*?)_(?:(LATE|late)_)?(\d+)_\d+_./u
const anonymousCanvasName = /^(LATE_)?(anon_[A-Za-z\d]{5})_\d+_./

/** `NAME_NUMBER_assignsubmission_file`, as a folder or as a prefix (Moodle, mod/assign). The default group has no number. */
const moodleName = /^(.*?)(?:_(\d+))?_assignsubmission_/

/**
 * The uploader of each path, or null. The outermost name counts, because a student chooses the names inside their upload.
 * `gradescopeFolders` maps the folders of a Gradescope export, with forward slashes, to their uploaders.
 */
export function uploadersOf(
  paths: readonly string[],
  gradescopeFolders: ReadonlyMap<string, Uploader>,
): (Uploader | null)[] {
  let uploads = paths.map((path) => uploadsOn(path, gradescopeFolders))
  while (hasCommonContainer(uploads)) uploads = uploads.map((nested) => nested.slice(1))
  const uploaders = uploads.map(([outermost]) => outermost?.uploader ?? null)
  // Under anonymous grading, Moodle calls everybody "Participant", in the teacher's language.
  const moodle = uploaders.filter((uploader) => uploader?.platform === 'moodle') as Uploader[]
  const isAnonymous =
    new Set(moodle.map(({ id }) => id)).size > 2 &&
    new Set(moodle.map(accountNames)).size === 1 &&
    !isUnreadable(accountNames(moodle[0]!))
  return uploaders.map((uploader) =>
    uploader?.platform === 'moodle' && (isAnonymous || accountNames(uploader) === 'Participant')
      ? { ...uploader, accounts: [] }
      : uploader,
  )
}

function accountNames({ accounts }: Uploader): string {
  return accounts.map(({ name }) => name).join()
}

function uploadsOn(file: string, gradescopeFolders: ReadonlyMap<string, Uploader>): Upload[] {
  const names = file.split(/[/\\]/)
  return names.flatMap((name, index) => {
    const path = names.slice(0, index + 1).join('/')
    const uploader = gradescopeFolders.get(path) ?? uploaderNamedBy(name.normalize('NFC'))
    return uploader === null ? [] : [{ path, uploader }]
  })
}

/** A teacher's folder or archive, such as `cs_2026_1_labs.zip`, can look like an upload, but holds the whole class. */
function hasCommonContainer(uploads: readonly (readonly Upload[])[]): boolean {
  const inner = new Set(uploads.flatMap(([, second]) => (second === undefined ? [] : [second.uploader.id])))
  return inner.size > 1 && new Set(uploads.map(([outermost]) => outermost?.path)).size === 1
}

function uploaderNamedBy(fileName: string): Uploader | null {
  const anonymous = anonymousCanvasName.exec(fileName)
  if (anonymous !== null)
    return { platform: 'canvas', id: anonymous[2]!, accounts: [], isLate: anonymous[1] !== undefined }
  const [canvas, moodle] = [canvasName.exec(fileName), moodleName.exec(fileName)]
  // Either prefix is followed by the student's own file name, which may imitate the other. The shorter one is genuine.
  if (moodle !== null && (canvas === null || moodle[0].indexOf('assignsubmission_') < canvas[0].length)) {
    const accounts = [{ name: moodle[1]!.replaceAll('_', ' '), ids: [] }]
    return { platform: 'moodle', id: moodle[2] ?? '', accounts, isLate: false }
  }
  if (canvas === null) return null
  const accounts = [{ name: canvas[1]!, ids: [] }]
  return { platform: 'canvas', id: canvas[3]!, accounts, isLate: canvas[2] !== undefined }
}
