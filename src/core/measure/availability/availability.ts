import type { Downtime, Measures } from '../measures.ts'
import type { NotMeasurable, Service } from './service-log.ts'
import { lengthUs, totalUs, type Span } from './spans.ts'

type AvailabilityFigures = Pick<
  Measures,
  'availability' | 'notMeasurable' | 'startupMs' | 'uptime' | 'downtimes' | 'longestOutageMs' | 'stalls'
>

/** Availability (served time over total time, averaged over the clients) and the outages behind it. */
export function availabilityFigures(service: Service | NotMeasurable): AvailabilityFigures {
  if (typeof service === 'string')
    return {
      availability: null,
      notMeasurable: service,
      startupMs: null,
      uptime: null,
      downtimes: [],
      longestOutageMs: 0,
      stalls: [],
    }
  const { period, unserved, outages, stalls } = service
  const downtime = (span: Span): Downtime => ({ ...span, isOpen: span.untilUs === period.untilUs })
  return {
    availability: 1 - totalUs(unserved.flat()) / (unserved.length * lengthUs(period)),
    notMeasurable: null,
    startupMs: period.fromUs / 1000,
    uptime: 1 - totalUs(outages) / lengthUs(period),
    downtimes: outages.map(downtime),
    longestOutageMs: outages.reduce((longest, outage) => Math.max(longest, lengthUs(outage)), 0) / 1000,
    stalls: stalls.map(downtime),
  }
}

/** Availability in each of `count` windows from time 0; null for a window outside the measured period. */
export function availabilitySeries(
  service: Service | NotMeasurable,
  windowUs: number,
  count: number,
): (number | null)[] {
  if (typeof service === 'string') return Array.from({ length: count }, () => null)
  const { period, unserved } = service
  const overlapUs = ({ fromUs, untilUs }: Span, index: number): number =>
    Math.min(untilUs, (index + 1) * windowUs) - Math.max(fromUs, index * windowUs)
  const unservedUs = new Float64Array(count)
  for (const span of unserved.flat())
    for (let index = Math.floor(span.fromUs / windowUs); index < count && overlapUs(span, index) > 0; index++)
      unservedUs[index]! += overlapUs(span, index)
  return Array.from(unservedUs, (us, index) => {
    const measuredUs = overlapUs(period, index)
    return measuredUs > 0 ? 1 - us / (unserved.length * measuredUs) : null
  })
}
