/** Reads a log under the mapping that explains it best, and keeps the questions that the data leaves open. */
import { UserError } from '../../../contract/user-error.ts'
import { isAboutProcess, type Ambiguity } from '../core/history/ambiguity/ambiguity.ts'
import { ColumnSurvey } from '../core/history/mapping/column-survey.ts'
import { mappingDraft } from '../core/history/mapping/mapping-draft.ts'
import { optionsText, withMapping, type Mapping } from '../core/history/mapping/mapping.ts'
import type { ReadingReport } from '../core/history/reading-report.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { UnreadableHistory, type HistoryReadOptions } from './history-file.ts'
import type { HistoryInput } from './history-inputs.ts'
import { repairsOf, searchMappings, type Advice } from './mapping-search.ts'
import { settle, type Read, type Settled } from './settled-reading.ts'

export interface Interpretation extends Settled {
  /** The options without what was assumed. */
  readonly givenMapping: HistoryReadOptions
  /** For a history that fits no model, a mapping under which it would. */
  readonly advice: Advice | null
}

/** Throws a `UserError` if the files cannot be read. */
export async function interpret(
  inputs: readonly HistoryInput[],
  given: HistoryReadOptions,
  read: Read,
): Promise<Interpretation> {
  const options = { ...given, given }
  const attempt = (mapping: Mapping): Promise<Settled | UnreadableHistory> =>
    settle(withMapping(options, mapping), read)
  let result = await attempt({})
  const repairs = repairsOf(result, inputs.length > 1, options)
  const { ambiguity, advice } = await searchMappings(inputs, options, repairs)
  if (ambiguity !== null) {
    const repaired = await attempt(ambiguity.readings[0]!)
    if (repaired instanceof UnreadableHistory) throw repaired.with({}, ambiguity.readings[0]!)
    // The process is asked about first: it is stated, and so no longer questioned, in the other readings of any question.
    const questions = repaired.ambiguities.toSorted(
      (a, b) => Number(isAboutProcess(b)) - Number(isAboutProcess(a)),
    )
    result = { ...repaired, ambiguities: [ambiguity, ...questions] }
  }
  if (result instanceof UnreadableHistory) {
    if (advice === null) throw result
    const expected = textFor('logFormat.expected.mapping', { advice: advice.text })
    throw result.with({ expected, repairs: [advice.mapping] }, advice.mapping)
  }
  const { report, ambiguities } = result
  const notes = [
    ...report.notes,
    ...ambiguities.filter(({ needsRereading }) => needsRereading).map(assumptionNote),
  ]
  return { ...result, report: { ...report, ambiguities, notes }, givenMapping: given, advice }
}

function assumptionNote({ readings }: Ambiguity): CatalogueText {
  const options = optionsText(readings[0]!)
  return readings.length === 1
    ? textFor('logFormat.assumed', { options })
    : textFor('logFormat.assumedAndOthersChecked', { options })
}

/** The mapping to edit for a log that gets no verdict. It lists the columns of all records that can be parsed. */
export async function draftFor(
  inputs: readonly HistoryInput[],
  options: HistoryReadOptions,
  report: ReadingReport,
  read: (input: HistoryInput, options: HistoryReadOptions) => Promise<unknown>,
): Promise<Mapping> {
  const survey = new ColumnSurvey()
  for (const input of inputs)
    await read(input, { ...options, survey }).catch((error: unknown) => {
      if (!(error instanceof UserError)) throw error
    })
  const { map, values = {}, order, numbers = 'auto', patterns } = options
  return mappingDraft(survey, report, { map, values, order, numbers, ...(patterns && { patterns }) })
}
