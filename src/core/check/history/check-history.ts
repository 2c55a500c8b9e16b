/** Prepares an imported history and its model for the dispatcher. */
import { assert } from '../../base/assert.ts'
import type { Json } from '../../base/json.ts'
import { checkInfoOf, checksWhere } from '../../model/results/check-table.ts'
import { isNestedTooDeep, nestingMax } from '../../history/nesting.ts'
import type { RecordedHistory, RecordedOperation } from '../../history/recorded-history.ts'
import { valueText } from '../../history/value-text.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import { validateRecording } from './validate-recording.ts'
import type { HistoryCheck, HistoryModel, ExtraCheckOptions } from './history-check.ts'
import { withFaultPeriod } from '../anomaly-places.ts'
import { dispatchChecks, type CheckContext, type DispatchOptions } from '../dispatch.ts'
import { anyShape } from '../objects/operation-shape.ts'
import { withClockSkew } from './clock-skew.ts'
import { retryWithOtherInitialValues } from './initial-values.ts'

export interface CheckHistoryOptions extends DispatchOptions, Partial<ExtraCheckOptions> {
  /** The names of the checks to run. By default, all of the model's checks except the opt-in ones. */
  readonly checks?: readonly string[]
}

/** The default work limit, in steps per operation. */
const stepsPerOperation = 200

/**
 * Returns one verdict per check for a history that fits the model (`findUnsupportedOperation` returns null). If the
 * history is malformed (`validateRecording`), every check answers `unknown`. Pure, and bounded by the caller's limits.
 */
export function checkRecordedHistory(
  recorded: RecordedHistory,
  model: HistoryModel,
  options: CheckHistoryOptions = {},
): Verdict[] {
  const history = model.normalize?.(recorded) ?? recorded
  const checks = options.checks ?? defaultChecks(model)
  const extraOptions: ExtraCheckOptions = { level: options.level ?? null }
  const problem = validateRecording(history)
  const decide = (name: string, { createBudget, progress }: CheckContext): Verdict => {
    const check = findCheck(model, name)
    assert(check !== undefined, `The model ${model.id} has no check ${name}.`)
    if (problem !== null) return { check: name, ...problem, witness: noWitness }
    const run = (
      historyCheck: HistoryCheck,
      checked: RecordedHistory,
      more: Partial<ExtraCheckOptions> = {},
    ): Verdict =>
      historyCheck({
        history: checked,
        budget: createBudget(),
        progress,
        extraOptions: { ...extraOptions, ...more },
      })
    const { withoutRealTime } = checkInfoOf(name)
    const untimed = withoutRealTime === undefined ? undefined : model.checks[withoutRealTime]
    const runCheck = (checked: RecordedHistory): Verdict =>
      withClockSkew(
        checked,
        (item) => run(check, item),
        untimed && ((item) => run(untimed, item, { keepsRealTime: true })),
      )
    const first = runCheck(history)
    const isInitialGuessed = history.isInitialGuessed === true && model.initialShape === anyShape
    const [verdict, checkedHistory] =
      first.answer === 'illegal' && isInitialGuessed
        ? retryWithOtherInitialValues(first, history, runCheck)
        : [first, history]
    const hintedVerdict = withNullReadHint(verdict, history, (item) =>
      runCheck({ ...item, initial: checkedHistory.initial }),
    )
    return withFaultPeriod(withNormalizationNotes(withTypeHint(hintedVerdict, history), recorded), history)
  }
  const expectedSteps = stepsPerOperation * history.operations.length
  return dispatchChecks({ checks, expectedSteps, runCheck: decide }, options)
}

/** The names of the default checks. */
export function defaultChecks({ checks, onRequest }: HistoryModel): string[] {
  return Object.keys(checks).filter((name) => !onRequest.includes(name))
}

/** Returns the model's check with that current or former name. */
export function findCheck({ checks }: HistoryModel, name: string): HistoryCheck | undefined {
  const current = checksWhere(({ formerName }) => formerName === name)[0] ?? name
  return Object.hasOwn(checks, current) ? checks[current] : undefined
}

/**
 * Adds a hint if the history is illegal only because of reads of null. Knossos accepts a read of nil in any state, so
 * its users may expect such a history to pass.
 */
function withNullReadHint(
  verdict: Verdict,
  history: RecordedHistory,
  runCheck: (history: RecordedHistory) => Verdict,
): Verdict {
  const isNullRead = (item: RecordedOperation | undefined): boolean =>
    item?.f === 'read' && item.outputKnown && item.output === null
  const { check, answer, witness } = verdict
  if (checkInfoOf(check).hasNullReadHint !== true || answer !== 'illegal') return verdict
  if (!witness.operations.some((index) => isNullRead(history.operations[index]))) return verdict
  const operations = history.operations.map((item) =>
    isNullRead(item) ? { ...item, outputKnown: false } : item,
  )
  if (runCheck({ ...history, operations }).answer !== 'ok') return verdict
  return { ...verdict, witness: { ...witness, reasons: [...witness.reasons, textFor('check.null-reads')] } }
}

/**
 * Adds notes on details that normalization hid from the checker: a value whose write failed, or a cas that was recorded
 * as a get-and-set.
 */
function withNormalizationNotes(verdict: Verdict, { operations }: RecordedHistory): Verdict {
  const { answer, witness } = verdict
  if (answer === 'ok') return verdict
  const cited = witness.operations.slice(0, 10).flatMap((index) => operations[index] ?? [])
  const notes = cited.flatMap(({ f, key, output }) => {
    if (f !== 'read' || output === null) return []
    const writes = operations.filter(
      (item) => item.f === 'write' && item.key === key && item.input === output,
    )
    if (writes.length === 0 || writes.some(({ outcome }) => outcome !== 'fail')) return []
    return [
      textFor('logFormat.writeRecordedAsFailed', {
        value: JSON.stringify(output),
        process: writes[0]!.process,
      }),
    ]
  })
  if (cited.some(({ f, outputKnown }) => f === 'get-and-set' && outputKnown))
    notes.push(textFor('logFormat.updateShownAsCas'))
  return notes.length === 0
    ? verdict
    : { ...verdict, witness: { ...witness, reasons: [...witness.reasons, ...notes] } }
}

/**
 * Adds a hint if a read differs from a write only in type. If a client writes 40 and logs the reply as "40", the bug is
 * in the recording, not in the store.
 */
function withTypeHint(verdict: Verdict, { operations }: RecordedHistory): Verdict {
  if (verdict.answer === 'ok') return verdict
  const { witness } = verdict
  for (const read of witness.operations.slice(0, 10).map((index) => operations[index])) {
    if (read?.f !== 'read' || read.output === null) continue
    const text = valueText(read.output)
    const isSameText = (input: Json): boolean =>
      typeof input === typeof read.output && typeof input !== 'object'
        ? input === read.output
        : valueText(input) === text
    const written = operations
      .filter(({ f, input }) => f === 'write' && isSameText(input))
      .map(({ input }) => input)
    if (written.length === 0 || written.some((value) => typeof value === typeof read.output)) continue
    const hint = textFor('logFormat.valuesDifferInType', {
      written: JSON.stringify(written[0]),
      output: JSON.stringify(read.output),
    })
    return { ...verdict, witness: { ...witness, reasons: [...witness.reasons, hint] } }
  }
  return verdict
}

/**
 * Returns the first operation that the model does not support, with a description of the expected form; null if all are
 * supported.
 */
export function findUnsupportedOperation(
  { operations }: RecordedHistory,
  model: HistoryModel,
): { readonly index: number; readonly expected: string } | null {
  for (const operation of operations) {
    const expected = hasTooDeepValue(operation)
      ? `a value nested no deeper than ${nestingMax} levels was expected`
      : model.validateOperation(operation)
    if (expected !== null) return { index: operation.index, expected }
  }
  return null
}

export function hasTooDeepValue({ key, input, output }: RecordedOperation): boolean {
  return isNestedTooDeep(key) || isNestedTooDeep(input) || isNestedTooDeep(output)
}
