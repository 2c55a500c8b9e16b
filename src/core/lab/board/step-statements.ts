/**
 * States how a step of a demonstration (see `demonstration.ts`) has ended, so that the screen says only what really
 * happened. The script lists a step's possible outcomes, each with the decisions that the nodes must have made for it.
 * This file finds the first outcome whose decisions are among the recorded reasons.
 */
import type { Reason } from '../../model/display/guide.ts'
import { operationResultText, operationText } from '../../model/display/operation-text.ts'
import { isOwnClient } from '../../model/identity.ts'
import { isReadOnly } from '../../model/operation.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import {
  pauseMsOf,
  type Demonstration,
  type ExpectedDecision,
  type Statement,
  type StepOutcome,
} from './demonstration.ts'

export interface TimedReason extends Reason {
  readonly timeUs: number
}

export interface DemonstrationRecord {
  readonly reasons: readonly TimedReason[]
  readonly history: readonly HistoryOperation[]
}

/**
 * `step` counts from 1. If the outcome has a sentence of its own, that is the only statement. Otherwise its first decision
 * is quoted, followed by the answers to the step's requests.
 */
export function statementsOf(
  demonstration: Demonstration,
  step: number,
  { reasons, history }: DemonstrationRecord,
): Statement[] {
  const fromUs = 1000 * pauseMsOf(demonstration, step - 1)
  const untilUs = 1000 * pauseMsOf(demonstration, step)
  const isDuring = (timeUs: number | null): boolean => timeUs !== null && timeUs >= fromUs && timeUs < untilUs
  const soFar = reasons.filter(({ timeUs }) => timeUs < untilUs)
  const during = soFar.filter(({ timeUs }) => isDuring(timeUs))
  const { outcomes } = demonstration.steps[step - 1]!
  const outcome = outcomes.find((candidate) => hasHappened(candidate, during, soFar))
  if (outcome?.say !== undefined) return [{ kind: 'written', say: outcome.say }]

  const quoted = outcome && reasonFor(outcome.decisions[0]!, during)
  const quotations = quoted ? [textFor('demonstration.said', { node: quoted.node, text: quoted.text })] : []
  const answers = history
    .filter(({ client, callUs, returnUs }) => isOwnClient(client) && (isDuring(callUs) || isDuring(returnUs)))
    .map((request) => answerText(request, isDuring(request.returnUs)))
  return [...quotations, ...answers].map((text) => ({ kind: 'recorded', text }))
}

function hasHappened(
  { decisions }: StepOutcome,
  during: readonly Reason[],
  soFar: readonly Reason[],
): boolean {
  const [first, ...others] = decisions
  const isAmong = (reasons: readonly Reason[], decision: ExpectedDecision): boolean =>
    reasonFor(decision, reasons) !== undefined
  return isAmong(during, first!) && others.every((decision) => isAmong(soFar, decision))
}

function reasonFor(
  { node, id, values = {} }: ExpectedDecision,
  reasons: readonly Reason[],
): Reason | undefined {
  const hasValues = ({ text }: Reason): boolean =>
    Object.entries(values).every(([name, value]) => text.values[name] === value)
  return reasons.findLast((reason) => reason.node === node && reason.id === id && hasValues(reason))
}

function answerText({ operation, outcome, value }: HistoryOperation, hasEnded: boolean): CatalogueText {
  const request = operationText(operation)
  if (!hasEnded) return textFor('demonstration.answer.none', { request })
  if (outcome !== 'ok') return textFor(`demonstration.answer.${outcome}`, { request })
  const returnsValue = isReadOnly(operation) || operation.f === 'propose'
  return returnsValue
    ? textFor('demonstration.answer.value', { result: operationResultText(operation, value) })
    : textFor('demonstration.answer.ok', { request })
}
