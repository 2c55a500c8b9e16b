/** The checks of a user's protocol that are folds over its notes: exceptions, `ctx.agree` and its own invariants. */
import { canonicalJson } from '../base/canonical-json.ts'
import { CodeError, findEngine } from '../code/engine.ts'
import {
  broadcastChecks,
  checksValidity,
  defaultRecoveryMs,
  raftRulesCheck,
  type ProtocolCode,
} from '../code/manifest.ts'
import type { CodeLogEntry, CodeNote, CodeView } from '../code/notes.ts'
import type { NodeId } from '../model/identity.ts'
import { literal, textFor } from '../text/catalogue-text.ts'
import type { Violation } from '../model/verdict.ts'
import type { TraceEvent } from '../trace/event.ts'
import type { ClusterContext, Invariant, InvariantFold } from '../trace/invariant.ts'
import { broadcastFold } from './code-broadcast.ts'
import { exceptionText } from './code-explain.ts'
import { raftRulesFold } from './code-raft-rules.ts'
import { validityFold } from './code-validity.ts'
import { DurableClaims } from './durable-claims.ts'
import { undecided } from '../model/finding.ts'

const excerptLength = 6

export function codeInvariants(code: ProtocolCode): Invariant[] {
  const invariant = (id: string, begin: Invariant['begin']): Invariant => ({
    id,
    rule: id,
    title: literal(id),
    begin,
  })
  return [
    invariant('exception', () => exceptionFold(code)),
    invariant('agree', agreeFold),
    ...(checksValidity(code.manifest)
      ? [
          invariant('validity', ({ workload }) =>
            validityFold(workload, code.manifest.recoveryMs ?? defaultRecoveryMs),
          ),
        ]
      : []),
    ...broadcastChecks(code.manifest).map((check) =>
      invariant(check, (context) => broadcastFold(check, code.manifest, context)),
    ),
    ...(code.manifest.algorithm === 'raft'
      ? [invariant(raftRulesCheck, ({ nodes }) => raftRulesFold(nodes))]
      : []),
    ...code.manifest.invariants.map((name) => invariant(name, (context) => viewFold(code, name, context))),
  ]
}

function noteOf(event: TraceEvent): CodeNote | null {
  return event.kind === 'noted' ? (event.note as CodeNote) : null
}

function exceptionFold(code: ProtocolCode): InvariantFold {
  return {
    observe(event) {
      const note = noteOf(event)
      if (event.kind !== 'noted' || note?.kind !== 'exception') return null
      return { kind: 'exception', sentence: exceptionText(note, event.node, code), events: [event.seq] }
    },
    subscription: { notes: ['exception'] },
    end: () => null,
    conclusion: () => ({ answer: 'ok', sentence: textFor('code.exception.ok') }),
  }
}

interface Claim {
  readonly node: NodeId
  readonly key: string
  readonly value: string
  readonly seq: number
}

/** A claim counts once the node's earlier writes are durable, like a message; a crash that loses them discards it. */
function agreeFold(): InvariantFold {
  const agreed = new Map<string, Claim>()
  const pending = new DurableClaims<Claim>()

  function checkClaim(claim: Claim): Violation | null {
    const first = agreed.get(claim.key)
    if (first === undefined) agreed.set(claim.key, claim)
    if (first === undefined || first.value === claim.value) return null
    const values = {
      name: literal(claim.key),
      first: first.node,
      firstValue: literal(truncate(first.value)),
      second: claim.node,
      secondValue: literal(truncate(claim.value)),
    }
    return { sentence: textFor('code.agree.broken', values), events: [first.seq, claim.seq] }
  }

  return {
    observe(event) {
      const note = noteOf(event)
      const durable =
        event.kind === 'noted' && note?.kind === 'agree'
          ? pending.add(event.node, {
              node: event.node,
              key: note.key,
              value: canonicalJson(note.value),
              seq: event.seq,
            })
          : pending.observe(event)
      return durable.map(checkClaim).find((violation) => violation !== null) ?? null
    },
    subscription: { events: ['crashed', 'synced', 'wrote'], notes: ['agree'] },
    end: () => null,
    conclusion: () => ({ answer: 'ok', sentence: textFor('code.agree.ok', { count: agreed.size }) }),
  }
}

/** The latest view and log of each running node. All invariants of a run share one. */
class LatestViews {
  views: CodeView[] = []
  logs: { [node: NodeId]: readonly CodeLogEntry[] } = {}
  readonly #nodes: readonly NodeId[]
  readonly #latest = new Map<
    NodeId,
    { readonly view: CodeView; readonly log: readonly CodeLogEntry[]; readonly seq: number }
  >()
  #last: TraceEvent | null = null

  constructor(nodes: readonly NodeId[]) {
    this.#nodes = nodes
  }

  /** The events that showed them. */
  get events(): number[] {
    return [...this.#latest.values()].map(({ seq }) => seq)
  }

  /** Returns whether the event shows a view. An event counts once, however many invariants pass it on. */
  observe(event: TraceEvent): boolean {
    if (event.kind === 'crashed') this.#latest.delete(event.node)
    const note = noteOf(event)
    if (event.kind !== 'noted' || note?.kind !== 'view') return false
    if (event === this.#last) return true
    this.#last = event
    const previous = this.#latest.get(event.node)?.log ?? []
    const log = note.log === undefined ? previous : previous.slice(0, note.log.kept).concat(note.log.appended)
    const view = Object.assign({}, note.view, { id: event.node })
    this.#latest.set(event.node, { view, log, seq: event.seq })
    this.views = []
    this.logs = {}
    for (const node of this.#nodes) {
      const shown = this.#latest.get(node)
      if (shown === undefined) continue
      this.logs[node] = shown.log
      this.views.push(shown.view)
    }
    return true
  }
}

const latestViews = new WeakMap<ClusterContext, LatestViews>()

function viewFold(code: ProtocolCode, name: string, context: ClusterContext): InvariantFold {
  const engine = findEngine(code)
  const latest = latestViews.get(context) ?? new LatestViews(context.nodes)
  latestViews.set(context, latest)
  let count = 0
  return {
    observe(event) {
      if (engine === null || !latest.observe(event)) return null
      count++
      const { views, logs } = latest
      try {
        if (engine.call('holds', name, views, logs)) return null
      } catch (error) {
        if (!(error instanceof CodeError)) throw error
        return { kind: 'exception', sentence: exceptionText(error.failure, null, code), events: [event.seq] }
      }
      const viewsText = views.map(({ id, ...view }) => `${id} ${truncate(JSON.stringify(view))}`).join(', ')
      const values = { name: literal(name), views: literal(viewsText) }
      return {
        sentence: Object.values(logs).every(({ length }) => length === 0)
          ? textFor('code.invariant.broken', values)
          : textFor('code.invariant.brokenWithLogs', { ...values, ...logExcerpts(logs) }),
        events: latest.events,
      }
    },
    subscription: { events: ['crashed'], notes: ['view'] },
    end: () => null,
    conclusion: () =>
      engine === null
        ? { ...undecided('unsupported', 'code.invariant.unchecked', { name: literal(name) }) }
        : { answer: 'ok', sentence: textFor('code.invariant.ok', { name: literal(name), count }) },
  }
}

/** A few entries of each log, from just before the first position at which two of them conflict or the shortest ends. */
function logExcerpts(logs: { readonly [node: NodeId]: readonly CodeLogEntry[] }): {
  from: number
  logs: string
} {
  const all = Object.values(logs)
  const longest = all.reduce((a, b) => (b.length > a.length ? b : a))
  const conflict = longest.findIndex((entry, i) => all.some((log) => i < log.length && log[i] !== entry))
  const from = Math.max(0, (conflict === -1 ? Math.min(...all.map(({ length }) => length)) : conflict) - 1)
  const excerpts = Object.entries(logs).map(([node, log]) => {
    const entries = log.slice(from, from + excerptLength).map((entry) => JSON.stringify(entry))
    return `${node} [${truncate([...entries, ...(log.length > from + excerptLength ? ['…'] : [])].join(', '))}]`
  })
  return { from, logs: literal(excerpts.join(', ')) }
}

function truncate(text: string): string {
  return text.length > 200 ? `${text.slice(0, 200)}…` : text
}
