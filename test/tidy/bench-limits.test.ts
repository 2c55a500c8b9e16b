import { expect, test, vi } from 'vitest'
import { runBenches, type Bench } from '../bench/run-benches.ts'

test.each([
  [1, { is: 'below', value: 2 }, 0],
  [3, { is: 'below', value: 2 }, 1],
  [3, { is: 'above', value: 2 }, 0],
  [1, { is: 'above', value: 2 }, 1],
  [NaN, { is: 'below', value: 2 }, 1],
  [3, null, 0],
] as const)(
  'a benchmark that measures %d with the limit %o exits with %d',
  async (value, limit, exitCode) => {
    const bench: Bench = (report) => report({ name: 'time', value, unit: 's', limit, detail: '' })
    for (const format of ['table', 'json'] as const) {
      const [output, next] = [{ log: vi.fn(), error: vi.fn() }, vi.fn()]
      expect(
        await runBenches(
          [
            ['first', bench],
            ['next', next],
          ],
          format,
          output,
        ),
      ).toBe(exitCode)
      expect(next).toHaveBeenCalledOnce()
      expect(output.error.mock.calls.flat().includes('Limit missed by first: time')).toBe(exitCode === 1)
    }
  },
)
