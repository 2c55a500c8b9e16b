/** Tells which class of requests a disruption hit, by comparing the missed requests with the timely ones. */
import { keysOf } from '../../model/need.ts'
import { isReadOnly } from '../../model/operation.ts'
import type { Disruption } from '../../model/disruption.ts'
import type { Episode, Request } from './episodes.ts'

/** Fewer missed requests could all be reads, or all be writes, by chance. */
const witnessesMin = 4

export function affectedClass(
  { misses, obstructed, scope, explanation }: Episode,
  timely: readonly Request[],
): Pick<Disruption, 'affects' | 'subjects'> {
  const missed = [...misses]
  const values = (requests: readonly Request[], of: (request: Request) => readonly string[]): Set<string> =>
    new Set(requests.flatMap(of))
  const kind = ({ operation }: Request): string[] => [isReadOnly(operation) ? 'reads' : 'writes']
  const keys = ({ operation }: Request): readonly string[] => keysOf(operation)
  const client = (request: Request): string[] => [request.client]
  const separates = (of: (request: Request) => readonly string[], repeats: number): boolean => {
    const hit = values(missed, of)
    const isWitnessed = hit.size > 0 && missed.length >= repeats * hit.size && timely.length >= repeats
    return isWitnessed && timely.every((request) => !of(request).some((value) => hit.has(value)))
  }
  const listed = (affects: 'keys' | 'clients'): Pick<Disruption, 'affects' | 'subjects'> => {
    const hit = [...values(scope === 'keys' ? [...obstructed] : missed, affects === 'keys' ? keys : client)]
    return { affects, subjects: hit.sort((a, b) => a.length - b.length || (a < b ? -1 : 1)) }
  }
  if (scope === 'clients') return listed('clients')
  // Where the needs of some operations were met, the failures are known not to be random.
  const isOneKind = values(missed, kind).size === 1
  if (
    separates(kind, scope === 'keys' ? 1 : witnessesMin) ||
    (missed.length >= witnessesMin && separates(kind, 1)) ||
    (scope === 'keys' && isOneKind && timely.length === 0)
  )
    return { affects: isReadOnly(missed[0]!.operation) ? 'reads' : 'writes', subjects: [] }
  // In some workloads all clients use the newest key, so a cause that is blind to keys can seem to pick one.
  const mayPickKeys = ['node-down', 'partition', 'overload', 'in-doubt', 'unexplained'].includes(
    explanation.cause,
  )
  if (scope === 'keys' || (mayPickKeys && separates(keys, witnessesMin))) return listed('keys')
  return separates(client, 2) ? listed('clients') : { affects: 'all', subjects: [] }
}
