import type { AdminCommand } from '../../model/input.ts'
import { note } from '../_parts/effects.ts'
import type { PbftOutbox } from './state.ts'

/** Declines operator commands: membership is fixed, and views change only through view-change messages (PBFT-1). */
export function onCommand(command: AdminCommand, outbox: PbftOutbox): void {
  note(outbox, { kind: 'declined', command: command.kind })
}
