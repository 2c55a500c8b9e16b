import { expect, test } from 'vitest'
import { presets, preset, steppedBeside } from './replayed-run.ts'

test.each(presets.map(({ id }) => id))('%s, stepped again, is what was recorded', (id) => {
  const stepper = steppedBeside(preset(id), 10_000)
  expect(stepper.difference).toBeNull()
  expect(stepper.seq).toBeGreaterThan(1_000)
})
