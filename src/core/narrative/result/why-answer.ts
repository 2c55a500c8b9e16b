/** Answers "Why?". */
import { textFor } from '../../text/catalogue-text.ts'
import type { NarratedRun } from '../narrated-run.ts'
import type { Result, WhyAnswer } from './result.ts'

export function whyAnswer(
  { measures }: Omit<NarratedRun, 'history'>,
  { data, service }: Omit<Result, 'why'>,
): WhyAnswer {
  const answer = (state: WhyAnswer['state'], faults: readonly string[] = []): WhyAnswer => ({
    state,
    faults,
    lead: textFor(`why.${state}`, { count: faults.length }),
    detail: null,
  })
  const { period } = service
  if (data.state === 'safe' && service.state === 'served') return answer('nothing')
  if (measures === null || data.state !== 'safe' || period === null || service.state === 'overloaded')
    return answer('unknown')
  const faults = measures.disruptions
    .filter(({ fromUs, untilUs }) => fromUs < period.untilUs && untilUs > period.fromUs)
    .flatMap((disruption) => disruption.faults)
  return faults.length === 0 ? answer('unknown') : answer('inferred', [...new Set(faults)])
}
