import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { RecordedHistory } from '../../history/recorded-history.ts'
import { objectName } from '../../text/argument-types.ts'
import { listOf } from './list-order.ts'
import { initialVersion, type Transactions } from './transaction.ts'

/** The limit on displayed list elements. A longer list shows its end. */
const elementsMax = 8

/** Formats transactions, keys and values for messages. The result is the same in every language. */
export class TransactionDescriber {
  readonly #history: RecordedHistory
  readonly #transactions: Transactions

  constructor(history: RecordedHistory, transactions: Transactions) {
    this.#history = history
    this.#transactions = transactions
  }

  /** `T7 (p2)`: operation 7 of the history, by process p2. */
  transaction(t: number): string {
    const { index, process } = this.#history.operations[t]!
    return `T${index} (${process})`
  }

  key(k: number): string {
    const name = this.#transactions.keys[k]!
    // A history of one object has no keys.
    if (name === '') return 'linearizable.the-object'
    return objectName(typeof name === 'string' ? name : canonicalJson(name))
  }

  /** Formats the value, or the last list element, of a version. */
  version(v: number): string {
    return v === initialVersion
      ? canonicalJson(this.#history.initial)
      : this.value(this.#transactions.versionValue[v]!)
  }

  /** Formats the value that step s read or wrote. */
  step(s: number): string {
    return this.value(this.#transactions.value[s]!)
  }

  value(value: Json): string {
    return listText(value)
  }
}

/** Formats a register's value, or a list. */
export function listText(value: Json): string {
  if (!Array.isArray(value)) return canonicalJson(value)
  const list = listOf(value)
  const shown = list.slice(-elementsMax).map((element) => canonicalJson(element))
  return `[${list.length > elementsMax ? '… ' : ''}${shown.join(' ')}]`
}
