import type { RecordedHistory, RecordedOperation } from '../../../../../../core/history/recorded-history.ts'
import type { HistoryModel } from '../../../../../../core/check/history/history-check.ts'
import { objectModel } from '../../objects/object-model.ts'
import {
  anyShape,
  casInputShape,
  booleanShape,
} from '../../../../../../core/check/objects/operation-shape.ts'
import { sessionChecks } from '../../../../../../core/check/session/session-checks.ts'

/** Checks weaker than linearizability run only on request. */
const sessions = { checks: sessionChecks, onRequest: Object.keys(sessionChecks) }

const operations = {
  read: {},
  write: {},
  cas: { input: casInputShape, output: booleanShape },
  delete: {},
  'get-and-set': {},
}

/** A delete writes the absent value. A get-and-set that returned a value is a successful cas from that value. */
function normalize(history: RecordedHistory): RecordedHistory {
  if (!history.operations.some(({ f }) => f === 'delete' || f === 'get-and-set')) return history
  const isText = history.operations.some(({ f }) => f === 'append')
  const normalizeOperation = (op: RecordedOperation): RecordedOperation => {
    if (op.f === 'delete') return { ...op, f: 'write', input: isText ? '' : null, output: null }
    if (op.f !== 'get-and-set') return op
    if (op.outcome !== 'ok' || !op.outputKnown || isText) return { ...op, f: 'write', output: null }
    return { ...op, f: 'cas', input: [op.output, op.input], output: true }
  }
  return { ...history, operations: history.operations.map(normalizeOperation) }
}

/** One register, or several if the operations have keys. */
export const registerModel: HistoryModel = objectModel({
  id: 'register',
  operations,
  normalize,
  initialShape: anyShape,
  ...sessions,
  object: ({ initial }) => ({ kind: 'register', initial }),
})

/** An alias for the name that other tools use. */
export const casRegisterModel: HistoryModel = { ...registerModel, id: 'cas-register' }

/** One register per key, or one string per key if the history contains appends. */
export const kvModel: HistoryModel = objectModel({
  id: 'kv',
  operations: { ...operations, append: {} },
  normalize,
  initialShape: anyShape,
  ...sessions,
  object({ initial, operations: all }) {
    if (!all.some((op) => op.f === 'append')) return { kind: 'register', initial }
    return { kind: 'append', initial: typeof initial === 'string' ? initial : '' }
  },
})
