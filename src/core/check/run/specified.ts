/** Checks that a user's own operations are linearizable with respect to their sequential specification. */
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { isReadOnly } from '../../model/operation.ts'
import { operationResultText, operationText } from '../../model/display/operation-text.ts'
import { SpecificationError, type CustomCall, type Specification } from '../../model/clients/specification.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { CustomModel } from '../linearizable/custom-model.ts'
import { checkLinearizable, type LinearizableOptions } from '../linearizable/linearizable.ts'
import type { SequentialObject } from '../linearizable/sequential-object.ts'
import { decideHistory, withAllowedResults, type ResultSpace } from './allowed-results.ts'

/** A step calls the user's code and serializes its state, so it costs far more than one of a built-in model. */
const stepsMax = { base: 20_000, perOperation: 20 }

export function checkSpecified(
  history: readonly HistoryOperation[],
  specification: Specification | undefined,
  options: Omit<LinearizableOptions, 'object'> & { readonly namesResults: boolean },
): Verdict {
  try {
    if (specification === undefined) throw new SpecificationError(textFor('code.specification.unchecked'))
    return new SpecifiedCheck(specification, options.budget).verdict(history, options)
  } catch (error) {
    if (!(error instanceof SpecificationError)) throw error
    const { sentence } = error
    return { check: 'linearizable', answer: 'unknown', kind: 'unsupported', sentence, witness: noWitness }
  }
}

/**
 * Equal operations of different clients are interchangeable, which keeps the search small, unless `apply` reads the
 * client. That shows only when it does, so a search that finds out is repeated.
 */
class SpecifiedCheck {
  readonly #specification: Specification
  readonly #budget: CheckBudget
  /** The names of the operations that have read their client. */
  readonly #personal = new Set<string>()

  constructor(specification: Specification, budget: CheckBudget) {
    this.#specification = specification
    this.#budget = budget
  }

  verdict(history: readonly HistoryOperation[], options: Parameters<typeof checkSpecified>[2]): Verdict {
    const known = this.#personal.size
    const budget = this.#budget.child(Math.max(stepsMax.base, stepsMax.perOperation * history.length))
    const checked = checkLinearizable(history, { ...options, budget, object: this.#objectOf(history) })
    const space: ResultSpace = {
      objectOf: (part) => this.#objectOf(part),
      candidates: (prefix, blocked) => this.#resultsOf(prefix, blocked),
    }
    const verdict = options.namesResults ? withAllowedResults(checked, history, space, this.#budget) : checked
    return this.#personal.size === known ? verdict : this.verdict(history, options)
  }

  /** A search that fails has applied the operation to every state that can precede it. */
  #resultsOf(prefix: readonly HistoryOperation[], blocked: HistoryOperation): Json[] | null {
    const results = new Map<string, Json>()
    const { name } = blocked.operation as CustomCall
    const object = this.#objectOf(prefix, (call, result) => {
      if (call.name === name) results.set(canonicalJson(result), result)
    })
    return decideHistory(object, prefix, this.#budget) === 'illegal' ? [...results.values()] : null
  }

  #objectOf(
    history: readonly HistoryOperation[],
    onResult?: (call: CustomCall, result: Json) => void,
  ): SequentialObject {
    const byIndex = new Map(history.map((item) => [item.index, item]))
    const model: CustomModel = {
      name: 'specification',
      init: null,
      key: (state) => (state as string | null) ?? '',
      step: (state, { index, output, outputKnown }) => {
        const { operation, client } = byIndex.get(index)!
        const call = operation as CustomCall
        const next = this.#specification.apply(state as string | null, call, client)
        if (next.readsClient) this.#personal.add(call.name)
        onResult?.(call, next.result)
        return !outputKnown || canonicalJson(next.result) === canonicalJson(output) ? next.state : undefined
      },
      describe({ index }) {
        const { operation, outcome, value } = byIndex.get(index)!
        return outcome === 'ok' ? operationResultText(operation, value) : operationText(operation)
      },
    }
    return {
      kind: 'custom',
      model,
      isReadOnly: (index) => isReadOnly(byIndex.get(index)!.operation),
      operation: (index) => {
        const { client, operation, outcome, value } = byIndex.get(index)!
        const { name, args } = operation as CustomCall
        const process = this.#personal.has(name) ? client : ''
        return {
          index,
          process,
          f: name,
          key: null,
          input: args,
          output: value,
          outputKnown: outcome === 'ok',
        }
      },
    }
  }
}
