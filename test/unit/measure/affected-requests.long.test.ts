import { describe, expect, it } from 'vitest'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { historyOf } from '../../../src/core/trace/history.ts'
import { experimentFile } from '../experiment/experiment-file.ts'

const measuresOf = (name: string, change: object = {}) =>
  checkExperiment(experimentFile(name, change), { fingerprinted: false }).measures

describe('read and write availability', () => {
  it('are close to overall availability when every disruption affects both', () => {
    const { availability, readAvailability, writeAvailability } = measuresOf('no-quorum')
    expect(readAvailability).toBeCloseTo(availability, 1)
    expect(writeAvailability).toBeCloseTo(availability, 1)
  })

  it('lie on either side of availability if only writes fail', () => {
    const { availability, readAvailability, writeAvailability } = measuresOf('no-writes')
    expect(readAvailability).toBeGreaterThan(availability!)
    expect(writeAvailability).toBeLessThanOrEqual(availability!)
  })
})

describe('the number of requests that meet the deadline during a disruption', () => {
  it('equals the count in the history for that period, including after the fault heals', () => {
    const events: TraceEvent[] = []
    const { disruptions, deadlineMs } = checkExperiment(
      experimentFile('no-quorum', {
        faults: [
          {
            kind: 'partition',
            shape: 'groups',
            groups: [
              ['n1', 'n2'],
              ['n3', 'n4', 'n5'],
            ],
            clients: 'home',
            atMs: 2_000,
            untilMs: 6_000,
          },
        ],
      }),
      { fingerprinted: false, onEvent: (event) => events.push(event) },
    ).measures
    const timely = historyOf(events).filter(
      ({ outcome, callUs, returnUs }) => outcome === 'ok' && returnUs! - callUs <= deadlineMs * 1000,
    )
    expect(disruptions).not.toEqual([])
    for (const disruption of disruptions)
      expect(disruption.timely).toBe(
        timely.filter(({ callUs, returnUs }) => callUs >= disruption.fromUs && returnUs! < disruption.untilUs)
          .length,
      )
  })
})
