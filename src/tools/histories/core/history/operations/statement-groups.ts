/** Builds transactions from a log with one record per statement. */
import type { Json } from '../../../../../core/base/json.ts'
import type { Outcome } from '../../../../../core/model/operation.ts'
import { parseError, quoted } from '../history-problem.ts'
import { standardName, standardNames } from '../mapping/standard-names.ts'
import { valueText } from '../../../../../core/history/value-text.ts'
import { withoutReadResults } from './event-pairing.ts'
import type { OperationDraft } from './operation-draft.ts'

const stepNames = new Map([
  ['read', 'r'],
  ['write', 'w'],
  ['append', 'append'],
])
const controls = new Set(['begin', 'commit', 'abort'])

export function isControl(name: string): boolean {
  return controls.has(name)
}

export function isStatement(name: string): boolean {
  return stepNames.has(name) || controls.has(name)
}

/** Whether the operations are reads and writes between a `begin` and a `commit`. */
export function hasCommits(operations: readonly OperationDraft[]): boolean {
  const names = [...standardNames(operations).values()]
  return names.includes('commit') && names.every(isStatement) && operations.some(({ key }) => key !== null)
}

/**
 * Groups statements into transactions. A transaction consists of one process's statements with the same id or, without
 * ids, of those up to its `commit` or `abort`. It lasts from its first call to its last return. Throws a
 * HistoryParseError.
 */
export function groupStatements(statements: readonly OperationDraft[], hasIds: boolean): OperationDraft[] {
  const groups: OperationDraft[][] = []
  const open = new Map<string, OperationDraft[]>()
  const names = new Set(statements.map(({ f }) => standardName(f)))
  for (const statement of statements) {
    const name = standardName(statement.f)
    const id = valueText(statement.transaction)
    const label = `${statement.process}\n${id}`
    let group = name === 'begin' ? undefined : open.get(label)
    if (group === undefined) {
      groups.push((group = []))
      const isAutocommit = hasIds ? id === '' : name !== 'begin' && names.has('begin')
      if (isAutocommit) statement.transaction = null
      else open.set(label, group)
    }
    group.push(statement)
    if (name === 'commit' || name === 'abort') open.delete(label)
  }
  const unfinished = new Set(open.values())
  return groups.map((group) =>
    transactionOf(group, names.has('commit') && (unfinished.has(group) || group.length > 1)),
  )
}

function transactionOf(group: readonly OperationDraft[], needsCommit: boolean): OperationDraft {
  const outcome = outcomeOf(group, needsCommit)
  const steps = group.flatMap((statement): Json[] => {
    const name = standardName(statement.f)
    if (!isStatement(name))
      throw parseError(
        { line: statement.line, column: 1 },
        'logFormat.found.statement',
        'logFormat.expected.statement',
        { f: quoted(statement.f) },
      )
    const step = stepNames.get(name)
    if (step === undefined || (outcome === 'ok' && statement.outcome !== 'ok')) return []
    return [[step, statement.key, step === 'r' ? statement.output : statement.input]]
  })
  const isOk = outcome === 'ok'
  const ends = group.map(({ call, return: end }) => (Number.isFinite(end) ? end : call))
  return {
    ...group[0]!,
    f: 'txn',
    key: null,
    input: withoutReadResults(steps),
    output: isOk ? steps : null,
    outputKnown: isOk,
    return: outcome === 'info' ? Infinity : ends.reduce((a, b) => Math.max(a, b)),
    outcome,
    node: group.every(({ node }) => node === group[0]!.node) ? group[0]!.node : undefined,
    laterLines: group.flatMap(({ line, laterLines = [] }) => [line, ...laterLines]).slice(1),
    asWritten: undefined,
    rest: Object.assign({}, ...group.map(({ rest }) => rest)) as OperationDraft['rest'],
  }
}

function outcomeOf(group: readonly OperationDraft[], needsCommit: boolean): Outcome {
  const last = group.at(-1)!
  const name = standardName(last.f)
  if (name === 'abort') return 'fail'
  const hasUncertainWrite = group.some(({ outcome, f }) => outcome === 'info' && standardName(f) !== 'read')
  if (name === 'commit') return last.outcome === 'ok' && hasUncertainWrite ? 'info' : last.outcome
  if (group.some(({ outcome }) => outcome === 'fail')) return 'fail'
  return needsCommit || group.some(({ outcome }) => outcome === 'info') ? 'info' : 'ok'
}
