import { expect, test } from 'vitest'
import { readPresetNamed, readPresets } from '../../../../src/host/presets/presets.ts'

test('each preset is found by its present and its former name, and by no other text of its file', () => {
  for (const { id, experiment, formerName } of readPresets(expect.unreachable))
    for (const name of [experiment.name, formerName ?? []].flat()) expect(readPresetNamed(name)?.id).toBe(id)
  expect(readPresetNamed('raft')).toBeUndefined()
})
