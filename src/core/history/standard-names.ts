import { phrase, type Sentence } from '../model/sentence.ts'
import type { RecordedHistory, RecordedOperation } from './recorded-history.ts'

const synonyms = new Map([
  ['get', 'read'],
  ['put', 'write'],
  ['set', 'write'],
  ['compareandset', 'cas'],
  ['compareandswap', 'cas'],
])

/**
 * The history with the operation names of the built-in models: lower case, `read` for `get`, `write` for `put`. A user's
 * own model gets the names as recorded.
 */
export function withStandardNames(history: RecordedHistory): { history: RecordedHistory; notes: Sentence[] } {
  const { operations } = history
  const recorded = new Set<string>()
  for (const { f } of operations) recorded.add(f)
  const renamed = new Map<string, string>()
  for (const f of recorded) {
    const lower = f.toLowerCase().replace(/^:/, '')
    const name = synonyms.get(lower.replace(/[\s_-]/g, '')) ?? lower
    if (name !== f && !(f === 'put' && operations.some(readsSiblings))) renamed.set(f, name)
  }
  if (renamed.size === 0) return { history, notes: [] }
  const pairs = [...renamed].slice(0, 10).map(([from, to]) => `${from} → ${to}`)
  return {
    history: {
      ...history,
      operations: operations.map((one) => ({ ...one, f: renamed.get(one.f) ?? one.f })),
    },
    notes: [phrase`operation names read by the built-in models as: ${pairs.join(', ')}`],
  }
}

/** In a Dynamo-style store a put leaves concurrent values beside its own, which no write of a register does. */
function readsSiblings({ output }: RecordedOperation): boolean {
  return output !== null && typeof output === 'object' && !Array.isArray(output) && 'values' in output
}
