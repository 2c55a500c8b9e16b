import { beforeEach, expect, test } from 'vitest'
import type { RawTerminal } from '../../../src/cli/output/terminal.ts'
import { runCommandLine } from '../../bundle.ts'

let stdout = ''
let stderr = ''
const terminal: RawTerminal = {
  out: (text) => void (stdout += text),
  tell: (text) => void (stderr += text),
  isInteractive: false,
}
const run = (...parameters: string[]): Promise<number> => runCommandLine(parameters, terminal)

beforeEach(() => {
  stdout = ''
  stderr = ''
})

test('detectors --json has a row per size, loss and detector, with measured and closed-form values', async () => {
  expect(await run('detectors', '--nodes', '4,6', '--loss', '0,20', '--seeds', '1', '--json')).toBe(0)
  const rows = JSON.parse(stdout) as {
    detector: string
    nodes: number
    loss: number
    undetected: number
    messagesExpected: number | null
    perMistakeExpected: number | null
  }[]
  expect(rows.map(({ loss, nodes, detector }) => `${loss} ${nodes} ${detector}`)).toEqual(
    ['0 4', '0 6', '0.2 4', '0.2 6'].flatMap((row) =>
      ['heartbeat', 'phi', 'swim'].map((detector) => `${row} ${detector}`),
    ),
  )
  expect(rows.filter(({ loss, undetected }) => loss === 0 && undetected > 0)).toEqual([])
  expect(rows.find(({ loss, detector }) => loss === 0.2 && detector === 'heartbeat')).toMatchObject({
    messagesExpected: 30,
    perMistakeExpected: expect.closeTo(156.25) as number,
  })
})

test('detectors prints a table with a row per detector', async () => {
  expect(await run('detectors', '--nodes', '4', '--loss', '0', '--seeds', '1')).toBe(0)
  const [header, ...rows] = stdout.split('\n')
  expect(header).toContain('first probe')
  expect(rows.filter((line) => /^\s*0 %\s+4\s+(heartbeat|phi|swim)/.test(line))).toHaveLength(3)
})

test.each([
  [['--nodes', '2'], '--nodes: 2 is out of range, expected 3 to 100'],
  [['--loss', '95'], '--loss: 95 is out of range'],
  [['--seeds', '0'], '--seeds: "0" is not a number of seeds'],
])('detectors %j is refused', async (parameters, message) => {
  expect(await run('detectors', ...parameters)).toBe(1)
  expect(stderr).toContain(message)
})
