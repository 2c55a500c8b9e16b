import { canonicalJson } from '../../base/canonical-json.ts'
import { countWhile } from '../../base/count-while.ts'
import type { Json } from '../../base/json.ts'
import type { RecordedOperation } from '../../history/recorded-history.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { FindingCollector, type CheckFinding, type CheckResult } from '../finding-collector.ts'
import { finalReadsOf } from './final-reads.ts'
import { quantiles } from './quantiles.ts'
import { setElements, type SetElements } from './set-elements.ts'
import type { WorkloadInput } from './workload-check.ts'
import { workloadObjects } from './workload-object.ts'
import { findingOf, undecided, type Undecided } from '../../model/results/finding.ts'

export interface SetCheckOptions {
  /** Whether a read may miss an element that was known before it began, if a later read has it again. */
  readonly mayBeStale: boolean
  /** Whether a set that was never read can be checked. */
  readonly mayBeUnread: boolean
  /** Whether another check covers removed elements, so that reading one back is evidence too. */
  readonly areRemovalsChecked?: boolean
  /**
   * Selects the reads of a real system's settled cluster. They alone show a loss, of an acknowledged addition that they
   * all lack.
   */
  readonly isDeciding?: (read: RecordedOperation) => boolean
}

type Kind = 'lost' | 'unexpected' | 'gone' | 'duplicate' | 'stale'

const violationKinds = {
  lost: 'lost-write',
  'stale-or-lost': 'missing-element',
  stale: 'stale-read',
  gone: 'non-monotonic-read',
  flickered: 'non-monotonic-read',
  unexpected: 'unwritten-value',
  duplicate: 'duplicate-element',
} as const

/** The totals over all elements. */
interface SetTotals {
  readonly findings: FindingCollector<Kind>
  readonly examples: { readonly [K in 'lost' | 'stale' | 'unexpected']: string[] }
  readonly latencies: number[]
  /** The acknowledged additions that the last read lacks. */
  readonly missing: RecordedOperation[]
  readonly staleReads: RecordedOperation[]
  acknowledged: number
  recovered: number
  stable: number
  neverRead: number
  /** The elements that some read shows and whose removal was invoked. They cannot count as lost. */
  removed: number
  reads: number
  /** Why the deciding reads leave open whether an addition was lost. */
  doubt: Undecided | null
}

const examplesMax = 10

/**
 * Checks that no element appears that was never added, and that an element stays once it is known to be present: from
 * the acknowledgement of its addition or, if earlier, from the return of a read that shows it. It is _lost_ if it is
 * missing from the last read that began after that, and _stale_ if it is missing from one read and present in a later
 * one. (Jepsen's `set-full`, jepsen.checker, with its names; linear in the reads' size.)
 */
export function checkSetHistory(
  { operations, initial, formatTime, toRecordedTime, isSettled, locate, budget }: WorkloadInput,
  { mayBeStale, mayBeUnread, areRemovalsChecked = false, isDeciding }: SetCheckOptions,
): CheckResult | null {
  const kinds: Kind[] = ['lost', 'unexpected', 'gone', 'duplicate']
  const totals: SetTotals = {
    findings: new FindingCollector(mayBeStale ? kinds : [...kinds, 'stale']),
    examples: { lost: [], stale: [], unexpected: [] },
    latencies: [],
    missing: [],
    staleReads: [],
    acknowledged: 0,
    recovered: 0,
    stable: 0,
    neverRead: 0,
    removed: 0,
    reads: 0,
    doubt: null,
  }
  for (const { name, operations: setOperations } of workloadObjects(operations, 'workload.the-set')) {
    const elements = setElements(setOperations, initial, budget)
    if (elements === null || !budget.spend(Math.ceil(elements.ids.size / 100))) return null
    const finalReads = finalReadsOf(setOperations, { mayTie: true }).filter(isSettled)
    new SetChecker(name, elements, finalReads, { formatTime, toRecordedTime }, totals).check(isDeciding)
  }
  const isUnread = totals.reads === 0 && totals.acknowledged > 0 && !mayBeUnread
  const readBack = totals.stable + (areRemovalsChecked ? totals.removed : 0)
  const pass =
    readBack === 0 && totals.removed > 0
      ? undecided('no-evidence', 'set.all-removed')
      : ({ answer: 'ok', sentence: okText(totals) } as const)
  const result = totals.findings.toResult(
    isUnread ? unreadResult : (totals.doubt ?? pass),
    dataOf(totals, readBack),
  )
  if (result.answer !== 'illegal') return result
  const places = [
    ...locate('writes', () => totals.missing),
    ...(mayBeStale ? [] : locate('reads', () => totals.staleReads)),
  ]
  return { ...result, witness: { ...result.witness, reasons: [...places, ...result.witness.reasons] } }
}

const unreadResult = undecided('incomplete-history', 'set.unread')

function okText({ findings, acknowledged, neverRead, removed }: SetTotals): CatalogueText {
  if (removed > 0) return textFor('set.ok-removed', { acknowledged })
  const stale = findings.count('stale')
  if (stale === 0) return textFor('set.ok', { acknowledged, neverRead })
  return textFor('set.ok-stale', { acknowledged, neverRead, stale })
}

function dataOf(
  { findings, examples, latencies, acknowledged, recovered, stable, neverRead, reads }: SetTotals,
  readBack: number,
): Json {
  return {
    acknowledged,
    recovered,
    reads,
    stable,
    readBack,
    lost: findings.count('lost', 'gone'),
    stale: findings.count('stale'),
    neverRead,
    unexpected: findings.count('unexpected'),
    duplicates: findings.count('duplicate'),
    stableLatency: quantiles(latencies),
    examples,
  }
}

/** Checks the elements of one set. */
class SetChecker {
  readonly #key: string
  readonly #elements: SetElements
  readonly #finalReads: readonly RecordedOperation[]
  readonly #formatTime: (time: number) => string
  readonly #toRecordedTime: (time: number) => number
  readonly #totals: SetTotals

  constructor(
    key: string,
    elements: SetElements,
    finalReads: readonly RecordedOperation[],
    { formatTime, toRecordedTime }: Pick<WorkloadInput, 'formatTime' | 'toRecordedTime'>,
    totals: SetTotals,
  ) {
    this.#key = key
    this.#elements = elements
    this.#finalReads = finalReads
    this.#formatTime = formatTime
    this.#toRecordedTime = toRecordedTime
    this.#totals = totals
  }

  check(isDeciding: SetCheckOptions['isDeciding']): void {
    const { ids, reads, duplicates } = this.#elements
    this.#totals.reads += reads.length
    const firstDeciding = isDeciding === undefined ? null : countWhile(reads, (read) => !isDeciding(read))
    for (let id = 0; id < ids.size; id++) this.#checkElement(id, firstDeciding)
    for (const [id, { read, count }] of duplicates) {
      const values = { reader: read.process, count, time: this.#formatTime(read.return) }
      this.#totals.findings.add('duplicate', () => this.#finding('duplicate', id, values, [read]))
    }
  }

  #checkElement(id: number, firstDeciding: number | null): void {
    const { additions, removed, reads, first, readIndexes } = this.#elements
    const addition = additions.get(id)
    const containingReads = readIndexes.subarray(first[id], first[id + 1])
    const isAcknowledged = addition?.outcome === 'ok'
    if (isAcknowledged) this.#totals.acknowledged++
    if (addition?.outcome === 'info' && containingReads.length > 0) this.#totals.recovered++
    this.#checkOrigin(id, addition, containingReads)
    if (removed.has(id) && containingReads.length > 0) this.#totals.removed++
    if (removed.has(id) || (addition !== undefined && addition.outcome === 'fail')) return
    // Only an element that is known to have been added can be lost.
    const acknowledged = isAcknowledged ? addition : undefined
    const firstProof =
      firstDeciding !== null ? (acknowledged ?? null) : earliestProof(acknowledged, containingReads, reads)
    if (firstProof !== null && addition !== undefined)
      this.#checkRetention(id, addition, firstProof, containingReads, firstDeciding)
  }

  /** A read must not show an element whose addition was not invoked by its end. */
  #checkOrigin(id: number, addition: RecordedOperation | undefined, containingReads: Int32Array): void {
    const { reads, firstAddCall } = this.#elements
    const firstCall = firstAddCall.get(id) ?? Infinity
    const readIndex = containingReads.find(
      (position) => reads[position]!.return < firstCall || firstCall === Infinity,
    )
    if (readIndex === undefined) return
    const read = reads[readIndex]!
    const values = { reader: read.process, time: this.#formatTime(read.return) }
    const operations = addition === undefined ? [read] : [addition, read]
    this.#totals.findings.add('unexpected', () => this.#finding('unexpected', id, values, operations))
    this.#addExample('unexpected', id)
  }

  /** Once known to be present, an element must be in every read that begins later. */
  #checkRetention(
    id: number,
    addition: RecordedOperation,
    proof: RecordedOperation,
    containingReads: Int32Array,
    firstDeciding: number | null,
  ): void {
    const { reads } = this.#elements
    const totals = this.#totals
    const start = countWhile(reads, (read) => read.call <= proof.return)
    let absent = reads.length - 1
    for (
      let position = containingReads.length - 1;
      position >= 0 && containingReads[position] === absent;
      position--
    )
      absent--
    const present = containingReads.at(-1) ?? -1
    if (absent < start) {
      if (present < 0) totals.neverRead++
      else this.#recordStable(0)
      return
    }
    // The element is lost if this read and all later ones lack it.
    const lostFrom = Math.max(start, firstDeciding ?? present + 1)
    const isLost = present < lostFrom && lostFrom <= absent
    if (firstDeciding !== null && !isLost && absent >= Math.min(lostFrom, reads.length - 1))
      totals.doubt ??=
        lostFrom < reads.length
          ? undecided('ambiguous', 'system.gap.replicasDiffer', { key: this.#key })
          : undecided('no-evidence', 'system.gap.noFinalReads')
    const read = reads[isLost ? lostFrom : absent]!
    const values = {
      reader: read.process,
      [proof === addition ? 'writer' : 'other']: proof.process,
      time: this.#formatTime(read.call),
      time2: this.#formatTime(proof.return),
    }
    const isKnownByAdder = proof === addition
    this.#addExample(isLost ? 'lost' : 'stale', id)
    if (isLost) {
      if (addition.outcome === 'ok') totals.missing.push(addition)
      totals.findings.add(isKnownByAdder ? 'lost' : 'gone', () => {
        const isProved = firstDeciding !== null || this.#isLossProved(containingReads)
        const name = !isKnownByAdder ? 'gone' : isProved ? 'lost' : 'stale-or-lost'
        return this.#finding(name, id, values, [addition, proof, read])
      })
      return
    }
    const messageName = isKnownByAdder ? 'stale' : 'flickered'
    totals.staleReads.push(read)
    totals.findings.add('stale', () => this.#finding(messageName, id, values, [addition, proof, read]))
    this.#recordStable(this.#toRecordedTime(read.call) - this.#toRecordedTime(proof.return))
  }

  /** Whether there is a final read, and none on another node shows the element. */
  #isLossProved(containingReads: Int32Array): boolean {
    const { reads } = this.#elements
    const lastNode = reads.at(-1)!.node
    const isElsewhere = (read: RecordedOperation): boolean =>
      read.node !== lastNode && this.#finalReads.includes(read)
    return this.#finalReads.length > 0 && !containingReads.some((position) => isElsewhere(reads[position]!))
  }

  #recordStable(latency: number): void {
    this.#totals.stable++
    this.#totals.latencies.push(latency)
  }

  #finding(
    name: keyof typeof violationKinds,
    id: number,
    values: CatalogueText['values'],
    operations: readonly RecordedOperation[],
  ): CheckFinding {
    const element = canonicalJson(this.#elements.ids.value(id))
    return {
      ...findingOf(violationKinds[name], `set.${name}`, { key: this.#key, element, ...values }),
      operations,
    }
  }

  #addExample(kind: 'lost' | 'stale' | 'unexpected', id: number): void {
    const list = this.#totals.examples[kind]
    if (list.length < examplesMax) list.push(`${this.#key}:${canonicalJson(this.#elements.ids.value(id))}`)
  }
}

/**
 * Returns the first operation that proves an element present: its acknowledged addition, or the earliest-returning read
 * that shows it.
 */
function earliestProof(
  acknowledged: RecordedOperation | undefined,
  containingReads: Int32Array,
  reads: readonly RecordedOperation[],
): RecordedOperation | null {
  let proof = acknowledged ?? null
  for (const readIndex of containingReads) {
    const read = reads[readIndex]!
    if (proof === null || read.return < proof.return) proof = read
  }
  return proof
}
