/** The checker behind each check of a run. */
import { assert } from '../../base/assert.ts'
import type { ClientCheckName } from '../../model/results/check-table.ts'
import { toRecordedHistory } from '../../history/recorded-operation.ts'
import type { Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { Trace } from '../../trace/trace.ts'
import { checkAgreement } from './agreement.ts'
import { registerResults, withAllowedResults } from './allowed-results.ts'
import type { Assurance } from './assurance.ts'
import { checkBank } from './bank.ts'
import type { CommitLog } from './commit-log.ts'
import type { CheckBudget } from '../check-budget.ts'
import { requestableLevels, sessionCheckNames } from './check-names.ts'
import type { CheckSetup } from './check-setup.ts'
import { checkConverged, checkSystemConverged } from './converged.ts'
import { checkDurableBeforeSend } from './durable-before-send.ts'
import { checkLinearizable } from '../linearizable/linearizable.ts'
import { checkCommittedOffsets } from '../maelstrom/committed-offsets.ts'
import {
  checkEcho,
  checkFinalCounter,
  checkFinalSet,
  checkFinalStatesEqual,
  checkKafkaLog,
  checkTransactions,
  checkUniqueIds,
  withClientNodes,
} from '../maelstrom/maelstrom-checks.ts'
import type { MaelstromInput } from '../maelstrom/maelstrom-input.ts'
import { checkOkFraction } from '../maelstrom/ok-fraction.ts'
import type { ProcessMonitor } from '../maelstrom/process-monitor.ts'
import { sessionChecks } from '../session/session-checks.ts'
import { withEvents } from '../workload/workload-check.ts'
import { checkOrSet } from './or-set.ts'
import { checkIsolationLevel } from './run-isolation.ts'
import { checkSiblings } from './siblings.ts'
import { checkSpecified } from './specified.ts'
import { withFirstViolationTime } from './first-violation.ts'
import { asLockVerdict } from './system-lock.ts'
import { checkSystemSet } from './system-set.ts'
import { checkCounter, checkLog, checkSet } from './workload-checks.ts'

export interface RunCheckInput {
  readonly setup: CheckSetup
  readonly trace: Trace
  readonly history: readonly HistoryOperation[]
  /** Null unless the run is a Maelstrom test. */
  readonly monitor: ProcessMonitor | null
  /** Null unless an adapter ran the system. */
  readonly assurance: Assurance | null
  /** Omitted by a caller that has only the history. */
  readonly commits?: () => CommitLog
  readonly budget: CheckBudget
  readonly progress: (part: number) => void
  /** Set by a search, which reads only the answer. */
  readonly isUnread?: true
  /** The run goes on. */
  readonly isUnfinished?: boolean
}

interface RunChecker {
  readonly standard?: (input: RunCheckInput, check: string) => Verdict
  /** Replaces the standard checker in a Maelstrom test. */
  readonly maelstrom?: (input: MaelstromInput, check: string) => Verdict
}

const runCheckers: { readonly [check in ClientCheckName | 'durable-before-send']: RunChecker } = {
  set: {
    standard({ history, budget, setup, assurance }) {
      if (assurance === null)
        return checkSet(history, budget, { mayBeStale: setup.consistency === 'eventual' })
      const verdict = checkSystemSet(history, budget, assurance)
      return setup.workload === 'lock' ? asLockVerdict(verdict, assurance) : verdict
    },
    maelstrom: checkFinalSet,
  },
  linearizable: {
    standard({ history, budget, setup, progress, isUnread }) {
      const options = { budget, progress: (done: number, total: number) => progress(done / total) }
      // Only a user's protocol declares its consistency.
      const namesResults = setup.consistency !== undefined && isUnread !== true
      if (setup.workload === 'custom')
        return checkSpecified(history, setup.specification, { ...options, namesResults })
      if (setup.workload === 'set') return checkLinearizable(history, { object: 'set', ...options })
      const verdict = checkLinearizable(history, { object: 'register', ...options })
      return namesResults ? withAllowedResults(verdict, history, registerResults, budget) : verdict
    },
  },
  bank: {
    standard: ({ history, budget, setup, commits }) =>
      checkBank(history, budget, setup.accounts, commits?.()),
  },
  'strict-serializable': {
    standard({ history, budget, setup, assurance, progress }, level) {
      const check = (part: readonly HistoryOperation[]): Verdict =>
        checkIsolationLevel(level, setup.workload, part, budget, part === history ? progress : () => {})
      // The time decides whether a real system's faults are blamed.
      return assurance === null ? check(history) : withFirstViolationTime(history, check)
    },
    maelstrom: checkTransactions,
  },
  counter: {
    standard: ({ history, budget, setup, isUnfinished = false }) =>
      checkCounter(history, budget, { checksAllReads: setup.consistency === 'strong', isUnfinished }),
    maelstrom: checkFinalCounter,
  },
  'or-set': { standard: ({ history, budget }) => checkOrSet(history, budget) },
  log: { standard: ({ history, budget }) => checkLog(history, budget), maelstrom: checkKafkaLog },
  siblings: { standard: ({ history, budget }) => checkSiblings(history, budget) },
  agreement: { standard: ({ history, budget }) => checkAgreement(history, budget) },
  echo: { maelstrom: checkEcho },
  'unique-ids': { maelstrom: checkUniqueIds },
  converged: {
    standard: ({ history, budget, setup, assurance }) =>
      assurance === null
        ? checkConverged(history, budget, setup.nodes)
        : checkSystemConverged(history, budget, assurance),
    maelstrom: checkFinalStatesEqual,
  },
  'committed-offsets': { maelstrom: ({ history, budget }) => checkCommittedOffsets(history, budget) },
  'ok-fraction': { maelstrom: checkOkFraction },
  'durable-before-send': {
    standard: ({ setup, trace, budget, progress }) => checkDurableBeforeSend(setup, trace, budget, progress),
  },
}

/** Runs a check that applies to the run (see `checkNames`) and is not an invariant of its protocol. */
export function runBuiltInCheck(check: string, input: RunCheckInput): Verdict {
  const { setup, monitor } = input
  if (sessionCheckNames(setup).includes(check)) return checkSessions(check, input)
  // One checker decides every isolation level.
  const name = requestableLevels(setup).includes(check) ? 'strict-serializable' : check
  const { standard, maelstrom } = runCheckers[name as keyof typeof runCheckers]
  const runStandard = (): Verdict => {
    assert(standard !== undefined, `The check ${check} exists only for Maelstrom tests.`)
    return standard(input, check)
  }
  if (setup.maelstrom === undefined || monitor === null) return runStandard()
  const maelstromInput = {
    ...setup.maelstrom,
    ...input,
    workload: setup.workload,
    nodes: setup.nodes,
    monitor,
  }
  return withClientNodes(maelstrom?.(maelstromInput, check) ?? runStandard(), maelstromInput)
}

function checkSessions(check: string, { history, budget, progress }: RunCheckInput): Verdict {
  const input = { history: toRecordedHistory(history), budget, progress, extraOptions: { level: null } }
  return withEvents(sessionChecks[check]!(input), history)
}
