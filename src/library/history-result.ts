/** `checkHistory`: the reader and the checkers of `faultline check`, in the calling thread. */
import { Readable } from 'node:stream'
import type { HistoryOptions, HistoryResult } from 'faultline'
import * as v from 'valibot'
import { list, numberWithin, record, text } from '../contract/guard/field.ts'
import { guarded } from '../contract/guard/guarded.ts'
import { mappingGuard } from '../contract/guard/history-guard.ts'
import { Refusal } from '../contract/refusal.ts'
import { offeredReadings, withMapping } from '../core/history/mapping.ts'
import { speak } from '../core/i18n/speak.ts'
import { phrase } from '../core/model/sentence.ts'
import { checkDefaults, openingDefaults } from '../host/histories/history-check.ts'
import { overall } from '../host/histories/history-result.ts'
import { HistorySession } from '../host/histories/history-session.ts'
import { readMapping } from '../host/histories/written-mapping.ts'

const optionsGuard = record({
  model: v.optional(text(100, 1), 'auto'),
  checks: v.optional(list(text(100, 1), 100)),
  level: v.optional(text(100, 1)),
  mapping: v.optional(
    v.lazy((value) => (typeof value === 'string' ? text(4096, 1) : mappingGuard)),
    {},
  ),
  initial: v.optional(v.unknown()),
  clockSkewMs: v.optional(numberWithin(0, 86_400_000), 0),
})

export async function historyResult(
  history: string | readonly object[],
  options: HistoryOptions,
): Promise<HistoryResult> {
  const {
    model,
    checks = null,
    level = null,
    mapping,
    initial,
    clockSkewMs,
  } = guarded(optionsGuard, options, 'options')
  if (typeof history !== 'string' && !Array.isArray(history))
    throw new Refusal(phrase`history: expected the text of a history or an array of events`)
  const lines =
    typeof history === 'string' ? history : history.map((event) => `${JSON.stringify(event)}\n`).join('')
  const session = new HistorySession(
    { cancelled: new Int32Array(1), memoryMb: openingDefaults.memoryMb },
    () => undefined,
  )
  const opening = withMapping(
    { ...openingDefaults, clockSkewMs },
    typeof mapping === 'string' ? readMapping(mapping) : mapping,
  )
  await session.open('history', Readable.from([Buffer.from(lines)]), null, opening)
  const found = await session.runChecks({
    ...checkDefaults,
    model,
    checks,
    level,
    initial: initial === undefined ? null : JSON.stringify(initial),
  })
  const readings = found.verdicts.map(offeredReadings).find(({ length }) => length > 0)
  return {
    answer: overall(found.verdicts),
    model: found.model,
    verdicts: found.verdicts.map(({ check, answer, sentence }) => ({
      check,
      answer,
      sentence: speak(sentence, 'en'),
    })),
    ...(readings !== undefined && { readings: [...readings] }),
  }
}
