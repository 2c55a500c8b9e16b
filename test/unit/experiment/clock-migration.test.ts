import { expect, test } from 'vitest'
import { clockFaultWarning, validExperiment } from '../../../src/host/experiments/experiment-text.ts'

test('only a file of format 1 can mean a jump of both clocks, and gets the warning', () => {
  const faults = [{ kind: 'clock', target: 'n1', offsetMs: 1000, atMs: 100 }]
  const file = { name: 'Jump', protocol: 'raft', faults }
  expect(clockFaultWarning(validExperiment({ ...file, format: 1 }))).not.toBeNull()
  expect(clockFaultWarning(validExperiment(file))).toBeNull()
})
