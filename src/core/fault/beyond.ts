import { faultKinds, kindOfFault } from './kinds/index.ts'

/** As much of a protocol's card as says what it is not made for. */
interface Modelled {
  readonly faultModel: { readonly beyond: readonly string[]; readonly processes: string }
}

/** The kinds of faults beyond a fault model: its own list, traitors wherever it is not made for them, and what is akin to these. */
export function beyondOf({ faultModel: { beyond, processes } }: Modelled): readonly string[] {
  const named = processes === 'byzantine' ? beyond : [...beyond, 'byzantine']
  const akin = faultKinds.filter((kind) => named.includes(kindOfFault(kind).akinTo ?? ''))
  return [...new Set([...named, ...akin])]
}
