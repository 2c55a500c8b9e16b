import { accessSync, constants, createReadStream, statSync } from 'node:fs'
import { basename } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { UserError } from '../contract/user-error.ts'
import type { ArrivedFile } from '../contract/window-channels.ts'
import { problemAt, textFor, type CatalogueText } from '../core/text/catalogue-text.ts'
import { formatText } from '../core/text/format.ts'
import type { Language } from '../core/text/language.ts'

/**
 * The files that the user names outside the page. They wait until the page is ready, which then opens them like dropped
 * ones. It can read no other path.
 */
export class ArrivedFiles {
  readonly #waiting: string[] = []
  readonly #taken = new Set<string>()

  add(paths: readonly string[]): void {
    this.#waiting.push(...paths)
  }

  take(language: Language): ArrivedFile[] {
    return this.#waiting.splice(0).map((path) => {
      const refused = (reason: CatalogueText): ArrivedFile => ({
        problem: formatText(problemAt(path, reason), language),
      })
      try {
        const status = statSync(path)
        if (status.isDirectory()) return refused(textFor('file.expectedFile'))
        if (!status.isFile()) return refused(textFor('file.cannotOpen'))
        accessSync(path, constants.R_OK)
        this.#taken.add(path)
        return { path, name: basename(path), size: status.size }
      } catch (error) {
        return refused(readProblem(error))
      }
    })
  }

  /** Returns base64. */
  async read(path: string, start: number, length: number): Promise<string> {
    if (!this.#taken.has(path)) throw new UserError(problemAt(path, textFor('file.noSuchFile')))
    const bytes = await buffer(createReadStream(path, { start, end: start + length - 1 })).catch(
      (error: unknown) => {
        throw new UserError(problemAt(path, readProblem(error)))
      },
    )
    if (bytes.length < length) throw new UserError(problemAt(path, textFor('file.changedWhileRead')))
    return bytes.toString('base64')
  }
}

function readProblem(error: unknown): CatalogueText {
  const { code } = error as NodeJS.ErrnoException
  if (code === 'ENOENT') return textFor('file.noSuchFile')
  return code === 'EACCES' || code === 'EPERM' ? textFor('file.noReadPermission') : textFor('file.cannotOpen')
}
