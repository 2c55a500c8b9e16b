/**
 * Adjusts a run's measures for display beside its result, on every screen and in reports, so that they agree with the
 * chart and claim nothing that no request has shown. JSON output and campaigns have the unadjusted measures.
 */
import { countsAtEnd, outcomesOf, rejectedCount } from './availability/request-counts.ts'
import { lengthUs } from './availability/spans.ts'
import type { Measures } from './measures.ts'

/**
 * Null as long as no request has been answered on time and none has been harmed, because the figure would then rest on
 * nothing.
 */
export function shownAvailability({ availability, requests, impact }: Measures): number | null {
  const hasTimelyAnswer = countsAtEnd(requests).onTime > 0
  const hasHarmedRequest = impact !== null
  return hasTimelyAnswer || hasHarmedRequest ? availability : null
}

/**
 * Replaces measures by the values that agree with the chart: those as of the workload's end, and the longest outage of
 * the curve. A figure that no request supports yet is withheld.
 */
export function shownMeasures(measures: Measures): Measures {
  const { curves, latencyAtEndMs, leaderChangesAtEnd, sites } = measures
  const isWithheld = shownAvailability(measures) !== measures.availability
  const longestUs = curves?.outages?.reduce((max, outage) => Math.max(max, lengthUs(outage)), 0)
  const { messagesPerAnswer, ...others } = measures
  const { onTime, slow } = outcomesOf(measures.requests)
  const hasAnswerByEnd = onTime + slow + rejectedCount(measures.requests) > 0
  return {
    ...others,
    ...(hasAnswerByEnd && messagesPerAnswer !== undefined && { messagesPerAnswer }),
    ...(isWithheld && { availability: null, notMeasurable: 'too-short' }),
    ...(isWithheld && sites && { sites: sites.map((site) => ({ ...site, availability: null })) }),
    ...(longestUs !== undefined && { longestOutageMs: longestUs / 1000 }),
    ...(latencyAtEndMs !== undefined && { latencyMs: latencyAtEndMs }),
    ...(leaderChangesAtEnd !== undefined && { leaderChanges: leaderChangesAtEnd }),
  }
}
