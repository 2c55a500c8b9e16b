import { fittingModels } from '../core/check/history/model-choice.ts'
import type { Ambiguity } from '../core/history/ambiguity/ambiguity.ts'
import { withMapping, type Mapping } from '../core/history/mapping/mapping.ts'
import { withStandardNames } from '../core/history/mapping/standard-names.ts'
import type { RecordedHistory } from '../../../core/history/recorded-history.ts'
import { UnreadableHistory, type HistoryReadOptions, type ParsedHistory } from './history-file.ts'

/** A history under the first reading of each of its `ambiguities`. */
export interface Settled extends ParsedHistory {
  /** The history with the file's own operation names; `history` has those of the built-in models. */
  readonly recorded: RecordedHistory
  readonly fittingModels: readonly string[]
  /** The mapping, including what was assumed. */
  readonly mapping: Mapping
}

export type Read = (options: HistoryReadOptions) => Promise<ParsedHistory>

/** Bounds the assumptions, each of which needs the files to be parsed again. */
const assumptionsMax = 8

/** Reads the files until no question asks for another reading. */
export async function settle(options: HistoryReadOptions, read: Read): Promise<Settled | UnreadableHistory> {
  const assumed: Ambiguity[] = []
  try {
    for (let mapping = options; ;) {
      const reading = await read(mapping)
      const next = reading.ambiguities.find(({ needsRereading }) => needsRereading)
      if (next !== undefined && assumed.length < assumptionsMax) {
        assumed.push(next)
        mapping = withMapping(mapping, next.readings[0]!)
        continue
      }
      const { history, notes } = withStandardNames(reading.history)
      return {
        ...reading,
        history,
        recorded: reading.history,
        report: { ...reading.report, notes: [...reading.report.notes, ...notes] },
        fittingModels: fittingModels(history),
        mapping,
        ambiguities: [...assumed, ...reading.ambiguities.filter((item) => item !== next)],
      }
    }
  } catch (error) {
    if (error instanceof UnreadableHistory) return error
    throw error
  }
}
