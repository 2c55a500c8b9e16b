import { expect, it } from 'vitest'
import { IntList } from '../../../../src/core/base/int-list.ts'
import { VisitedConfigurations } from '../../../../src/core/check/linearizable/search/visited.ts'

function list(...items: number[]): IntList {
  const result = new IntList()
  for (const item of items) result.push(item)
  return result
}

it('the visited set recognises each of thousands of configurations', () => {
  const visited = new VisitedConfigurations()
  for (let i = 0; i < 5_000; i++) expect(visited.checkAndAdd(i % 7, list(i, i + 3), list())).toBe(false)
  for (let i = 0; i < 5_000; i++) expect(visited.checkAndAdd(i % 7, list(i, i + 3), list())).toBe(true)
  expect(visited.size).toBe(5_000)
})

it('the visited set treats a configuration as seen if an earlier configuration had the same state and pending operations and used no more indeterminate operations', () => {
  const visited = new VisitedConfigurations()
  expect(visited.checkAndAdd(1, list(4), list(0, 1, 2, 2))).toBe(false)
  expect(visited.checkAndAdd(1, list(4), list(0, 1, 2, 3))).toBe(true)
  expect(visited.checkAndAdd(1, list(4), list(0, 2))).toBe(false)
  expect(visited.checkAndAdd(1, list(4), list(0, 1))).toBe(false)
  expect(visited.checkAndAdd(1, list(4), list(0, 1, 1, 1))).toBe(true)
  expect(visited.checkAndAdd(2, list(4), list(0, 1))).toBe(false)
})
