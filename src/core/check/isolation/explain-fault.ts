import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Verdict } from '../../model/verdict.ts'
import { noWitness } from '../../model/verdict.ts'
import type { Transactions } from '../transactions/transaction.ts'
import type { IsolationDescriber } from './isolation-describer.ts'
import type { ReadFault, RepeatedWrite } from './read-faults.ts'
import { omittedFindings, undecided, type ViolationKind } from '../../model/results/finding.ts'

/** The number of anomalies that are listed individually. The data counts them all. */
const faultsReportedMax = 20

const violationKinds: { readonly [kind in ReadFault['kind']]: ViolationKind } = {
  'never-written': 'unwritten-value',
  aborted: 'dirty-read',
  intermediate: 'dirty-read',
  'own-write': 'contradiction',
  'own-future': 'future-read',
}

/**
 * Returns the verdict for reads that no order can explain. The first read gives the message, and the others are listed
 * as reasons.
 */
export function faultVerdict(
  check: string,
  faults: readonly ReadFault[],
  transactions: Transactions,
  describer: IsolationDescriber,
): Verdict {
  const explanations = faults
    .slice(0, faultsReportedMax)
    .map((fault) => describeFault(fault, transactions, describer))
  const { owner } = transactions
  const [first] = faults
  const operations =
    first === undefined ? [] : [owner[first.step]!, ...(first.writer < 0 ? [] : [owner[first.writer]!])]
  return {
    check,
    answer: 'illegal',
    kind: violationKinds[first!.kind],
    sentence: explanations[0]!,
    witness: {
      ...noWitness,
      operations: [...new Set(operations)].sort((a, b) => a - b),
      reasons: [
        ...explanations.slice(1),
        ...(faults.length > faultsReportedMax ? [omittedFindings(faults.length - faultsReportedMax)] : []),
      ],
      data: { faults: faults.length, kind: first?.kind ?? null },
    },
  }
}

function describeFault(
  { kind, step, writer }: ReadFault,
  { owner, key }: Transactions,
  describer: IsolationDescriber,
): CatalogueText {
  return textFor(`isolation.fault.${kind}`, {
    reader: describer.transaction(owner[step]!),
    key: describer.key(key[step]!),
    value: describer.step(step),
    ...(writer < 0 ? {} : { writer: describer.transaction(owner[writer]!), written: describer.step(writer) }),
  })
}

/** Returns the verdict for a read of a value that two transactions wrote, which makes its writer ambiguous. */
export function repeatedWriteVerdict(
  check: string,
  { steps: [first, second] }: RepeatedWrite,
  { owner, key }: Transactions,
  describer: IsolationDescriber,
): Verdict {
  const values = {
    second: describer.transaction(owner[second]!),
    key: describer.key(key[second]!),
    value: describer.step(second),
  }
  const isInitialValue = first < 0
  const operations = isInitialValue ? [owner[second]!] : [owner[first]!, owner[second]!]
  return {
    check,
    ...(isInitialValue
      ? undecided('ambiguous', 'isolation.repeated-beginning', values)
      : undecided('ambiguous', 'isolation.repeated-write', {
          ...values,
          first: describer.transaction(owner[first]!),
        })),
    witness: { ...noWitness, operations: [...new Set(operations)].sort((a, b) => a - b) },
  }
}
