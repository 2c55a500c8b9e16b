/** A file on its way into the lab or out of it: where it lies, and the name that people know it by. */
export interface NamedFile {
  readonly path: string
  readonly name: string
}

/** Takes a file piece by piece. */
export interface FileWriter {
  write(bytes: Uint8Array): Promise<void>
  close(): Promise<void>
}

export interface TemporaryFolder {
  readonly path: string
  readonly remove: () => void
}

/** An archive that does not hold what it should. `isCut`: it is whole up to where it ends. */
export class BrokenArchive extends Error {
  readonly isCut: boolean

  constructor(message: string, isCut: boolean) {
    super(message)
    this.isCut = isCut
  }
}
