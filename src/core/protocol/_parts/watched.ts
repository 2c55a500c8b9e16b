/**
 * Listens to nodes whose run is on the screen: live, in the simulator and in replay. It only reads their inputs and
 * effects, so a watched run has the same trace.
 */
import type { Reason } from '../../model/display/guide.ts'
import type {
  NodeActivity,
  RankedReason,
  RunningTimer,
  HandledRequest,
} from '../../model/display/node-activity.ts'
import { faceOf } from '../../model/display/node-face.ts'
import type { NodeView } from '../../model/display/node-view.ts'
import { purposeOf } from '../../model/display/purpose.ts'
import type { Effect } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Input } from '../../model/input.ts'
import type { Message } from '../../model/message.ts'
import { isRoleNote } from '../../model/note.ts'
import type { ClockSetting } from '../../model/settings/clock-setting.ts'
import type { Protocol } from '../contract.ts'
import { reasonOf } from './commentary.ts'
import type { Guide, Say } from './guide.ts'
import { HandledRequests, type WatchedStep } from './handled-requests.ts'

/** The record of one node's state. Times are on the node's own clock. */
interface Watch {
  readonly self: NodeId
  /** True for a user's protocol, whose faces name no timer. */
  readonly showsNextTimer: boolean
  readonly spansUs: Map<string, number>
  readonly reasons: Map<RankedReason['rank'], RankedReason>
  readonly requests: HandledRequests
  isListening: boolean
  /** The weightiest reason of the current step so far. */
  said: { readonly weight: number; readonly reason: Reason } | null
  /** The step's first use of a rule. */
  opening: Watch['said']
}

const watches = new WeakMap<object, Watch>()

export type SavedWatch = Pick<Watch, 'spansUs' | 'reasons'> & { readonly requests: readonly HandledRequest[] }

/** The record of a node's state, which is not part of its memory. Empty unless its protocol is `watched`. */
export function savedWatchOf(state: unknown): { readonly watch?: SavedWatch } {
  const watch = watches.get(state as object)
  return watch === undefined
    ? {}
    : { watch: { spansUs: watch.spansUs, reasons: watch.reasons, requests: watch.requests.all } }
}

export function restoreWatch(state: unknown, saved: SavedWatch | undefined): void {
  const watch = watches.get(state as object)
  if (watch !== undefined) Object.assign(watch, saved, { requests: new HandledRequests(saved?.requests) })
}

/** The protocol with nodes that `activityOf` can read. Steps before `fromUs()` give no reasons, which saves their wording. */
export function watched(protocol: Protocol, fromUs: () => number = () => 0): Protocol {
  if (protocol.external !== undefined) return protocol
  const { guide } = protocol
  const weights = guide === undefined ? new Map<string, number>() : weightsOf(guide)
  return {
    ...protocol,
    create(context, disk) {
      const watch: Watch = {
        self: context.self,
        showsNextTimer: protocol.code !== undefined,
        spansUs: new Map(),
        reasons: new Map(),
        requests: new HandledRequests(),
        isListening: false,
        said: null,
        opening: null,
      }
      const say: Say = (id, operands = {}) => {
        const weight = weights.get(id) ?? 0
        // The operands may be parts of the state, so they are worded before the step goes on.
        if (watch.isListening && weight > (watch.said?.weight ?? -1))
          watch.said = { weight, reason: reasonOf(protocol, context, id, operands) }
        if (weight > 0) watch.opening ??= watch.said
      }
      const state = protocol.create(guide === undefined ? context : { ...context, say }, disk)
      watches.set(state as object, watch)
      return state
    },
    step(state, input) {
      const watch = watches.get(state as object)!
      watch.isListening = input.nowUs >= fromUs()
      const effects = protocol.step(state, input)
      record(protocol, watch, input, effects)
      return effects
    },
  }
}

/** A node whose settings change gets a new state, but keeps its timers and its past. */
export function keepWatch(before: unknown, after: unknown): void {
  const [old, fresh] = [watches.get(before as object), watches.get(after as object)]
  if (old !== undefined && fresh !== undefined) Object.assign(fresh, old)
}

/** A decision that a learner could take outweighs another use of a rule, and that outweighs housekeeping. */
function weightsOf({ reasons, questions }: Guide): Map<string, number> {
  const decisions = questions.flatMap((choices) => Object.values(choices).flatMap((choice) => choice.reasons))
  return new Map(
    Object.entries(reasons).map(([id, rules]) => [
      id,
      decisions.includes(id) ? 2 : rules.length === 0 ? 0 : 1,
    ]),
  )
}

function record(protocol: Protocol, watch: Watch, input: Input, effects: readonly Effect[]): void {
  if (input.kind === 'fired') watch.spansUs.delete(input.timer)
  for (const effect of effects)
    if (effect.kind === 'setTimer') watch.spansUs.set(effect.timer, effect.toUs)
    else if (effect.kind === 'cancelTimer') watch.spansUs.delete(effect.timer)
    else if (effect.kind === 'note' && isRoleNote(effect.note)) watch.reasons.clear()
  if (!watch.isListening || protocol.guide === undefined) return
  // A new leader goes on to its first work in the same step, which is not why it leads.
  if (effects.some((effect) => effect.kind === 'note' && isRoleNote(effect.note) && effect.note.leads))
    watch.said = watch.opening ?? watch.said
  const subject = subjectOfStep(protocol, input, effects)
  const reason = rankedReason(protocol, watch, { input, effects, subject })
  if (reason !== null) watch.reasons.set(reason.rank, reason)
  watch.requests.observe({ input, effects, subject, reason })
  watch.said = watch.opening = null
}

/** The subject of the message that it received, or else of the first that it sent. */
function subjectOfStep(protocol: Protocol, input: Input, effects: readonly Effect[]): string | null {
  if (protocol.subjectOf === undefined) return null
  const message =
    input.kind === 'received' ? input.message : effects.find((effect) => effect.kind === 'send')?.message
  try {
    return (message && protocol.subjectOf(message)) ?? null
  } catch {
    // A fault has put the message out of shape.
    return null
  }
}

function rankedReason(
  protocol: Protocol,
  watch: Watch,
  { input, effects, subject }: Omit<WatchedStep, 'reason'>,
): RankedReason | null {
  if (watch.said === null) return null
  const { weight, reason } = watch.said
  const [rule] = reason.rules
  const rank = isKeyStep(protocol, watch.self, input, effects)
    ? 'key'
    : weight === 0 || isHeartbeatStep(protocol, input, effects)
      ? 'routine'
      : 'ordinary'
  return {
    rank,
    atUs: input.nowUs,
    text: reason.text,
    ...(rule !== undefined && { rule }),
    ...(subject !== null && { subject }),
    ...(input.kind === 'fired' && { isTimeout: true }),
  }
}

function isKeyStep(protocol: Protocol, self: NodeId, input: Input, effects: readonly Effect[]): boolean {
  // Every node begins alike, so only a restart is news.
  if (input.kind === 'started') return input.incarnation > 1
  return effects.some(
    (effect) =>
      effect.kind === 'note' && (isRoleNote(effect.note) || protocol.explain(effect.note, self) !== null),
  )
}

function isHeartbeatStep({ messages }: Protocol, input: Input, effects: readonly Effect[]): boolean {
  const isHeartbeat = ({ type }: Message): boolean => purposeOf(messages, type).purpose === 'life'
  if (effects.some(({ kind }) => kind === 'reply')) return false
  if (input.kind === 'received') return isHeartbeat(input.message)
  const sent = effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : []))
  return input.kind === 'started' || (input.kind === 'fired' && sent.length > 0 && sent.every(isHeartbeat))
}

/** A running node as its driver holds it. `timers` has the due times on the node's own clock. */
interface HeldNode {
  readonly state: unknown
  readonly timers: ReadonlyMap<string, number>
  readonly clock: ClockSetting
}

/** Empty unless the node's protocol is `watched`. `view` is the node's current one. */
export function activityOf(
  { state, timers, clock }: HeldNode,
  view: NodeView | null,
): { readonly activity?: NodeActivity } {
  const watch = watches.get(state as object)
  if (watch === undefined || view === null) return {}
  const runUs = (ownUs: number): number => Math.round(clock.realUs + (ownUs - clock.ownUs) / clock.rate)
  const timerOf = (name: string): RunningTimer | null => {
    const [dueUs, spanUs] = [timers.get(name), watch.spansUs.get(name)]
    if (dueUs === undefined || spanUs === undefined) return null
    return { name, dueUs: runUs(dueUs), spanUs: Math.round(spanUs / clock.rate) }
  }
  const name = watch.showsNextTimer ? [...timers].sort(([, a], [, b]) => a - b)[0]?.[0] : faceOf(view).timer
  const timed = (reason: RankedReason): RankedReason => ({ ...reason, atUs: runUs(reason.atUs) })
  const reasons = [...watch.reasons.values()].map(timed)
  const requests = watch.requests.latest.map((one) => ({ ...one, reason: one.reason && timed(one.reason) }))
  return { activity: { timer: typeof name === 'string' ? timerOf(name) : null, reasons, requests } }
}
