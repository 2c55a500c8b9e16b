import { expect, test } from 'vitest'
import { faultPeriods } from '../../../src/core/narrative/fault-periods.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { faultsIn } from '../../../src/core/moves/recorded.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { eventContext } from '../../../src/renderer/panels/timeline/key-events.ts'

test('The time since a live crash counts from its injection, not from the end of the thread', () => {
  const experiment = validExperiment({ name: 'Live', protocol: 'raft', nodes: 3 })
  const action = { kind: 'crash', target: 'n3' }
  const narratedEvents = [
    {
      kind: 'injected',
      timeUs: 2_245_000,
      fault: 'f1',
      faultKind: 'crash',
      targets: ['n3'],
      sides: [],
      links: [],
      action,
    },
    { kind: 'crashed', timeUs: 2_294_000, node: 'n3' },
  ]
  const periods = faultPeriods({ experiment, narratedEvents, faults: faultsIn(narratedEvents) })
  const [since] = eventContext(2_421_000, periods, [])
  expect(formatText(since, 'en')).toMatch(/^176\sms after the crash of n3/)
})
