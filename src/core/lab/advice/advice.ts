/**
 * Advises a student who injects a step's fault by hand: the one move that leads towards the goals from the run as it is
 * now. After a mistake, that is to end whatever is in the way, and to try again.
 *
 * A try is one fault of the kind that the step asks for, on a node that suits it. The goals about a fault must all be met
 * by the same try, so the advice follows the try that is in force, and not the best one so far.
 */
import { canonicalJson } from '../../base/canonical-json.ts'
import type { NodeId } from '../../model/identity.ts'
import { isOwnRequest, isWorkloadChange } from '../../model/intervention.ts'
import type { Operation } from '../../model/operation.ts'
import { canBeMetEarly } from '../checks/checks-so-far.ts'
import { crashesOf, type Crash } from '../run/crashes.ts'
import { itemsOfTry, withJudgedTry } from '../checks/evaluate.ts'
import type { ExperimentStep, LabCheck, LocalizedText, RestartCheck } from '../lab.ts'
import { hitLeader } from '../run/main-fault.ts'
import { quantityOf, type NoteFilter } from '../run/quantity.ts'
import { closestCrash, emptyTableOf, isCausedBy, isTarget } from '../checks/restart-check.ts'
import type { FaultSpan, LabRunData } from '../run/run-data.ts'
import { askedFaults, faultKindOf, isIdle, needsLastingFault } from './student-task.ts'

/** The author's settings for a step's advice, which cannot be derived from its checks. */
export interface StepAdvice {
  /** A try that has not met its goals after this much run time never will. By default, it is never given up. */
  readonly retryAfterMs?: number
  /** The request that Send begins with. If the step asks for a fault, the student must send it while that lasts. */
  readonly request?: { readonly operation: Operation; readonly node?: NodeId }
  /** After such a note, no further try can meet the step's `noted` checks. `text` says why. */
  readonly spoiledBy?: NoteFilter & { readonly text: LocalizedText }
}

export type AdvisedStep = Pick<ExperimentStep, 'checks' | 'experiment' | 'advice'>

type AdvisedFault = 'crash' | 'partition'

export type AdvisedMove =
  /** Crash or isolate any one of these nodes, which are those that suit `target` now. */
  | { readonly kind: 'crash' | 'isolate'; readonly nodes: readonly NodeId[]; readonly target: RestartCheck }
  /**
   * Heal a fault or restart its node. `done`: its goals are met. `stray`: the step does not ask for it. `early`: its node
   * had not yet written its rows. `vain`: it is a try that will not meet its goals.
   */
  | {
      readonly kind: 'end'
      readonly fault: Pick<FaultSpan, 'id' | 'kind' | 'targets'>
      readonly why: 'done' | 'stray' | 'early' | 'vain'
    }
  | { readonly kind: 'send' }
  /** `fault`: for the goals of the try in force. `service`: for the clients to be served again. `goal`: for any other. */
  | { readonly kind: 'wait'; readonly for: 'fault' | 'service' | 'goal'; readonly faultKind: AdvisedFault }
  | { readonly kind: 'wait'; readonly for: 'target'; readonly target: RestartCheck }
  | { readonly kind: 'finish' }
  | { readonly kind: 'run-again'; readonly why: 'spoiled' | 'violated' | 'stuck' }

export interface Advice {
  readonly move: AdvisedMove
  /** The student has made more faults than the step needs, or has ended one too soon. */
  readonly isAfterMistake: boolean
}

/** A node that is running. */
export interface RunningNode {
  readonly node: NodeId
  /** The epoch in which it believes that it leads; null if it does not. */
  readonly leadsIn: number | null
  readonly tables: readonly { readonly table: string; readonly rowCount: number }[]
}

/** Null unless the step asks for a restart, or only for one crash or one partition. `runData` is the run so far. */
export function adviceFor(
  step: AdvisedStep,
  runData: LabRunData,
  nodes: readonly RunningNode[],
): Advice | null {
  const kind = advisedFaultOf(step)
  if (kind === null) return null
  const adviser = new Adviser(step, kind, runData, nodes)
  const move = adviser.nextMove()
  return { move, isAfterMistake: adviser.isAfterMistake(move) }
}

function advisedFaultOf(step: AdvisedStep): AdvisedFault | null {
  if (step.checks.some(({ kind }) => kind === 'restarted')) return 'crash'
  const [kind, another] = askedFaults(step)
  // Unless a check names the leader, only the step's author knows that a fault of any one node will do.
  const isTargetKnown = needsLeader(step) || step.advice !== undefined
  if (!isTargetKnown || another !== undefined || needsSeveralDown(step)) return null
  return kind === 'crash' || kind === 'partition' ? kind : null
}

function needsLeader({ checks }: AdvisedStep): boolean {
  return checks.some((check) => check.kind === 'fault' && check.target === 'leader')
}

function needsSeveralDown({ checks }: AdvisedStep): boolean {
  return checks.some((check) => check.kind === 'down' && check.count > 1)
}

/** The nodes whose crash would count for the check. Of two that believe that they lead, only the later one does. */
export function suitableNodes(check: RestartCheck, nodes: readonly RunningNode[]): NodeId[] {
  const latestEpoch = Math.max(...nodes.map(({ leadsIn }) => leadsIn ?? -Infinity))
  return nodes
    .filter(({ node, leadsIn }) => isTarget(check, node, leadsIn === latestEpoch))
    .filter(({ tables }) => emptyTableOf(check, tables) === undefined)
    .map(({ node }) => node)
}

/** No advice can take back an intervention, such as a rule that holds messages, so a run that stalls is begun anew. */
const stuck: AdvisedMove = { kind: 'run-again', why: 'stuck' }

class Adviser {
  readonly #step: AdvisedStep
  readonly #kind: AdvisedFault
  readonly #runData: LabRunData
  readonly #nodes: readonly RunningNode[]
  readonly #crashes: readonly Crash[]
  readonly #restarts: readonly RestartCheck[]
  /** The student's faults, but for the other kinds that the step asks for, and those of them that are in force. */
  readonly #faults: readonly FaultSpan[]
  readonly #active: readonly FaultSpan[]

  constructor(step: AdvisedStep, kind: AdvisedFault, runData: LabRunData, nodes: readonly RunningNode[]) {
    this.#step = step
    this.#kind = kind
    this.#runData = runData
    this.#nodes = nodes
    this.#restarts = step.checks.filter((check) => check.kind === 'restarted')
    this.#crashes = crashesOf(runData.run.experiment, runData.run.events)
    const otherKinds: readonly string[] = askedFaults(step).filter((asked) => asked !== kind)
    this.#faults = studentFaults(step, runData).filter((fault) => !otherKinds.includes(fault.kind))
    const healed = runData.narratedEvents.flatMap((event) => (event.kind === 'healed' ? event.fault : []))
    this.#active = this.#faults.filter(({ id }) => !healed.includes(id))
  }

  nextMove(): AdvisedMove {
    if (this.#isViolated()) return { kind: 'run-again', why: 'violated' }
    const unmet = this.#unmetIn(withJudgedTry(this.#runData, this.#step))
    if (unmet.length === 0) return { kind: 'finish' }
    const current = this.#active.findLast((fault) => this.#isTry(fault))
    const isNeeded = (fault: FaultSpan): boolean =>
      fault === current || (fault.kind === 'crash' && current !== undefined && needsSeveralDown(this.#step))
    const stray = this.#active.find((fault) => !isNeeded(fault))
    if (stray !== undefined) return end(stray, this.#isEarly(stray) ? 'early' : 'stray')
    if (current !== undefined) return this.#duringTry(current)
    return unmet.some((check) => this.#isAboutTry(check)) ? this.#beforeTry() : this.#wait('goal')
  }

  isAfterMistake(move: AdvisedMove): boolean {
    if (move.kind === 'run-again' || (move.kind === 'end' && move.why !== 'done')) return true
    const awaitsTry = move.kind === 'wait' && (move.for === 'target' || move.for === 'service')
    const isTryDue = awaitsTry || move.kind === 'crash' || move.kind === 'isolate'
    return this.#faults.length + (isTryDue ? 1 : 0) > Math.max(1, this.#restarts.length)
  }

  #beforeTry(): AdvisedMove {
    if (this.#isSpoiled()) return { kind: 'run-again', why: 'spoiled' }
    if (!this.#hasRecovered()) return this.#wait('service')
    const target = this.#target()
    const nodes = suitableNodes(target, this.#nodes)
    if (nodes.length > 0) return { kind: this.#kind === 'crash' ? 'crash' : 'isolate', nodes, target }
    if (this.#isStalled()) return stuck
    // A node that is still starting may have its rows already, so only the node is awaited.
    const withoutRows = { ...target, tables: [] }
    const isRunning = suitableNodes(withoutRows, this.#nodes).length > 0
    return { kind: 'wait', for: 'target', target: isRunning ? target : withoutRows }
  }

  #duringTry(current: FaultSpan): AdvisedMove {
    // Of several crashes that a step asks for, only the last must meet the goals about a fault.
    if (this.#restarts.length > 1 && this.#target() !== this.#restarts.at(-1)) return end(current, 'done')
    const unmet = this.#unmetIn({ ...this.#runData, judged: current })
    const lasting = unmet.filter((check) => this.#isAboutTry(check) && !isEnding(check))
    if (lasting.length === 0)
      return unmet.some((check) => isEnding(check) && this.#isAboutTry(check))
        ? end(current, 'done')
        : this.#wait('goal')
    if (lasting.some(({ kind }) => kind === 'noted') && this.#isSpoiled())
      return { kind: 'run-again', why: 'spoiled' }
    if (this.#lacksRequestSince(current.fromUs)) return { kind: 'send' }
    const isVain = !lasting.every(canBeMetEarly) || (this.#isStalled() && !this.#hasIntervened())
    return isVain ? end(current, 'vain') : this.#wait('fault')
  }

  #wait(what: 'fault' | 'service' | 'goal'): AdvisedMove {
    return this.#isStalled() ? stuck : { kind: 'wait', for: what, faultKind: this.#kind }
  }

  #isAboutTry(check: LabCheck): boolean {
    const isAboutFault = check.kind === 'fault' || isEnding(check) || needsLastingFault(check)
    return isAboutFault && (faultKindOf(check) ?? this.#kind) === this.#kind
  }

  /** The checks that the run does not meet so far, apart from those that only its end decides. */
  #unmetIn(runData: LabRunData): LabCheck[] {
    const { checks } = this.#step
    const decided = checks.filter(
      (check) => canBeMetEarly(check) || check.kind === 'restarted' || isProhibition(check),
    )
    const items = itemsOfTry(decided, runData, checks)
    return decided.filter((_, index) => !items[index]!.passed)
  }

  /** The node that the next try must hit, as a check: the first restart that is still to do, or else the last. */
  #target(): RestartCheck {
    const open = this.#restarts.find((check) => closestCrash(check, this.#crashes)?.state !== 'restarted')
    const target = needsLeader(this.#step) ? 'leader' : 'any'
    const check = open ?? this.#restarts.at(-1) ?? { kind: 'restarted', target, tables: [] }
    return check.target === 'any' ? { ...check, target } : check
  }

  #isTry(fault: FaultSpan): boolean {
    if (fault.kind !== this.#kind) return false
    if (this.#restarts.length === 0) return !needsLeader(this.#step) || hitLeader(fault)
    const crashes = this.#crashesBy(fault)
    // A live node's thread exits a moment after its fault begins.
    return crashes.length === 0 || closestCrash(this.#target(), crashes)?.state === 'crashed'
  }

  #isEarly(fault: FaultSpan): boolean {
    return closestCrash(this.#target(), this.#crashesBy(fault))?.state === 'early'
  }

  #crashesBy(fault: FaultSpan): Crash[] {
    return this.#crashes.filter((crash) => isCausedBy(fault, crash))
  }

  #isViolated(): boolean {
    const violated = this.#runData.run.verdicts.filter(({ answer }) => answer === 'illegal')
    return this.#step.checks.some(
      (check) =>
        check.kind === 'verdict' &&
        check.answer === 'ok' &&
        violated.some((verdict) => check.check === 'any' || check.check === verdict.check),
    )
  }

  #isSpoiled(): boolean {
    const spoiledBy = this.#step.advice?.spoiledBy
    return spoiledBy !== undefined && quantityOf(spoiledBy, this.#runData) !== 0
  }

  /** A try can interrupt the service only once that is back from the previous fault. */
  #hasRecovered(): boolean {
    if (this.#faults.length === 0 || isIdle(this.#step) || !this.#step.checks.some(needsLastingFault))
      return true
    const healedUs = Math.max(...this.#faults.map(({ untilUs }) => untilUs))
    return this.#runData.acknowledgements.some(({ timeUs }) => timeUs > healedUs)
  }

  #lacksRequestSince(fromUs: number): boolean {
    const request = this.#step.advice?.request
    if (request === undefined) return false
    const wanted = canonicalJson(request.operation)
    return !(this.#runData.run.experiment.deeds ?? []).some(
      (deed) =>
        isOwnRequest(deed) &&
        1000 * deed.atMs >= fromUs &&
        (request.node === undefined || deed.node === request.node) &&
        canonicalJson(deed.operation) === wanted,
    )
  }

  #hasIntervened(): boolean {
    const countIn = ({ deeds = [] }: AdvisedStep['experiment']): number =>
      deeds.filter((deed) => !isWorkloadChange(deed)).length
    return countIn(this.#runData.run.experiment) > countIn(this.#step.experiment)
  }

  /** Whether nothing has come of the student's latest move for as long as the step allows. */
  #isStalled(): boolean {
    const { retryAfterMs = Infinity } = this.#step.advice ?? {}
    const { endUs, run } = this.#runData
    const movesUs = [
      ...this.#faults.map((fault) => (this.#active.includes(fault) ? fault.fromUs : fault.untilUs)),
      ...(run.experiment.deeds ?? []).map(({ atMs }) => 1000 * atMs),
    ]
    return endUs - Math.max(0, ...movesUs) > 1000 * retryAfterMs
  }
}

function end({ id, kind, targets }: FaultSpan, why: (AdvisedMove & { kind: 'end' })['why']): AdvisedMove {
  return { kind: 'end', fault: { id, kind, targets }, why }
}

function isEnding({ kind }: LabCheck): boolean {
  return kind === 'restarted' || kind === 'healed'
}

/** Whether the check forbids something while the fault lasts. A try that has failed it cannot make up for that. */
function isProhibition(check: LabCheck): boolean {
  if (check.kind === 'minority-silent') return true
  const isCount = check.kind === 'measure' && check.measure === 'staleReads'
  return isCount && check.min === undefined && needsLastingFault(check)
}

/** The run's faults without those that the step schedules, each of which is the first of its kind from its time on. */
function studentFaults({ experiment }: AdvisedStep, { faults }: LabRunData): FaultSpan[] {
  const own = [...faults]
  for (const { kind, atMs } of experiment.faults) {
    const index = own.findIndex((fault) => fault.kind === kind && fault.fromUs >= 1000 * atMs)
    if (index !== -1) own.splice(index, 1)
  }
  return own
}
