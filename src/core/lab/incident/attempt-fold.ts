/**
 * An attempt at an incident, as a fold over its trace. The driver records each of the student's actions as the
 * intervention `operate`, and makes the moves that the fold then orders. The grader folds the same trace, so it orders
 * the same moves, and any other move voids the attempt.
 */
import { required } from '../../base/assert.ts'
import { unreachable } from '../../base/unreachable.ts'
import { operationText } from '../../model/display/operation-text.ts'
import type { ClientId } from '../../model/identity.ts'
import { isOwnRequest, type InterventionAction } from '../../model/intervention.ts'
import type { ScriptMove } from '../../model/meaning.ts'
import { isCommandRejectedNote, isRoleNote } from '../../model/note.ts'
import type { OperatorAction } from '../../model/operator-action.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { EventKind, EventOf, TraceEvent } from '../../trace/event.ts'
import type { RunRules } from '../run/run-rules.ts'
import { hasDrill, isAllowed } from './actions.ts'
import type { AttemptOutcome, AttemptState, GoalState, TakenAction } from './attempt.ts'
import { DataAudit, isSameOperation } from './data-audit.ts'
import type { IncidentGoal, IncidentStep, Replacements } from './incident.ts'
import { Opening, type MoveEvent } from './opening.ts'
import { Operator } from './operator.ts'
import { OrderedMoves } from './ordered-moves.ts'
import { RecentService } from './recent-service.ts'

type Ask = InterventionAction & { readonly kind: 'ask' }

/** The time from the drill's crash until a request must be answered on time, and until all goals must hold. */
const drillSeconds = { silent: 8, unsteady: 20 }

/** After damage is found, the time that the service has to return, so that the attempt shows both. */
const aftermathUs = 6_000_000

const foldedKinds = new Set<EventKind>([
  'invoked',
  'completed',
  'started',
  'crashed',
  'injected',
  'healed',
  'intervened',
  'starved',
])

/** Whether the fold needs the event. */
export function isAttemptEvent(event: TraceEvent): boolean {
  if (event.kind !== 'noted') return foldedKinds.has(event.kind)
  return isRoleNote(event.note) || isCommandRejectedNote(event.note) || event.note.kind === 'configured'
}

export class AttemptFold {
  readonly #step: IncidentStep
  readonly #opening: Opening
  readonly #moves = new OrderedMoves()
  readonly #operator: Operator
  readonly #service: RecentService
  readonly #audit: DataAudit
  readonly #healedUs = new Map<string | undefined, number>()
  /** The faults that stand for a lock on a node's file. A database viewer may take one. */
  readonly #locks = new Set<string>()
  /** The requests that clients were asked for, and have not invoked yet. */
  readonly #asks: Ask[] = []
  readonly #requests = new Map<
    ClientId,
    { readonly invoked: EventOf<'invoked'>; readonly ask: Ask | undefined }
  >()
  #isCalled = false
  #isReading = false
  /** The time of the last change, plus the time that nodes have waited for a processor since. */
  #changedUs = 0
  #harmedUs: number | null = null
  #outcome: AttemptOutcome | null = null

  constructor(step: IncidentStep, rules?: RunRules) {
    this.#step = step
    this.#opening = new Opening(step.experiment)
    this.#operator = new Operator(step, this.#moves)
    this.#service = new RecentService(
      required(step.experiment.deadlineMs, 'An incident has a deadline.'),
      rules,
    )
    this.#audit = new DataAudit(step)
  }

  get outcome(): AttemptOutcome | null {
    return this.#outcome
  }

  get replacements(): Replacements {
    return this.#operator.replacements
  }

  get state(): AttemptState {
    const { incident, experiment } = this.#step
    const { actions, leader } = this.#operator
    const actedUs = actions.findLast(({ status }) => status === 'done')?.atUs
    const servedUs = this.#service.servedSinceUs
    const servedAfterMs =
      actedUs === undefined || servedUs === null ? null : Math.round((servedUs - actedUs) / 1000)
    return {
      ...this.replacements,
      goals: incident.goals.map((goal) => ({ kind: goal.kind, ...this.#stateOf(goal) })),
      actions: actions.map((taken) =>
        taken.status === 'pending' && this.#outcome !== null
          ? { ...taken, result: textFor('incident.result.unfinished') }
          : taken,
      ),
      drill: hasDrill(incident) ? this.#drillPhase : null,
      causes: incident.causes.map(({ fault }) => ({
        fromUs: Math.round(experiment.faults[fault]!.atMs * 1000),
        untilUs: this.#healedUs.get(this.#opening.faultIds.get(fault)) ?? null,
      })),
      symptom: this.#service.symptom,
      facts: { ...this.#service.facts, lost: this.#audit.lostCount, servedAfterMs, leader },
      outcome: this.#outcome,
    }
  }

  /** The moves that the driver must make now, in order. Each is returned once. */
  takeMoves(): ScriptMove[] {
    return this.#outcome === null ? this.#moves.takeUnsent() : []
  }

  /** Ends an undecided attempt. Call it before finishing the run, which heals the incident's faults. */
  end(atUs: number): AttemptOutcome {
    const harm = this.#harm
    return this.#decide(
      harm === null ? 'unrepaired' : 'harmed',
      atUs,
      harm ?? textFor('incident.outcome.unrepaired'),
    )
  }

  observe(event: TraceEvent): void {
    if (this.#outcome !== null) return
    if (event.kind === 'administered' && this.#isCalled && !this.#operator.takeCommand())
      return this.#voidBy(event)
    if (!isAttemptEvent(event)) return
    this.#service.advance(event.timeUs)
    if (!this.#isCalled && event.timeUs >= this.#step.incident.calledAtMs * 1000) {
      if (!this.#opening.isComplete) return this.#voidBy(event)
      this.#isCalled = true
      this.#onChange(event)
    }
    if (event.kind === 'invoked' || event.kind === 'completed') this.#onRequest(event)
    else if (event.kind === 'starved')
      this.#changedUs = Math.min(event.timeUs, this.#changedUs + event.waitedUs)
    else if (event.kind === 'noted') {
      if (isRoleNote(event.note) && event.note.leads) this.#audit.onChange(event.seq)
    } else if (event.kind === 'injected' || event.kind === 'healed' || event.kind === 'intervened') {
      if (!(this.#isCalled ? this.#takeMove(event) : this.#opening.take(event))) return this.#voidBy(event)
      if (event.kind === 'healed') this.#healedUs.set(event.fault, event.timeUs)
    }
    this.#operator.observe(event)
    if (this.#isCalled && event.kind === 'completed') this.#review(event)
  }

  /** Returns false if the lab does not allow the move. */
  #takeMove(event: MoveEvent): boolean {
    if (event.kind === 'injected' && event.outside === 'locked' && event.faultKind === 'slow-disk')
      this.#locks.add(event.fault)
    if (event.kind !== 'intervened') {
      if (this.#locks.has(event.fault)) return true
    } else if (event.deed.kind === 'operate') return this.#takeAction(event.deed.action, event.timeUs)
    else if (event.deed.kind === 'ask') {
      this.#asks.push(event.deed)
      return isOwnRequest(event.deed) || this.#moves.take(event)
    }
    if (!this.#moves.take(event)) return false
    this.#onChange(event)
    return true
  }

  #takeAction(action: OperatorAction, atUs: number): boolean {
    if (!isAllowed(this.#step.incident, action)) return false
    const phase = this.#drillPhase
    const isEarly = action.kind === 'drill' && phase === 'waiting'
    this.#operator.add(action, atUs, phase === 'begun' ? 'duringDrill' : isEarly ? 'notReady' : null)
    return true
  }

  #onChange({ seq, timeUs }: TraceEvent): void {
    this.#changedUs = timeUs
    this.#service.onChange(timeUs)
    this.#audit.onChange(seq)
  }

  #onRequest(event: EventOf<'invoked' | 'completed'>): void {
    const { client } = event
    if (event.kind === 'invoked') {
      const index = this.#asks.findIndex(
        (ask) => ask.client === client && isSameOperation(ask.operation, event.operation),
      )
      this.#requests.set(client, {
        invoked: event,
        ask: index === -1 ? undefined : this.#asks.splice(index, 1)[0],
      })
    }
    const { invoked, ask } = this.#requests.get(client) ?? {}
    if (invoked === undefined) return
    const isOwn = ask?.byUser === true
    this.#audit.observe(event, invoked, isOwn)
    if (ask === undefined) this.#service.observe(event)
    else if (!isOwn && event.kind === 'completed') this.#isReading = false
  }

  /** Decides the attempt if it can, or else orders a read through a client that has just been served. */
  #review({ client, outcome, timeUs }: EventOf<'completed'>): void {
    const isDrilled = this.#drill?.status === 'done'
    const isComplete = (): boolean => (isDrilled || !hasDrill(this.#step.incident)) && this.#isRestored
    if (isComplete()) this.#audit.checkGuarantees()
    const failure = this.#service.servedSinceUs === null ? 'silent' : 'unsteady'
    const seconds = drillSeconds[failure]
    const operation = this.#audit.nextRead
    if (this.#harm !== null) {
      this.#harmedUs ??= timeUs
      if (this.#holds('served') || timeUs - this.#harmedUs >= aftermathUs) this.end(timeUs)
    } else if (isComplete()) this.#pass(timeUs)
    else if (isDrilled && timeUs - this.#changedUs >= seconds * 1_000_000)
      this.#decide('fragile', timeUs, textFor(`incident.drill.${failure}`, { seconds }))
    else if (outcome === 'ok' && operation !== null && !this.#isReading && !this.#operator.isBusy) {
      this.#isReading = true
      this.#moves.order({ kind: 'ask', client, operation, atMs: 0 })
    }
  }

  #pass(atUs: number): void {
    const repeated = this.#audit.repeatedWrite
    const hasActed = this.#operator.actions.some(
      ({ action, status }) => action.kind !== 'drill' && status === 'done',
    )
    if (!hasActed) this.#decide('void', atUs, textFor('incident.void.unaided'))
    else if (repeated === null) this.#decide('repaired', atUs, textFor('incident.outcome.repaired'))
    else
      this.#decide('void', atUs, textFor('incident.void.repeatedWrite', { request: operationText(repeated) }))
  }

  #voidBy(event: TraceEvent): void {
    const sentence =
      event.kind === 'injected' && event.outside !== undefined
        ? textFor('incident.void.file', { node: event.targets.join(), change: event.outside })
        : this.#isCalled
          ? textFor('incident.void.move', { seconds: (event.timeUs / 1_000_000).toFixed(1) })
          : textFor('incident.void.opening')
    this.#decide('void', event.timeUs, sentence)
  }

  #decide(kind: AttemptOutcome['kind'], atUs: number, sentence: CatalogueText): AttemptOutcome {
    return (this.#outcome ??= { kind, atUs, sentence })
  }

  #stateOf(goal: IncidentGoal): Omit<GoalState, 'kind'> {
    switch (goal.kind) {
      case 'served':
        return this.#service.goal(goal.percent)
      case 'kept':
        return this.#audit.kept
      case 'guarantee':
        return this.#audit.guarantee(goal.check)
      case 'drill':
        if (this.#outcome?.kind === 'fragile') return { status: 'unmet', sentence: this.#outcome.sentence }
        if (this.#outcome?.kind === 'repaired')
          return { status: 'met', sentence: textFor('incident.drill.met') }
        return {
          status: 'open',
          sentence: textFor(`incident.drill.${this.#outcome === null ? this.#drillPhase : 'unfinished'}`),
        }
      default:
        return unreachable(goal)
    }
  }

  #holds(...kinds: IncidentGoal['kind'][]): boolean {
    return this.#step.incident.goals.every(
      (goal) => !kinds.includes(goal.kind) || this.#stateOf(goal).status === 'met',
    )
  }

  /** Describes the damage to the data, if a read has shown any. */
  get #harm(): CatalogueText | null {
    const goals = this.#step.incident.goals.filter(({ kind }) => kind === 'kept' || kind === 'guarantee')
    return goals.map((goal) => this.#stateOf(goal)).find(({ status }) => status === 'unmet')?.sentence ?? null
  }

  /** Whether all goals but the drill hold, and no action is in progress. */
  get #isRestored(): boolean {
    return this.#isCalled && !this.#operator.isBusy && this.#holds('served', 'kept', 'guarantee')
  }

  get #drill(): TakenAction | undefined {
    return this.#operator.actions.find(
      ({ action, status }) => action.kind === 'drill' && status !== 'refused',
    )
  }

  get #drillPhase(): NonNullable<AttemptState['drill']> {
    return this.#drill !== undefined ? 'begun' : this.#isRestored ? 'ready' : 'waiting'
  }
}
