import { UserError } from '../../../../../src/contract/user-error.ts'
import { parseMapOption } from '../../../../../src/tools/histories/host/user-mapping.ts'
import {
  mappingJson,
  offeredReadings,
  withMapping,
  type Mapping,
} from '../../../../../src/tools/histories/core/history/mapping/mapping.ts'
import { checkDefaults, openDefaults } from '../../../../../src/tools/histories/host/history-check.ts'
import { streamInput } from '../../../../../src/tools/histories/host/history-inputs.ts'
import { checkLines, checkResult } from '../../../../../src/tools/histories/host/history-result.ts'
import { HistorySession } from '../../../../../src/tools/histories/host/history-session.ts'

export interface CheckLogResult {
  readonly answer: 'ok' | 'illegal' | 'unknown' | 'refused'
  readonly text: string
}

export type LogOptions = Mapping & {
  model?: string
  initial?: string | null
  checks?: string[] | null
  hasOwnModel?: boolean
  clockSkewMs?: number
  isStrict?: boolean
  /** By default a guess counts as accepted, so that the answer shows how good the suggested mapping is. */
  acceptsGuess?: boolean
}

/** Returns the verdict and output of `faultline check` for these texts, named `a`, `b` and so on. */
export async function checkLog(
  texts: string | readonly string[],
  options?: LogOptions,
): Promise<CheckLogResult> {
  const { answer, text } = await inspectLog(texts, options)
  return { answer, text }
}

/** Also returns what the JSON has, and the mapping that `--save-mapping` writes. */
export async function inspectLog(
  texts: string | readonly string[],
  { model = 'auto', initial = null, checks = null, acceptsGuess = true, ...mapping }: LogOptions = {},
) {
  let draft: Mapping = {}
  const session = new HistorySession({ cancelled: new Int32Array(1), memoryMb: 4096 }, (progress) => {
    if (progress.phase === 'refused') draft = progress.report.mapping ?? {}
  })
  const inputs = [texts]
    .flat()
    .map((text, at) => streamInput(String.fromCharCode(97 + at), bytesOf(text), null))
  const asSaved = (whole: Mapping): Mapping => JSON.parse(mappingJson(whole)) as Mapping
  try {
    const summary = await session.openInputs('log', inputs, withMapping(openDefaults, mapping))
    draft = summary.reading.mapping ?? {}
    const assessment = await session.runChecks({ ...checkDefaults, model, initial, checks, acceptsGuess })
    const { answer, provisional, verdicts, operations, ...json } = checkResult(
      'log',
      summary,
      assessment,
      'en',
    )
    return {
      answer: answer as CheckLogResult['answer'],
      text: checkLines(summary, assessment, 'en').join('\n'),
      provisional,
      evidence: { verdicts, operations },
      readings: assessment.verdicts.map(offeredReadings).find(({ length }) => length > 0) ?? [],
      saved: asSaved(json.summary!.reading.mapping),
    }
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    const answer = 'refused' as CheckLogResult['answer']
    return {
      answer,
      text: error.message,
      provisional: false,
      evidence: null,
      readings: [],
      saved: asSaved(draft),
    }
  }
}

async function* bytesOf(text: string): AsyncGenerator<Uint8Array> {
  yield Buffer.from(text)
}

const shellWord = String.raw`(?:'(?:[^']|'\\'')*'|"[^"]*"|[^\s'"]*[^\s'".;)])`
const option = String.raw`--(map|order|numbers|model) (${shellWord})`

/** Parses each sequence of options in a message, as a POSIX shell and the CLI would. */
export function parseSuggestedOptions(text: string): (Mapping & { model?: string })[] {
  return [...text.matchAll(new RegExp(`${option}(?: ${option})*`, 'g'))].map(([run]) =>
    [...run.matchAll(new RegExp(option, 'g'))].reduce<Mapping>((before, [, name, rawValue]) => {
      const value = /^['"]/.test(rawValue!)
        ? rawValue!.slice(1, -1).replaceAll(String.raw`'\''`, "'")
        : rawValue!
      return name === 'map' ? parseMapOption(value, before) : { ...before, [name!]: value }
    }, {}),
  )
}

/** Applies the first suggestion of each error until there is a verdict or only a template remains. */
export async function applySuggestions(
  texts: string | readonly string[],
): Promise<CheckLogResult & { readonly suggestionsApplied: number; readonly isStuck: boolean }> {
  let mapping: Mapping = {}
  for (let suggestionsApplied = 0; ; suggestionsApplied++) {
    const checked = await checkLog(texts, mapping)
    const hasSuggestion = checked.answer === 'refused' && !/COLUMN|OPERATION/.test(checked.text)
    const [advice] = hasSuggestion ? parseSuggestedOptions(checked.text) : []
    if (advice === undefined || suggestionsApplied === 4)
      return { ...checked, suggestionsApplied, isStuck: advice !== undefined }
    mapping = withMapping(mapping, advice)
  }
}
