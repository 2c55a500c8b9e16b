import { expect, test } from 'vitest'
import { seedResult } from '../../../../src/host/campaigns/seed-result.ts'
import { readPresets } from '../../../../src/host/presets/presets.ts'

function resultOf(id: string, durationSeconds: number) {
  const { experiment } = readPresets(() => undefined).find((preset) => preset.id === id)!
  return seedResult({ ...experiment, driver: 'simulated', durationSeconds })
}

test('A run that passes although it lost writes does not count as safe', () => {
  const { answer, measures } = resultOf('github-failover', 4)
  expect(measures.lostWrites).toBeGreaterThan(0)
  expect([answer, measures.dataSafe]).toEqual(['ok', 0])
})

test('Slow requests lower the share on time, though every request is answered and the data is safe', () => {
  const { measures } = resultOf('leader-dies', 5)
  expect(measures).toMatchObject({ dataSafe: 1, successRate: 1 })
  expect(measures.onTimeShare).toBeLessThan(1)
})
