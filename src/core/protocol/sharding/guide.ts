/** Consistent hashing on the board. */
import type { Guide } from '../_parts/guide.ts'
import { questions, reasons, type ShardingReason } from './reasons.ts'
import { RingObserver } from './ring-observer.ts'
import type { ShardingState } from './state.ts'

export const guide: Guide<ShardingState, ShardingReason> = {
  area: 'sharding',
  reasons,
  routine: ['nothingNewer'],
  rewordedBy: { 'old-owner-keeps-serving': ['stopsServing'], 'deletes-before-stored': ['keepsCopy'] },
  questions,
  operandText(name, operand) {
    if (name !== 'value') return undefined
    return operand === null ? 'none' : JSON.stringify(operand)
  },
  createObserver: () => new RingObserver(),
}
