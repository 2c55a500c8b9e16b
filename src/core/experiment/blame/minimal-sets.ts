/** Finds the minimal sets of faults that reproduce an effect. */

export type Reproduces = (faults: readonly string[]) => Promise<boolean>

/** Up to this many faults, every subset is considered. */
export const enumeratedMax = 4
/** Among more faults, the search stops at this many disjoint sets. */
const disjointSetsMax = 3

/**
 * `faults` together must reproduce the effect. Among many faults, `suspects` are tried first, and a set is minimal in
 * that no single fault can be left out. The faults of a set keep their order.
 */
export async function minimalSets(
  faults: readonly string[],
  suspects: readonly string[],
  reproduces: Reproduces,
): Promise<(readonly string[])[]> {
  if (await reproduces([])) return [[]]
  const sets: (readonly string[])[] = []
  if (faults.length <= enumeratedMax) {
    // A subset's mask is smaller than that of any superset.
    for (let mask = 1; mask < 1 << faults.length; mask++) {
      const subset = faults.filter((_, i) => mask & (1 << i))
      if (sets.some((set) => set.every((fault) => subset.includes(fault)))) continue
      if (subset.length === faults.length || (await reproduces(subset))) sets.push(subset)
    }
    return sets
  }
  const suspected = faults.filter((fault) => suspects.includes(fault))
  let rest = faults
  let start = suspected.length > 0 && (await reproduces(suspected)) ? suspected : faults
  for (;;) {
    const set = await reduce(start, reproduces)
    sets.push(set)
    start = rest = rest.filter((fault) => !set.includes(fault))
    if (sets.length === disjointSetsMax || !(await reproduces(rest))) return sets
  }
}

/** Delta debugging (Zeller and Hildebrandt, 2002): leaves out ever smaller parts, until no single fault can go. */
async function reduce(faults: readonly string[], reproduces: Reproduces): Promise<readonly string[]> {
  let kept = faults
  for (let size = Math.ceil(kept.length / 2); ; size = Math.ceil(size / 2)) {
    const countBefore = kept.length
    for (let first = 0; first < kept.length;) {
      const smaller = kept.toSpliced(first, size)
      if (await reproduces(smaller)) kept = smaller
      else first += size
    }
    if (size === 1 && kept.length === countBefore) return kept
  }
}
