// Calls the library and unit-tests a protocol with what 0.3.0 added. It is type-checked, not run.
import { checkHistory, defineProtocol, testProtocol } from 'faultline'
import type { ClockFault, Context, FaultKind, HistoryMapping, LogEntry, NodeId, Protocol, View } from 'faultline'
import ordered from '../protocols/ordered/ordered.ts'

export const replaced: readonly number[] | undefined = (await testProtocol(ordered, { generator: 3 })).replaced
const mapping: HistoryMapping = { map: { who: 'process' }, values: { status: { 200: 'ok' } }, order: 'times', numbers: 'text' }
const { readings } = await checkHistory('', { mapping, initial: 0, clockSkewMs: 20 })
export const settled = await checkHistory('', { mapping: readings?.[0]?.mapping ?? 'mapping.json' })

declare const protocol: Protocol<object, never, 'broadcast'>
export const completeContext: Context<never> = {
  id: 'n1', nodes: ['n1'], peers: [], config: {}, mutant: null, now: 0, wallClock: 0, random: () => 0,
  send() {}, reply() {}, reject() {}, persist() {}, setTimer() {}, clearTimer() {}, agree() {}, deliver() {},
}
completeContext.deliver(1)
export const declaredFaults: readonly (FaultKind | ClockFault)[] | undefined = protocol.faults
export const log: readonly LogEntry[] | undefined = protocol.log?.({})

type Logs = { readonly [id: NodeId]: readonly LogEntry[] }
type Invariant = (views: readonly (View & { id: NodeId })[], logs: Logs) => boolean
export const invariant: Invariant | undefined = protocol.invariants?.['no-repeats']
export const holds: boolean | undefined = protocol.invariants?.['no-repeats']?.([], { n1: [1, 2] })
const short: Invariant = (views, logs) => views.every(({ id }) => (logs[id]?.length ?? 0) < 9)
export default defineProtocol({ ...protocol, invariants: { short, first: (_, logs) => logs['n1']?.[0] !== null } })
