/** Validates the stored rows of a run's moves. A move is a fault, a heal or an intervention; see `MoveRow`. */
import * as v from 'valibot'
import type { Fault } from '../../core/model/fault.ts'
import type { MoveRow } from '../../core/trace/move-row.ts'
import { flag, isObject, list, numberWithin, record, text, unknownChoice, wholeNumber } from './field.ts'
import { faultActionGuard, faultGuard } from './fault-guard.ts'
import { interventionGuard } from './intervention-guard.ts'
import { catalogueTextGuard } from './run-guard.ts'
import { meaningFields } from './meaning-guard.ts'

const time = numberWithin(0, Number.MAX_SAFE_INTEGER)
const count = wholeNumber(0, Number.MAX_SAFE_INTEGER)
const faultId = text(20, 1)
const nodeName = text(40, 1)
const tracePosition = { seq: count, timeUs: time }
/** With `hasEvent`, the trace has an event for the move at this position. */
const settled = { ...tracePosition, hasEvent: flag() }

const outcome = v.variant(
  'kind',
  [
    record({ kind: v.literal('pending') }),
    record({ kind: v.literal('applied'), ...settled }),
    record({ kind: v.literal('lost'), ...settled }),
    record({ kind: v.literal('no-effect'), reason: v.nullable(catalogueTextGuard), ...settled }),
  ],
  unknownChoice(['pending', 'applied', 'lost', 'no-effect']),
)

/**
 * A fault as it was injected. `faultGuard` would limit its times to those that a schedule may have, so the times are
 * validated apart from the other fields.
 */
const injectedFault: v.GenericSchema<unknown, Fault> = v.pipe(
  v.unknown(),
  // `faultActionGuard` ignores the times, so it gets the whole fault as `settings`.
  v.transform((fault): unknown => (isObject(fault) ? { ...fault, settings: fault } : {})),
  v.object({ atMs: time, untilMs: v.nullable(time), settings: faultActionGuard }),
  v.transform(({ settings, atMs, untilMs }) => ({ ...settings, atMs, untilMs })),
)

/** Only a fault has an end. */
export const faultOrIntervention = v.lazy((move) =>
  isObject(move) && 'untilMs' in move ? faultGuard : interventionGuard,
)

/** Lets another run repeat the move, as in "the leader, once it has committed" in place of "n2 at 1.3 s". */
const rolesAndMoment = record({
  ...meaningFields,
  // The time from which to wait for the moment.
  fromMs: v.exactOptional(time),
  // The node that a selector, such as `leader`, stood for.
  selected: v.exactOptional(nodeName),
})

const common = {
  id: count,
  isManual: flag(),
  meaning: v.exactOptional(rolesAndMoment),
  // The move as it was scheduled, if that left its node or time open.
  planned: v.exactOptional(faultOrIntervention),
  // The simulator has added the move as the side effect of another.
  isImplied: v.exactOptional(v.literal(true)),
  ...tracePosition,
  outcome,
}

export const moveRowsGuard = list(
  v.variant(
    'kind',
    [
      record({ kind: v.literal('fault'), fault: faultId, action: injectedFault, ...common }),
      record({ kind: v.literal('heal'), fault: faultId, plannedUntilMs: v.nullable(time), ...common }),
      record({ kind: v.literal('intervention'), action: interventionGuard, ...common }),
    ],
    unknownChoice(['fault', 'heal', 'intervention']),
  ),
  10_000_000,
) satisfies v.GenericSchema<unknown, readonly MoveRow[]>
