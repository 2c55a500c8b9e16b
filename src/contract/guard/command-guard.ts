import * as v from 'valibot'
import type { AdminCommand } from '../../core/model/input.ts'
import { problem, record, describeValue, text } from './field.ts'

const nodeId = text(10, 1)

/** An operator command. Whether the protocol supports it depends on the experiment. */
export const commandGuard = v.variant(
  'kind',
  [
    record({ kind: v.literal('transferLeadership'), to: nodeId }),
    record({ kind: v.literal('addMember'), node: nodeId }),
    record({ kind: v.literal('addLearner'), node: nodeId }),
    record({ kind: v.literal('removeMember'), node: nodeId }),
    record({ kind: v.literal('snapshot') }),
    record({ kind: v.literal('promote') }),
  ],
  (issue) => problem('experiment.unknownCommand', { input: describeValue(issue.input) }),
) satisfies v.GenericSchema<unknown, AdminCommand>

/** A command in a trace, where it may also be an adapter's action. Only a fault issues one. */
export const recordedCommandGuard = v.variant(
  'kind',
  [...commandGuard.options, record({ kind: v.literal('action'), name: text(40, 1) })],
  commandGuard.message,
) satisfies v.GenericSchema<unknown, AdminCommand>
