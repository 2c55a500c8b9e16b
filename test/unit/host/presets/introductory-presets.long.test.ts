import { expect, test } from 'vitest'
import { overallTone } from '../../../../src/core/report/document.ts'
import { readPresets } from '../../../../src/host/presets/presets.ts'
import { runExperiment } from '../traced-run.ts'
import { expectLesson } from './preset-lessons.ts'

test.each(readPresets((message) => expect.fail(message)).slice(0, 6))(
  'the introductory preset $id gives the expected verdict and states its lesson',
  async (preset) => {
    const run = await runExperiment({ ...preset.experiment, driver: 'simulated' })
    expect(overallTone(run.verdicts)).toBe(preset.expected)
    expectLesson(preset.id, run)
  },
)
