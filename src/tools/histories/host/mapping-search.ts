/** Finds the mappings that explain a log which cannot be read or fits no model, by trying them on its start. */
import { UserError } from '../../../contract/user-error.ts'
import { validateRecording } from '../../../core/check/history/validate-recording.ts'
import { closestModel } from '../core/check/history/model-choice.ts'
import { anyShape } from '../../../core/check/objects/operation-shape.ts'
import { clientOf, isAboutProcess, type Ambiguity } from '../core/history/ambiguity/ambiguity.ts'
import { columnCandidates } from '../core/history/mapping/column-guesses.ts'
import { counterevidence, explain, fillMin, isUnitTooSmall, timing } from '../core/history/explanation.ts'
import { namesDuration } from '../core/history/mapping/field-names.ts'
import { sampleLength } from '../core/history/formats/history-format.ts'
import { quoted } from '../core/history/history-problem.ts'
import { contradicts, optionsText, withMapping, type Mapping } from '../core/history/mapping/mapping.ts'
import { mappingCandidates } from '../core/history/mapping/mapping-candidates.ts'
import { operationInName } from '../core/history/mapping/standard-names.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { readHistory, UnreadableHistory, type HistoryReadOptions } from './history-file.ts'
import type { HistoryInput } from './history-inputs.ts'
import { settle, type Settled } from './settled-reading.ts'

/** A mapping that the user has to confirm, and its options. */
export interface Advice {
  readonly mapping: Mapping
  readonly text: CatalogueText | string
}

export interface FoundMappings {
  /** The mappings that explain the log, if the data alone supports them. */
  readonly ambiguity: Ambiguity | null
  /** Otherwise the most likely mapping, if any works. */
  readonly advice: Advice | null
}

/** A mapping under which the log is well-formed and fits a model. */
interface Trial {
  readonly mapping: Mapping
  readonly weight: number
  readonly fill: number | null
  readonly isExplained: boolean
  readonly hasClients: boolean
  /** Whether the name or the values of the column that it takes for the process say that it holds something else. */
  readonly isProcessDisputed: boolean
  /** Whether it needs no column of results to be ignored. */
  readonly keepsResults: boolean
}

const sampleBytesMax = 2 ** 17
/** Bounds on the search. */
const trialsMax = 300
const trialBytesMax = 2 ** 23
const depthMax = 8
const readingsMax = 6

/** Returns the mappings to try next. Operations are renamed only if the history is close to a register's. */
export function repairsOf(
  result: Settled | UnreadableHistory,
  hasSeveralFiles: boolean,
  { hasOwnModel }: HistoryReadOptions,
): Mapping[] {
  if (result instanceof UnreadableHistory)
    return [...(result.problem.repairs ?? []), ...columnCandidates(result.report, hasSeveralFiles)]
  if (result.fittingModels.length > 0 || hasOwnModel === true) return []
  const closest = closestModel(result.history)
  const isNearRegister = closest === null || closest.initialShape === anyShape
  return isNearRegister
    ? mappingCandidates(result.recorded.operations, result.report.columns)
    : [{ numbers: 'unquoted' }]
}

/** Extends the repairs until the log parses and fits a model, and keeps those that explain it best. */
export async function searchMappings(
  all: readonly HistoryInput[],
  given: HistoryReadOptions,
  repairs: readonly Mapping[],
): Promise<FoundMappings> {
  if (repairs.length === 0) return { ambiguity: null, advice: null }
  const { inputs, options } = await sampleOf(all, given)
  const bytes = inputs.reduce((sum, { bytesTotal }) => sum + bytesTotal!, 1)
  let trialsLeft = Math.max(depthMax, Math.min(trialsMax, trialBytesMax / bytes))
  const trials: Trial[] = []
  const tried = new Set([''])
  async function complete(mapping: Mapping, depth: number): Promise<void> {
    if (contradicts(given, mapping)) return
    if (depth > depthMax || tried.size === tried.add(optionsText(mapping)).size || trialsLeft-- <= 0) return
    const result = await settle(withMapping(options, mapping), (mapped) => readHistory(inputs, mapped)).catch(
      (error: unknown) => {
        if (error instanceof UserError) return null
        throw error
      },
    )
    if (result === null) return
    if (!(result instanceof UnreadableHistory)) trials.push(...trialOf(mapping, result))
    for (const next of repairsOf(result, inputs.length > 1, options))
      await complete(withMapping(mapping, next), depth + 1)
  }
  for (const repair of repairs) await complete(repair, 1)
  const ranked = bestOf(trials).toSorted((a, b) => (b.fill ?? 0) - (a.fill ?? 0))
  const hasSmallUnit = Object.values(ranked[0]?.mapping.map ?? {}).some((to) => /^duration_[num]s$/.test(to))
  const best = hasSmallUnit && isUnitTooSmall(ranked[0]!.fill) ? [] : ranked
  const readings = best.map(({ mapping }) => mapping)
  const isSupported = ({ mapping, isExplained }: Trial): boolean => isExplained && !needsConfirmation(mapping)
  if (best.length > 0 && best.length <= readingsMax && trialsLeft >= 0 && best.every(isSupported))
    return { ambiguity: layoutAmbiguity(readings), advice: null }
  const [mapping] = readings
  if (mapping === undefined) return { ambiguity: null, advice: null }
  const [words, column] = [optionsText(mapping), guessedDuration(mapping)]
  const text =
    column === undefined ? words : textFor('logFormat.ifDuration', { options: words, column: quoted(column) })
  return { ambiguity: null, advice: { mapping, text } }
}

/** Whether a mapping claims what the data cannot show: what an operation does, or that records do not matter. */
function needsConfirmation(mapping: Mapping): boolean {
  const { map = {}, values = {} } = mapping
  const isEvident = ([text, meaning]: [string, string]): boolean =>
    /^(?:invoke|return|info|fail|nemesis)$/.test(meaning) || meaning === operationInName(text)
  return (
    guessedDuration(mapping) !== undefined ||
    Object.values(map).some((to) => to === 'expected' || to === 'transaction') ||
    !Object.values(values).every((to) => Object.entries(to).every(isEvident))
  )
}

/** The column that is taken for a duration although its name does not say so. Any small number could be one. */
function guessedDuration({ map = {} }: Mapping): string | undefined {
  return Object.keys(map).find((name) => map[name]!.startsWith('duration') && !namesDuration(name))
}

/** A mapping that leaves no successful operation, or loses the times, is no reading of the log. */
function trialOf(mapping: Mapping, { history, fittingModels, report, ambiguities }: Settled): Trial[] {
  const { operations } = history
  const losesTimes = history.order !== 'realtime' && report.ignored.length > 0
  const isUsable = fittingModels.length > 0 && !losesTimes && validateRecording(history) === null
  if (!isUsable || !operations.some(({ f, outcome }) => outcome === 'ok' && f !== 'write' && f !== 'delete'))
    return []
  const [explanation, { fill }] = [explain(operations), timing(operations)]
  const hasEarlyRead = explanation.explained.some(({ operation, write }) => write.call > operation.return)
  if (guessedDuration(mapping) !== undefined && (hasEarlyRead || (fill ?? 1) < fillMin / 10)) return []
  // Any column with few values explains reads, so a guessed one must tell the writes apart.
  const guessesValues = Object.values(mapping.map ?? {}).includes('value')
  const weightMin = guessesValues ? explanation.explained.length / 2 : 0
  const deletes = operations.filter(({ f }) => f === 'delete')
  const shares = [...Map.groupBy(operations, clientOf).values()]
  const isShared = shares.every(({ length }) => length < 0.9 * operations.length)
  return [
    {
      mapping,
      // A value on a delete, and a read that never finds nothing after one, suggest a column that is always filled.
      weight:
        explanation.weight +
        (deletes.length > 0 ? explanation.empty.length / 2 : 0) -
        deletes.filter(({ input }) => input !== null).length,
      fill,
      isExplained: explanation.weight > weightMin && counterevidence(explanation).length === 0,
      keepsResults: !ambiguities.some(
        ({ readings, needsRereading }) =>
          needsRereading && Object.values(readings[0]!.map ?? {}).includes('ignore'),
      ),
      isProcessDisputed: ambiguities.some((it) => isAboutProcess(it) && it.isOnlyForViolations !== true),
      hasClients: isShared && (operations.length < 12 || shares.length <= operations.length / 2),
    },
  ]
}

/** Narrows the trials by each criterion that some of them meet. */
function bestOf(trials: readonly Trial[]): readonly Trial[] {
  const highest = (all: readonly Trial[], measure: 'weight' | 'fill'): number =>
    Math.max(...all.map((trial) => trial[measure] ?? 0))
  const criteria: ((trial: Trial, all: readonly Trial[]) => boolean)[] = [
    ({ isExplained }) => isExplained,
    ({ keepsResults }) => keepsResults,
    ({ weight }, all) => weight >= 0.9 * highest(all, 'weight'),
    ({ isProcessDisputed }) => !isProcessDisputed,
    ({ hasClients }) => hasClients,
    ({ fill }, all) => highest(all, 'fill') < fillMin || (fill ?? 0) > highest(all, 'fill') / 100,
    ({ mapping }) => !needsConfirmation(mapping),
  ]
  return criteria.reduce((all, criterion) => {
    const meeting = all.filter((trial) => criterion(trial, all))
    return meeting.length > 0 ? meeting : all
  }, trials)
}

function layoutAmbiguity(readings: readonly Mapping[]): Ambiguity {
  const names = new Set(readings.flatMap(({ map, values }) => Object.keys({ ...map, ...values })))
  const meaning = ({ map, values }: Mapping, name: string): string =>
    JSON.stringify([map?.[name], values?.[name]])
  const open = [...names].filter((name) =>
    readings.some((reading) => meaning(reading, name) !== meaning(readings[0]!, name)),
  )
  const question = textFor('logFormat.question.layout', {
    columns: open.map(quoted).join(', '),
    count: open.length,
  })
  return { question, readings, needsRereading: true }
}

async function sampleOf(
  all: readonly HistoryInput[],
  options: HistoryReadOptions,
): Promise<{ inputs: HistoryInput[]; options: HistoryReadOptions }> {
  const inputs: HistoryInput[] = []
  let isTruncated = false
  for (const input of all) {
    const chunks: Uint8Array[] = []
    let bytes = 0
    for await (const chunk of input.chunks()) {
      chunks.push(chunk.subarray(0, sampleBytesMax - bytes))
      bytes += chunks.at(-1)!.length
      if (bytes === sampleBytesMax) break
    }
    // A stream that failed to parse has buffered only the part that the reader consumed.
    isTruncated ||= bytes !== input.bytesTotal && bytes > sampleLength
    inputs.push({
      name: input.name,
      bytesTotal: bytes,
      async *chunks() {
        yield* chunks
      },
    })
  }
  return { inputs, options: { ...options, isSample: isTruncated } }
}
