import type { Json } from '../base/json.ts'
import { noWitness, type VerdictDetails } from '../model/verdict.ts'
import { omittedFindings, type Conclusion, type Finding } from '../model/results/finding.ts'

/** A verdict without the name of the check that made it. */
export type CheckResult = Conclusion & Omit<VerdictDetails, 'check'>

/** A violation, with the smallest set of operations that proves it. */
export interface CheckFinding extends Finding {
  readonly operations: readonly { readonly index: number }[]
}

/** Collects a check's findings by kind. It counts all of them, and keeps the smallest few of each kind as examples. */
export class FindingCollector<Kind extends string, Example = CheckFinding> {
  readonly #reportedKinds: readonly Kind[]
  readonly #examplesMax: number
  readonly #counts = new Map<Kind, number>()
  /** Sorted by size, and then by the order in which they were added. */
  readonly #examples = new Map<Kind, { readonly size: number; readonly describe: () => Example }[]>()

  /** `reportedKinds` are in reporting order, the most severe first. Any other kind is only counted. */
  constructor(reportedKinds: readonly Kind[], examplesMax = 5) {
    this.#reportedKinds = reportedKinds
    this.#examplesMax = examplesMax
  }

  /**
   * `describe` is called later, and only if the finding is reported, because a history may have a million of them. So it
   * must not read variables that change.
   */
  add(kind: Kind, describe: () => Example): void {
    this.addWithSize(kind, 0, describe)
  }

  /** Like `add`, but a smaller finding takes the place of a larger one. */
  addWithSize(kind: Kind, size: number, describe: () => Example): void {
    this.#counts.set(kind, (this.#counts.get(kind) ?? 0) + 1)
    const examples = this.#examples.get(kind) ?? []
    const position = examples.findLastIndex((example) => example.size <= size) + 1
    if (position === this.#examplesMax) return
    this.#examples.set(kind, examples.toSpliced(position, 0, { size, describe }).slice(0, this.#examplesMax))
  }

  has(kind: Kind): boolean {
    return this.#counts.has(kind)
  }

  count(...kinds: readonly Kind[]): number {
    return kinds.reduce((sum, kind) => sum + (this.#counts.get(kind) ?? 0), 0)
  }

  /** The reported kinds that were found, in reporting order. */
  get kinds(): Kind[] {
    return this.#reportedKinds.filter((kind) => this.has(kind))
  }

  /** Returns the smallest example of a kind that was found. */
  example(kind: Kind): Example {
    return this.#examples.get(kind)![0]!.describe()
  }

  /**
   * Returns a result whose message is the most severe finding, with the others as reasons; `fallback` if there is no
   * finding of a reported kind.
   */
  toResult(this: FindingCollector<Kind>, fallback: Exclude<Conclusion, Finding>, data: Json): CheckResult {
    const findings = this.kinds.flatMap((kind) => this.#examples.get(kind)!.map(({ describe }) => describe()))
    const [first, ...others] = findings
    if (first === undefined) return { ...fallback, witness: { ...noWitness, data } }
    const omitted = this.count(...this.kinds) - findings.length
    return {
      answer: 'illegal',
      kind: first.kind,
      sentence: first.sentence,
      witness: {
        events: [],
        operations: [...new Set(first.operations.map((item) => item.index))].sort((a, b) => a - b),
        reasons: [...others.map((item) => item.sentence), ...(omitted > 0 ? [omittedFindings(omitted)] : [])],
        data,
      },
    }
  }
}
