/** Byzantine variants of the messages that both protocols share. Null means that a message has no such variant. */
import type { FalsificationKind } from '../../contract.ts'
import type { MessageOf, VoteRequest } from './messages.ts'

/** A participant that votes yes when it cannot commit, or reports false balances. */
export function falsifyAnswer(
  message: MessageOf<'Vote'> | MessageOf<'Values'>,
  lie: FalsificationKind,
): MessageOf<'Vote'> | MessageOf<'Values'> | null {
  if (message.type === 'Vote') return lie === 'corrupt' ? null : { ...message, vote: 'yes', reason: null }
  const raised = Object.entries(message.balances).map(([account, balance]) => [account, balance + 1] as const)
  return { ...message, balances: Object.fromEntries(raised) }
}

/** A coordinator that inflates each change, which creates money. */
export function falsifyRequest<T extends string>(
  message: VoteRequest<T>,
  lie: FalsificationKind,
): VoteRequest<T> | null {
  if (lie !== 'corrupt') return null
  const changes = message.changes.map((change) => ({ ...change, delta: change.delta + 1 }))
  return { ...message, changes }
}
