import type { Json } from '../../base/json.ts'
import type { RecordedOperation } from '../../history/recorded-history.ts'
import { isSame } from './transaction.ts'

type Steps = readonly (readonly Json[])[]

/**
 * How the reply to a transaction differs from its request in more than what it read, as the end of a sentence, or null.
 * Checkers look at the reply only, so such a difference would go unnoticed. Both must be lists of steps, if present.
 */
export function replyMismatch({ input, output, outcome, outputKnown }: RecordedOperation): string | null {
  if (outcome !== 'ok' || !outputKnown || !Array.isArray(input) || !Array.isArray(output)) return null
  const [request, reply] = [input as Steps, output as Steps]
  if (request.length !== reply.length)
    return `the request has ${request.length} steps and the reply ${reply.length}`
  const at = request.findIndex(([f, key = null, value = null], step) => {
    const [replyF, replyKey = null, replyValue = null] = reply[step]!
    return f !== replyF || !isSame(key, replyKey) || (f !== 'r' && f !== 'read' && !isSame(value, replyValue))
  })
  if (at === -1) return null
  return `step ${at + 1} is ${JSON.stringify(request[at])} in the request and ${JSON.stringify(reply[at])} in the reply`
}

/** The model's `expected`, which also compares the reply with the request. */
export function withReplyCheck(
  expected: (operation: RecordedOperation) => string | null,
): (operation: RecordedOperation) => string | null {
  return (operation) => expected(operation) ?? replyMismatch(operation)
}
