/** One open history, on its own thread: parses it, checks it on request, and serves its operations. */
import { usedMemoryBytes } from '#platform/memory.ts'
import { suggestKey } from '../../contract/guard/nearest-key.ts'
import { UserError } from '../../contract/user-error.ts'
import type { Json } from '../../core/base/json.ts'
import type { LimitReached } from '../../core/check/check-budget.ts'
import type { HistoryModel } from '../../core/check/history/history-check.ts'
import {
  defaultChecks,
  findCheck,
  checkRecordedHistory,
  findUnsupportedOperation,
} from '../../core/check/history/check-history.ts'
import { markUnknownIfNothingSucceeded } from '../../core/check/vacuous-pass.ts'
import { casColumnsAdvice } from '../../core/history/mapping-candidates.ts'
import {
  closestModel,
  fittingModels,
  findModel,
  defaultModelOf,
} from '../../core/check/history/model-choice.ts'
import { historyModels } from '../../core/check/history/history-models.ts'
import { isolationLevels, parseIsolationLevel } from '../../core/check/transactions/isolation-level.ts'
import { validateRecording } from '../../core/check/history/validate-recording.ts'
import type { Ambiguity } from '../../core/history/ambiguity/ambiguity.ts'
import { optionsText, withMapping, type Mapping } from '../../core/history/mapping.ts'
import { parseCellValue } from '../../core/history/cell-value.ts'
import { historyColumns, type HistoryColumns } from '../../core/history/history-columns.ts'
import { HistoryParseError } from '../../core/history/history-problem.ts'
import { historySummary } from '../../core/history/history-summary.ts'
import type { RecordedHistory, RecordedOperation } from '../../core/history/recorded-history.ts'
import { findRepeatedChange } from '../../core/history/repeated-changes.ts'
import { withStandardNames } from '../../core/history/standard-names.ts'
import { problemAt, textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../core/model/verdict.ts'
import { readHistory, UnreadableHistory, type ParsedHistory, type ReadProgress } from './history-file.ts'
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
import {
  candidatesForMismatch,
  sampleOf,
  withColumnAdvice,
  suggestOptions,
  type LogSample,
} from './mapping-advice.ts'
import { checkAllReadings } from './other-readings.ts'
import { textParsers } from './text-parsers.ts'
import { undecided } from '../../core/model/finding.ts'

export interface HistorySessionSetup {
  /** A shared flag that the parent thread sets to cancel. */
  readonly cancelled: Int32Array
  readonly memoryMb: number
}

/** The fraction of the memory limit at which a check stops, leaving enough memory to report the result. */
const memoryFractionMax = 0.85
/** The interval between memory checks and progress reports. */
const pollIntervalMs = 50
/**
 * The maximum number of times that the files are parsed again: once to resolve outcomes, once for results, and once for
 * ambiguities that these reveal.
 */
const rereadingsMax = 3

/** One interpretation ("reading") of the files, under one mapping. */
interface Interpretation extends ParsedHistory {
  /** The history with the file's own operation names; `history` has those of the built-in models. */
  readonly recorded: RecordedHistory
  readonly fittingModels: readonly string[]
}

/** The inputs needed to check the other readings. */
interface Alternatives {
  readonly inputs: readonly HistoryInput[]
  readonly options: HistoryOpenOptions
  readonly ambiguities: readonly Ambiguity[]
}

export class HistorySession {
  readonly #setup: HistorySessionSetup
  readonly #notify: (progress: HistoryCheckProgress) => void
  #name = ''
  /** Estimated size of the history, for engines that do not report their heap. */
  #historyBytes = 0
  #reading: Interpretation | null = null
  #alternatives: Alternatives | null = null
  /** The start of a log that fits no model, on which suggested mappings are tried. */
  #sample: LogSample | null = null

  constructor(setup: HistorySessionSetup, notify: (progress: HistoryCheckProgress) => void) {
    this.#setup = setup
    this.#notify = notify
  }

  openPaths(paths: readonly string[], options: HistoryOpenOptions): Promise<OpenedSummary> {
    const inputs = inputsAt(paths)
    return this.openInputs(inputs.length === 1 ? inputs[0]!.name : paths.join(' '), inputs, options)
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
    const read = (mapping: Mapping): Promise<Interpretation> =>
      this.#read(inputs, withMapping(options, mapping), (progress) => {
        bytes = progress.bytes
        const nowMs = performance.now()
        if (nowMs - reportedMs < pollIntervalMs) return
        reportedMs = nowMs
        this.#notify({ phase: 'reading', ...progress })
      }).catch((error: unknown) => {
        if (error instanceof UnreadableHistory) this.#notify({ phase: 'refused', report: error.report })
        throw error
      })
    let reading = await read({}).catch(async (error: unknown) => {
      throw error instanceof UnreadableHistory ? await withColumnAdvice(error, inputs, options) : error
    })
    const assumed: Ambiguity[] = []
    for (let round = 0; round < rereadingsMax; round++) {
      // Outcomes come first, because the results of failed operations mean nothing.
      const pending = reading.ambiguities.filter(({ needsRereading }) => needsRereading)
      if (pending.length === 0) break
      assumed.push(...pending.filter(({ kind }) => kind === pending[0]!.kind))
      reading = await read(firstReadings(assumed))
    }
    const ambiguities = [...assumed, ...reading.ambiguities]
    this.#reading = reading
    this.#sample = reading.fittingModels.length === 0 ? await sampleOf(inputs, options) : null
    this.#alternatives = ambiguities.some(({ readings }) => readings.length > 1)
      ? { inputs: await Promise.all(inputs.map(inMemory)), options, ambiguities }
      : null
    const { history, fittingModels, format, leftOut, timeFallsLine, isByTimes, report } = reading
    return {
      ...historySummary(history),
      name,
      bytes,
      format,
      leftOut,
      timeFallsLine,
      isByTimes,
      reading: { ...report, ambiguities, notes: [...report.notes, ...assumed.map(assumptionNote)] },
      models: fittingModels,
      chosen: defaultModelOf(history, fittingModels),
    }
  }

  async #read(
    inputs: readonly HistoryInput[],
    options: HistoryOpenOptions,
    progress?: (progress: ReadProgress) => void,
  ): Promise<Interpretation> {
    const reading = await readHistory(inputs, options, (update, estimatedBytes) => {
      if (progress !== undefined) this.#historyBytes = estimatedBytes
      if (this.#isMemoryUsedUp(0)) throw new UserError(memoryText(this.#setup.memoryMb))
      progress?.(update)
    })
    const { history, notes } = withStandardNames(reading.history)
    const report = { ...reading.report, notes: [...reading.report.notes, ...notes] }
    return { ...reading, history, report, recorded: reading.history, fittingModels: fittingModels(history) }
  }

  async runChecks(request: HistoryCheckSettings): Promise<HistoryAssessment> {
    const endMs = performance.now() + request.budgetSeconds * 1000
    const reading = this.#requireOpen()
    const models = await this.#resolveModels(reading, request)
    const isFinal = this.#alternatives === null && models.length === 1
    const first = this.#checkAllModels(reading, models, request, endMs, isFinal)
    const verdicts = await this.#checkAllReadings(first, request, endMs)
    const [model, ...agreeing] = models.map(({ id }) => id)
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
    if (this.#alternatives === null) return first
    const { inputs, options, ambiguities: all } = this.#alternatives
    // A user's model interprets results itself.
    const ambiguities = all.filter(({ kind }) => request.modelFile === null || kind !== 'result')
    const fixedMapping = firstReadings(
      all.filter((item) => item.needsRereading && item.readings.length === 1),
    )
    return checkAllReadings(first, ambiguities, async (mapping, changesModel) => {
      const bound = this.#boundReached(endMs, 0)
      if (bound !== null) return first.map(({ check }) => terminatedVerdict(check, bound))
      try {
        const reading = await this.#read(inputs, withMapping(withMapping(options, fixedMapping), mapping))
        const { operations } = reading.history
        if (
          validateRecording(reading.history) !== null ||
          !operations.some(({ outcome }) => outcome === 'ok')
        )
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
        return verdicts
      } catch (error) {
        if (!(error instanceof UserError)) throw error
        return error.message === memoryText(this.#setup.memoryMb)
          ? first.map(({ check }) => terminatedVerdict(check, 'memory'))
          : null
      }
    })
  }

  /** Checks against every model and returns the first one's verdicts. Throws a `UserError` if the models disagree. */
  #checkAllModels(
    reading: Interpretation,
    models: readonly HistoryModel[],
    request: HistoryCheckSettings,
    endMs: number,
    isFinal: boolean,
  ): Verdict[] {
    const all = models.map((model, index) => {
      const nowMs = performance.now()
      return this.#check(reading, model, request, nowMs + (endMs - nowMs) / (models.length - index), isFinal)
    })
    if (all.every((verdicts) => overallHistoryAnswer(verdicts) === overallHistoryAnswer(all[0]!)))
      return all[0]!
    const choices = models
      .map(({ id }, index) => `--model ${id} (${overallHistoryAnswer(all[index]!)})`)
      .join(', ')
    throw new UserError(problemAt(this.#name, textFor('logFormat.ambiguousModel', { choices })))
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
    const history = withInitialValue(historyFor(reading, request), model, this.#initialText(request.initial))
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
      const [verdict] = checkRecordedHistory(history, model, {
        checks: [check],
        level,
        // The time limit bounds the check; a step limit would be a second bound that the user did not set.
        stepsMax: Number.MAX_SAFE_INTEGER,
        pollLimits: (searchBytes) => this.#boundReached(untilMs, searchBytes),
        progress: ({ part }) => {
          const nowMs = performance.now()
          if (part > 0 && nowMs - reportedMs < pollIntervalMs) return
          reportedMs = nowMs
          this.#notify({ phase: 'judging', model: model.id, check, done, of: names.length, part })
        },
      })
      const supported = markUnknownIfNothingSucceeded(verdict!, history.operations)
      const reported = request.modelFile === null ? unknownIfChangeRepeats(supported, reading) : supported
      if (isFinal) this.#notify({ phase: 'judged', verdict: reported })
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

  /** Normalizes the initial value: the EDN reader drops the colon of a keyword, so the initial value must too. */
  #initialText(initial: string | null): string | null {
    const isKeyword = this.#requireOpen().format === 'edn' && initial !== null && /^:\S+$/.test(initial)
    return isKeyword ? JSON.stringify(initial.slice(1)) : initial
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
    const ids =
      requested === 'auto' ? await this.#candidateModels(reading, request) : [requested.toLowerCase()]
    const models = modelFile === null ? ids.map(requireModel) : [await modelOfFile(modelFile)]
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
    throw new UserError(modelFile === null ? await this.#withAdvice(problem, reading) : problem)
  }

  /** Adds the options under which the log fits a model. */
  async #withAdvice(problem: CatalogueText, reading: Interpretation): Promise<CatalogueText> {
    const { recorded, report } = reading
    if (this.#sample === null || reading !== this.#reading) return problem
    const advice = await suggestOptions(this.#sample, candidatesForMismatch(recorded, report))
    if (advice !== null) return textFor('logFormat.modelHint', { problem, advice })
    const column = report.columns.find(({ field }) => field === 'f')?.name
    if (column === undefined || report.format === 'edn' || report.format === 'run') return problem
    return textFor('logFormat.renameHint', {
      problem,
      options: optionsText({ values: { [column]: { NAME: 'OPERATION' } } }),
    })
  }

  async #candidateModels(reading: Interpretation, request: HistoryCheckSettings): Promise<readonly string[]> {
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
    throw new UserError(await this.#withAdvice(problem, reading))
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
    return (
      (usedMemoryBytes() ?? this.#historyBytes + searchBytes) >
      memoryFractionMax * this.#setup.memoryMb * 1_048_576
    )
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

function firstReadings(ambiguities: readonly Ambiguity[]): Mapping {
  return ambiguities.reduce<Mapping>((all, { readings }) => withMapping(all, readings[0]!), {})
}

function assumptionNote({ readings }: Ambiguity): CatalogueText {
  const options = optionsText(readings[0]!)
  return readings.length === 1
    ? textFor('logFormat.assumed', { options })
    : textFor('logFormat.assumedAndOthersChecked', { options })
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
