import { describe } from 'vitest'
import { protocols } from '../../src/core/protocol/registry.ts'
import { stormTests } from './conformance-suite.ts'

describe.each(protocols)('$id keeps the protocol contract in more storms', (protocol) =>
  stormTests(protocol, [3, 4, 5, 6, 7, 8]),
)

describe.each(protocols.filter(({ faultModel }) => faultModel.repairs))(
  '$id keeps it while it repairs',
  (protocol) => stormTests(protocol, [1, 2], { faults: ['bit-rot', 'rollback', 'crash'] }),
)
