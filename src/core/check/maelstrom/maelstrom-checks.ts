/** The checks that are specific to Maelstrom tests, or stricter there than for the built-in protocols. */
import { canonicalJson } from '../../base/canonical-json.ts'
import { toRecordedHistory } from '../../history/recorded-operation.ts'
import { homeOf } from '../../model/identity.ts'
import type { TransactionStep } from '../../model/operation.ts'
import { literal, textFor } from '../../text/catalogue-text.ts'
import type { Verdict } from '../../model/verdict.ts'
import { checkCounter } from '../run/workload-checks.ts'
import { verdictOfFindings, type HistoryFinding } from '../run/findings.ts'
import type { HistoryCheck } from '../history/history-check.ts'
import { checkIsolationLevel } from '../run/run-isolation.ts'
import { offsetLog } from '../workload/offset-log.ts'
import { setFull } from '../workload/set-full.ts'
import { uniqueIds } from '../workload/unique-ids.ts'
import { withEvents } from '../workload/workload-check.ts'
import {
  checkNodesConverged,
  finalNodeReads,
  markUnknownIfOverloaded,
  markUnknownIfUnread,
  withLossExplanation,
  withLossOnAnyNode,
} from './final-reads.ts'
import {
  overloadedVerdict,
  isDelayedByOverload,
  unknownVerdict,
  type MaelstromInput,
} from './maelstrom-input.ts'
import { checkUnseen } from './unseen-messages.ts'
import { undecided } from '../../model/results/finding.ts'

/** Adds a reason that lists the node of each client mentioned in a violation, since the checkers name only clients. */
export function withClientNodes(verdict: Verdict, { history, nodes }: MaelstromInput): Verdict {
  if (verdict.answer !== 'illegal') return verdict
  const { sentence: message, witness } = verdict
  const mentionedClients = new Set(JSON.stringify([message, witness.reasons]).match(/\bc\d+\b/g))
  const pairs = [...new Set(history.map(({ client }) => client))]
    .filter((client) => mentionedClients.has(client))
    .sort((a, b) => Number(a.slice(1)) - Number(b.slice(1)))
    .map((client) => `${client} → ${homeOf(client, nodes)}`)
  if (pairs.length === 0) return verdict
  const reasons = [...witness.reasons, textFor('external.clientNodes', { pairs: pairs.join(', ') })]
  return { ...verdict, witness: { ...witness, reasons } }
}

function checkRecorded(check: HistoryCheck, { history, budget, progress }: MaelstromInput): Verdict {
  return withEvents(
    check({ history: toRecordedHistory(history), budget, progress, extraOptions: { level: null } }),
    history,
  )
}

export function checkUniqueIds(input: MaelstromInput): Verdict {
  return checkRecorded(uniqueIds, input)
}

export function checkTransactions(input: MaelstromInput, level: string): Verdict {
  const { workload, history, budget, progress } = input
  return checkInitialReads(level, input) ?? checkIsolationLevel(level, workload, history, budget, progress)
}

/**
 * Wraps a checker so that it answers `unknown` if there are no final reads (the run is still going or was cut short).
 * Without final reads, a lagging replica is indistinguishable from a replica that lost updates.
 */
function requiringFinalReads(
  checker: (reads: ReturnType<typeof finalNodeReads>, input: MaelstromInput) => Verdict,
): (input: MaelstromInput, check: string) => Verdict {
  return (input, check) => {
    const reads = finalNodeReads(input)
    return reads.length === 0
      ? unknownVerdict(check, undecided('incomplete-history', 'external.noFinalReads'))
      : checker(reads, input)
  }
}

/** Overload excuses a counter that lacks updates, but not a value that no delay could have caused. */
export const checkFinalCounter = requiringFinalReads((reads, input) => {
  const { history, budget } = input
  const verdict = markUnknownIfUnread(checkCounter(history, budget), reads, input)
  const excused = markUnknownIfOverloaded(verdict, input)
  if (excused === verdict) return verdict
  const definite = checkCounter(history, budget, { mayLag: true })
  return definite.answer === 'illegal' ? definite : excused
})

export const checkFinalStatesEqual = requiringFinalReads((reads, input) =>
  markUnknownIfOverloaded(markUnknownIfUnread(checkNodesConverged(reads, input), reads, input), input),
)

export const checkFinalSet = requiringFinalReads((reads, input) => {
  const verdict = checkRecorded(setFull, input)
  const { lost = 0, unexpected = 0, duplicates = 0 } = (verdict.witness.data ?? {}) as Record<string, number>
  const explained =
    lost > 0 ? withLossOnAnyNode(withLossExplanation(verdict, reads, input), lost, reads, input) : verdict
  return unexpected + duplicates > 0 ? explained : markUnknownIfOverloaded(explained, input)
})

export function checkKafkaLog(input: MaelstromInput): Verdict {
  const verdict = checkRecorded(offsetLog, input)
  const unseen = verdict.answer === 'unknown' ? checkUnseen(input, verdict.witness.data) : null
  return unseen === null ? verdict : markUnknownIfOverloaded(unseen, input)
}

/** Checks that every echo reply equals its request. As in Maelstrom, an error or a timeout is a violation too. */
export function checkEcho(input: MaelstromInput): Verdict {
  const { history, nodes, budget } = input
  const findings = history.flatMap((op): HistoryFinding[] => {
    const { operation, outcome, value, client, events } = op
    if (operation.f !== 'echo' || events[1] === null || (outcome === 'ok' && operation.value === value))
      return []
    const sent = canonicalJson(operation.value)
    if (outcome !== 'ok') {
      const message = textFor('echo.unanswered', {
        node: homeOf(client, nodes),
        sent,
        result: literal(op.reason ?? outcome),
      })
      return [{ kind: 'unavailability', sentence: message, operations: [op] }]
    }
    const received = canonicalJson(value)
    return received === sent
      ? []
      : [
          {
            kind: 'wrong-reply',
            sentence: textFor('echo.differs', { client, sent, received }),
            operations: [op],
          },
        ]
  })
  const definite = findings.filter(({ operations }) => !isDelayedByOverload(operations[0]!, input))
  const count = history.filter(({ outcome }) => outcome === 'ok').length
  const verdict = verdictOfFindings('echo', history, budget, () => ({
    findings: definite.length > 0 ? definite : findings,
    ok: textFor('echo.ok', { count }),
    data: { count, differing: findings.length },
  }))
  if (verdict.answer !== 'illegal') return verdict
  if (definite.length === 0) return overloadedVerdict(verdict)
  const atUs = input.monitor.endUs(definite[0]!.operations[0]!)
  return atUs === undefined ? verdict : { ...verdict, atUs }
}

/**
 * Reports a register that reads as 0, "" or false although that value was never written: the program returns a default
 * instead of null. That is a violation at every level. Returns null if there is no such read.
 */
function checkInitialReads(
  check: string,
  { workload, history, nodes, budget }: MaelstromInput,
): Verdict | null {
  if (workload !== 'rw-register') return null
  const isDefault = ([, , value]: TransactionStep): boolean => value === 0 || value === '' || value === false
  const written = new Set(
    history.flatMap(({ operation }) =>
      operation.f === 'txn' ? operation.steps.filter(isDefault).map(([, key]) => key) : [],
    ),
  )
  for (const op of history) {
    const steps = op.outcome === 'ok' ? (op.value as unknown as readonly TransactionStep[]) : []
    const read = steps.find((step) => isDefault(step) && !written.has(step[1]))
    if (read === undefined) continue
    const values = { node: homeOf(op.client, nodes), key: read[1], value: canonicalJson(read[2]) }
    const message = textFor('external.never-written', values)
    return verdictOfFindings(check, history, budget, () => ({
      findings: [{ kind: 'unwritten-value', sentence: message, operations: [op] }],
      ok: message,
      data: null,
    }))
  }
  return null
}
