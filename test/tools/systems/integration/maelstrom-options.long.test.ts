import { expect, test } from 'vitest'
import { faultline } from '../../../bundle.ts'

test.each([
  ['-w lin-kv --consistency-models linearizable', false],
  ['-w txn-rw-register --consistency-models read-committed', false],
  ['-w lin-kv --consistency-models sequential', true],
  ['-w broadcast --consistency-models linearizable', true],
])('%s warns of an unused model: %s', async (flags, warns) => {
  const { err } = await faultline('maelstrom', 'test', '--bin', './absent', ...flags.split(' '))
  expect(err).toContain('no such program')
  expect(err.includes('--consistency-models: has no effect')).toBe(warns)
})

test.each([
  ['--node-count 1 --nemesis partition', 'partition is left out', true],
  ['–-nemesis partition', 'typographic dash', true],
  ['-- –-nemesis partition', 'typographic dash', false],
])('with %s the test continues, and warns "%s": %s', async (flags, warning, warns) => {
  const { err } = await faultline('maelstrom', 'test', '--bin', './absent', ...flags.split(' '))
  expect(err).toContain('no such program')
  expect(err.includes(warning)).toBe(warns)
})

test.each([
  ['--test-count 0', '--test-count: 0 is out of range'],
  ['--nodes=n1,c2', '--nodes: "c2" is not a valid value'],
  ['-n n1 -n n1', '--nodes: n1 is named twice'],
  ['--no-ssh', '--no-ssh: Faultline does not support this flag'],
  ['--nonsense', "unknown option '--nonsense'"],
  ['-w broadcats', 'did you mean broadcast?'],
  ['--nemesis partition,clock', '--nemesis: "clock" does not exist'],
  ['--concurrency n2', '--concurrency: "n2" is not a valid value'],
  ['--concurrency 100n', '--concurrency: 500 is out of range'],
  ['--node-count 2.5', '--node-count: 2.5 is not a whole number'],
  ['--availability 99', '--availability: 99 is out of range, expected 0 to 1'],
  ['--consistency-models serialisable', 'did you mean serializable?'],
  ['-w txn-list-append --consistency-models linearizable', 'linearizable is a model of single objects'],
  ['--experiment a.json --rate 3', "cannot be used with option '--rate"],
])('%s is refused', async (flags, message) => {
  const { code, err } = await faultline('maelstrom', 'test', '--bin', 'never-started', ...flags.split(' '))
  expect(err).toContain(message)
  expect(code).toBe(1)
})
