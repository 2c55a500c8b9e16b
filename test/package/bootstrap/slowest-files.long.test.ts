import { expect, test } from 'vitest'
import { Clone } from './clone.ts'

test('the 20 slowest files of both runners are listed, and the tests of a browser file are added up', async () => {
  const clone = new Clone()
  const testResults = Array.from({ length: 25 }, (_, seconds) => ({
    name: `unit/${seconds}.test.ts`,
    startTime: 5_000,
    endTime: 5_000 + 1_000 * seconds,
  }))
  const spec = (duration: number) => ({ tests: [{ results: [{ duration }] }] })
  const suite = { file: 'a.spec.ts', specs: [spec(10_000), spec(9_000)], suites: [{ specs: [spec(11_000)] }] }
  clone.write('reports/unit.json', { testResults })
  clone.write('reports/e2e.json', { config: { rootDir: 'e2e' }, suites: [suite] })
  const { stdout } = await clone.run(process.execPath, ['build/bootstrap/slowest-files.ts', 'reports']).ended
  expect(stdout.replaceAll('\\', '/').match(/\d+ s +\S+/g)).toEqual([
    '30 s  e2e/a.spec.ts',
    ...Array.from({ length: 19 }, (_, index) => `${24 - index} s  unit/${24 - index}.test.ts`),
  ])
})
