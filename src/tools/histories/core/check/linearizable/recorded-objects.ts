import { canonicalJson } from '../../../../../core/base/canonical-json.ts'
import type { Json } from '../../../../../core/base/json.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import type { TimedOperation } from '../../../../../core/check/linearizable/timed-operation.ts'

/**
 * Each object's operations that may have taken effect, in call order, for the linearizability checker. `objectOf`
 * names the object of an operation; the default is its key.
 */
export function recordedObjects(
  { operations }: RecordedHistory,
  objectOf: (operation: RecordedOperation) => Json = ({ key }) => key,
): Map<string, TimedOperation[]> {
  const possible = operations.filter(({ outcome }) => outcome !== 'fail')
  const groups = Map.groupBy(possible, (op) => keyText(objectOf(op)))
  // Converting key by key puts each object's operations next to each other in memory, where the checker reads them.
  return new Map([...groups].map(([key, group]) => [key, group.map(timedOperation)]))
}

function timedOperation(op: RecordedOperation): TimedOperation {
  const certain = op.outcome === 'ok'
  return {
    index: op.index,
    processName: op.process,
    f: op.f,
    input: op.input,
    output: certain ? op.output : null,
    outputKnown: certain && op.outputKnown,
    call: op.call,
    return: certain ? op.return : Infinity,
    certain,
  }
}

function keyText(key: Json): string {
  return typeof key === 'string' ? key : key === null ? '' : canonicalJson(key)
}
