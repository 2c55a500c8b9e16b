import { takeWhole } from '../../sample.ts'

takeWhole()
await import('../../history/conformance.test.ts')
await import('../isolation/conformance.test.ts')
await import('../transactions/conformance.test.ts')
await import('./door.test.ts')
await import('./linearizability.test.ts')
await import('./workloads.test.ts')
