import { historyModels } from '../../../../src/tools/histories/core/check/history/history-models.ts'
import {
  findUnsupportedOperation,
  checkRecordedHistory,
} from '../../../../src/core/check/history/check-history.ts'
import type { RecordedHistory } from '../../../../src/core/history/recorded-history.ts'
import { hasMessage } from '../../../../src/core/text/catalogue.ts'
import type { CatalogueText } from '../../../../src/core/text/catalogue-text.ts'
import type { Verdict } from '../../../../src/core/model/verdict.ts'
import { formatText } from '../../../../src/core/text/format.ts'

/** Runs one check of one model. Throws if the history does not fit the model, which is a bug in the test. */
export function runCheck(model: string, check: string, history: RecordedHistory): Verdict {
  const historyModel = historyModels.find(({ id }) => id === model)!
  const unsupported = findUnsupportedOperation(history, historyModel)
  if (unsupported !== null) throw new Error(`operation ${unsupported.index}: ${unsupported.expected}`)
  return checkRecordedHistory(history, historyModel, { checks: [check] })[0]!
}

/**
 * Formats a verdict as one line: answer, operations and messages. Flags any placeholder left unfilled in either
 * language.
 */
export function formatVerdict({ answer, sentence, witness }: Verdict): string {
  const text = [sentence, ...witness.reasons].map(formatMessage).join(' ')
  const operations = answer === 'illegal' ? ` [${witness.operations.join(' ')}]` : ''
  return `${answer}${operations}: ${text}`
}

function formatMessage({ key, values }: CatalogueText): string {
  const [english, chinese] = (['en', 'zh-CN'] as const).map((language) =>
    !hasMessage(key) ? `{${key}}` : formatText({ key, values }, language),
  )
  const placeholder = /\{\w+\}/.exec(`${english} ${chinese}`)
  return placeholder === null ? english! : `UNFILLED ${placeholder[0]} in ${key}`
}
