import type { HistoryCheck, HistoryModel } from '../history/history-check.ts'
import { isolationChecks } from '../isolation/isolation-checks.ts'
import { anyShape } from '../objects/operation-shape.ts'
import { isolationLevel } from './isolation-level.ts'
import { levelCheck, registerCheck } from './register-check.ts'
import { withReplyCheck } from './reply-mismatch.ts'
import { validateTransaction } from './transaction.ts'
import { checkTransactions } from './check-transactions.ts'

const listCheck: HistoryCheck = ({ history, budget, progress, extraOptions }) =>
  checkTransactions(history, 'list', { level: extraOptions.level, budget, progress })

/** Transactions over append-only lists, where every read shows the order of the appends. */
export const listAppendModel: HistoryModel = {
  id: 'list-append',
  checks: { transactions: listCheck },
  onRequest: [],
  validateOperation: withReplyCheck((operation) => validateTransaction('list', operation)),
}

const namedChecks = Object.fromEntries(
  Object.entries(isolationChecks).map(([name, check]) => {
    const level = isolationLevel(name)
    return [name, level === null ? check : levelCheck(level)]
  }),
)

/** Transactions over registers, each value of a key written once. */
export const rwRegisterModel: HistoryModel = {
  id: 'rw-register',
  initialShape: anyShape,
  checks: { transactions: registerCheck, ...namedChecks },
  onRequest: Object.keys(isolationChecks),
  validateOperation: withReplyCheck((operation) => validateTransaction('register', operation)),
}
