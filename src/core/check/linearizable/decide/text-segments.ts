import type { Json } from '../../../base/json.ts'
import { findRealtimeInversion } from '../precedence.ts'
import type { RegisterOperation } from '../register/register-operation.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { blockOf, orderBlocks, type Block } from './block.ts'
import { TextTokens } from './text-tokens.ts'

/** A read of a string. */
export interface TextRead {
  readonly source: TimedOperation
  readonly text: string
}

/**
 * The period between two writes: a write (null for the initial value) and the reads whose result begins with its value,
 * which must therefore precede the next write.
 */
export interface TextSegment {
  readonly base: TimedOperation | null
  readonly baseLength: number
  readonly reads: TextRead[]
}

/** Groups the reads by their initial write, or returns one that begins with no written value. */
export function groupIntoSegments(
  reads: readonly TextRead[],
  initial: string,
  tokens: TextTokens<TimedOperation | null>,
): readonly TextSegment[] | { readonly impossible: TextRead } {
  const segments = new Map<TimedOperation | null, TextSegment>()
  for (const read of reads) {
    const start = startOf(read.text, initial, tokens)
    if (start === null) return { impossible: read }
    const segment = segments.get(start.base)
    if (segment === undefined)
      segments.set(start.base, { base: start.base, baseLength: start.length, reads: [read] })
    else segment.reads.push(read)
  }
  return [...segments.values()]
}

/**
 * Returns the write, or the initial value (`base` null), that a read's result begins with. Null if it begins with
 * neither.
 */
function startOf(
  text: string,
  initial: string,
  tokens: TextTokens<TimedOperation | null>,
): { readonly base: TimedOperation | null; readonly length: number } | null {
  const first = tokens.at(text, 0)
  if (first?.owner?.f === 'write') return { base: first.owner, length: first.end }
  return text.startsWith(initial) ? { base: null, length: initial.length } : null
}

/**
 * Returns a small contradiction in a history with repeated parts, or null if none is evident. Reads that begin with the
 * same write still form a block: each is a prefix of the longer ones, they are ordered by length, and two blocks can be
 * tested for conflict. O(n log n) plus the length of the reads.
 */
export function findTextContradiction(
  updates: readonly (readonly [string, TimedOperation])[],
  reads: readonly TextRead[],
  initial: string,
): readonly TimedOperation[] | null {
  const { owners, ambiguous } = ownersOf(updates, initial)
  const tokens = TextTokens.of([...owners])
  if (tokens === null) return null
  const unambiguousReads = reads.filter(
    ({ text }) => !ambiguous.has(text.slice(0, tokens.at(text, 0)?.end ?? 0)),
  )
  const segments = groupIntoSegments(unambiguousReads, initial, tokens)
  if ('impossible' in segments) return [segments.impossible.source]
  const blocks: Block[] = []
  for (const { base, reads: segmentReads } of segments) {
    const sorted = segmentReads.toSorted((a, b) => a.text.length - b.text.length)
    const groups: TimedOperation[][] = base === null ? [] : [[base]]
    for (const [i, { source, text }] of sorted.entries()) {
      const before = sorted[i - 1]
      if (before !== undefined && !text.startsWith(before.text)) return [before.source, source]
      if (before?.text === text) groups.at(-1)!.push(source)
      else groups.push([source])
    }
    const inversion = findRealtimeInversion(groups)
    if (inversion !== null) return [inversion.earlier, inversion.later]
    blocks.push(
      blockOf(
        groups.map((group) => group.map(toBlockMember)),
        base === null,
      ),
    )
  }
  const result = orderBlocks(blocks)
  if ('order' in result) return null
  // No further operations are needed: a read's result identifies its segment, and a write identifies its own.
  return result.clashing.flatMap(({ firstReturned, lastCalled }) => [firstReturned.source, lastCalled.source])
}

/**
 * Returns a writer of each part of the string (null for the initial value), and the parts that may or may not begin a
 * block.
 */
function ownersOf(
  updates: readonly (readonly [string, TimedOperation])[],
  initial: string,
): { readonly owners: ReadonlyMap<string, TimedOperation | null>; readonly ambiguous: ReadonlySet<string> } {
  const owners = new Map<string, TimedOperation | null>(initial === '' ? [] : [[initial, null]])
  const ambiguous = new Set<string>()
  for (const [text, op] of updates) {
    const other = owners.get(text)
    if (other === undefined) owners.set(text, op)
    else if (op.f === 'write' || other?.f !== 'append') ambiguous.add(text)
  }
  return { owners, ambiguous }
}

export function toBlockMember(source: TimedOperation): RegisterOperation {
  return { source, reads: null, differs: null, writes: null, conditional: false }
}

/** Converts a value to a string: null becomes the empty string, and a number or a record its JSON. */
export function textOf(value: Json): string {
  if (value === null) return ''
  return typeof value === 'string' ? value : JSON.stringify(value)
}
