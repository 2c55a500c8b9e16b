// Calls the library and unit-tests a protocol, as written against 0.2.0. It is type-checked, not run.
import { assertProtocol, checkHistory, runExperiment, testProtocol } from 'faultline'
import type { CheckVerdict, Context, ExperimentResult, FaultKind, HistoryOptions, Protocol, Request, TestOptions, TestResult } from 'faultline'
import onePrimary from '../protocols/one-primary.ts'

const options: TestOptions = { seeds: [1, 3], mutant: 'forgets', config: { size: 1 }, keepGoing: true }
export const tested: TestResult = await testProtocol(onePrimary, options)
export const seed: number | undefined = tested.first?.seed
export const asserted: void = await assertProtocol(onePrimary, { seeds: 2 })
const historyOptions: HistoryOptions = { model: 'register', checks: ['linearizable'], level: 'serializable' }
export const verdicts: CheckVerdict[] = (await checkHistory([{ process: 0 }], historyOptions)).verdicts
export const result: ExperimentResult = await runExperiment({ protocol: 'raft' })
export const answer: 'ok' | 'illegal' | 'unknown' = result.answer

declare const protocol: Protocol<object, never, 'register'>
const members = {
  id: 'n1', nodes: ['n1'], peers: [], config: {}, mutant: null, now: 0, wallClock: 0, random: () => 0,
  send() {}, reply() {}, reject() {}, persist() {}, setTimer() {}, clearTimer() {}, agree() {},
}
export const completeContext: Context<never> = members
const castContext = { id: 'n1', now: 0 } as Context<never>
const request: Request<'register'> = { client: 'c1', seq: 1, f: 'write', key: 'x', value: 1 }
protocol.onRequest(castContext, protocol.init(castContext, new Map()), request)
export const holds: boolean | undefined = protocol.invariants?.['one-leader']?.([{ id: 'n1', role: 'leader' }])
export const declaredFaults: readonly FaultKind[] | undefined = protocol.faults
export const weights: Record<FaultKind, number> = { crash: 1, pause: 1, partition: 1, loss: 1, delay: 1, duplicate: 1, reorder: 1, clock: 1 }
