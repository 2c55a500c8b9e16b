/**
 * Checks the replies to `list_committed_offsets` in Maelstrom's kafka workload. Its documentation gives one rule: a new
 * consumer must not start beyond the first uncommitted message. It allows any lower offset, or none.
 */
import { countWhile } from '../../base/count-while.ts'
import { polledIn, sentOffsetIn } from '../../model/clients/kafka-result.ts'
import type { Offsets } from '../../model/operation.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import { verdictOfFindings, type HistoryFinding } from '../run/findings.ts'

interface OffsetEntry {
  readonly offset: number
  readonly op: HistoryOperation
}

interface KeyLog {
  /** The acknowledged messages. */
  readonly sent: OffsetEntry[]
  /** The polls that raised the highest commit, in order of invocation. */
  readonly commits: OffsetEntry[]
}

export function checkCommittedOffsets(history: readonly HistoryOperation[], budget: CheckBudget): Verdict {
  return verdictOfFindings('committed-offsets', history, budget, () => {
    const logs = logsOf(history)
    const findings: HistoryFinding[] = []
    let count = 0
    let undecided = 0
    for (const listing of history) {
      if (listing.operation.f !== 'assign' || listing.outcome !== 'ok') continue
      for (const [key, listed] of Object.entries((listing.value ?? {}) as Offsets)) {
        const { sent = [], commits = [] } = logs.get(key) ?? {}
        const commit = commits[countWhile(commits, ({ op }) => op.callUs <= listing.returnUs!) - 1]
        const committed = commit?.offset ?? -Infinity
        if (committed === Infinity) undecided++
        else count++
        const next = sent[countWhile(sent, ({ offset }) => offset <= committed)]
        if (next === undefined || next.offset >= listed) continue
        const values = { client: listing.client, key, listed, skipped: next.offset }
        findings.push({
          kind: 'skipped-message',
          sentence:
            commit === undefined
              ? textFor('committed-offsets.uncommitted', values)
              : textFor('committed-offsets.ahead', { ...values, committed }),
          operations: [next.op, ...(commit === undefined ? [] : [commit.op]), listing],
        })
      }
    }
    const ok = textFor(undecided === 0 ? 'committed-offsets.ok' : 'committed-offsets.okPartly', {
      count,
      undecided,
    })
    return { findings, ok, data: { count, undecided, ahead: findings.length } }
  })
}

/** A poll includes the commit of what it returned. If it did not succeed, it may have committed any offset of its keys. */
function logsOf(history: readonly HistoryOperation[]): Map<string, KeyLog> {
  const logs = new Map<string, KeyLog>()
  const logOf = (key: string): KeyLog => logs.getOrInsertComputed(key, () => ({ sent: [], commits: [] }))
  for (const op of history) {
    const { operation, outcome, value } = op
    if (operation.f === 'send' && outcome === 'ok')
      logOf(operation.key).sent.push({ offset: sentOffsetIn(value), op })
    if (operation.f !== 'poll') continue
    const polled = outcome === 'ok' ? polledIn(value) : null
    for (const key of Object.keys(operation.offsets)) {
      const { commits } = logOf(key)
      const offset =
        polled === null
          ? Infinity
          : (polled[key] ?? []).reduce((max, [polledOffset]) => Math.max(max, polledOffset), -Infinity)
      if (offset > (commits.at(-1)?.offset ?? -Infinity)) commits.push({ offset, op })
    }
  }
  for (const { sent } of logs.values()) sent.sort((a, b) => a.offset - b.offset)
  return logs
}
