import { foundBySqlite, memoryDatabase, openDatabase } from '#ground/database.ts'
import { isThere, remove } from '#ground/files.ts'
import { campaignMeasures, type CampaignPlan, type SeedResult } from '../../contract/campaign.ts'
import { Refusal } from '../../contract/refusal.ts'
import { phrase } from '../../core/model/sentence.ts'
import type { Cell, Database } from '../../ground/database.ts'
import { onDisk } from '../../ground/disk-problem.ts'
import { planOf } from './cells.ts'

/** "FLTC" in ASCII. */
const applicationId = 0x464c5443

export interface KeptSeed extends SeedResult {
  readonly seed: number
}

/**
 * What a campaign has done: one row for each seed in a cell, written when its run is over. A row is there once or not at all,
 * whoever was killed and whoever goes on.
 */
export class CampaignFile {
  readonly plan: CampaignPlan
  /** Which versions of the systems its runs are of. */
  readonly versions: string
  readonly #database: Database

  private constructor(database: Database, plan: CampaignPlan, versions: string) {
    // A row survives the end of this process at once; that of the machine may cost the last few.
    database.rows('PRAGMA journal_mode = WAL')
    database.run('PRAGMA synchronous = NORMAL')
    this.#database = database
    this.plan = plan
    this.versions = versions
  }

  /** A new one; without a path it is gone when it is closed. */
  static begin(path: string | null, plan: CampaignPlan, versions: string): CampaignFile {
    if (path === null) return CampaignFile.#begin(memoryDatabase(), plan, versions)
    if (isThere(path))
      throw new Refusal(
        phrase`${path}: this file exists and stays as it is; a campaign in it goes on with --resume.`,
      )
    return onDisk(path, () => CampaignFile.#begin(openDatabase(path), plan, versions))
  }

  static #begin(database: Database, plan: CampaignPlan, versions: string): CampaignFile {
    const columns = campaignMeasures.map((name) => `${name} REAL`).join(', ')
    database.run('BEGIN')
    database.run(`PRAGMA application_id = ${applicationId}`)
    database.run('CREATE TABLE campaign (plan TEXT NOT NULL, versions TEXT NOT NULL)')
    database.run(
      `CREATE TABLE seeds (cell INTEGER, seed INTEGER, answer TEXT, violations TEXT, ${columns}, PRIMARY KEY (cell, seed)) WITHOUT ROWID`,
    )
    database.run('INSERT INTO campaign VALUES (?, ?)', JSON.stringify(plan), versions)
    database.run('COMMIT')
    return new CampaignFile(database, plan, versions)
  }

  /** One that was stopped or killed, or is done. */
  static resume(path: string): CampaignFile {
    const problem = phrase`${path}: is no campaign, expected a file that was written with campaign --out`
    const database = onDisk(path, () => openDatabase(path, { mode: 'change' }))
    try {
      const [id] = database.rows('PRAGMA application_id')
      if (id?.[0] !== applicationId) throw new Refusal(problem)
      const [row] = database.rows('SELECT plan, versions FROM campaign')
      return new CampaignFile(database, planOf(JSON.parse(String(row?.[0]))), String(row?.[1]))
    } catch (error) {
      database.close()
      throw foundBySqlite(error) === null ? error : new Refusal(problem)
    }
  }

  /** With what SQLite leaves beside it when it is killed. */
  static remove(path: string): void {
    for (const end of ['-wal', '-shm', '']) onDisk(path, () => remove(path + end))
  }

  has(cell: number, seed: number): boolean {
    return this.#database.rows('SELECT 1 FROM seeds WHERE cell = ? AND seed = ?', cell, seed).length > 0
  }

  /** Of one that is there already nothing changes. */
  add(cell: number, seed: number, { answer, violations, measures }: SeedResult): void {
    const values: Cell[] = campaignMeasures.map((name) => measures[name])
    const places = Array.from({ length: 4 + values.length }, () => '?').join(', ')
    const said = violations.length === 0 ? null : JSON.stringify(violations)
    this.#database.run(`INSERT OR IGNORE INTO seeds VALUES (${places})`, cell, seed, answer, said, ...values)
  }

  /** How many runs are done, and how many of them broke a promise. */
  count(): { readonly done: number; readonly failed: number } {
    const [row] = this.#database.rows(
      "SELECT COUNT(*), COUNT(*) FILTER (WHERE answer = 'illegal') FROM seeds",
    )
    return { done: Number(row?.[0]), failed: Number(row?.[1]) }
  }

  /** The runs of a cell, by seed. */
  seedsOf(cell: number): KeptSeed[] {
    const columns = `seed, answer, violations, ${campaignMeasures.join(', ')}`
    const rows = this.#database.rows(`SELECT ${columns} FROM seeds WHERE cell = ? ORDER BY seed`, cell)
    return rows.map(([seed, answer, violations, ...values]) => ({
      seed: Number(seed),
      answer: answer as SeedResult['answer'],
      violations: violations === null ? [] : (JSON.parse(String(violations)) as SeedResult['violations']),
      measures: Object.fromEntries(
        campaignMeasures.map((name, i) => [name, values[i] as number | null]),
      ) as SeedResult['measures'],
    }))
  }

  save(): void {
    this.#database.save?.()
  }

  close(): void {
    this.#database.close()
  }
}
