/** Splits an episode where the impairment that names its cause gives way to another of its faults. */
import { shortestOutageUs } from '../availability/outages.ts'
import type { ClusterHistory } from './cluster-history.ts'
import type { Episode } from './episodes.ts'
import { explanationBy } from './strain.ts'

export function splitAtHandover(episode: Episode, history: ClusterHistory): Episode[] {
  const { cause, faults } = episode.explanation
  if (episode.clearedUs !== null || faults.length < 2) return [episode]
  const states = history.during(episode).map(({ fromUs, impairments }) => {
    const own = impairments.filter(({ fault }) => faults.includes(fault!))
    return { fromUs, own, hasCause: own.some((one) => one.cause === cause) }
  })
  if (!states.some(({ hasCause }) => hasCause)) return [episode]
  const at = states.findIndex(({ own, hasCause }) => own.length > 0 && hasCause !== states[0]!.hasCause)
  if (at < 0 || states[0]!.own.length === 0) return [episode]
  const atUs = states[at]!.fromUs
  const partUsMin = Math.max(history.model.retryUs, shortestOutageUs)
  if (atUs - episode.fromUs <= partUsMin || episode.untilUs - atUs <= partUsMin) return [episode]
  const part = (some: typeof states, fromUs: number, untilUs: number): Episode => {
    const own = some.flatMap((state) => state.own)
    const { faults: active } = explanationBy(own)
    const named = some[0]!.hasCause ? episode.explanation : explanationBy(some[0]!.own)
    const misses = [...episode.misses].filter((miss) => miss.fromUs < untilUs && miss.untilUs > fromUs)
    return { ...episode, fromUs, untilUs, explanation: { ...named, faults: active }, misses: new Set(misses) }
  }
  const first = part(states.slice(0, at), episode.fromUs, atUs)
  const rest = part(states.slice(at), atUs, episode.untilUs)
  if (first.misses.size === 0 || rest.misses.size === 0) return [episode]
  return [first, ...splitAtHandover(rest, history)]
}
