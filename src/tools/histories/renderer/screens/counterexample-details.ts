import type { Json } from '../../../../core/base/json.ts'
import type { CatalogueText } from '../../../../core/text/catalogue-text.ts'
import type { Witness } from '../../../../core/model/verdict.ts'

export interface CounterexampleDetails {
  /** The keys on which the check failed. */
  readonly keys: readonly string[]
  /** Short lists of names by category: anomalies with their counts, and isolation levels. */
  readonly lists: readonly {
    readonly name: 'anomalies' | 'refuted' | 'possible'
    readonly values: readonly string[]
  }[]
}

/** The parts of a verdict's data that are displayed. The rest is for scripts. */
export function counterexampleDetails({ data }: Witness): CounterexampleDetails {
  const fields = isObject(data) ? data : {}
  const lists = (['anomalies', 'refuted', 'possible'] as const).map((name) => {
    const value = fields[name] ?? null
    return { name, values: isObject(value) ? countsOf(value) : textsOf(value) }
  })
  return {
    keys: textsOf(fields['keysRefuted'] ?? null),
    lists: lists.filter(({ values }) => values.length > 0),
  }
}

/** The reasons that are not already shown as edges of the cycle. */
export function furtherReasons({ reasons, cycle = [] }: Witness): readonly CatalogueText[] {
  const reported = new Set(cycle.map((edge) => JSON.stringify(edge.sentence)))
  return reasons.filter((reason) => !reported.has(JSON.stringify(reason)))
}

function isObject(value: Json): value is { readonly [name: string]: Json } {
  return value !== null && typeof value === 'object' && !Array.isArray(value)
}

function countsOf(counts: { readonly [name: string]: Json }): readonly string[] {
  return Object.entries(counts).map(([name, count]) =>
    count === 1 ? name : `${name} × ${String(count as number)}`,
  )
}

function textsOf(value: Json): readonly string[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === 'string') : []
}
