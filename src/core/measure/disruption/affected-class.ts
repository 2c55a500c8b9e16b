/** Determines which class of requests a disruption affected, by comparing the missed requests with the timely ones. */
import { keysOf } from '../../model/need.ts'
import { isReadOnly, type Operation } from '../../model/operation.ts'
import type { Disruption } from '../../model/disruption.ts'
import type { ClusterHistory } from './cluster-history.ts'
import type { Episode, ClientRequestSpan } from './episodes.ts'

/** Fewer missed requests could all be reads, or all be writes, by chance. */
const missedRequestsMin = 4

export function affectedClass(
  episode: Episode,
  timely: readonly ClientRequestSpan[],
  history: ClusterHistory,
): Pick<Disruption, 'affects' | 'subjects'> {
  const { misses, scope, explanation } = episode
  const missed = [...misses]
  const values = (
    requests: readonly ClientRequestSpan[],
    attributesOf: (request: ClientRequestSpan) => readonly string[],
  ): Set<string> => new Set(requests.flatMap(attributesOf))
  const kind = ({ operation }: ClientRequestSpan): string[] => [isReadOnly(operation) ? 'reads' : 'writes']
  const keys = ({ operation }: ClientRequestSpan): readonly string[] => keysOf(operation)
  const client = (request: ClientRequestSpan): string[] => [request.client]
  const separates = (
    attributesOf: (request: ClientRequestSpan) => readonly string[],
    repeats: number,
  ): boolean => {
    const affected = values(missed, attributesOf)
    const hasEnoughSamples =
      affected.size > 0 && missed.length >= repeats * affected.size && timely.length >= repeats
    return (
      hasEnoughSamples &&
      timely.every((request) => !attributesOf(request).some((value) => affected.has(value)))
    )
  }
  const listAffected = (affects: 'keys' | 'clients'): Pick<Disruption, 'affects' | 'subjects'> => {
    const affected =
      scope === 'keys'
        ? blockedKeys(episode, history)
        : [...values(missed, affects === 'keys' ? keys : client)]
    return { affects, subjects: affected.sort((a, b) => a.length - b.length || (a < b ? -1 : 1)) }
  }
  if (scope === 'clients') return listAffected('clients')
  // Where the needs of some operations were met, the failures are known not to be random.
  const isOneKind = values(missed, kind).size === 1
  if (
    separates(kind, scope === 'keys' ? 1 : missedRequestsMin) ||
    (missed.length >= missedRequestsMin && separates(kind, 1)) ||
    (scope === 'keys' && isOneKind && timely.length === 0)
  )
    return { affects: isReadOnly(missed[0]!.operation) ? 'reads' : 'writes', subjects: [] }
  // In some workloads all clients use the newest key, so a cause that is independent of keys can seem to affect only
  // one.
  const mayAffectSomeKeys = ['node-down', 'partition', 'overload', 'in-doubt', 'unexplained'].includes(
    explanation.cause,
  )
  if (scope === 'keys' || (mayAffectSomeKeys && separates(keys, missedRequestsMin)))
    return listAffected('keys')
  return separates(client, 2) ? listAffected('clients') : { affects: 'all', subjects: [] }
}

/** Returns the keys whose required nodes were unavailable. The other keys of a failed transaction are not included. */
function blockedKeys(episode: Episode, history: ClusterHistory): string[] {
  const probes = new Map(
    [...episode.blockedRequests].flatMap(({ operation }) =>
      keysOf(operation).map((key) => [key, restrictToKey(operation, key)] as const),
    ),
  )
  const unservedKeys = history.during(episode).flatMap((state) => {
    const unmet = [...probes].filter(
      ([, probe]) => history.quorum(history.needsOf(probe, state), state).unmet !== null,
    )
    // A state in which no key can be served does not distinguish between keys.
    return unmet.length === probes.size ? [] : unmet.map(([key]) => key)
  })
  return [...new Set(unservedKeys.length > 0 ? unservedKeys : probes.keys())]
}

/** The part of an operation that concerns one key. */
function restrictToKey(operation: Operation, key: string): Operation {
  if (operation.f === 'transfer') return { ...operation, from: key, to: key }
  if (operation.f !== 'txn') return operation
  return { ...operation, steps: operation.steps.filter((step) => step[1] === key) }
}
