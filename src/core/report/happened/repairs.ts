/** Words an attempt or a simulated way. Every sentence is a finding of its own trace, or the author's for the same course of events. */
import type { Experiment } from '../../experiment/experiment.ts'
import { runMeterOptions } from '../../experiment/run-checker.ts'
import type { TakenAction } from '../../lab/incident/attempt.ts'
import type { IncidentStep, IncidentWay, LabIncident } from '../../lab/incident/incident.ts'
import type { EndedAttempt } from '../../lab/incident/recorded-attempt.ts'
import { wayOf, wayText } from '../../lab/incident/ways.ts'
import { createMeter } from '../../measure/meter.ts'
import type { Reason } from '../../model/display/guide.ts'
import { operatorActionText } from '../../narrative/operator-action-text.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { Finding, Repair } from './account.ts'

export interface RecordedRepair {
  readonly experiment: Experiment
  readonly events: Iterable<TraceEvent>
  readonly state: EndedAttempt
  /** Given if the events lack the disks' writes. */
  readonly upToDate?: Repair['upToDate']
  /** The reason that the way quotes, if a node gave it in this run. */
  quoteOf(way: IncidentWay): Pick<Reason, 'node' | 'text'> | null
}

const namedActionsMax = 2
const findingStates = { met: 'met', unmet: 'failed', open: 'open' } as const

export class RepairWording {
  readonly #incident: LabIncident
  readonly #protocol: string
  readonly #language: Language

  constructor({ incident, experiment }: IncidentStep, language: Language) {
    this.#protocol = experiment.protocol
    this.#incident = incident
    this.#language = language
  }

  say(key: string, values?: CatalogueText['values']): string {
    return formatText(textFor(key, values), this.#language)
  }

  /** With `isExplained`, it has the author's sentence and quotation, if it took one of the ways to its end. */
  attempt(run: RecordedRepair, origin: string, runId: string, isExplained: boolean): Repair {
    const { state } = run
    // An attempt that was given up may have ended before the way's result.
    const way = isExplained && state.outcome.kind !== 'unrepaired' ? wayOf(this.#incident, state) : null
    return { ...this.#inFull(run, way), origin, runId, title: this.#titleOf(state) }
  }

  way(run: RecordedRepair, way: IncidentWay, size: 'large' | 'small'): Repair {
    const { outcome, facts } = run.state
    const names = { origin: this.say('happened.way'), runId: null, title: way.title[this.#language] }
    // A teacher's lab may not have been checked.
    const asExpected = way.outcome === outcome.kind ? way : null
    if (size === 'large') return { ...this.#inFull(run, asExpected), ...names }
    const text = asExpected && wayText(asExpected, facts)
    const findings = [this.#outcome(run.state, text?.[this.#language])]
    return { ...this.#course(run), ...names, findings, quote: null }
  }

  goals({ goals }: EndedAttempt): Finding[] {
    return goals.map(({ status, sentence }, i) => ({
      state: findingStates[status],
      lead: this.#incident.goals[i]!.label[this.#language],
      detail: this.#sentence(sentence),
    }))
  }

  #inFull(run: RecordedRepair, way: IncidentWay | null): Omit<Repair, 'origin' | 'runId' | 'title'> {
    const { state } = run
    const reason = way && run.quoteOf(way)
    const text =
      way !== null && (way.quote === undefined || reason !== null) ? wayText(way, state.facts) : null
    return {
      ...this.#course(run),
      findings: [...this.#service(state), this.#outcome(state, text?.[this.#language])],
      quote: reason && { node: reason.node, text: formatText(reason.text, this.#language) },
    }
  }

  #course({
    experiment,
    events,
    state,
    upToDate: given,
  }: RecordedRepair): Pick<Repair, 'passed' | 'endUs' | 'actions' | 'served' | 'upToDate'> {
    const { kind, atUs: endUs } = state.outcome
    const meter = createMeter(runMeterOptions(experiment))
    for (const event of events) {
      if (event.timeUs > endUs) break
      meter.observe(event)
    }
    const { served = [], upToDate = null } = meter.snapshot().curves ?? {}
    const actions = state.actions.map((taken) => ({ atUs: taken.atUs, name: this.#nameOf(taken) }))
    return {
      passed: kind === 'repaired',
      endUs,
      actions,
      served,
      upToDate: given === undefined ? upToDate : given,
    }
  }

  #service({ goals, outcome }: EndedAttempt): Finding[] {
    const goal = goals.find(({ kind }) => kind === 'served')
    if (goal === undefined || outcome.kind === 'void') return []
    const lead = this.say(`happened.served.${goal.status}`)
    return [{ state: findingStates[goal.status], lead, detail: this.#sentence(goal.sentence) }]
  }

  #outcome({ outcome, facts: { lost } }: EndedAttempt, detail = this.#sentence(outcome.sentence)): Finding {
    const lead =
      outcome.kind === 'harmed' && lost
        ? this.say('happened.lost', { count: lost })
        : this.say(`happened.outcome.${outcome.kind}`)
    return { state: outcome.kind === 'repaired' ? 'met' : 'failed', lead, detail }
  }

  #titleOf({ actions }: EndedAttempt): string {
    const all = actions.filter(({ action }) => action.kind !== 'drill')
    const effective = all.filter(({ status }) => status !== 'refused')
    // Where there is no room for all, those without an effect are left out first.
    const isShortened =
      all.length > namedActionsMax && effective.length > 0 && effective.length <= namedActionsMax
    const names = (isShortened ? effective : all).map((taken) => this.#nameOf(taken))
    if (names.length === 0) return this.say('happened.noAction')
    if (names.length <= namedActionsMax) return names.join(' → ')
    return this.say('happened.manyActions', { count: names.length, last: names.at(-1)! })
  }

  #nameOf({ action, status }: TakenAction): string {
    const name = formatText(operatorActionText(action, this.#protocol), this.#language)
    return status === 'refused' ? this.say('happened.refused', { name }) : name
  }

  #sentence(text: CatalogueText): string {
    return formatText(text, this.#language, { initial: 'upper', fullStop: true, shortTimes: true })
  }
}
