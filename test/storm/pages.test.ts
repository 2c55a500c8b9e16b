import { expect, test } from 'vitest'
import { brokenLaws } from './statements/page-laws.ts'
import { randomSandbox } from './statements/random-user.ts'
import { pageOf } from './statements/sandbox-page.ts'

test.each([5, 14, 36])('the report of random sandbox %i keeps the laws of a page', async (seed) => {
  expect(brokenLaws(await pageOf(randomSandbox(seed)))).toEqual([])
})
