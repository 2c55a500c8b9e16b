/** The default experiment for a user's protocol. */
import { protocolIdOf, type ProtocolCode } from '../code/manifest.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import { withExperimentDefaults } from './experiment-of.ts'
import type { Experiment } from './experiment.ts'

/** Ten simulated seconds without faults, on the protocol's default cluster. */
export function codeExperiment(code: ProtocolCode): Experiment {
  const file = {
    // The seeds of a test keep their runs, in which clients contend for decrees.
    format: 1,
    name: code.manifest.name,
    protocol: protocolIdOf(code),
    code,
    driver: 'simulated',
    durationSeconds: 10,
  } as const
  return withExperimentDefaults(file, protocolInfoOf(file))
}
