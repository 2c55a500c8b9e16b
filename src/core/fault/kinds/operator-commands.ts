import type { FaultKind } from '../../model/fault.ts'
import type { NodeId } from '../../model/identity.ts'
import type { AdminCommand } from '../../model/input.ts'
import type { ActiveFault, FaultDefinition, FaultContext, FaultSources } from './fault-definition.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    'transfer-leadership': { readonly target: Target }
    'add-member': { readonly target: Target }
    'add-learner': { readonly target: Target }
    'remove-member': { readonly target: Target }
    /** Manual failover: the target is ordered to take over, regardless of the current leader. */
    promote: { readonly target: Target }
    /** One of the actions of a real system's adapter. */
    action: { readonly target: Target; readonly name: string }
  }
}

/** Operator commands. They are not failures, but are scheduled like faults to test their interaction with failures. */
type OperatorCommandKind = Extract<
  FaultKind,
  'transfer-leadership' | 'add-member' | 'add-learner' | 'remove-member'
>

const draw = (_: FaultSources) => ({ target: 'random' }) as const

/** Sends a command about the target to the leader, if there is one. */
function leaderCommand(
  commandFor: (node: NodeId) => AdminCommand,
): Pick<FaultDefinition<OperatorCommandKind>, 'draw' | 'begin'> {
  return {
    draw,
    begin(active, node, { actuator, leader }: FaultContext) {
      for (const leaderId of leader()) sendCommand(active, actuator, leaderId, commandFor(node))
    },
  }
}

function sendCommand(
  active: Pick<ActiveFault, 'commandsGiven'>,
  actuator: FaultContext['actuator'],
  node: NodeId,
  command: AdminCommand,
): void {
  actuator.administer(node, command)
  active.commandsGiven++
}

export const transferLeadership: FaultDefinition<'transfer-leadership'> = {
  group: 'order',
  targetType: 'nodes',
  command: 'transferLeadership',
  ...leaderCommand((to) => ({ kind: 'transferLeadership', to })),
}

export const addMember: FaultDefinition<'add-member'> = {
  group: 'order',
  targetType: 'nodes',
  command: 'addMember',
  ...leaderCommand((node) => ({ kind: 'addMember', node })),
}

export const addLearner: FaultDefinition<'add-learner'> = {
  group: 'order',
  targetType: 'nodes',
  command: 'addLearner',
  ...leaderCommand((node) => ({ kind: 'addLearner', node })),
}

export const removeMember: FaultDefinition<'remove-member'> = {
  group: 'order',
  targetType: 'nodes',
  command: 'removeMember',
  ...leaderCommand((node) => ({ kind: 'removeMember', node })),
}

/** Sent to the target itself, regardless of the current leader. */
export const promote: FaultDefinition<'promote'> = {
  group: 'order',
  targetType: 'nodes',
  command: 'promote',
  draw,
  begin(active, node, { actuator, isUp }) {
    if (isUp(node)) sendCommand(active, actuator, node, { kind: 'promote' })
  },
}

export const action: FaultDefinition<'action'> = {
  group: 'order',
  targetType: 'nodes',
  command: 'action',
  fields: [{ kind: 'action', name: 'name', initialValue: '' }],
  draw: () => ({ target: 'random', name: '' }),
  begin(active, node, { actuator, isUp }) {
    if (isUp(node)) sendCommand(active, actuator, node, { kind: 'action', name: active.fault.name })
  },
}
