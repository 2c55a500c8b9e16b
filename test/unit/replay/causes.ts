import { expect } from 'vitest'
import { isClient, clientIds, nodeIds } from '../../../src/core/model/identity.ts'
import { Causality } from '../../../src/core/replay/causality.ts'
import { nodeOf } from '../../../src/core/replay/difference.ts'
import { Replayer, type ReplaySetup } from '../../../src/core/replay/replayer.ts'
import type { EventKind, EventOf, TraceEvent } from '../../../src/core/trace/event.ts'
import { topologyOf } from '../../../src/core/model/settings/sites.ts'

/** The event kinds that are inputs of a node. A live node takes its first step on `woke`. */
const inputKinds: readonly EventKind[] = ['delivered', 'fired', 'administered', 'started', 'woke', 'synced']
const outputs: readonly EventKind[] = ['sent', 'wrote', 'noted']

/**
 * Builds the causality graph of a run, and asserts that each output of a node is caused only by an earlier input and
 * earlier events of that node.
 */
export function causalityOf(setup: ReplaySetup, trace: readonly TraceEvent[]): Causality {
  const replayer = new Replayer(setup)
  const causality = new Causality(topologyOf(nodeIds(setup.nodes), clientIds(setup.workload.clients), setup))
  const unexplained: TraceEvent[] = []
  for (const event of trace) {
    replayer.observe(event)
    const causes = replayer.causesOf(event)
    causality.observe(event, causes)
    if (!outputs.includes(event.kind) || isClient(nodeOf(event))) continue
    const [input, ...others] = causes.map((seq) => trace[seq - 1]!)
    const isOwn = [input, ...others].every((cause) => cause !== undefined && nodeOf(cause) === nodeOf(event))
    const isEarlier = causes.every((seq) => seq < event.seq)
    if (!isOwn || !isEarlier || !inputKinds.includes(input!.kind)) unexplained.push(event)
  }
  expect(replayer.difference).toBeNull()
  expect(unexplained.slice(0, 1)).toEqual([])
  return causality
}

/** Returns the cause labels of the first write after Raft's last role change. */
export function causesOfWrite(causality: Causality, trace: readonly TraceEvent[]): string[] {
  const lastRoleChange = trace.filter((event) => event.kind === 'noted' && event.note.kind === 'role').at(-1)!
  const isWrite = (event: TraceEvent): event is EventOf<'invoked'> =>
    event.kind === 'invoked' && event.operation.f === 'write' && event.timeUs > lastRoleChange.timeUs
  return causeLabelsOf(trace.find(isWrite)!, causality, trace)
}

/** Returns the causes of an operation's completion, with each kind of message and note once. */
export function causeLabelsOf(
  invocation: EventOf<'invoked'>,
  causality: Causality,
  trace: readonly TraceEvent[],
): string[] {
  const completion = trace.find(
    (event) => event.kind === 'completed' && event.client === invocation.client && event.op === invocation.op,
  )!
  const { events, isCut } = causality.causesOf(completion.seq, 1_000)
  expect(isCut).toBe(false)
  expect(causality.consequencesOf(invocation.seq, 1_000).events).toContain(completion)
  const isLabelled = ({ kind }: TraceEvent): boolean =>
    kind === 'invoked' || kind === 'sent' || kind === 'noted'
  return [...new Set(events.filter(isLabelled).map(eventLabel))]
}

/** Returns the message type, note kind or timer name, or else the event kind. */
export function eventLabel(event: TraceEvent): string {
  if (event.kind === 'sent') return event.message.type
  if (event.kind === 'noted') return event.note.kind
  return event.kind === 'fired' ? event.timer : event.kind
}

/** The causes of a Raft write, the same for both drivers. */
export const expectedWriteCauses = [
  'invoked',
  'Request',
  'appended',
  'AppendEntries',
  'AppendResponse',
  'committed',
  'Response',
]
