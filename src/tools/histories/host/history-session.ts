/** One open history, on its own thread: parses it, checks it on request, and serves its operations. */
import { memoryGuard } from '#platform/memory.ts'
import { suggestKey } from '../../../contract/guard/nearest-key.ts'
import { UserError } from '../../../contract/user-error.ts'
import type { Json } from '../../../core/base/json.ts'
import type { LimitReached } from '../../../core/check/check-budget.ts'
import type { HistoryModel } from '../../../core/check/history/history-check.ts'
import {
  defaultChecks,
  findCheck,
  checkRecordedHistory,
  findUnsupportedOperation,
} from '../../../core/check/history/check-history.ts'
import { markUnknownIfNothingSucceeded } from '../../../core/check/vacuous-pass.ts'
import { casColumnsAdvice } from '../core/history/mapping/mapping-candidates.ts'
import { closestModel, findModel, defaultModelOf } from '../core/check/history/model-choice.ts'
import { historyModels } from '../core/check/history/history-models.ts'
import { isolationLevels, parseIsolationLevel } from '../../../core/check/transactions/isolation-level.ts'
import { validateRecording } from '../../../core/check/history/validate-recording.ts'
import {
  entriesOf,
  mappingOf,
  offeredReadings,
  openEntriesOf,
  openEntryText,
  optionsText,
  withMapping,
  type Mapping,
} from '../core/history/mapping/mapping.ts'
import { parseCellValue } from '../core/history/formats/cell-value.ts'
import { historyColumns, type HistoryColumns } from '../core/history/mapping/history-columns.ts'
import { HistoryParseError, quoted } from '../core/history/history-problem.ts'
import { historySummary } from '../core/history/history-summary.ts'
import type { RecordedHistory, RecordedOperation } from '../../../core/history/recorded-history.ts'
import { withheldVerdict } from '../core/history/provisional.ts'
import { emptyReport, type GuessedReading, type ReadingReport } from '../core/history/reading-report.ts'
import { findRepeatedChange } from '../core/history/operations/repeated-changes.ts'
import { isKnownOperation } from '../core/history/mapping/standard-names.ts'
import { valueText } from '../../../core/history/value-text.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../../core/model/verdict.ts'
import {
  readHistory,
  UnreadableHistory,
  type HistoryReadOptions,
  type ParsedHistory,
  type ReadProgress,
} from './history-file.ts'
import { terminatedVerdict, memoryText } from './history-check.ts'
import type {
  HistoryAssessment,
  HistoryOpenOptions,
  HistoryCheckProgress,
  OpenedSummary,
  LocatedOperation,
  HistoryCheckSettings,
} from './history-check.ts'
import { exportHistory, type ExportResult, type ExportRequest } from './history-export.ts'
import type { Chunks } from './history-text.ts'
import { modelOfFile } from './model-module.ts'
import { inMemory, inputsAt, streamInput, type HistoryInput } from './history-inputs.ts'
import { overallHistoryAnswer } from './history-result.ts'
import { unknownIfReadsDiscarded } from './discarded-reads.ts'
import { guessedReading, guessTexts, wholeMapping } from './guessed-reading.ts'
import { draftFor, interpret, type Interpretation } from './interpretation.ts'
import { checkAllReadings, type CheckedReading } from './other-readings.ts'
import { modelQuestion } from './model-question.ts'
import { unknownIfQueue, withEvidence } from './verdict-evidence.ts'
import { textParsers } from './text-parsers.ts'
import { undecided } from '../../../core/model/results/finding.ts'

export interface HistorySessionSetup {
  /** A shared flag that the parent thread sets to cancel. */
  readonly cancelled: Int32Array
  readonly memoryMb: number
}

/** The fraction of the memory limit at which a check stops, leaving enough memory to report the result. */
const memoryFractionMax = 0.85
/** The interval between memory checks and progress reports. */
const pollIntervalMs = 50

/** The inputs, for checking other readings. */
interface Source {
  readonly inputs: readonly HistoryInput[]
  readonly options: HistoryOpenOptions
}

export class HistorySession {
  readonly #setup: HistorySessionSetup
  readonly #exceedsMemory: (estimatedBytes: number) => boolean
  readonly #notify: (progress: HistoryCheckProgress) => void
  #name = ''
  /** Estimated size of the history, for engines that do not report their heap. */
  #historyBytes = 0
  #reading: Interpretation | null = null
  #source: Source | null = null
  #guessed: GuessedReading | null = null

  constructor(setup: HistorySessionSetup, notify: (progress: HistoryCheckProgress) => void) {
    this.#setup = setup
    this.#exceedsMemory = memoryGuard(memoryFractionMax * setup.memoryMb)
    this.#notify = notify
  }

  /** `names` replace the paths of files in messages. */
  openPaths(
    paths: readonly string[],
    options: HistoryOpenOptions,
    names?: readonly string[],
  ): Promise<OpenedSummary> {
    const inputs = inputsAt(paths).map((input, index) => ({ ...input, name: names?.[index] ?? input.name }))
    return this.openInputs(
      inputs.length === 1 ? inputs[0]!.name : (names ?? paths).join(' '),
      inputs,
      options,
    )
  }

  open(
    name: string,
    chunks: Chunks,
    total: number | null,
    options: HistoryOpenOptions,
  ): Promise<OpenedSummary> {
    return this.openInputs(name, [streamInput(name, chunks, total)], options)
  }

  async openInputs(
    name: string,
    inputs: readonly HistoryInput[],
    options: HistoryOpenOptions,
  ): Promise<OpenedSummary> {
    this.#name = name
    let bytes = 0
    let reportedMs = -Infinity
    const onProgress = (progress: ReadProgress): void => {
      bytes = progress.bytes
      const nowMs = performance.now()
      if (nowMs - reportedMs < pollIntervalMs) return
      reportedMs = nowMs
      this.#notify({ phase: 'reading', ...progress })
    }
    const reading = await this.#interpret(inputs, options, onProgress)
    const guessed = await guessedReading(reading, inputs)
    const mapping =
      reading.fittingModels.length > 0 || options.hasOwnModel === true || reading.report.layout === null
        ? wholeMapping(reading)
        : await this.#draft(
            inputs,
            withMapping(options, withMapping(reading.mapping, reading.advice?.mapping ?? {})),
            reading.report,
          )
    const report = { ...reading.report, mapping, ...(guessed !== null && { guessed }) }
    const unmapped = options.isStrict === true ? [...guessTexts(reading), ...unmappedOperation(reading)] : []
    if (unmapped.length > 0) this.#refuse(report, unmapped)
    this.#source = {
      inputs: hasOtherReadings(reading) ? await Promise.all(inputs.map(inMemory)) : inputs,
      options,
    }
    this.#reading = reading
    this.#guessed = guessed
    const { history, fittingModels, format, leftOut, timeFallsLine, isByTimes } = reading
    return {
      ...historySummary(history),
      name,
      bytes,
      format,
      leftOut,
      timeFallsLine,
      isByTimes,
      reading: report,
      hasOtherReadings: hasOtherReadings(reading),
      models: fittingModels,
      chosen: defaultModelOf(history, fittingModels),
    }
  }

  /** Reads the log. If that fails, or the mapping has open entries, the refusal comes with a mapping to edit. */
  async #interpret(
    inputs: readonly HistoryInput[],
    options: HistoryOpenOptions,
    progress: (progress: ReadProgress) => void,
  ): Promise<Interpretation> {
    const open = openEntriesOf(options).map(openEntryText)
    if (open.length > 0) {
      const mapping = {
        ...mappingOf(entriesOf(options)),
        ...(options.patterns && { patterns: options.patterns }),
      }
      this.#refuse({ ...emptyReport, mapping }, open)
    }
    try {
      return await interpret(inputs, options, (mapped) => this.#read(inputs, mapped, progress))
    } catch (error) {
      if (!(error instanceof UnreadableHistory)) throw error
      const mapping = await this.#draft(inputs, withMapping(options, error.suggested), error.report)
      const unmapped = error.isUnmapped ? [error.sentence] : []
      this.#notify({ phase: 'refused', report: { ...error.report, mapping }, unmapped })
      throw error
    }
  }

  #refuse(report: ReadingReport, unmapped: readonly CatalogueText[]): never {
    this.#notify({ phase: 'refused', report, unmapped })
    throw new UserError(unmapped[0]!)
  }

  #draft(
    inputs: readonly HistoryInput[],
    options: HistoryReadOptions,
    report: ReadingReport,
  ): Promise<Mapping> {
    return draftFor(inputs, options, report, (input, surveying) => this.#read([input], surveying))
  }

  #read(
    inputs: readonly HistoryInput[],
    options: HistoryReadOptions,
    progress?: (progress: ReadProgress) => void,
  ): Promise<ParsedHistory> {
    return readHistory(inputs, options, (update, estimatedBytes) => {
      if (progress !== undefined) this.#historyBytes = estimatedBytes
      if (this.#isMemoryUsedUp(0)) throw new UserError(memoryText(this.#setup.memoryMb))
      progress?.(update)
    })
  }

  /** A reading that rests on a guess is checked too, but only for the questions that it raises. */
  async runChecks(request: HistoryCheckSettings): Promise<HistoryAssessment> {
    const guessed = request.acceptsGuess === true ? null : this.#guessed
    const assessment = await this.#assess(request, guessed === null)
    if (guessed === null) return assessment
    const verdicts = assessment.verdicts.map((verdict) => withheldVerdict(verdict, guessed))
    return { model: assessment.model, verdicts, cited: this.#citedOperations(verdicts) }
  }

  async #assess(given: HistoryCheckSettings, isAccepted: boolean): Promise<HistoryAssessment> {
    const endMs = performance.now() + given.budgetSeconds * 1000
    const reading = this.#requireOpen()
    const request = withCheckAsLevel(given, reading)
    const models = await this.#resolveModels(reading, request)
    const isSettled = isAccepted && !hasOtherReadings(reading) && models.length === 1
    const all = models.map((model, index) => {
      const nowMs = performance.now()
      const untilMs = nowMs + (endMs - nowMs) / (models.length - index)
      return this.#check(reading, model, request, untilMs, isSettled)
    })
    const [model, ...agreeing] = models.map(({ id }) => id)
    const answers = models.map(({ id }, index) => ({ model: id, answer: overallHistoryAnswer(all[index]!) }))
    const isChosen = request.model === 'auto' && request.modelFile === null && reading.history.model !== model
    const ask = isChosen ? modelQuestion(answers) : null
    if (ask !== null) {
      // A model's answer means nothing while it depends on the reading, so that question comes first.
      for (const [index, { id }] of models.entries()) {
        const verdicts = await this.#checkAllReadings(all[index]!, { ...request, model: id }, endMs)
        if (verdicts.some((it) => offeredReadings(it).length > 0)) return { model: id, verdicts, cited: [] }
      }
      return { model: model!, verdicts: (request.checks ?? [all[0]![0]!.check]).map(ask), cited: [] }
    }
    const verdicts = await this.#checkAllReadings(all[0]!, request, endMs)
    return {
      model: model!,
      verdicts,
      cited: this.#citedOperations(verdicts),
      ...(agreeing.length > 0 && { agreeing }),
    }
  }

  async #checkAllReadings(
    first: readonly Verdict[],
    request: HistoryCheckSettings,
    endMs: number,
  ): Promise<readonly Verdict[]> {
    const reading = this.#requireOpen()
    if (!hasOtherReadings(reading)) return first
    const check = (mapping: Mapping) => this.#checkReading(mapping, first, request, endMs)
    const verdicts = await checkAllReadings({ verdicts: first, ambiguities: reading.ambiguities }, check)
    return unknownIfReadsDiscarded(verdicts, reading, async (mapping) => {
      const checked = await check(mapping)
      return checked && checkAllReadings(checked, (other) => check(withMapping(mapping, other)))
    })
  }

  /** Checks the log under another mapping. `first` are the verdicts under the one that is shown. */
  async #checkReading(
    mapping: Mapping,
    first: readonly Verdict[],
    request: HistoryCheckSettings,
    endMs: number,
  ): Promise<CheckedReading | null> {
    const { inputs, options } = this.#source!
    const stopped = (bound: LimitReached) => ({
      verdicts: first.map(({ check }) => terminatedVerdict(check, bound)),
      ambiguities: [],
    })
    const bound = this.#boundReached(endMs, 0)
    if (bound !== null) return stopped(bound)
    try {
      const reading = await interpret(inputs, withMapping(options, mapping), (mapped) =>
        this.#read(inputs, mapped),
      )
      const changesModel = Object.values(mapping.map ?? {}).some((to) => to.startsWith('transaction'))
      const { operations } = reading.history
      if (validateRecording(reading.history) !== null || !operations.some(({ outcome }) => outcome === 'ok'))
        return null
      const effectiveRequest = changesModel
        ? { ...request, model: 'auto', modelFile: null, checks: null }
        : request
      const [model] = await this.#resolveModels(reading, effectiveRequest)
      const verdicts = this.#check(reading, model!, effectiveRequest, endMs, false)
      for (const verdict of verdicts.filter(({ answer }) => answer === 'illegal'))
        if (verdict.witness.operations.length > 0)
          this.#citedInOtherReadings.set(
            verdict.witness.operations,
            this.#citedOperations([verdict], reading),
          )
      return { verdicts, ambiguities: reading.ambiguities }
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      return error.message === memoryText(this.#setup.memoryMb) ? stopped('memory') : null
    }
  }

  /**
   * Runs the requested checks against one model. With `isFinal`, each verdict is reported immediately, so that it
   * survives if the thread is terminated later.
   */
  #check(
    reading: Interpretation,
    model: HistoryModel,
    request: HistoryCheckSettings,
    endMs: number,
    isFinal: boolean,
  ): Verdict[] {
    const history = withInitialValue(
      historyFor(reading, request),
      model,
      this.#initialText(request.initial, reading),
    )
    const names = checksOf(model, request)
    const unknownCheck = names.find((name) => findCheck(model, name) === undefined)
    if (unknownCheck !== undefined)
      throw new UserError(
        problemAt(
          'check',
          textFor('history.unknownCheck', {
            model: model.id,
            check: unknownCheck,
            checks: Object.keys(model.checks).join(', '),
          }),
        ),
      )
    if (request.level !== null && !names.includes('transactions'))
      throw new UserError(problemAt('level', textFor('history.isolationDoesNotApply', { model: model.id })))
    const level = parseLevel(request.level)
    return names.map((check, done) => {
      const startMs = performance.now()
      const untilMs = startMs + (endMs - startMs) / (names.length - done)
      let reportedMs = -Infinity
      const options: Parameters<typeof checkRecordedHistory>[2] = {
        checks: [check],
        level,
        // The time limit bounds the check; a step limit would be a second bound that the user did not set.
        stepsMax: Number.MAX_SAFE_INTEGER,
        pollLimits: (searchBytes) => this.#boundReached(untilMs, searchBytes),
        progress: ({ part }) => {
          const nowMs = performance.now()
          if (part > 0 && nowMs - reportedMs < pollIntervalMs) return
          reportedMs = nowMs
          this.#notify({ phase: 'checking', model: model.id, check, done, of: names.length, part })
        },
      }
      const [found] = checkRecordedHistory(history, model, options)
      const verdict =
        model.id === 'stack' && request.model === 'auto'
          ? unknownIfQueue(found!, reading, (renamed) =>
              overallHistoryAnswer(checkRecordedHistory(renamed, requireModel('queue'), options)),
            )
          : found!
      const supported = markUnknownIfNothingSucceeded(verdict, history.operations)
      const reported =
        request.modelFile === null
          ? withEvidence(unknownIfChangeRepeats(supported, reading), reading)
          : supported
      if (isFinal) this.#notify({ phase: 'checked', verdict: reported })
      return reported
    })
  }

  operations(from: number, limit: number): LocatedOperation[] {
    return this.#requireOpen()
      .history.operations.slice(from, from + limit)
      .map((item) => this.#withLocation(item))
  }

  exportTo(request: ExportRequest): ExportResult {
    return exportHistory(this.#requireOpen().recorded, request)
  }

  columns(): HistoryColumns {
    return historyColumns(this.#requireOpen().history)
  }

  /** Reads the initial value as the log's values were read: a keyword without its colon, a placeholder as null. */
  #initialText(initial: string | null, { format, mapping }: Interpretation): string | null {
    if (initial === null) return null
    const text = valueText(parseInitialValue(initial))
    if (Object.values(mapping.values ?? {}).some((meanings) => meanings[text] === 'null')) return 'null'
    return format === 'edn' && /^:\S+$/.test(initial) ? JSON.stringify(initial.slice(1)) : initial
  }

  #requireOpen(): Interpretation {
    if (this.#reading === null) throw new UserError(problemAt('history', textFor('history.noneOpen')))
    return this.#reading
  }

  /**
   * The model that the request names, or else all plausible ones. Throws a `UserError` if an operation does not fit.
   */
  async #resolveModels(reading: Interpretation, request: HistoryCheckSettings): Promise<HistoryModel[]> {
    const { model: requested, modelFile } = request
    const history = historyFor(reading, request)
    const ids = requested === 'auto' ? this.#candidateModels(reading, request) : [requested.toLowerCase()]
    const models = modelFile === null ? ids.map(requireModel) : [await modelOfFile(modelFile)]
    if (modelFile === null && reading.fittingModels.includes(models[0]!.id)) return models
    const mismatch = findUnsupportedOperation(history, models[0]!)
    if (mismatch === null) return models
    const { f, process } = history.operations[mismatch.index]!
    const line = reading.lines[mismatch.index]
    const file = reading.files[reading.parts[mismatch.index] ?? 0]!
    const location =
      line === undefined
        ? textFor('history.atOperation', { index: mismatch.index })
        : textFor('history.atLine', { line })
    const problem = problemAt(
      file,
      problemAt(
        location,
        textFor('history.operationDoesNotFitModel', {
          f,
          process,
          model: models[0]!.id,
          expected: mismatch.expected,
        }),
      ),
    )
    const map =
      modelFile === null
        ? casColumnsAdvice(history.operations[mismatch.index]!, reading.report.columns)
        : null
    if (map !== null)
      throw new UserError(
        textFor('logFormat.separateColumnsHint', { problem, options: optionsText({ map }) }),
      )
    throw new UserError(modelFile === null ? this.#withAdvice(problem, reading) : problem)
  }

  /** Adds the options under which the log fits a model. */
  #withAdvice(problem: CatalogueText, { advice, report, fittingModels }: Interpretation): CatalogueText {
    if (fittingModels.length > 0) return problem
    if (advice !== null) return textFor('logFormat.modelHint', { problem, advice: advice.text })
    const column = report.columns.find(({ field }) => field === 'f')?.name
    if (column === undefined || report.format === 'edn' || report.format === 'run') return problem
    return textFor('logFormat.renameHint', {
      problem,
      options: optionsText({ values: { [column]: { NAME: 'OPERATION' } } }),
    })
  }

  #candidateModels(reading: Interpretation, request: HistoryCheckSettings): readonly string[] {
    const { history, fittingModels } = reading
    if (request.modelFile !== null) return []
    const isSuitable = (model: HistoryModel): boolean =>
      checksOf(model, request).every((name) => findCheck(model, name) !== undefined) &&
      (request.level === null || 'transactions' in model.checks) &&
      (request.initial === null || model.initialShape !== undefined)
    const suitable = fittingModels.map(requireModel).filter(isSuitable)
    const chosen = defaultModelOf(history, fittingModels)
    if (chosen !== null && (suitable.length === 0 || isSuitable(requireModel(chosen)))) return [chosen]
    if (fittingModels.length > 0) return suitable.length > 0 ? suitable.map(({ id }) => id) : fittingModels
    // The error for the closest model names the line that does not fit.
    const closest = closestModel(history)
    if (closest !== null) return [closest.id]
    const names = [...new Set(history.operations.map(({ f }) => f))].slice(0, 10).join(', ')
    const problem = problemAt(
      this.#name,
      textFor('history.noModelFits', {
        names,
        models: historyModels.map(({ id }) => id).join(', '),
      }),
    )
    throw new UserError(this.#withAdvice(problem, reading))
  }

  #boundReached(untilMs: number, searchBytes: number): LimitReached | null {
    if (this.#isCancelled()) return 'cancelled'
    if (performance.now() >= untilMs) return 'time'
    return this.#isMemoryUsedUp(searchBytes) ? 'memory' : null
  }

  #lastMemoryCheckMs = -Infinity
  #isMemoryUsedUp(searchBytes: number): boolean {
    const nowMs = performance.now()
    if (nowMs - this.#lastMemoryCheckMs < pollIntervalMs) return false
    this.#lastMemoryCheckMs = nowMs
    return this.#exceedsMemory(this.#historyBytes + searchBytes)
  }

  #isCancelled(): boolean {
    return Atomics.load(this.#setup.cancelled, 0) !== 0
  }

  /**
   * The operations of counterexamples that were found under another reading, keyed by the counterexample's list of
   * indexes.
   */
  readonly #citedInOtherReadings = new WeakMap<readonly number[], LocatedOperation[]>()

  /** The operations that the verdicts cite, but not all of a long order. */
  #citedOperations(verdicts: readonly Verdict[], reading = this.#requireOpen()): LocatedOperation[] {
    const { operations } = reading.history
    const fromOtherReadings = new Map(
      verdicts
        .flatMap(({ witness }) => this.#citedInOtherReadings.get(witness.operations) ?? [])
        .map((item) => [item.index, item]),
    )
    const cited = new Set<number>()
    for (const { witness } of verdicts) {
      for (const index of witness.operations) cited.add(index)
      if (witness.blocked !== undefined) cited.add(witness.blocked)
      for (const { from, to } of witness.cycle ?? []) cited.add(from).add(to)
    }
    return [...cited]
      .sort((a, b) => a - b)
      .filter((index) => operations[index] !== undefined)
      .slice(0, 1000)
      .map((index) => fromOtherReadings.get(index) ?? this.#withLocation(operations[index]!, reading))
  }

  #withLocation(
    operation: RecordedOperation,
    { lines, parts, files } = this.#requireOpen(),
  ): LocatedOperation {
    const { index, process, f, key, input, output, outputKnown, call, return: end, outcome } = operation
    const file = parts.length === 0 ? {} : { file: files[parts[index]!]! }
    return {
      index,
      process,
      f,
      key,
      input,
      output,
      outputKnown,
      call,
      return: end,
      outcome,
      ...(operation.node !== undefined && { node: operation.node }),
      line: lines[index] ?? null,
      ...file,
    }
  }
}

/** Whether a verdict must be held against other readings of the log. */
function hasOtherReadings({ ambiguities, whole }: Interpretation): boolean {
  return ambiguities.some(({ readings }) => readings.length > 1) || whole.discardedReads.length > 0
}

/** Names the first operation that no model has, in a log whose operations can be renamed. */
function unmappedOperation({
  history,
  fittingModels,
  givenMapping,
  report,
  lines,
  parts,
  files,
}: Interpretation) {
  const column = report.columns.find(({ field }) => field === 'f')?.name
  if (fittingModels.length > 0 || givenMapping.hasOwnModel === true || column === undefined) return []
  const model = closestModel(history)
  const index = model === null ? 0 : findUnsupportedOperation(history, model)!.index
  const { f } = history.operations[index]!
  const isNameSupported = history.operations.some((op) => op.f === f && model?.validateOperation(op) === null)
  if (isNameSupported || isKnownOperation(f)) return []
  const place = problemAt(files[parts[index] ?? 0]!, textFor('history.atLine', { line: lines[index]! }))
  return [problemAt(place, textFor('logFormat.unmappedCell', { column: quoted(column), value: quoted(f) }))]
}

function historyFor(
  { history, recorded }: Interpretation,
  { modelFile }: HistoryCheckSettings,
): RecordedHistory {
  return modelFile === null ? history : recorded
}

function checksOf(model: HistoryModel, { checks }: HistoryCheckSettings): string[] {
  return checks?.map((name) => name.toLowerCase()) ?? defaultChecks(model)
}

/** `--check LEVEL` means `--level LEVEL` for transactions that have no check of that name. */
function withCheckAsLevel(
  request: HistoryCheckSettings,
  { fittingModels }: Interpretation,
): HistoryCheckSettings {
  const [name, ...others] = request.checks ?? []
  if (name === undefined || others.length > 0 || request.level !== null || request.modelFile !== null)
    return request
  const has = (check: string): boolean => fittingModels.some((id) => check in requireModel(id).checks)
  const isLevel = has('transactions') && !has(name) && parseIsolationLevel(name) !== null
  return isLevel ? { ...request, checks: ['transactions'], level: name } : request
}

function requireModel(id: string): HistoryModel {
  const model = findModel(id)
  if (model !== null) return model
  const ids = historyModels.map((item) => item.id)
  throw new UserError(problemAt('model', textFor('cli.unknownName', { name: id, hint: suggestKey(id, ids) })))
}

/**
 * Turns `ok` into `unknown` if an operation returned true although it changed nothing. Such a result is a violation if
 * true means "changed", but not if it means "succeeded".
 */
function unknownIfChangeRepeats(
  verdict: Verdict,
  { history, recorded, report, lines }: Interpretation,
): Verdict {
  const column = report.columns.find(({ field }) => field === 'output')?.name
  if (verdict.answer !== 'ok' || column === undefined || history.model !== null) return verdict
  const repeated = findRepeatedChange(history.operations)
  if (repeated === null) return verdict
  const { f } = recorded.operations[repeated.index]!
  const options = optionsText({ values: { [`${column}@${f}`]: { true: 'ok' } } })
  return {
    check: verdict.check,
    ...undecided('ambiguous', 'logFormat.ambiguousTrueResult', { f, line: lines[repeated.index]!, options }),
    witness: { ...noWitness, operations: [repeated.index] },
  }
}

function parseLevel(input: string | null): string | null {
  if (input === null) return null
  const level = parseIsolationLevel(input)
  if (level !== null) return level
  throw new UserError(
    problemAt(
      '--level',
      textFor('history.unknownIsolationLevel', { input, hint: suggestKey(input, isolationLevels) }),
    ),
  )
}

/** The history with the initial value of its objects, if the user gave one. */
function withInitialValue(
  history: RecordedHistory,
  { id, initialShape }: HistoryModel,
  requested: string | null,
): RecordedHistory {
  if (requested === null) return history
  if (initialShape === undefined)
    throw new UserError(problemAt('initial', textFor('history.initialValueIsFixed', { model: id })))
  const initial = parseInitialValue(requested)
  if (initial === undefined || !initialShape.matches(initial))
    throw new UserError(
      problemAt(
        'initial',
        textFor('history.invalidInitialValue', { requested, model: id, expected: initialShape.name }),
      ),
    )
  return { ...history, initial, isInitialGuessed: false }
}

/** Undefined for malformed JSON. */
function parseInitialValue(text: string): Json | undefined {
  try {
    return parseCellValue(text, { line: 1, column: 1 }, textParsers, () => undefined)
  } catch (error) {
    if (error instanceof HistoryParseError) return undefined
    throw error
  }
}
