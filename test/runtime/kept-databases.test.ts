import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { removeOtherDatabases } from '../../src/drivers/live/control/data-folder.ts'
import { prepareEmptyFolder, prepareSandboxFolder } from '../../src/drivers/live/kept-databases.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'

function folderWith(...names: string[]): string {
  const folder = scratchFolder()
  for (const name of names) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), 'mine')
  }
  return folder
}

test('a folder for the databases is created with its parents, and stays empty', () => {
  const folder = join(folderWith(), 'a', 'b')
  prepareEmptyFolder(folder)
  expect(readdirSync(folder)).toEqual([])
})

test('a folder that is not empty, or a file, is refused by name and left as it is', () => {
  const folder = folderWith('probe.db')
  expect(() => prepareEmptyFolder(folder)).toThrow(`${folder}: the folder is not empty.`)
  expect(() => prepareEmptyFolder(join(folder, 'probe.db'))).toThrow('probe.db: ')
  expect(readFileSync(join(folder, 'probe.db'), 'utf8')).toBe('mine')
})

test("a new sandbox removes the previous one's databases, and none of the user's files", () => {
  const [old, noted, current] = ['a', 'b', 'c'].map((digit) => `20260101-120000-00000${digit}`)
  const kept = [`${noted}/n1.db.txt`, `${current}/n1.db`, 'backup/n1.db', 'n1-copy.db']
  const folder = folderWith(...kept, 'n1.db', `${old}/n1.db-wal`, `${old}/n12.db-shm`, `${noted}/n1.db`)
  removeOtherDatabases(join(folder, current!))
  expect(readdirSync(folder, { recursive: true }).sort()).toEqual(
    [...kept, noted, current, 'backup'].map((name) => join(name!)).sort(),
  )
})

test('a sandbox does without a folder that it cannot use', () => {
  expect(prepareSandboxFolder(join(folderWith('sandbox'), 'sandbox'))).toBe(false)
})
