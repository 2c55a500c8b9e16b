/** A host for tests of continued runs. */
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import type { ContinueOptions, SessionState } from '../../../src/contract/session.ts'
import type { RunMoment } from '../../../src/core/replay/segment.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import type { Host, HostOptions } from '../../../src/host/host.ts'
import { type RunFile, openRunFile } from '../../../src/host/recording/run-file.ts'
import { replay } from '../../../src/host/replay/replay.ts'
import { runExperiment, saveAs } from '../../../src/host/run/run-experiment.ts'
import { temporaryFolder } from '../../../src/platform/node/folders.ts'
import { openSqlite } from '../../../src/platform/node/sqlite.ts'
import { useBundledThreads } from '../bundled-threads.ts'
import { frameWith } from '../frame-with.ts'
import { loadHost } from '../load-host.ts'

export class ContinuingHost {
  readonly host: Host
  readonly folder: string
  readonly #files: RunFile[] = []
  #closed: Promise<void> | undefined

  private constructor(host: Host, folder: string) {
    this.host = host
    this.folder = folder
  }

  static async start(options: Partial<HostOptions> = {}): Promise<ContinuingHost> {
    useBundledThreads()
    const folder = temporaryFolder()
    const { dataFolder = join(folder.path, 'lab') } = options
    const lab = new ContinuingHost(await loadHost()({ dataFolder, shell: 'browser', ...options }), dataFolder)
    onTestFinished(async () => {
      lab.closeFiles()
      await lab.close()
      folder.remove()
    })
    return lab
  }

  close(): Promise<void> {
    return (this.#closed ??= this.host.close())
  }

  closeFiles(): void {
    for (const file of this.#files.splice(0)) file.close()
  }

  pathOf(id: string): string {
    return join(this.folder, 'runs', `${id}.faultline`)
  }

  open(id: string): RunFile {
    const file = openRunFile(this.pathOf(id))
    this.#files.push(file)
    return file
  }

  /** Runs an experiment into the library. */
  async record(experiment: object): Promise<RunFile> {
    const options = { output: saveAs((id) => this.pathOf(id)), skipsBlame: true }
    return this.open(
      (await runExperiment(validExperiment({ name: 'parent', driver: 'simulated', ...experiment }), options))
        .record.id,
    )
  }

  async continue(id: string, { atUs, seq }: RunMoment, options: ContinueOptions = {}): Promise<SessionState> {
    const answer = await this.host.request('runs.branch', [
      id,
      atUs,
      {},
      { ...options, ...(seq !== undefined && { seq }) },
    ])
    return (answer as { session: SessionState }).session
  }

  /** Resumes the session, finishes it after that time, and verifies that its file replays. */
  async finishAfter(untilUs: number): Promise<RunFile> {
    await this.host.api['session.resume']()
    await frameWith(this.host, ({ state }) => state.nowUs >= untilUs)
    const done = frameWith(this.host, ({ state }) => state.phase === 'done')
    await this.host.api['session.finish']()
    const file = this.open((await done).state.runId)
    expect((await replay(file, 1, 'en', {})).firstDifference).toBeNull()
    return file
  }
}

/** The rows that SQLite finds in those tables of a node's file. */
export function storedTables(
  folder: string,
  node: string,
  tables: Iterable<string>,
): Map<string, Map<unknown, unknown>> {
  const database = openSqlite(join(folder, `${node}.db`))
  try {
    const rowsOf = (table: string): Map<unknown, unknown> =>
      new Map(
        database
          .prepare<[], { key: unknown; value: string }>(`SELECT key, value FROM "${table}"`)
          .all()
          .map(({ key, value }) => [key, JSON.parse(value)]),
      )
    return new Map(Array.from(tables, (table) => [table, rowsOf(table)]))
  } finally {
    database.close()
  }
}
