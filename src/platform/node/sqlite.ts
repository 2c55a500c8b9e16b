import { statSync } from 'node:fs'
import { dirname } from 'node:path'
import Database from 'better-sqlite3'
import { Refusal } from '../../contract/refusal.ts'
import { phrase } from '../../core/model/sentence.ts'

/**
 * Opens a database. Node below 22 would end without a word in the native module, so that it is asked first.
 * Source: the module needs Node-API 10.
 */
export function openSqlite(path: string, options: Database.Options = {}): Database.Database {
  if (Number(process.versions.napi) < 10)
    throw new Refusal(phrase`Faultline needs Node 22.14 or newer, found ${process.version}.`)
  // The module's own complaint about a missing folder has no code to tell it by.
  statSync(dirname(path))
  return new Database(path, options)
}
