import { base64Of, bytesOf } from '#platform/bytes.ts'
import {
  copy,
  joinPath,
  makeFolder,
  baseNameOf,
  remove,
  createFileWriter,
  fileSize,
  readBytes,
} from '#platform/files.ts'
import type { FileContent } from '../../contract/api.ts'
import { checkSize } from '../../contract/text-file.ts'
import { UserError } from '../../contract/user-error.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { diskProblem, withDiskErrors } from '../../platform/disk-problem.ts'
import type { FileWriter, NamedFile } from '../../platform/file.ts'

interface Upload extends NamedFile {
  readonly id: string
  readonly writer: FileWriter
}

/** Manages chunked uploads, one at a time, in a dedicated folder. The caller of `take` must remove the file. */
export class Uploads {
  readonly #folder: string
  #upload: Upload | null = null

  constructor(folder: string) {
    this.#folder = folder
    // Removes the leftovers of a killed process.
    remove(folder)
  }

  /** Returns the upload's id. An earlier upload that was not taken is dropped. */
  async begin(name: string): Promise<string> {
    await this.drop()
    const id = crypto.randomUUID()
    const path = this.#pathFor(id)
    try {
      this.#upload = { id, name, path, writer: await createFileWriter(path) }
    } catch (error) {
      throw diskProblem(error, this.#folder)
    }
    return id
  }

  /** Appends the next chunk, given as base64. */
  async send(id: string, content: string): Promise<void> {
    const { writer } = this.#requireUpload(id)
    try {
      await writer.write(bytesOf(content, 'base64'))
    } catch (error) {
      await this.drop()
      throw diskProblem(error, this.#folder)
    }
  }

  async take(id: string): Promise<NamedFile> {
    const { path, name, writer } = this.#requireUpload(id)
    this.#upload = null
    await writer.close()
    return { path, name }
  }

  /** Like `take`, for a file that is read whole. The file is removed. */
  async takeContent(id: string, bytesMax: number): Promise<FileContent> {
    const { path, name } = await this.take(id)
    try {
      checkSize(fileSize(path), bytesMax)
      return { name, mediaType: '', encoding: 'base64', content: base64Of(readBytes(path)) }
    } finally {
      remove(path)
    }
  }

  /** Copies a local file as if it had been uploaded. */
  async copy(from: string): Promise<NamedFile> {
    const path = this.#pathFor(crypto.randomUUID())
    try {
      await copy(from, path)
    } catch (error) {
      remove(path)
      throw diskProblem(error, from)
    }
    return { path, name: baseNameOf(from) }
  }

  async drop(): Promise<void> {
    const upload = this.#upload
    this.#upload = null
    if (upload === null) return
    await upload.writer.close()
    remove(upload.path)
  }

  async close(): Promise<void> {
    await this.drop()
    remove(this.#folder)
  }

  #pathFor(id: string): string {
    withDiskErrors(this.#folder, () => makeFolder(this.#folder))
    return joinPath(this.#folder, id)
  }

  #requireUpload(id: string): Upload {
    if (this.#upload?.id !== id) throw new UserError(textFor('file.unknownUpload', { id }))
    return this.#upload
  }
}
