/**
 * Applies interventions, such as firing a timer or dropping a message, to a live cluster. Each is passed to the thread
 * that it concerns: a node's, the clients', or the switch. The switch is the thread that delays, drops and holds messages.
 * Only some links pass through it: those between sites, and those with a fault or an intervention.
 *
 * Each intervention is a move, which has a row in the run's move log. The thread that applies a move reports its result,
 * because only that thread knows its position among the events.
 */
import { unreachable } from '../../../core/base/unreachable.ts'
import type { Continuation } from '../../../core/driver/continuation.ts'
import {
  timerProblem,
  type Intervention,
  type InterventionAction,
  type InterventionResult,
} from '../../../core/model/intervention.ts'
import { isOwnClient, type NodeId } from '../../../core/model/identity.ts'
import type { MessageSnapshot } from '../../../core/driver/run-snapshot.ts'
import type { TraceEventBody } from '../../../core/trace/event.ts'
import type { NodeHandle } from './node-handle.ts'
import type { RunAlarms } from '../cross-thread/run-alarm.ts'
import type { SettingsController } from './settings-controller.ts'
import type {
  ClientCommand,
  PausedState,
  SwitchCommand,
  SwitchReport,
} from '../cross-thread/thread-message.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { applied, type MoveLog, type MoveReport } from '../../../core/trace/move-log.ts'
import {
  pendingInterventions,
  untimedAction,
  type IdentifiedIntervention,
} from '../../../core/trace/move-row.ts'

export interface InterventionControllerSetup {
  /** One for each node's thread. */
  readonly handles: readonly NodeHandle[]
  readonly settings: SettingsController
  readonly alarms: RunAlarms
  /** Connects the client that sends this request, which was created for the user, to the network and its active faults. */
  readonly join: (ask: InterventionAction) => void
  /** Gives a new move its id. */
  readonly identify: MoveLog['identify']
  /** Records an event of the driver's own thread, together with the report of the move that caused it. */
  readonly emit: (event: TraceEventBody, report: MoveReport) => void
  /** Reports a move without an event. Without a result, the move is pending until the thread that applies it reports one. */
  readonly reportMove: (report: MoveReport) => void
  readonly postToSwitch: (command: SwitchCommand) => void
  readonly postToClients: (command: ClientCommand) => void
}

/** Handles both manual and scheduled interventions. */
export class InterventionController {
  readonly #setup: InterventionControllerSetup
  /** The requests that the switch has yet to answer, by their number. */
  readonly #pendingRequests = new Map<number, (response: SwitchResponse | null) => void>()
  #lastRequestNumber = 0
  #hasSwitchExited = false
  /** Resolves when the scheduled interventions that were due so far are in effect. */
  #scheduledSoFar = Promise.resolve()

  constructor(setup: InterventionControllerSetup) {
    this.#setup = setup
  }

  /**
   * Schedules interventions on the run's clock. Each waits for the earlier ones, because on a busy machine a request could
   * otherwise overtake the rule that is to hold its messages.
   */
  schedule(interventions: readonly Intervention[]): void {
    for (const intervention of interventions)
      this.#setup.alarms.at(
        intervention.atMs * 1000,
        () => void this.actWhenDue(this.#identified(intervention)),
      )
  }

  /** Applies a scheduled intervention that is due, after the earlier ones. */
  actWhenDue(move: IdentifiedIntervention, pausedState: PausedState | null = null): Promise<void> {
    return (this.#scheduledSoFar = this.#scheduledSoFar.then(() =>
      this.#actOrRecordRefusal(move, pausedState),
    ))
  }

  /** Applies an intervention. If the run is paused, nodes apply it when the run resumes. */
  async act(move: IdentifiedIntervention, pausedState: PausedState | null): Promise<InterventionResult> {
    const { handles, emit, reportMove, postToClients } = this.#setup
    const intervention = untimedAction(move)
    const accepted: InterventionResult = { kind: 'applied', intervention }
    const refused = (reason: CatalogueText): InterventionResult => ({ kind: 'refused', reason })
    const handleOf = (node: NodeId): NodeHandle | undefined => handles.find(({ id }) => id === node)
    switch (intervention.kind) {
      // An operator's command to a node.
      case 'administer': {
        const handle = handleOf(intervention.node)
        if (handle?.isUp !== true)
          return refused(textFor('run.noEffect.nodeDown', { node: intervention.node }))
        reportMove({ move })
        handle.administer(intervention.command, move)
        return accepted
      }
      // Fires one of a node's timers now.
      case 'fire': {
        const handle = handleOf(intervention.node)
        const pendingTimers = (handle?.timers ?? []).map(({ timer }) => timer)
        const problem = timerProblem(intervention, pendingTimers)
        if (problem !== null) return refused(problem)
        reportMove({ move })
        handle?.fire(intervention.timer, move)
        return accepted
      }
      // One request of a client, or a change of the workload's traffic.
      case 'ask':
      case 'traffic':
        // An own client is one that is created for a request of the user's.
        if (intervention.kind === 'ask' && isOwnClient(intervention.client)) {
          this.#setup.join(intervention)
          // The switch must know the new client's links before that client sends anything.
          await this.#waitForSwitch()
        }
        reportMove({ move })
        postToClients({ kind: 'act', intervention, move })
        return accepted
      // A student's action in a lab. It is only recorded: the moves that follow it have the effect.
      case 'operate':
        emit({ kind: 'intervened', deed: intervention }, { move, result: applied })
        return accepted
      // Acts on messages that are in flight now (`handle`), or on future ones (`intercept`).
      case 'handle':
      case 'intercept': {
        const response = await this.#requestFromSwitch<'acted'>((number) => ({
          kind: 'act',
          number,
          intervention,
          move,
          pausedState,
        }))
        return response?.result ?? refused(textFor('run.noEffect.runEnded'))
      }
      case 'configure':
      case 'addNode': {
        const problem = await this.#setup.settings.apply(intervention, move)
        return problem === null ? accepted : refused(problem)
      }
      default:
        return unreachable(intervention)
    }
  }

  /**
   * Applies the rules for messages that are due at 0 ms, and returns the other interventions. The nodes must not have
   * started yet, or their first messages could pass before an alarm fires.
   */
  async applyFirstRules(interventions: readonly Intervention[]): Promise<Intervention[]> {
    const rules = interventions.filter(({ kind, atMs }) => kind === 'intercept' && atMs === 0)
    for (const rule of rules) await this.#actOrRecordRefusal(this.#identified(rule))
    return interventions.filter((intervention) => !rules.includes(intervention))
  }

  /**
   * Starts a run that continues another from the time `atUs`. Before any message moves, it applies what was under way or
   * due at that time: the operator's commands, the pending moves, and the scheduled interventions. It schedules the rest.
   */
  async continueFrom({ dueCommands, moveRows, dueInterventions, atUs }: Continuation): Promise<void> {
    for (const { node, command } of dueCommands)
      this.#setup.handles.find(({ id, isUp }) => id === node && isUp)?.administer(command)
    for (const move of pendingInterventions(moveRows)) await this.#actOrRecordRefusal(move)
    for (const intervention of dueInterventions)
      if (intervention.atMs <= atUs / 1000) await this.#actOrRecordRefusal(this.#identified(intervention))
    this.schedule(dueInterventions.filter(({ atMs }) => atMs > atUs / 1000))
    await this.#waitForSwitch()
  }

  /** The in-flight messages that an intervention can target. */
  async inFlight(pausedState: PausedState | null): Promise<readonly MessageSnapshot[]> {
    const response = await this.#requestFromSwitch<'listed'>((number) => ({
      kind: 'list',
      number,
      pausedState,
    }))
    return response?.messages ?? []
  }

  onSwitchResponse(response: SwitchResponse): void {
    this.#pendingRequests.get(response.number)?.(response)
    this.#pendingRequests.delete(response.number)
  }

  /**
   * Resolves all open requests with null. A screen that lags behind the run's end may still ask, and must not wait for
   * ever.
   */
  onSwitchExited(): void {
    this.#hasSwitchExited = true
    for (const resolve of this.#pendingRequests.values()) resolve(null)
    this.#pendingRequests.clear()
  }

  /** Resolves when the switch has handled all commands so far. It handles them in order, so a response to any request will do. */
  async #waitForSwitch(): Promise<void> {
    await this.inFlight(null)
  }

  /** Null if the switch exits without responding. */
  #requestFromSwitch<K extends SwitchResponse['kind']>(
    command: (number: number) => SwitchCommand,
  ): Promise<(SwitchResponse & { kind: K }) | null> {
    if (this.#hasSwitchExited) return Promise.resolve(null)
    const number = ++this.#lastRequestNumber
    return new Promise((resolve) => {
      this.#pendingRequests.set(number, resolve as (response: SwitchResponse | null) => void)
      this.#setup.postToSwitch(command(number))
    })
  }

  #identified(action: Intervention): IdentifiedIntervention {
    return this.#setup.identify({ kind: 'intervention', action, isManual: false })
  }

  async #actOrRecordRefusal(
    move: IdentifiedIntervention,
    pausedState: PausedState | null = null,
  ): Promise<void> {
    const result = await this.act(move, pausedState)
    if (result.kind !== 'refused') return
    const report = { move, result: { kind: 'no-effect', reason: result.reason } } as const
    // A refused move gets an event that says it had no effect. An operator's command has none, because only its node
    // records it.
    if (move.action.kind === 'administer') this.#setup.reportMove(report)
    else this.#setup.emit({ kind: 'intervened', deed: untimedAction(move), isVain: true }, report)
  }
}

type SwitchResponse = SwitchReport & { readonly number: number }
