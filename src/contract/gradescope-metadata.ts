/** Reads who submitted from Gradescope's two metadata files. */
import * as v from 'valibot'
import type { Account, Uploader } from '../core/lab/grading/uploader.ts'
import { textFor } from '../core/text/catalogue-text.ts'
import { UserError } from './user-error.ts'

const field = v.nullish(v.union([v.string(), v.number()]))
const autograderGuard = v.object({
  id: field,
  users: v.array(v.object({ name: field, email: field, sid: field })),
})

/** The uploader in the parsed `submission_metadata.json` of an autograder run. */
export function autograderUploader(metadata: unknown): Uploader {
  const parsed = v.safeParse(autograderGuard, metadata)
  if (!parsed.success) throw new UserError(textFor('grades.invalidGradescopeMetadata'))
  const accounts = parsed.output.users.map(accountOf)
  return { platform: 'gradescope', id: String(parsed.output.id ?? ''), accounts, isLate: false }
}

/**
 * The uploaders in the `submission_metadata.yml` of an export; each `id` is the name of a folder. Only the lists of
 * submitters are read, because the rest holds every autograder result, with Ruby's own YAML tags.
 */
export function exportUploaders(yaml: string): Uploader[] {
  const uploaders = yaml
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .split(/^(?=submission_\d+:)/m)
    .flatMap((entry): Uploader[] => {
      const id = /^submission_\d+/.exec(entry)?.[0]
      if (id === undefined) return []
      const list = /^ {2}:submitters: *\n((?: {2}[- ] .*\n?)+)/m.exec(entry)?.[1] ?? ''
      const accounts = list
        .split(/^ +- /m)
        .slice(1)
        .map((item) =>
          accountOf({ name: scalar(item, 'name'), email: scalar(item, 'email'), sid: scalar(item, 'sid') }),
        )
      return [{ platform: 'gradescope', id, accounts, isLate: false }]
    })
  if (uploaders.every(({ accounts }) => accounts.length === 0))
    throw new UserError(textFor('grades.invalidGradescopeMetadata'))
  return uploaders
}

function accountOf({ name, email, sid }: v.InferOutput<typeof autograderGuard>['users'][number]): Account {
  return {
    name: String(name ?? ''),
    ids: [email, sid].map((id) => String(id ?? '')).filter((id) => id !== ''),
  }
}

function scalar(mapping: string, key: string): string {
  const value = new RegExp(`^ *:${key}:(.*)$`, 'm').exec(mapping)?.[1]?.trim() ?? ''
  if (value.startsWith("'")) return value.slice(1, -1).replaceAll("''", "'")
  if (!value.startsWith('"')) return value
  return value
    .slice(1, -1)
    .replace(/\\(x[\dA-Fa-f]{2}|u[\dA-Fa-f]{4}|U000[\dA-Fa-f]{5}|.)/g, (_, escape: string) =>
      escape.length === 1 ? escape : String.fromCodePoint(Number.parseInt(escape.slice(1), 16)),
    )
}
