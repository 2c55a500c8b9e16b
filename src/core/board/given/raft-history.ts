/**
 * Finds a history of Raft that ends in given logs, or proves that there is none.
 *
 * A node takes entries only from a leader of its current term, so any history can be replayed term by term. The entries of a
 * term show the log with which its leader was elected. With those logs fixed, the nodes are independent of each other,
 * except that each term needs a leader and a majority.
 */
import { majorityOf } from '../../base/arithmetic.ts'
import type { Stepwise } from '../replay.ts'

/** The terms of a log's entries. */
export type Log = readonly number[]

/** A term with a leader, which is elected with the log `base` and appends until it has `log`. */
interface Term {
  readonly term: number
  readonly base: Log
  readonly log: Log
}

/** Nodes are numbered from 0. */
export interface CastTerm extends Term {
  readonly leader: number
  /** For each node, the length of the leader's log that it receives; null if nothing reaches it. */
  readonly receives: readonly (number | null)[]
}

export type RaftFinding =
  | { readonly kind: 'history'; readonly terms: readonly CastTerm[] }
  | { readonly kind: 'termFalls'; readonly node: number; readonly index: number }
  /** The two nodes' entries of this term do not follow the same entries. */
  | { readonly kind: 'logsDiffer'; readonly nodes: readonly [number, number]; readonly term: number }
  /** When the term began, each of the logs `ahead` was on another node, which refused a candidate with `base`. */
  | { readonly kind: 'noMajority'; readonly term: number; readonly base: Log; readonly ahead: readonly Log[] }
  /** These consecutive terms cannot all have had a leader with a majority. */
  | { readonly kind: 'noMajorities'; readonly first: number; readonly last: number }
  | { readonly kind: 'notFound' }

/** One node's way through the terms. `leads` and `votes` have a bit for each term in which it could do so. */
interface Path {
  readonly leads: number
  readonly votes: number
  readonly receives: readonly (number | null)[]
}

/** The paths that end in one log. None can lead and vote in all the terms in which another can. */
interface PathsTo {
  readonly log: Log
  paths: Path[]
}

/** Terms between those of the entries, whose leaders only pass older entries on, as in figure 8 (c) of the paper. */
const insertedTermsMax = 2
/** The steps of one choice of terms, during which nothing else runs, and those of the whole search. */
const stepsMax = { attempt: 300_000, search: 4_000_000 }

export function isPrefix(start: Log, log: Log): boolean {
  return start.length <= log.length && start.every((term, i) => term === log[i])
}

/** The election restriction (paper, section 5.4.1). */
export function wouldVote(voter: Log, candidate: Log): boolean {
  return compareLogs(candidate, voter) >= 0
}

/** The logs may have at most 20 different terms, since each term takes a bit of an integer. */
export function* findRaftHistory(logs: readonly Log[]): Stepwise<RaftFinding> {
  const terms = termsOf(logs)
  if ('kind' in terms) return terms
  const outvoted = outvotedTerm(terms, logs.length)
  if (outvoted !== null) return outvoted
  const search = new Search(logs, terms)
  for (const candidate of withPassingTerms(terms, logs, search.lengths)) {
    const history = search.cast(candidate, true)
    if (history !== null)
      return { kind: 'history', terms: simplified(search.cast(candidate, false) ?? history, logs) }
    const refutation = candidate === terms ? yield* search.refute() : null
    if (refutation !== null) return refutation
    if (search.isSpent) break
    yield
  }
  return { kind: 'notFound' }
}

function compareLogs(a: Log, b: Log): number {
  return (a.at(-1) ?? 0) - (b.at(-1) ?? 0) || a.length - b.length
}

function isSame(a: Log, b: Log): boolean {
  return a.length === b.length && isPrefix(a, b)
}

/** The terms that have entries, in order. */
function termsOf(logs: readonly Log[]): Term[] | RaftFinding {
  for (const [node, log] of logs.entries()) {
    const fall = log.findIndex((term, i) => term < (log[i - 1] ?? 0))
    if (fall !== -1) return { kind: 'termFalls', node, index: fall + 1 }
  }
  const terms: Term[] = []
  for (const term of [...new Set(logs.flat())].sort((a, b) => a - b)) {
    const holders = logs.flatMap((log, node) =>
      log.includes(term)
        ? { node, base: log.slice(0, log.indexOf(term)), log: log.slice(0, log.lastIndexOf(term) + 1) }
        : [],
    )
    const { node, base } = holders[0]!
    const other = holders.find((holder) => !isSame(holder.base, base))
    if (other !== undefined) return { kind: 'logsDiffer', nodes: [node, other.node], term }
    terms.push({
      term,
      base,
      log: holders
        .map(({ log }) => log)
        .sort(compareLogs)
        .at(-1)!,
    })
  }
  return terms
}

/** The logs of these terms that no other continues. No node can hold two of them. */
function branchesOf(terms: readonly Term[]): Log[] {
  const logs = terms.map(({ log }) => log)
  return logs.filter((log) => !logs.some((other) => other !== log && isPrefix(log, other)))
}

/** An entry that exists at the end has been in some log ever since its term. */
function outvotedTerm(terms: readonly Term[], nodeCount: number): RaftFinding | null {
  for (const [i, { term, base }] of terms.entries()) {
    const ahead = branchesOf(terms.slice(0, i)).filter((log) => !wouldVote(log, base))
    if (nodeCount - ahead.length < majorityOf(nodeCount)) return { kind: 'noMajority', term, base, ahead }
  }
  return null
}

/** The terms themselves, and then with more and more terms whose leaders append nothing. */
function* withPassingTerms(
  terms: readonly Term[],
  logs: readonly Log[],
  lengths: readonly number[],
): Generator<readonly Term[], void, void> {
  // After the last entry, a branch may spread to further nodes. The least up to date must do so first.
  const shared = branchesOf(terms).filter(
    (branch) => logs.filter((log) => log.length > 0 && isPrefix(log, branch)).length > 1,
  )
  const endings = shared
    .reduce<Log[][]>((subsets, branch) => subsets.flatMap((some) => [some, [...some, branch]]), [[]])
    .sort((a, b) => a.length - b.length)
  const next = (terms.at(-1)?.term ?? 0) + 1
  for (let count = 0; count <= insertedTermsMax; count++)
    for (const inserted of withInsertedTerms(terms, count, lengths))
      for (const ending of endings)
        yield ending.length === 0
          ? inserted
          : [...inserted, ...ending.map((log, i) => ({ term: next + i, base: log, log }))]
}

/** Each inserted term directly follows the one at index `from` or a later one. */
function* withInsertedTerms(
  terms: readonly Term[],
  count: number,
  lengths: readonly number[],
  from = 0,
): Generator<readonly Term[], void, void> {
  if (count === 0) return yield terms
  for (let i = from; i < terms.length - 1; i++) {
    const term = terms[i]!.term + 1
    if (term === terms[i + 1]!.term) continue
    for (const log of logsWithin(terms.slice(0, i + 1), lengths))
      yield* withInsertedTerms(terms.toSpliced(i + 1, 0, { term, base: log, log }), count - 1, lengths, i + 1)
  }
}

/** The logs of these lengths that end in an entry of these terms. */
function logsWithin(terms: readonly Term[], lengths: readonly number[]): Log[] {
  return terms.flatMap(({ base, log }) =>
    lengths.flatMap((length) => (length > base.length && length <= log.length ? [log.slice(0, length)] : [])),
  )
}

class Search {
  /** The lengths at which logs end, part or conflict. A log of another length acts like the next shorter one. */
  readonly lengths: readonly number[]
  readonly #logs: readonly Log[]
  readonly #terms: readonly Term[]
  #steps = 0
  #attemptEnd = 0

  constructor(logs: readonly Log[], terms: readonly Term[]) {
    this.#logs = logs
    this.#terms = terms
    const lengths = [
      ...logs.map(({ length }) => length),
      ...terms.flatMap(({ base }) => [base.length, base.length + 1]),
    ]
    this.lengths = [...new Set(lengths)].filter((length) => length > 0).sort((a, b) => a - b)
  }

  get isSpent(): boolean {
    return this.#steps > stepsMax.search
  }

  /** Chooses the leaders and what they send. `sendsParts`: a leader may send less than the log that it was elected with. */
  cast(terms: readonly Term[], sendsParts: boolean): CastTerm[] | null {
    const ends = this.#pathsThrough(terms, [[]], sendsParts)
    const options = this.#logs.map((log) => ends.get(log.join())?.paths ?? [])
    const chosen = this.#choose(options, terms.length)
    if (chosen === null) return null
    return terms.map((term, i) => {
      const leader = chosen.findIndex(({ leads }) => (leads >> i) & 1)
      return {
        ...term,
        leader,
        receives: chosen.map(({ receives }, node) => (node === leader ? null : receives[i]!)),
      }
    })
  }

  /**
   * Looks for consecutive terms that fail under the most generous assumptions: before them, any node may have any log
   * of the earlier terms, and after them each branch need only be on some node. Entries that have vanished since cannot
   * help, because they only make a voter stricter.
   */
  *refute(): Stepwise<RaftFinding | null> {
    const terms = this.#terms
    for (let first = 0, last = 1; last < terms.length; last++) {
      if (terms[last]!.term > terms[last - 1]!.term + 1) first = last
      const starts = [[], ...logsWithin(terms.slice(0, first), this.lengths)]
      const ends = this.#pathsThrough(terms.slice(first, last + 1), starts, true)
      const anywhere = [...ends.values()].flatMap(({ paths }) => paths).reduce(withPath, [])
      const branches = branchesOf(terms.slice(0, last + 1))
      const options = this.#logs.map((_, node) =>
        node < branches.length ? (ends.get(branches[node]!.join())?.paths ?? []) : anywhere,
      )
      if (this.#choose(options, last + 1 - first) === null && !this.#isAttemptSpent)
        return { kind: 'noMajorities', first: terms[first]!.term, last: terms[last]!.term }
      yield
    }
    return null
  }

  get #isAttemptSpent(): boolean {
    return this.#steps > this.#attemptEnd
  }

  /** Begins an attempt. The result is by the log in which the paths end. */
  #pathsThrough(terms: readonly Term[], starts: readonly Log[], sendsParts: boolean): Map<string, PathsTo> {
    this.#attemptEnd = this.#steps + stepsMax.attempt
    const unmoved = { leads: 0, votes: 0, receives: [] }
    let ends = new Map<string, PathsTo>(starts.map((log) => [log.join(), { log, paths: [unmoved] }]))
    for (const [i, { base, log: full }] of terms.entries()) {
      const parts = this.lengths
        .filter((length) => length <= full.length && (sendsParts || length >= base.length))
        .map((length) => full.slice(0, length))
        .map((log) => ({ key: log.join(), log }))
      const next = new Map<string, PathsTo>()
      for (const [ownKey, { log: own, paths }] of ends) {
        if (this.#isAttemptSpent) return new Map()
        const vote = Number(wouldVote(own, base)) << i
        for (const { key, log } of [
          { key: ownKey, log: own },
          ...parts.filter((part) => !isPrefix(part.log, own)),
        ]) {
          const lead = Number(log.length === full.length && isSame(own, base)) << i
          const end = next.getOrInsertComputed(key, () => ({ log, paths: [] }))
          for (const { leads, votes, receives } of paths) {
            const received = log === own ? null : log.length
            this.#steps += 1 + end.paths.length / 8
            end.paths = withPath(end.paths, {
              leads: leads | lead,
              votes: votes | vote,
              receives: [...receives, received],
            })
          }
        }
      }
      ends = next
    }
    return ends
  }

  /** A path for each node, so that every term has a leader and a majority. */
  #choose(options: readonly (readonly Path[])[], termCount: number): Path[] | null {
    const refusalsMax = options.length - majorityOf(options.length)
    const failed = new Set<string>()
    const from = (node: number, led: number, refusals: readonly number[]): Path[] | null => {
      if (refusals.some((count) => count > refusalsMax)) return null
      if (node === options.length) return led === 2 ** termCount - 1 ? [] : null
      const key = `${node} ${led} ${refusals.join('')}`
      if (failed.has(key)) return null
      for (const path of options[node]!) {
        this.#steps += 2
        if (this.#isAttemptSpent) return null
        const counts = refusals.map((count, i) => count + ((~path.votes >> i) & 1))
        const rest = from(node + 1, led | path.leads, counts)
        if (rest !== null) return [path, ...rest]
      }
      failed.add(key)
      return null
    }
    return from(0, 0, new Array<number>(termCount).fill(0))
  }
}

function withPath(paths: Path[], path: Path): Path[] {
  const covers = (a: Path, b: Path): boolean => (b.leads & ~a.leads) === 0 && (b.votes & ~a.votes) === 0
  if (paths.some((other) => covers(other, path))) return paths
  return [...paths.filter((other) => !covers(path, other)), path]
}

/** Leaves out each delivery that the outcome does not depend on. */
function simplified(history: readonly CastTerm[], goal: readonly Log[]): readonly CastTerm[] {
  let simplest = history
  for (let i = history.length - 1; i >= 0; i--)
    for (const node of goal.keys()) {
      const term = simplest[i]!
      const shorter = simplest.with(i, { ...term, receives: term.receives.with(node, null) })
      if (term.receives[node] !== null && leadsTo(shorter, goal)) simplest = shorter
    }
  return simplest
}

function leadsTo(history: readonly CastTerm[], goal: readonly Log[]): boolean {
  const logs = goal.map((): Log => [])
  for (const { base, log, leader, receives } of history) {
    const votes = logs.filter((own) => wouldVote(own, base)).length
    if (!isSame(logs[leader]!, base) || votes < majorityOf(logs.length)) return false
    for (const [node, length] of receives.entries()) {
      if (length === null) continue
      if (isPrefix(log.slice(0, length), logs[node]!)) return false
      logs[node] = log.slice(0, length)
    }
    logs[leader] = log
  }
  return logs.every((log, node) => isSame(log, goal[node]!))
}
