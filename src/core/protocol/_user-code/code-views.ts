/** Checks a user's own invariants on the views, logs and disks of its nodes. */
import type { DiskRows } from '../../code/disk-view.ts'
import { CodeError, findEngine, type Engine } from '../../code/engine.ts'
import type { ClusterState, Guest } from '../../code/guest.ts'
import type { ProtocolCode } from '../../code/manifest.ts'
import type { CodeLogEntry, CodeNote, CodeView } from '../../code/notes.ts'
import { findingOf, undecided, type Finding } from '../../model/results/finding.ts'
import type { NodeId } from '../../model/identity.ts'
import { literal, textFor } from '../../text/catalogue-text.ts'
import { DiskChanges } from '../../trace/disk-changes.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { ClusterContext, FinalCheck, InvariantFold } from '../../trace/invariant.ts'
import { exceptionText } from './code-explain.ts'

const excerptLength = 6
const diskEvents = ['wrote', 'synced', 'crashed', 'wiped', 'damaged'] as const

/** The latest view and log of each running node, and every node's disk. All invariants of a run share one. */
class LatestState {
  views: CodeView[] = []
  logs: { [node: NodeId]: readonly CodeLogEntry[] } = {}
  readonly #nodes: readonly NodeId[]
  readonly #latest = new Map<
    NodeId,
    { readonly view: CodeView; readonly log: readonly CodeLogEntry[]; readonly seq: number }
  >()
  readonly #disks = new DiskChanges()
  #last: TraceEvent | null = null

  constructor(nodes: readonly NodeId[]) {
    this.#nodes = nodes
  }

  /** The events that showed the views. */
  get events(): number[] {
    return [...this.#latest.values()].map(({ seq }) => seq)
  }

  get disks(): { [node: NodeId]: DiskRows } {
    return Object.fromEntries(this.#nodes.map((node) => [node, this.#disks.rowsOf(node, 'data') as DiskRows]))
  }

  /** Returns whether the event shows a view. An event counts once, however many invariants pass it on. */
  observe(event: TraceEvent): boolean {
    const isNew = event !== this.#last
    this.#last = event
    if (event.kind !== 'noted') {
      if (isNew && 'node' in event) this.#disks.observe(event)
      if (event.kind === 'crashed') this.#latest.delete(event.node)
      return false
    }
    const note = event.note as CodeNote
    if (note.kind !== 'view') return false
    if (!isNew) return true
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

const latestStates = new WeakMap<ClusterContext, LatestState>()

/** Checks a member of `invariants` after every step that changes what it sees. */
export function viewFold(code: ProtocolCode, name: string, context: ClusterContext): InvariantFold {
  const engine = findEngine(code)
  const readsDisks = outlineOf(engine).readingDisks.includes(name)
  const latest = latestStates.getOrInsertComputed(context, () => new LatestState(context.nodes))
  let count = 0
  return {
    observe(event) {
      if (engine === null || !latest.observe(event)) return null
      count++
      const { views, logs } = latest
      const state = readsDisks ? { views, logs, disks: latest.disks } : { views, logs }
      try {
        if (engine.call('holds', 'invariants', name, state)) return null
      } catch (error) {
        return { ...thrownFinding(error, code), events: [event.seq] }
      }
      const values = { name: literal(name), ...stateTexts(state) }
      if (readsDisks)
        return { sentence: textFor('code.invariant.brokenWithDisks', values), events: latest.events }
      return {
        sentence: Object.values(logs).every(({ length }) => length === 0)
          ? textFor('code.invariant.broken', { name: values.name, views: values.views })
          : textFor('code.invariant.brokenWithLogs', {
              name: values.name,
              views: values.views,
              ...logExcerpts(logs),
            }),
        events: latest.events,
      }
    },
    subscription: { events: readsDisks ? diskEvents : ['crashed'], notes: ['view'] },
    end: () => null,
    conclusion: () =>
      engine === null
        ? { ...undecided('unsupported', 'code.invariant.unchecked', { name: literal(name) }) }
        : { answer: 'ok', sentence: textFor('code.invariant.ok', { name: literal(name), count }) },
  }
}

/** Checks the members of `eventually`. Null if there are none. */
export function finalCheckOf(code: ProtocolCode, nodes: readonly NodeId[]): FinalCheck | null {
  const engine = findEngine(code)
  const { eventually } = outlineOf(engine)
  if (engine === null || eventually.length === 0) return null
  const latest = new LatestState(nodes)
  return {
    observe: (event) => void latest.observe(event),
    finding() {
      const state = { views: latest.views, logs: latest.logs, disks: latest.disks }
      try {
        const name = eventually.find((candidate) => !engine.call('holds', 'eventually', candidate, state))
        if (name === undefined) return null
        const values = { name: literal(name), ms: code.manifest.recoveryMs!, ...stateTexts(state) }
        return findingOf('invariant', 'code.eventually.broken', values)
      } catch (error) {
        return thrownFinding(error, code)
      }
    },
  }
}

type Outline = ReturnType<Guest['outline']>

const outlines = new WeakMap<Engine, Outline>()
const noOutline: Outline = { eventually: [], readingDisks: [] }

/** An engine that cannot evaluate the module fails at every node's start too, and the run reports that. */
function outlineOf(engine: Engine | null): Outline {
  if (engine === null) return noOutline
  try {
    return outlines.getOrInsertComputed(engine, () => engine.call('outline'))
  } catch (error) {
    if (error instanceof CodeError) return noOutline
    throw error
  }
}

function thrownFinding(error: unknown, code: ProtocolCode): Finding & { readonly kind: 'exception' } {
  if (!(error instanceof CodeError)) throw error
  return { kind: 'exception', sentence: exceptionText(error.failure, null, code) }
}

/** `shown` tells a message whether the views have any content. */
function stateTexts({ views, disks = {} }: ClusterState): { views: string; disks: string; shown: string } {
  const listed = (states: readonly (readonly [unknown, object])[]): string =>
    literal(states.map(([id, state]) => `${String(id)} ${truncate(JSON.stringify(state))}`).join(', '))
  return {
    views: listed(views.map(({ id, ...view }) => [id, view])),
    disks: listed(Object.entries(disks).map(([id, rows]) => [id, Object.fromEntries(rows)])),
    shown: views.some((view) => Object.keys(view).length > 1) ? 'views' : 'disks',
  }
}

/** A few entries of each log, from just before the first position at which two of them conflict or the shortest ends. */
function logExcerpts(logs: ClusterState['logs']): { from: number; logs: string } {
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

export function truncate(text: string): string {
  return text.length > 200 ? `${text.slice(0, 200)}…` : text
}
