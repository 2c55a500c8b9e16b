import { experimentGuard } from './experiment-guard.ts'
import { mapOf, record, text, wholeNumber } from './field.ts'

/** More than any protocol allows, and few enough to draw. */
const nodesMax = 200

/** The shape of a draft. Unlike an experiment file, it may be unnamed. */
export const draftGuard = record({
  experiment: record({ ...experimentGuard.entries, name: text(200), nodes: wholeNumber(1, nodesMax) }),
  rejected: mapOf(text(200)),
})
