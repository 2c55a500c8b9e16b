/** Gives the nodes of an incident other parts, so that one student's repair does not fit another's cluster. */
import type { NodeId } from '../../model/identity.ts'
import type { LabIncident } from './incident.ts'

/** Every order of the shuffled nodes. The first is that of the lab's file. */
export function shufflesOf({ shuffled }: LabIncident): NodeId[][] {
  return permutations(shuffled.toSorted())
}

/** Renames the nodes in the incident's step, or in a step about it. The incident may have been shuffled before. */
export function withShuffle<S extends object>(
  step: S,
  { shuffled }: LabIncident,
  order: readonly NodeId[],
): S {
  const rename = (value: unknown): unknown => {
    if (typeof value === 'string')
      return value.replace(/\bn\d+\b/g, (node) => order[shuffled.indexOf(node)] ?? node)
    if (Array.isArray(value)) return value.map(rename)
    if (typeof value !== 'object' || value === null) return value
    return Object.fromEntries(
      Object.entries(value).map(([key, member]: [string, unknown]) => [
        key,
        fixedKeys.includes(key) ? member : rename(member),
      ]),
    )
  }
  return rename(step) as S
}

/** Ids and source code stay, even if they contain a node's name. */
const fixedKeys = ['id', 'correct', 'whatHappened', 'plays', 'code']

function permutations(nodes: readonly NodeId[]): NodeId[][] {
  if (nodes.length === 0) return [[]]
  return nodes.flatMap((first, index) =>
    permutations(nodes.toSpliced(index, 1)).map((rest) => [first, ...rest]),
  )
}
