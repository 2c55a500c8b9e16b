/** A `.faultlab` file: a lab with its pictures and other files. It is a handout, or the teacher's copy. */
import type { CatalogueText } from '../core/text/catalogue-text.ts'
import type { FileContent } from './api.ts'
import type { EditedLabProblem } from './lab-editor.ts'

export const labPackageExtension = '.faultlab'
export const labPackageKind = 'faultline-lab'

/** Homework has no keys. Practice has them, and marks each answer at once. */
export const handoutKinds = ['homework', 'practice'] as const
export type HandoutKind = (typeof handoutKinds)[number]

export interface HandoutState {
  /** Oldest first. */
  readonly handedOut: readonly { readonly kind: HandoutKind; readonly madeAt: string }[]
  /** The lab has changed since it was last handed out or applied, so that grades still follow an earlier state. */
  readonly hasUnappliedEdits: boolean
  /** Why one of its versions cannot be read; null if all can. */
  readonly versionProblem: CatalogueText | null
}

/** `problems` are the reasons for a refusal. */
export interface HandoutResult {
  readonly file: FileContent | null
  readonly problems: readonly EditedLabProblem[]
}

export interface OpenedLabFile {
  readonly id: string
  /** It opens in the editor. */
  readonly isTeacherCopy: boolean
  readonly notice: CatalogueText | null
}
