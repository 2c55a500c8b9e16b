import { breadth } from '../../../soak.ts'
import { enableFullSample } from '../../sample.ts'

// The ten largest histories take as long as the other thousand.
enableFullSample(breadth(3_000_000, Infinity))
await import('../../history/conformance.test.ts')
await import('../isolation/conformance.test.ts')
await import('../transactions/conformance.test.ts')
await import('./check-recorded-history.test.ts')
await import('./linearizability.test.ts')
await import('./workloads.test.ts')
