import * as v from 'valibot'
import { channel, parameter } from '../../../contract/channel-row.ts'
import { id, text, wholeNumber } from '../../../contract/guard/field.ts'
import { fileName, offset, uploadChunkLengthMax } from '../../../contract/guard/parameter-guards.ts'
import type { HistorySample, SerializedOperation } from '../../../contract/history.ts'
import type { Verdict } from '../../../core/model/verdict.ts'
import {
  historyCheckRequestGuard,
  historyFormatGuard,
  historyParseOptionsGuard,
  historySourceGuard,
} from './history-guard.ts'
import type {
  HistoryCheckRequest,
  HistoryModelInfo,
  HistoryParseOptions,
  HistoryProblem,
  HistorySource,
  OpenedHistory,
} from './history.ts'

/** The requests of the Histories screen. */
export const historyChannels = {
  /** The history models, in display order. */
  'histories.models': channel().returns<readonly HistoryModelInfo[]>(),
  'histories.samples': channel().returns<readonly HistorySample[]>(),
  /** Starts a file upload and returns its id. Earlier uploads are discarded, unless `after` names the last one. */
  'histories.upload': channel(
    ['name', fileName],
    parameter<string | undefined>('after', v.optional(id)),
  ).returns<string>(),
  /** The next bytes of the file, base64, in order. */
  'histories.send': channel(['upload', id], ['content', text(uploadChunkLengthMax)]).returns<void>(),
  /**
   * Reads a history and keeps it open, replacing the previous one. An invalid file resolves to a `HistoryProblem`
   * instead of rejecting.
   */
  'histories.open': channel(
    parameter<HistorySource>('source', historySourceGuard),
    ['format', historyFormatGuard],
    parameter<HistoryParseOptions | undefined>('choices', v.optional(historyParseOptionsGuard)),
  ).returns<OpenedHistory | HistoryProblem>(),
  /** The history that is open; null if there is none. */
  'histories.get': channel().returns<OpenedHistory | null>(),
  /** Operations of the open history with `index` in [from, from + limit). */
  'histories.operations': channel(['from', offset], ['limit', wholeNumber(1, 50_000)]).returns<
    readonly SerializedOperation[]
  >(),
  /** Checks the open history. Returns one verdict per check, in the model's order. */
  'histories.check': channel(parameter<HistoryCheckRequest>('question', historyCheckRequestGuard)).returns<
    readonly Verdict[]
  >(),
  /** Cancels the current work: a pending read is rejected, and every unfinished check answers unknown. */
  'histories.cancel': channel().returns<void>(),
}
