import * as v from 'valibot'
import { presetTopics, publicationKinds } from '../preset.ts'
import { experimentGuard } from './experiment-guard.ts'
import { choice, list, record, text, translated, wholeNumber } from './field.ts'

const localised = translated(text(1_000, 1))
const keywords = list(text(100, 1), 20)

/**
 * A preset file in resources/presets; the file name is the preset's id. `story` is the description, and `unpromised`
 * expects a violation of a property that is not guaranteed.
 */
export const presetGuard = record({
  title: localised,
  story: localised,
  keywords: v.optional(translated(keywords)),
  formerName: v.optional(text(1_000, 1)),
  topic: v.optional(choice(presetTopics)),
  position: v.optional(wholeNumber(0, 10_000)),
  expected: choice(['ok', 'illegal', 'unpromised']),
  experiment: experimentGuard,
  published: v.optional(
    record({
      kind: choice(publicationKinds),
      account: localised,
      simplified: localised,
      sources: list(text(300, 1), 10),
    }),
  ),
  comparison: v.optional(record({ setting: text(200, 1), label: localised, effect: localised })),
})
