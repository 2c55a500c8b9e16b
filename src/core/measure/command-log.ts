import type { NodeId } from '../model/identity.ts'
import type { AdminCommand } from '../model/input.ts'
import type { CommandRejectedNote } from '../model/note.ts'
import type { EventOf } from '../trace/event.ts'

/** An operator command about `node` that was rejected. `fault.refusal.<reason>` is the message key of the reason. */
export interface CommandRejection {
  readonly node: NodeId
  readonly reason: string
}

interface Command {
  readonly fault: string
  readonly kind: AdminCommand['kind']
  readonly node: NodeId
  isDelivered: boolean
  refusal: string | null
}

const commandOfFault = new Map<string, AdminCommand['kind']>([
  ['transfer-leadership', 'transferLeadership'],
  ['add-member', 'addMember'],
  ['add-learner', 'addLearner'],
  ['remove-member', 'removeMember'],
  ['promote', 'promote'],
])

/**
 * Matches the nodes' rejections with the faults that issued the commands. A rejection belongs to the last delivered
 * command about its node. A light recording omits deliveries, so there the last issued command is used.
 */
export class CommandLog {
  readonly #commands: Command[] = []
  readonly #latestAbout = new Map<NodeId, Command | undefined>()

  injected({ fault, faultKind, targets }: EventOf<'injected'>): void {
    const kind = commandOfFault.get(faultKind)
    if (kind === undefined) return
    for (const node of targets) {
      const command: Command = { fault, kind, node, isDelivered: false, refusal: null }
      this.#commands.push(command)
      this.#latestAbout.set(node, command)
    }
  }

  administered({ node: receiver, command }: EventOf<'administered'>): void {
    if (command.kind === 'snapshot' || command.kind === 'action') return
    const node = 'to' in command ? command.to : 'node' in command ? command.node : receiver
    // No command matches if an intervention, rather than a fault, issued it.
    const issued = this.#commands.findLast(
      (candidate) => !candidate.isDelivered && candidate.kind === command.kind && candidate.node === node,
    )
    if (issued !== undefined) issued.isDelivered = true
    this.#latestAbout.set(node, issued)
  }

  refused({ node, reason }: CommandRejectedNote): void {
    const command = this.#latestAbout.get(node)
    if (command !== undefined) command.refusal ??= reason
  }

  healed({ fault, effect }: EventOf<'healed'>): void {
    if (effect.commandsGiven > 0) return
    for (const command of this.#commands)
      if (command.fault === fault) command.refusal = command.kind === 'promote' ? 'nodeDown' : 'noLeader'
  }

  /** The rejected commands, by fault id. */
  refusals(): ReadonlyMap<string, readonly CommandRejection[]> {
    const refusals = new Map<string, CommandRejection[]>()
    for (const { fault, node, refusal: reason } of this.#commands)
      if (reason !== null) refusals.set(fault, [...(refusals.get(fault) ?? []), { node, reason }])
    return refusals
  }
}
