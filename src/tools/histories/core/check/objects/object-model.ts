import type { Json } from '../../../../../core/base/json.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import { noWitness, type Verdict } from '../../../../../core/model/verdict.ts'
import { anomalyLocator } from '../../../../../core/check/anomaly-places.ts'
import type { HistoryCheck, HistoryModel } from '../../../../../core/check/history/history-check.ts'
import { checkObjects } from '../../../../../core/check/linearizable/linearizable.ts'
import { recordedObjects } from '../linearizable/recorded-objects.ts'
import type { SequentialObject } from '../../../../../core/check/linearizable/sequential-object.ts'
import { ProcessTies } from '../../../../../core/check/process-ties.ts'
import { checkSequential } from '../sequential/sequential.ts'
import { validateShape, type OperationShape } from '../../../../../core/check/objects/operation-shape.ts'
import { undecided } from '../../../../../core/model/results/finding.ts'

/** The definition of an object type against which histories can be checked. */
export interface ObjectSpec extends Pick<HistoryModel, 'initialShape' | 'normalize'> {
  readonly id: string
  /** The supported operations, by name. */
  readonly operations: { readonly [f: string]: OperationShape }
  /** The data type of each key. */
  readonly object: (history: RecordedHistory) => SequentialObject
  /** Returns the name of the object that an operation acts on. Defaults to the operation's key. */
  readonly objectOf?: (operation: RecordedOperation) => Json
  /** Further checks for such histories, by name. */
  readonly checks?: { readonly [name: string]: HistoryCheck }
  /** The names of the further checks that run only on request. */
  readonly onRequest?: readonly string[]
}

/** Creates a history model from an object type. Each key of the history is a separate object of that type. */
export function objectModel(spec: ObjectSpec): HistoryModel {
  const { id, operations, object, objectOf } = spec
  const linearizable: HistoryCheck = ({ history, budget, progress }) => {
    if (history.order !== 'realtime') return noRealTimeVerdict
    return checkObjects(object(history), recordedObjects(history, objectOf), {
      budget,
      clock: history.clock,
      isFinalRead: finalReadTest(history),
      locate: anomalyLocator(history),
      mayHaveTies: ProcessTies.of(history.operations, ({ process }) => process) !== null,
      progress: (done, total) => progress(done / total),
    })
  }
  const sequential: HistoryCheck = ({ history, budget, extraOptions: { keepsRealTime = false } }) =>
    checkSequential(object(history), recordedObjects(history, objectOf), {
      budget,
      order: history.order,
      keepsRealTime,
    })
  return {
    id,
    initialShape: spec.initialShape,
    normalize: spec.normalize,
    checks: { linearizable, sequential, ...spec.checks },
    onRequest: ['sequential', ...(spec.onRequest ?? [])],
    validateOperation: (operation) => validateShape(operations, operation),
  }
}

/** The set is built on first use, since only a violation needs it. */
function finalReadTest({ operations }: RecordedHistory): (index: number) => boolean {
  let marked: ReadonlySet<number> | undefined
  return (index) =>
    (marked ??= new Set(operations.filter((op) => op.isFinal).map((op) => op.index))).has(index)
}

const noRealTimeVerdict: Verdict = {
  check: 'linearizable',
  ...undecided('no-real-time', 'sequential.no-real-time'),
  witness: noWitness,
}
