/** The nodes' states in Timeline's window, as lines and bars on their lanes. */
import { overlapping, type Span } from '../../../core/measure/availability/spans.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import { isRoleNote, type RoleNote } from '../../../core/model/note.ts'
import { shownRoleKey } from '../../../core/protocol/_user-code/code-explain.ts'
import type { NodeStateSpan } from '../../../core/report/result/node-states.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { replayedFrame } from '../../stores/run/replayed-frame.ts'

export interface RoleBar extends Span {
  readonly node: NodeId
  /** `running` and `down` are lines, and the others bars. */
  readonly look: 'running' | 'down' | 'paused' | 'candidate' | 'leading' | 'deposed' | 'inDoubt'
  readonly label: CatalogueText | null
}

/** The role changes of each node. */
export type RoleNotes = ReadonlyMap<NodeId, readonly { readonly timeUs: number; readonly note: RoleNote }[]>

export function roleNotesOf(ids: readonly NodeId[], events: readonly TraceEvent[]): RoleNotes {
  const notes = new Map(ids.map((id): [NodeId, { timeUs: number; note: RoleNote }[]] => [id, []]))
  for (const event of events)
    if (event.kind === 'noted' && isRoleNote(event.note))
      notes.get(event.node)?.push({ timeUs: event.timeUs, note: event.note })
  return notes
}

/** The states within `span`, cut to it. A leader's bar names its epoch, unless that changes within the bar. */
export function roleBars(
  states: ReadonlyMap<NodeId, readonly NodeStateSpan[]>,
  notes: RoleNotes,
  span: Span,
): RoleBar[] {
  const ids = [...states.keys()]
  const viewOf = (node: NodeId, role: RoleNote) =>
    replayedFrame({ node, up: true, paused: false, incarnation: 1, role }, '', ids).view!
  return [...states].flatMap(([node, spans]) =>
    overlapping(spans, span).map(({ state, role, ...period }): RoleBar => {
      const [fromUs, untilUs] = [Math.max(period.fromUs, span.fromUs), Math.min(period.untilUs, span.untilUs)]
      const bar = { node, fromUs, untilUs }
      if (state === 'down') return { ...bar, look: state, label: null }
      if (state === 'paused') return { ...bar, look: state, label: textFor('topology.paused') }
      if (state === 'inDoubt') return { ...bar, look: state, label: textFor('topology.inDoubt') }
      const name = textFor(shownRoleKey(role ?? ''))
      if (state === 'deposed')
        return { ...bar, look: state, label: textFor('timeline.deposed', { role: name }) }
      if (state === 'running') {
        const isCandidate =
          role !== null && viewOf(node, { kind: 'role', role, leads: false, epoch: 0 }).shape === 'candidate'
        return isCandidate ? { ...bar, look: 'candidate', label: name } : { ...bar, look: state, label: null }
      }
      const last = notes.get(node)!.findLast(({ timeUs }) => timeUs < untilUs)
      const epoch = last !== undefined && last.timeUs <= fromUs ? viewOf(node, last.note).epochText : null
      return {
        ...bar,
        look: state,
        label: epoch === null ? name : textFor('timeline.both', { first: name, second: epoch }),
      }
    }),
  )
}
