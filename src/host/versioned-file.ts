import {
  baseNameOf,
  checkWritable,
  joinPath,
  listFolder,
  move,
  parentFolder,
  pathExists,
  readText,
  writeAtomically,
} from '#platform/files.ts'
import { formatOf } from '../contract/guard/newer-format.ts'
import { reasonOf, UserError } from '../contract/user-error.ts'
import { problemAt, textFor, type CatalogueText } from '../core/text/catalogue-text.ts'
import { formatText } from '../core/text/format.ts'
import { withDiskErrors } from '../platform/disk-problem.ts'
import { syncCopiesOf } from './sync-copies.ts'

export interface StoredFormat<T> {
  readonly number: number
  /**
   * The migrations in order: the first converts format 1 to 2, and the last yields the current format. They receive the
   * content without its `format` member.
   */
  readonly migrations: readonly ((content: unknown) => unknown)[]
  readonly validate: (content: unknown) => T
  /** Combines the current content with that of a file that is being restored. By default the latter replaces it. */
  readonly merge?: (current: T, restored: T) => T
  /** Whether a sync tool's copy of the file is offered for restoring, because the two cannot be joined. */
  readonly offersCopies?: boolean
  /** A long list, of which a write replaces few items. Each item must be immutable, and valid whatever the others are. */
  readonly longList?: keyof T & string
}

/** The part of a file that concerns its state, whatever it contains. */
export type RestorableFile = Pick<VersionedFile<object>, 'problem' | 'restorablePath' | 'restore'>

/**
 * A JSON file of the data folder; one without a `format` member has format 1. An older format is migrated in memory, and
 * copied to `<name>.format-<n>` before the first write. A newer format is never written to. An invalid file is moved to
 * `<name>.broken`, with a warning. None of these copies is ever overwritten.
 */
export class VersionedFile<T extends object> {
  readonly #path: string
  readonly #stored: StoredFormat<T>
  #formatOnDisk: number
  /** The text that was last read or written. */
  #text: string | null = null
  #content: T | null = null
  #problem: CatalogueText | null = null
  /** The text of each item of the long list that a write has validated. */
  readonly #itemTexts = new WeakMap<object, string>()

  constructor(path: string, stored: StoredFormat<T>) {
    this.#path = path
    this.#stored = stored
    this.#formatOnDisk = stored.number
    this.refresh()
  }

  /**
   * Reads the file again, since a sync tool may replace it at any time. Call it before a change. Returns whether the file
   * had changed. The content outlasts a file that is now missing or invalid.
   */
  refresh(): boolean {
    const path = this.#path
    const text = pathExists(path) ? withDiskErrors(path, () => readText(path)) : null
    if (text === null || text === this.#text) return false
    try {
      const { format, content } = parse(text, this.#stored)
      this.#formatOnDisk = format
      this.#content = content
      this.#text = text
      this.#problem = content === null ? this.#tooNew().sentence : null
    } catch (error) {
      const backupPath = unusedPath(`${path}.broken`)
      withDiskErrors(path, () => move(path, backupPath))
      this.#problem = textFor('file.unreadableBackedUp', { path, backupPath, reason: reasonOf(error) })
    }
    if (this.#problem !== null) console.warn(`faultline: ${formatText(this.#problem, 'en')}`)
    return true
  }

  /** The reason why the file was invalid or too new when it was last read; null if it was usable or absent. */
  get problem(): CatalogueText | null {
    return this.#problem
  }

  /** Null while the file is absent, and if it is of a newer format. */
  get content(): T | null {
    return this.#content
  }

  get isNewer(): boolean {
    return this.#formatOnDisk > this.#stored.number
  }

  /** Replaces the file atomically. Refuses content that could not be read again. */
  write(content: T): void {
    const [path, format] = [this.#path, this.#stored.number]
    if (this.isNewer) throw this.#tooNew()
    const text = this.#validTextOf(content)
    if (this.#formatOnDisk < format && pathExists(path)) this.#keepOlderFormat()
    writeAtomically(path, text)
    this.#formatOnDisk = format
    this.#content = content
    this.#text = text
  }

  /** Keeps content that is about to be replaced as `<name>.replaced`. Returns that path. */
  keepAsReplaced(content: T): string {
    const target = unusedPath(`${this.#path}.replaced`)
    writeAtomically(target, this.#textOf(content))
    return target
  }

  /** Moves the file to `<name>.replaced`, which needs no room on the disk. Returns that path. */
  setAside(): string {
    const target = unusedPath(`${this.#path}.replaced`)
    checkWritable(this.#path)
    if (pathExists(this.#path)) withDiskErrors(this.#path, () => move(this.#path, target))
    else this.keepAsReplaced(this.#content!)
    this.#content = this.#text = null
    return target
  }

  /** The valid versions that a sync tool has left beside the file. */
  copies(): { readonly path: string; readonly content: T }[] {
    return this.isNewer ? [] : this.#validAmong(syncCopiesOf(this.#path))
  }

  /** Renames a copy whose content the file now has to `<name>.merged`. Returns that path. */
  retire(copyPath: string): string {
    const target = unusedPath(`${copyPath}.merged`)
    withDiskErrors(copyPath, () => move(copyPath, target))
    return target
  }

  /** Joins each copy into the file, and reports it. One that cannot be stored now is left for the next call. */
  joinCopies(join: (own: T, copy: T) => T, report: (notice: CatalogueText) => void): void {
    try {
      for (const { path, content } of this.copies()) {
        this.write(this.#content === null ? content : join(this.#content, content))
        report(textFor('file.copyJoined', { path: this.#path, keptPath: this.retire(path) }))
      }
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      report(error.sentence)
    }
  }

  /** The path of a `.broken` file that is valid after all, as one is that an earlier release could not read, or of an offered copy. */
  restorablePath(): string | null {
    return this.#restorable()?.path ?? null
  }

  /** Restores that file. It is kept as `<name>.restored`, and the content before as `<name>.replaced`. */
  restore(): void {
    this.refresh()
    const found = this.#restorable()
    if (found === null) throw new UserError(problemAt(this.#path, textFor('file.nothingToRestore')))
    const [path, current] = [this.#path, this.#content]
    if (current !== null) this.keepAsReplaced(current)
    this.write((current && this.#stored.merge?.(current, found.content)) ?? found.content)
    withDiskErrors(found.path, () => move(found.path, unusedPath(`${path}.restored`)))
  }

  #textOf(content: T): string {
    return `${JSON.stringify({ format: this.#stored.number, ...content }, null, 2)}\n`
  }

  /** Equal to `#textOf`, but validates and serializes each item of the long list only once. */
  #validTextOf(content: T): string {
    const name = this.#stored.longList
    if (name === undefined) return this.#validated(this.#textOf(content))
    const items = content[name] as readonly object[]
    const added = items.filter((item) => !this.#itemTexts.has(item))
    this.#validated(this.#textOf({ ...content, [name]: added }))
    for (const item of added) this.#itemTexts.set(item, itemTextOf(item))
    const list = items.length === 0 ? '[]' : `[${items.map((item) => this.#itemTexts.get(item)).join()}\n  ]`
    const member = `\n  "${name}": `
    return this.#textOf({ ...content, [name]: [] }).replace(`${member}[]`, () => member + list)
  }

  #validated(text: string): string {
    try {
      parse(text, this.#stored)
      return text
    } catch (error) {
      throw new UserError(textFor('file.invalidNotSaved', { path: this.#path, reason: reasonOf(error) }))
    }
  }

  /** The copy from an earlier upgrade may have work that the file has since lost, so it gets a number. */
  #keepOlderFormat(): void {
    const copyPath = `${this.#path}.format-${this.#formatOnDisk}`
    withDiskErrors(this.#path, () => {
      const text = readText(this.#path)
      if (pathExists(copyPath) && readText(copyPath) !== text) move(copyPath, unusedPath(copyPath))
      writeAtomically(copyPath, text)
    })
  }

  #restorable(): { readonly path: string; readonly content: T } | null {
    if (this.isNewer) return null
    const folder = parentFolder(this.#path)
    const prefix = `${baseNameOf(this.#path)}.broken`
    const broken = listFolder(folder).filter((name) => name.startsWith(prefix))
    const copies = this.#stored.offersCopies === true ? this.copies() : []
    const differing = copies.filter(
      ({ content }) => JSON.stringify(content) !== JSON.stringify(this.#content),
    )
    return [...this.#validAmong(broken.map((name) => joinPath(folder, name))), ...differing][0] ?? null
  }

  #validAmong(paths: readonly string[]): { readonly path: string; readonly content: T }[] {
    return paths.flatMap((path) => {
      const content = contentIfValid(path, this.#stored)
      return content === null ? [] : { path, content }
    })
  }

  #tooNew(): UserError {
    return new UserError(
      problemAt(this.#path, textFor('version.fileFromNewerVersion', { format: this.#formatOnDisk })),
    )
  }
}

/**
 * The item as it stands in a list of the file, indented by nesting it as deeply. Replacing its line breaks would give a
 * string of many pieces, which V8 walks again at every write.
 */
function itemTextOf(item: object): string {
  return JSON.stringify([[item]], null, 2).slice('[\n  ['.length, -'\n  ]\n]'.length)
}

/** The content is null if the format is newer. Throws if the text is invalid. */
function parse<T>(text: string, stored: StoredFormat<T>): { format: number; content: T | null } {
  const value = JSON.parse(text.replace(/^\uFEFF/, '')) as { readonly format?: unknown }
  const format = formatOf(value) ?? 1
  if (format > stored.number) return { format, content: null }
  const { format: _, ...content } = value
  const pending = stored.migrations.slice(format - 1)
  return {
    format,
    content: stored.validate(pending.reduce<unknown>((older, migrate) => migrate(older), content)),
  }
}

function contentIfValid<T>(path: string, stored: StoredFormat<T>): T | null {
  try {
    return parse(readText(path), stored).content
  } catch {
    return null
  }
}

/** The path itself, or with the first number that makes it new, so that no earlier file is overwritten. */
function unusedPath(path: string): string {
  let unused = path
  for (let number = 2; pathExists(unused); number++) unused = `${path}-${number}`
  return unused
}
