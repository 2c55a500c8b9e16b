/** Finds the reason that a way quotes, by replaying a run's nodes. */
import { Replayer, type ReplaySetup } from '../../replay/replayer.ts'
import type { Reason } from '../../model/display/guide.ts'
import { reasonOf } from '../../protocol/_parts/commentary.ts'
import type { Protocol } from '../../protocol/contract.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { AttemptState } from '../../lab/incident/attempt.ts'
import type { IncidentWay } from '../../lab/incident/incident.ts'

/** Null unless a node gave it between the attempt's first action and its outcome, and this build replays the run so far. */
export function quotedReason(
  { quote }: IncidentWay,
  { actions, outcome }: AttemptState,
  setup: ReplaySetup,
  events: Iterable<TraceEvent>,
): Reason | null {
  if (quote === undefined || setup.protocol.guide === undefined) return null
  let found: Reason | null = null
  let isListening = false
  const create: Protocol['create'] = (context, disk) =>
    setup.protocol.create(
      {
        ...context,
        say(id, operands = {}) {
          if (isListening && id === quote.reason && context.self === (quote.node ?? context.self))
            found ??= reasonOf(setup.protocol, context, id, operands)
        },
      },
      disk,
    )
  const replayer = new Replayer({ ...setup, protocol: { ...setup.protocol, create } })
  for (const event of events) {
    if (found !== null || replayer.difference !== null || event.timeUs > (outcome?.atUs ?? Infinity)) break
    isListening = event.timeUs >= (actions[0]?.atUs ?? 0)
    replayer.observe(event)
  }
  return found
}
