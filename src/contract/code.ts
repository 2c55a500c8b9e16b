/** The types of the `code.*` channels, with which the app edits and tests a user's protocol. */
import type { ProtocolCode } from '../core/code/manifest.ts'
import type { GeneratorVersion } from '../core/model/settings/generator.ts'
import type { CatalogueText } from '../core/text/catalogue-text.ts'
import type { Answer } from '../core/model/verdict.ts'

export const codeExamples = ['starter', 'abd', 'chain', 'raft', 'broadcast', 'outbox'] as const
export type CodeExample = (typeof codeExamples)[number]

export const codeSeedsMax = 10_000
export const earlierCodeMax = 5

/** A protocol's source, which may be invalid. `file` is a name, not a path. */
export type CodeFile = Pick<ProtocolCode, 'file' | 'source'>

export type SourceReadResult =
  | { readonly kind: 'code'; readonly code: ProtocolCode }
  /** The source is invalid. The message begins with the file and the line. */
  | { readonly kind: 'refused'; readonly sentence: CatalogueText; readonly line: number | null }

export interface CodeTestRequest {
  /** A count from seed 1, or first and last. */
  readonly seeds: number | readonly [first: number, last: number]
  readonly generator?: GeneratorVersion
  readonly mutant?: string
  readonly config?: { readonly [name: string]: number }
}

export interface CodeFinding {
  readonly seed: number
  readonly check: string
  readonly strategy: string
  readonly sentence: CatalogueText
  /** The line of an exception. */
  readonly line: number | null
}

export interface CodeTestResult {
  readonly verdict: Answer
  /** The number of seeds that were run; `unknown` counts those without a verdict. */
  readonly seeds: number
  readonly unknown: number
  /** After a pass, the lines that say what was tested. */
  readonly tested?: readonly CatalogueText[]
  /** The failing seed, or else the lowest unknown one. */
  readonly first: CodeFinding | null
  /** The failure's run in the library; null if no single run shows it. A run with an exception is not shrunk. */
  readonly run: { readonly id: string; readonly isShrunk: boolean } | null
}

export type CodeProgress =
  | {
      readonly kind: 'testing'
      readonly done: number
      readonly of: number
      /** Present if the test has short runs: their number so far, and the finished share of both kinds of run. */
      readonly shortRuns?: number
      readonly part?: number
    }
  | { readonly kind: 'shrinking'; readonly first: CodeFinding }

/** The editor's content. */
export interface CodeDraft extends CodeFile {
  /** The last source that loaded; null if none has. */
  readonly loaded: string | null
  /** The path of the watched file that the editor mirrors; null if the user edits in the app. */
  readonly watched: string | null
  /** Previous editor contents that were replaced by an example or another file, newest first. */
  readonly earlier: readonly CodeFile[]
}

export interface StoredCodeDraft {
  readonly draft: CodeDraft | null
  /** The reason why the stored file could not be used, and what was done with it. */
  readonly problem: CatalogueText | null
}

/** The content of the watched file, or why it cannot be read. */
export type WatchedCode = { readonly path: string } & (CodeFile | { readonly problem: CatalogueText })
