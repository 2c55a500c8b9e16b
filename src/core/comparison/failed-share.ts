/**
 * The share of the requests that fail, of those that the clients would send. A client that waits sends few, so every
 * client has the same weight, however many it sent.
 */
import { groups, sum } from 'd3-array'
import { isMiss, type Request } from '../measure/account/request.ts'
import type { Span } from '../measure/availability/spans.ts'

export interface ClientTally {
  readonly client: string
  readonly failed: number
  readonly served: number
  /** Nothing that it sent since the fault began was served. */
  readonly isStranded: boolean
}

/** Counts each client's requests that were sent in `part` of a fault. One that only waits there has one, which fails. */
export function clientTallies(
  requests: readonly Request[],
  { fault, part }: { readonly fault: Span; readonly part: Span },
  deadlineUs: number,
  { countsAborts }: { readonly countsAborts: boolean },
): ClientTally[] {
  const fails = (request: Request): boolean =>
    isMiss(request, deadlineUs) || (countsAborts && request.outcome === 'abort')
  const during = requests.filter(({ fromUs, untilUs }) => untilUs > fault.fromUs && fromUs < part.untilUs)
  return groups(during, ({ client }) => client).flatMap(([client, own]) => {
    const sent = own.filter(({ fromUs }) => fromUs >= part.fromUs)
    const last = own.at(-1)!
    const waits = sent.length === 0 && last.untilUs > part.fromUs && fails(last)
    if (sent.length === 0 && !waits) return []
    const served = sent.filter((one) => !fails(one)).length
    const isStranded = served === 0 && own.every((one) => one.fromUs < fault.fromUs || fails(one))
    return { client, failed: waits ? 1 : sent.length - served, served, isStranded }
  })
}

/**
 * The mean over the clients of some runs. One run has too few requests of a client for its ratio, so those of all runs
 * are added up, but not with the runs in which it was stranded.
 */
export function failedShareOf(tallies: readonly ClientTally[]): number {
  const alike = groups(tallies, ({ client, isStranded }) => `${client} ${isStranded}`).map(([, own]) => own)
  const ratioOf = (own: readonly ClientTally[]): number =>
    sum(own, ({ failed }) => failed) / sum(own, ({ failed, served }) => failed + served)
  return sum(alike, (own) => own.length * ratioOf(own)) / (tallies.length || 1)
}
