import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { linkOf } from '../../src/host/experiments/experiment-link.ts'
import { readPresets } from '../../src/host/presets/presets.ts'

export const presets = readPresets((sentence) => {
  throw new Error(sentence)
})

/** The link to a simulated run of a preset. */
export function linkTo(id: string, change: Partial<Experiment> = {}): string {
  const { experiment } = presets.find((preset) => preset.id === id)!
  return `https://page.example/#x=${linkOf({ ...experiment, driver: 'simulated', ...change })}`
}
