import * as v from 'valibot'
import { missReasons, moveRoles } from '../../core/model/meaning.ts'
import { choice, mapOf, numberWithin, record, text, wholeNumber } from './field.ts'

/** The fields of a move's `Meaning`. Whether its names and its moment exist depends on the experiment. */
export const meaningFields = {
  roles: v.exactOptional(mapOf(choice(moveRoles))),
  atMoment: v.exactOptional(text(100, 1)),
  momentNode: v.exactOptional(text(40, 1)),
  order: v.exactOptional(v.nullable(wholeNumber(0, 1_000_000))),
  missed: v.exactOptional(
    record({
      reason: choice(missReasons),
      waitedMs: numberWithin(0, 86_400_000),
      isManual: v.exactOptional(v.literal(true)),
    }),
  ),
}
