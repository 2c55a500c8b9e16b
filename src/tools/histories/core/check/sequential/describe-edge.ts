import { canonicalJson } from '../../../../../core/base/canonical-json.ts'
import { unreachable } from '../../../../../core/base/unreachable.ts'
import type { Json } from '../../../../../core/base/json.ts'
import { textFor, type CatalogueText } from '../../../../../core/text/catalogue-text.ts'
import type { CycleEdge } from '../../../../../core/model/verdict.ts'
import type { Processes } from './processes.ts'
import type { Requirement } from './saturation.ts'

/** Converts a requirement to an edge of a counterexample. */
export function edgeOf(requirement: Requirement, processes: Processes): CycleEdge {
  const { from, to, kind } = requirement
  const indexOf = (position: number): number => processes.operations[position]!.index
  return { from: indexOf(from), to: indexOf(to), kind, sentence: describeEdge(requirement, processes) }
}

function describeEdge({ from, to, kind, reader }: Requirement, processes: Processes): CatalogueText {
  const values = {
    first: operationText(from, processes),
    second: operationText(to, processes),
    who: processes.operations[from]!.processName,
    other: processes.operations[to]!.processName,
  }
  switch (kind) {
    case 'process':
      return textFor('sequential.edge.process', values)
    case 'wr':
      return textFor('sequential.edge.wr', values)
    case 'ww': {
      const [read, readerName] = [
        operationText(reader!, processes),
        processes.operations[reader!]!.processName,
      ]
      return textFor('sequential.edge.ww', { ...values, read, reader: readerName })
    }
    case 'rw':
    case 'realtime':
      return textFor('sequential.edge.rw', values)
    default:
      return unreachable(kind)
  }
}

/** Formats an operation, as in `write x 1`, `read x → 1` or `cas x 1 → 2`. */
export function operationText(position: number, { operations, objectOf, objects }: Processes): string {
  const { f, input, output } = operations[position]!
  const key = objects[objectOf[position]!]!
  const parts = key === '' ? [f] : [f, key]
  if (f === 'read') return [...parts, '→', canonicalJson(output)].join(' ')
  if (f === 'write') return [...parts, canonicalJson(input)].join(' ')
  const [old, next] = input as readonly [Json, Json]
  return [...parts, canonicalJson(old), '→', canonicalJson(next)].join(' ')
}
