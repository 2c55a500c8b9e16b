/**
 * The probability that two-phase commit commits, and how often a coordinator that commits on any yes vote violates
 * atomicity.
 */
import type { CommitmentNote } from '../../protocol/_parts/atomic-commitment/messages.ts'
import type { TheoryQuantity, TheoryPage, Trial } from '../page.ts'
import { requestAt, notesOf, scriptedWorkload } from '../script.ts'

type Name = 's' | 'n'
type Decided = Extract<CommitmentNote, { readonly kind: 'decided' }>

const quantity: TheoryQuantity = { label: 'theoryPage.commit.label.shareTransactions', unit: 'share' }
const transfers = 10

/** `isCounted` receives all decisions of one transaction. */
function votingTrial(
  mutant: string | null,
  isCounted: (decisions: readonly Decided[]) => boolean,
): Trial<Name> {
  return {
    runs: 300,
    experiment: ({ s, n }) => ({
      protocol: 'two-phase-commit',
      mutant,
      nodes: n + 1,
      config: { enlist: 'all', voteNoPercent: Number((100 * (1 - s)).toFixed(9)) },
      workload: scriptedWorkload('bank'),
      deeds: Array.from({ length: transfers }, (_, i) =>
        requestAt(50 + 25 * i, { f: 'transfer', from: 'a1', to: 'a2', amount: 1 }),
      ),
      durationSeconds: 0.35,
    }),
    runsToEnd: true,
    value(trace) {
      const decisions = notesOf<Decided>(trace, 'decided')
      const ids = [...new Set(decisions.map(({ txid }) => txid))]
      if (ids.length === 0) return null
      return ids.filter((id) => isCounted(decisions.filter(({ txid }) => txid === id))).length / ids.length
    },
  }
}

function isCommitted(decisions: readonly Decided[]): boolean {
  return decisions.some(({ at, decision }) => at === 'coordinator' && decision === 'commit')
}

export const commit: TheoryPage<Name> = {
  id: 'commit',
  title: 'theoryPage.commit.title',
  summary: 'theoryPage.commit.summary',
  keywords: 'theoryPage.commit.keywords',
  parameters: [
    {
      name: 's',
      label: 'theoryPage.commit.parameter.s',
      kind: 'probability',
      default: 0.9,
      min: 0,
      max: 1,
      step: 0.01,
    },
    {
      name: 'n',
      label: 'theoryPage.commit.parameter.n',
      kind: 'count',
      default: 3,
      min: 2,
      max: 8,
      step: 1,
    },
  ],
  axis: 's',
  curves: [
    {
      id: 'commit',
      label: 'theoryPage.commit.curve.commit',
      quantity,
      formula: 's^n',
      tex: String.raw`P(\mathrm{commit}) = s^n`,
      predict: ({ s, n }) => s ** n,
      trial: votingTrial(null, isCommitted),
    },
    {
      id: 'violations',
      label: 'theoryPage.commit.curve.violations',
      quantity,
      formula: '1 − s^n − (1−s)^n',
      tex: String.raw`P(\mathrm{violation}) = 1 - s^n - (1-s)^n`,
      predict: ({ s, n }) => Math.max(0, 1 - s ** n - (1 - s) ** n),
      trial: votingTrial(
        'commits-on-any-yes',
        (decisions) => isCommitted(decisions) && decisions.some(({ decision }) => decision === 'abort'),
      ),
    },
    {
      id: 'claim',
      label: 'theoryPage.commit.curve.claim',
      quantity,
      formula: '1 − (1−s)^n',
      tex: String.raw`P(\mathrm{commit}) = 1 - (1-s)^n`,
      isClaim: true,
      predict: ({ s, n }) => 1 - (1 - s) ** n,
      trial: votingTrial('commits-on-any-yes', isCommitted),
    },
  ],
  claim: { text: 'theoryPage.commit.claim', answer: 'theoryPage.commit.answer' },
  explanation: 'theoryPage.commit.explanation',
  assumptions: 'theoryPage.commit.assumptions',
  method: 'theoryPage.commit.method',
  lab: 'bank-without-coordinator',
}
