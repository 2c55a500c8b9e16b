import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readLab } from '../../../src/host/labs/labs.ts'
import { LabProgressStore } from '../../../src/host/labs/progress/lab-progress.ts'
import { scratchFolder } from '../host/scratch-folder.ts'

const lab = readLab('test/inputs/graded/lab.json')

test('a failed attempt does not replace the run that passed, but another pass does', () => {
  const store = new LabProgressStore(join(scratchFolder(), 'labs.json'))
  store.onChecked(lab, 'run', 'first', true)
  expect(store.onChecked(lab, 'run', 'second', false)).toMatchObject({
    passed: ['run'],
    runs: { run: 'first' },
  })
  expect(store.onChecked(lab, 'run', 'third', true)).toMatchObject({
    passed: ['run'],
    runs: { run: 'third' },
  })
})
