/** The schema of a `.faultlab` file. The labs in it are validated when they are parsed. */
import * as v from 'valibot'
import type { EditChoice } from '../../core/lab/grading/corrections.ts'
import { labStepsMax } from '../../core/model/settings/lab-limit.ts'
import { handoutKinds, labPackageKind } from '../lab-package.ts'
import { editedLabGuard, editedText } from './edited-lab-guard.ts'
import { choice, describeValue, flag, id, list, mapOf, problem, record, text, wholeNumber } from './field.ts'
import { isLabFileName } from './lab-guard.ts'

export const labVersionsMax = 1_000

const fileName = v.pipe(
  text(200, 1),
  v.check(
    (name) => isLabFileName(name) && !/^(\.+|lab\.json|handed-out|handout-history\.json)$/i.test(name),
    (issue) => problem('labFile.invalidFileName', { input: describeValue(issue.input) }),
  ),
)
const base64 = v.pipe(
  text(Number.MAX_SAFE_INTEGER),
  v.check(
    (content) => content.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(content),
    () => problem('handout.damaged'),
  ),
)
const content = { lab: editedLabGuard, files: list(record({ name: fileName, base64 }), 1_000) }
const format = wholeNumber(1, Number.MAX_SAFE_INTEGER)

const madeAt = v.pipe(
  text(40, 1),
  v.isoTimestamp(() => problem('handout.damaged')),
)
const editChoices = ['wording', 'regrade', 'better', 'new'] as const satisfies readonly EditChoice[]
export const editChoicesGuard = mapOf(choice(editChoices))
/** See `VersionRecord`. */
const versionRecord = {
  madeAt,
  /** False if the teacher has only applied her edits to the grades. */
  isHandedOut: flag(),
  choices: v.exactOptional(editChoicesGuard),
  unchangedSince: v.exactOptional(mapOf(madeAt)),
  replacedAt: v.exactOptional(mapOf(madeAt)),
  formerChoices: v.exactOptional(editChoicesGuard),
}

/** A state of the teacher's lab that grades. Its pictures are not among its `files`, since all versions share them. */
export const labVersionGuard = record({
  format,
  ...versionRecord,
  handout: choice(handoutKinds),
  /** The hash of its handout. That of a version of format 1 is computed when it is read. */
  hash: v.exactOptional(text(100, 1)),
  /** A hash of the lab.json that it was made from. */
  source: v.pipe(
    text(100, 1),
    v.regex(/^\w+$/, () => problem('handout.damaged')),
  ),
  ...content,
})
export type LabVersion = v.InferOutput<typeof labVersionGuard>

/**
 * Oldest first. The last is the handout itself. `order` lists the steps of a version that a student's app needs, and
 * `steps` and `files` hold what of them differs from the handout.
 */
export const handoutHistoryGuard = list(
  record({
    ...versionRecord,
    hash: text(100, 1),
    format,
    title: editedText,
    order: list(id, labStepsMax),
    steps: list(v.looseObject({ id }), labStepsMax),
    files: content.files,
  }),
  labVersionsMax,
)
export type HandoutHistory = v.InferOutput<typeof handoutHistoryGuard>

export const labPackageGuard = record({
  kind: v.literal(labPackageKind),
  format,
  ...content,
  /** Present only in a handout, from format 2 on. */
  history: v.exactOptional(handoutHistoryGuard),
  /** Present only in the teacher's copy. Oldest first. */
  versions: v.exactOptional(list(labVersionGuard, labVersionsMax)),
})
export type LabPackage = v.InferOutput<typeof labPackageGuard>
