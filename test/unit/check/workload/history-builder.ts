import type { Json } from '../../../../src/core/base/json.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../src/core/history/recorded-history.ts'

/** A builder for recorded histories. Operations may be added in any order. */
export class HistoryBuilder {
  readonly #drafts: Omit<RecordedOperation, 'index'>[] = []

  ok(
    process: string,
    f: string,
    input: Json,
    output: Json,
    call: number,
    end: number,
    key: Json = null,
  ): this {
    return this.#add({ process, f, key, input, output, outputKnown: true, call, return: end, outcome: 'ok' })
  }

  /** Adds an operation that definitely did not take effect. */
  fail(process: string, f: string, input: Json, call: number, end: number, key: Json = null): this {
    return this.#add({
      process,
      f,
      key,
      input,
      output: null,
      outputKnown: false,
      call,
      return: end,
      outcome: 'fail',
    })
  }

  /** Adds an indeterminate operation. */
  open(process: string, f: string, input: Json, call: number, key: Json = null): this {
    const noResult = { output: null, outputKnown: false, return: Infinity, outcome: 'info' } as const
    return this.#add({ process, f, key, input, call, ...noResult })
  }

  history(initial: Json = null, order: RecordedHistory['order'] = 'realtime'): RecordedHistory {
    const operations = [...this.#drafts]
      .sort((a, b) => a.call - b.call)
      .map((draft, index) => ({ index, ...draft }))
    return { operations, clock: 'index', order, initial, model: null }
  }

  #add(draft: Omit<RecordedOperation, 'index'>): this {
    this.#drafts.push(draft)
    return this
  }
}
