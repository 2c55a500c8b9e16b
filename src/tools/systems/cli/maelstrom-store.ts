/** The folder in which `faultline maelstrom test` saves every run, laid out like Maelstrom's `store`. */
import {
  appendFileSync,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  statSync,
  symlinkSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { isStderrNote } from '../../../core/model/external/process-note.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { isHistoryEvent, maelstromFiles } from '../host/maelstrom-files.ts'
import type { CheckedRun } from '../../../host/recording/recorded-run.ts'
import type { RunOptions } from '../../../host/run/run-experiment.ts'
import { move, remove } from '../../../platform/node/files.ts'

export type RunEvent = Parameters<NonNullable<RunOptions['onEvent']>>[0]

/**
 * The marker file that identifies a store created by Faultline. A non-empty folder without the marker is never written
 * to.
 */
const markerName = '.faultline-store'
const runName = 'run.faultline'
const bufferLengthMax = 1 << 16

/** Returns the store's path, and a fallback for when it cannot be used. */
function candidatesFor(store: string): string[] {
  return [store, `${store.replace(/[\\/]+$/, '')}-faultline`]
}

/** The run file of the latest test in a store, or null. */
export function latestRunIn(store: string): string | null {
  return (
    candidatesFor(store)
      .map((root) => join(root, 'latest', runName))
      .find(existsSync) ?? null
  )
}

/** The files of one test. A file that cannot be written is reported and never fails the test. */
export class TestFolder {
  readonly path: string
  readonly #onProblem: (problem: CatalogueText) => void
  readonly #logs = new Map<string, string>()
  readonly #historyEvents: RunEvent[] = []
  #hasProblem = false

  /** Creates `STORE/WORKLOAD/TIME`, or the same under a fallback root. Returns null if no root is writable. */
  static create(
    store: string,
    workload: string,
    onProblem: (problem: CatalogueText) => void,
  ): TestFolder | null {
    const rootProviders = [
      ...candidatesFor(store).map((root) => () => root),
      () => mkdtempSync(join(tmpdir(), 'maelstrom-store-')),
    ]
    for (const getRoot of rootProviders) {
      let root = tmpdir()
      try {
        root = getRoot()
        if (claimStore(root)) return new TestFolder(createTestFolder(join(root, workload)), onProblem)
        onProblem(textFor('process.foreignFolder', { root }))
      } catch (error) {
        onProblem(textFor('process.cannotWrite', { root, code: codeOf(error) }))
      }
    }
    return null
  }

  private constructor(path: string, onProblem: (problem: CatalogueText) => void) {
    this.path = path
    this.#onProblem = onProblem
  }

  get runPath(): string {
    return join(this.path, runName)
  }

  /** Collects the nodes' logs, and the events that the history needs. */
  observe(event: RunEvent): void {
    if (isHistoryEvent(event)) this.#historyEvents.push(event)
    if (event.kind === 'started' && !this.#logs.has(event.node)) this.#logs.set(event.node, '')
    if (event.kind !== 'noted' || !isStderrNote(event.note)) return
    const text = `${this.#logs.get(event.node) ?? ''}${event.note.line}\n`
    this.#logs.set(event.node, text)
    if (text.length > bufferLengthMax) this.#flush(event.node)
  }

  /** `out` is the run file, if it was saved elsewhere. */
  saveResults(run: CheckedRun, out: string | undefined): void {
    for (const [name, chunks] of Object.entries(maelstromFiles(run, this.#historyEvents)))
      this.#write(name, (path) => {
        let text = ''
        for (const chunk of chunks) {
          text += chunk
          if (text.length <= bufferLengthMax) continue
          appendFileSync(path, text)
          text = ''
        }
        appendFileSync(path, text)
      })
    if (out !== undefined) this.#write(runName, (path) => copyFileSync(out, path))
  }

  /** Completes the logs and links the folder as `latest`. Returns the shortest path to it; null if nothing was recorded. */
  close(): string | null {
    for (const node of this.#logs.keys()) this.#flush(node)
    if (this.#logs.size === 0) {
      remove(this.path)
      return null
    }
    this.#link(dirname(this.path))
    return this.#link(dirname(dirname(this.path))) ?? this.path
  }

  #flush(node: string): void {
    this.#write(join('node-logs', `${node}.log`), (path) => appendFileSync(path, this.#logs.get(node)!))
    this.#logs.set(node, '')
  }

  #write(name: string, write: (path: string) => void): void {
    const path = join(this.path, name)
    try {
      mkdirSync(dirname(path), { recursive: true })
      write(path)
    } catch (error) {
      if (!this.#hasProblem)
        this.#onProblem(textFor('process.cannotWrite', { root: path, code: codeOf(error) }))
      this.#hasProblem = true
    }
  }

  /**
   * Points the `latest` link at this test. Never replaces a real file or folder, and renames atomically because another
   * test may finish concurrently.
   */
  #link(folder: string): string | null {
    const latest = join(folder, 'latest')
    const temporary = join(folder, `.latest-${basename(dirname(this.path))}-${basename(this.path)}`)
    try {
      if (lstatSync(latest, { throwIfNoEntry: false })?.isSymbolicLink() === false) {
        this.#onProblem(textFor('process.foreignFolder', { root: latest }))
        return null
      }
      // On Windows a junction needs no privileges, but its target must be absolute and a rename cannot replace an
      // existing junction.
      const isWindows = process.platform === 'win32'
      symlinkSync(isWindows ? resolve(this.path) : relative(folder, this.path), temporary, 'junction')
      if (isWindows) remove(latest)
      move(temporary, latest)
      return latest
    } catch (error) {
      this.#onProblem(textFor('process.cannotWrite', { root: latest, code: codeOf(error) }))
      return null
    }
  }
}

/**
 * Marks an empty folder as a store, and returns whether the folder is a store. The marker is written first, so a
 * concurrent test sees the folder either empty or marked.
 */
function claimStore(root: string): boolean {
  if (!existsSync(root)) mkdirSync(root, { recursive: true })
  else if (!statSync(root).isDirectory()) return false
  const names = readdirSync(root)
  if (names.length === 0) appendFileSync(join(root, markerName), '')
  return names.length === 0 || names.includes(markerName)
}

/** Creates a folder named after the current time in UTC. */
function createTestFolder(parent: string): string {
  mkdirSync(parent, { recursive: true })
  const time = new Date().toISOString().replace(/[-:]/g, '')
  for (let count = 1; ; count++) {
    const path = join(parent, count === 1 ? time : `${time}-${count}`)
    try {
      mkdirSync(path)
      return path
    } catch (error) {
      if (codeOf(error) !== 'EEXIST') throw error
    }
  }
}

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? String(error)
}
