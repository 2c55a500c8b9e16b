import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { installLab, readAllLabs, readLabs } from '../../../../src/host/labs/labs.ts'
import { scratchFolder } from '../scratch-folder.ts'

const shipped = readLabs((message) => expect.fail(message)).map(({ id }) => id)
const text = readFileSync('resources/labs/leader-dies/lab.json', 'utf8')
const customLab = text.replace('"id": "leader-dies"', '"id": "my-lab"')

describe("a teacher's own labs", () => {
  test('are listed after the built-in labs once imported', () => {
    const folder = scratchFolder()
    expect(installLab(customLab, folder).id).toBe('my-lab')
    expect(readAllLabs(folder, (message) => expect.fail(message)).map(({ id }) => id)).toEqual([
      ...shipped,
      'my-lab',
    ])
  })

  test('cannot replace a built-in lab', () => {
    const folder = scratchFolder()
    expect(() => installLab(text, folder)).toThrow(
      'id: a built-in lab has the id leader-dies, expected another id',
    )
    const copied = join(folder, 'labs', 'leader-dies')
    mkdirSync(copied, { recursive: true })
    writeFileSync(join(copied, 'lab.json'), text)
    const errors: string[] = []
    expect(readAllLabs(folder, (message) => errors.push(message))).toHaveLength(shipped.length)
    expect(errors).toEqual([`${copied}: a built-in lab has the id leader-dies, expected another id`])
  })

  test('are still listed when another one is invalid', () => {
    const folder = scratchFolder()
    installLab(customLab, folder)
    const invalidFolder = join(folder, 'labs', 'broken')
    mkdirSync(invalidFolder)
    writeFileSync(join(invalidFolder, 'lab.json'), '{')
    const errors: string[] = []
    expect(readAllLabs(folder, (message) => errors.push(message)).at(-1)!.id).toBe('my-lab')
    expect(errors[0]).toMatch(/broken.lab\.json: line 1, column 2: the JSON ends/)
  })
})
