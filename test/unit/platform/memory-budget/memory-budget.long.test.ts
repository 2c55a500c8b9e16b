import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { memoryBudgetMb } from '../../../../src/platform/node/memory-budget.ts'

async function outcomeOf(scenario: string, budgetMb = 400): Promise<unknown> {
  const preload = new URL('small-budget.ts', import.meta.url).href
  const program = fileURLToPath(new URL('scenarios.ts', import.meta.url))
  const env = { ...process.env, BUDGET_MB: String(budgetMb) }
  const { stdout } = await promisify(execFile)(process.execPath, ['--import', preload, program, scenario], {
    env,
  })
  return JSON.parse(stdout)
}

const message = 'Faultline reached its memory limit of 400 MiB'

test('plain Node has no budget', () => {
  expect(memoryBudgetMb).toBe(Infinity)
})

test('the largest job is stopped with a message while it blocks, and the other keeps its data', async () => {
  expect(await outcomeOf('largest')).toEqual([expect.stringContaining(message), 80])
})

test('the threads that a job starts count towards its size', async () => {
  expect(await outcomeOf('nested')).toContain(message)
})

test('repeatable calls that do not fit together all get their results', async () => {
  expect(await outcomeOf('repeated')).toEqual([0, 1, 2, 3, 4, 5, 6, 7])
})

test('a repeatable call that does not fit alone fails', async () => {
  expect(await outcomeOf('tooLarge')).toContain(message)
})

test("an array that outgrows its thread's own limit does not abort the process, and the thread still has a limit", async () => {
  expect(await outcomeOf('ownLimit', 3072)).toBe(true)
})
