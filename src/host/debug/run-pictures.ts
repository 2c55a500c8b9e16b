/** The pictures of a recorded run's result, with the nodes' states from a replay. */
import { UserError } from '../../contract/user-error.ts'
import { Replayer } from '../../core/debug/replay/replayer.ts'
import type { NodeId } from '../../core/model/identity.ts'
import type { NodeView } from '../../core/model/display/node-view.ts'
import type { CodeNote } from '../../core/code/notes.ts'
import { codeNodeView } from '../../core/protocol/code-machine.ts'
import { isClusterEvent } from '../../core/report/result/node-states.ts'
import type { NodeViews } from '../../core/report/result/pictured-cluster.ts'
import { picturedUs, picturesOf, type Picture } from '../../core/report/result/pictures.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { unmatchedIn, withUnmatched } from '../../core/trace/unmatched.ts'
import { narrativeOfRecord } from '../recording/run-narrative.ts'
import type { RunFile } from '../recording/run-file.ts'
import { recordedSetup } from './replay-setup.ts'

/** The replay stops after this many events, which take about a second. Later pictures show only roles. */
const replayedEventsMax = 300_000

export function picturesOfRun(file: RunFile): Picture[] {
  const { experiment, measures } = file.record
  const summary = narrativeOfRecord(file.record, file.majorEvents, file.operationEvents)
  const events = [...file.majorEvents].filter(isClusterEvent)
  const views = viewsAt(file, summary.moments.map(picturedUs))
  const isUnmatched = unmatchedIn(views.size === 0 ? [] : file.operationEvents)
  const answered = [...views].map(([atUs, nodes]): [number, NodeViews] => [
    atUs,
    new Map([...nodes].map(([node, view]) => [node, withUnmatched(view, isUnmatched)])),
  ])
  return picturesOf({ experiment, measures, events }, summary, new Map(answered))
}

/** Follows a trace, and knows the views of the running nodes after the last event. */
interface Viewer {
  observe(event: TraceEvent): void
  viewsAt(atUs: number): NodeViews
}

/** The views after the last event of each of these times. Empty if the recording does not have them. */
function viewsAt(file: RunFile, timesUs: readonly number[]): ReadonlyMap<number, NodeViews> {
  const views = new Map<number, NodeViews>()
  const { record } = file
  if (record.experiment.recording === 'light') return views
  const viewer = record.experiment.code === undefined ? replayingViewer(record) : recordedViewer()
  if (viewer === null) return views
  const pending = timesUs.toSorted((a, b) => a - b)
  for (const event of file.after(0)) {
    while (pending.length > 0 && pending[0]! < event.timeUs)
      views.set(pending[0]!, viewer.viewsAt(pending.shift()!))
    if (pending.length === 0 || event.seq > replayedEventsMax) return views
    viewer.observe(event)
  }
  for (const atUs of pending) views.set(atUs, viewer.viewsAt(atUs))
  return views
}

/** Opening a run must not execute a user's code, so its views are read from the trace. */
function recordedViewer(): Viewer {
  const views = new Map<NodeId, NodeView>()
  return {
    observe(event) {
      if (event.kind === 'crashed') views.delete(event.node)
      if (event.kind !== 'noted') return
      const note = event.note as CodeNote
      if (note.kind === 'view') views.set(event.node, codeNodeView(event.node, note.view))
    },
    viewsAt: () => new Map(views),
  }
}

/** Null if the run cannot be replayed. */
function replayingViewer(record: RunFile['record']): Viewer | null {
  let replayer: Replayer
  try {
    replayer = new Replayer(recordedSetup(record))
  } catch (error) {
    if (error instanceof UserError) return null
    throw error
  }
  return {
    observe: (event) => replayer.observe(event),
    viewsAt: (atUs) =>
      new Map(
        [...replayer.nodes].flatMap(([node, replayed]) => {
          const view = replayed.view(atUs)
          return view === null ? [] : [[node, view] as const]
        }),
      ),
  }
}
