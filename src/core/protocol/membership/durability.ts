import { readIncarnation } from '../../detect/incarnation-row.ts'
import type { DurabilityRule } from '../../trace/durability-rule.ts'
import { textFor } from '../../text/catalogue-text.ts'

/** The sender's incarnation must be durable before a message carries it. Heartbeats depend on no durable state. */
export const durability: readonly DurabilityRule[] = ['Ping', 'Ack', 'PingReq'].map((message) => ({
  message,
  rule: 'MEM-8',
  missing(sent, disk) {
    const { incarnation } = sent as unknown as { readonly incarnation: number }
    return readIncarnation(disk) >= incarnation
      ? null
      : textFor('durable-state.incarnation', { a: incarnation })
  },
}))
