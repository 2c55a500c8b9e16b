/** The time in doubt after a coordinator crashes, and the risk of a split decision if it is partitioned instead. */
import { prng } from '../../base/prng.ts'
import type { ExperimentFile } from '../../experiment/experiment-file.ts'
import type { Txid } from '../../model/algorithms/transaction-id.ts'
import type { CommitmentNote, Decision } from '../../protocol/_parts/atomic-commitment/messages.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { TheoryQuantity, TheoryPage, Trial } from '../page.ts'
import { requestAt, crashes, linkDelay, notesOf, scriptedWorkload } from '../script.ts'

type Name = 'downtime' | 'delay'
type System = Pick<ExperimentFile, 'protocol' | 'nodes' | 'config'>
type NoteOf<Kind> = Extract<CommitmentNote, { readonly kind: Kind }>

const quantity: TheoryQuantity = { label: 'theoryPage.blocking.label.timeInDoubt', unit: 'ms' }
const splits: TheoryQuantity = {
  label: 'theoryPage.blocking.label.splitDecisionsUnderPartition',
  unit: 'share',
  axis: 'delay',
}
const silenceTimeoutMs = 800
const inquiryTimeoutMs = 300
const transferMs = 1500
const transfer = { f: 'transfer', from: 'a1', to: 'a2', amount: 1 } as const
/** The first transfer finds the leaders. */
const transferRequests = [requestAt(700, transfer), requestAt(transferMs, transfer)]
const windowMs = 100
/** Longer than the timeouts of all three protocols. */
const partitionMs = 1200

const twoPhase: System = { protocol: 'two-phase-commit', nodes: 3 }
const threePhase: System = { protocol: 'three-phase-commit', nodes: 3, config: { silenceTimeoutMs } }
const replicated: System = { protocol: 'sharded-commit', nodes: 6, config: { shards: 1, inquiryTimeoutMs } }

/** The coordinator crashes `delays` message delays after the request, between its prepares and the votes' arrival. */
function coordinatorCrash(system: System, delays: number, runs: number): Trial<Name> {
  return {
    runs,
    runsToEnd: true,
    experiment({ downtime, delay }) {
      const crashMs = transferMs + delays * delay
      return {
        ...system,
        workload: scriptedWorkload('bank'),
        faults: [linkDelay(delay), ...crashes(['coordinator'], crashMs, crashMs + downtime)],
        deeds: transferRequests,
        durationSeconds: (crashMs + downtime + 1000) / 1000,
      }
    },
    value(trace) {
      const vote = notesOf<NoteOf<'voted'>>(trace, 'voted').find(
        (note) => note.vote === 'yes' && note.timeUs > transferMs * 1000,
      )
      if (vote === undefined) return null
      const decision = notesOf<NoteOf<'decided'>>(trace, 'decided').find(
        ({ node, txid, at }) => node === vote.node && txid === vote.txid && at !== 'coordinator',
      )
      return decision === undefined ? null : (decision.timeUs - vote.timeUs) / 1000
    },
  }
}

/** The coordinator is isolated at a random moment of a window that opens `delays` message delays after the request. */
function coordinatorPartition(system: System, delays: number, runs: number): Trial<Name> {
  return {
    runs,
    ignores: ['downtime'],
    runsToEnd: true,
    experiment({ delay }, seed) {
      const offsetMs = prng(seed, 'theory partition').integer(0, 1000 * windowMs) / 1000
      const atMs = transferMs + delays * delay + offsetMs
      return {
        ...system,
        workload: scriptedWorkload('bank'),
        faults: [
          linkDelay(delay),
          { kind: 'partition', shape: 'isolate', target: 'coordinator', atMs, untilMs: atMs + partitionMs },
        ],
        deeds: transferRequests,
        durationSeconds: (transferMs + partitionMs + 2000) / 1000,
      }
    },
    value: splitDecision,
  }
}

/** 1 if a transaction was both committed and aborted, or else 0. Null while a participant is still in doubt. */
function splitDecision(trace: readonly TraceEvent[]): number | null {
  const decisions = notesOf<NoteOf<'decided'>>(trace, 'decided')
  const idsOf = (outcome: Decision): Txid[] =>
    decisions.filter(({ decision }) => decision === outcome).map(({ txid }) => txid)
  if (idsOf('commit').some((txid) => idsOf('abort').includes(txid))) return 1
  const isInDoubt = notesOf<NoteOf<'voted'>>(trace, 'voted').some(
    (note) =>
      note.vote === 'yes' && !decisions.some(({ node, txid }) => node === note.node && txid === note.txid),
  )
  return isInDoubt ? null : 0
}

const neverSplit = {
  quantity: splits,
  formula: '0',
  tex: String.raw`P(\mathrm{split}) = 0`,
  predict: () => 0,
}

export const blocking: TheoryPage<Name> = {
  id: 'blocking',
  title: 'theoryPage.blocking.title',
  summary: 'theoryPage.blocking.summary',
  keywords: 'theoryPage.blocking.keywords',
  parameters: [
    {
      name: 'downtime',
      label: 'theoryPage.blocking.parameter.downtime',
      kind: 'milliseconds',
      default: 3000,
      min: 1000,
      max: 6000,
      step: 100,
    },
    {
      name: 'delay',
      label: 'theoryPage.blocking.parameter.delay',
      kind: 'milliseconds',
      default: 10,
      min: 10,
      max: 30,
      step: 1,
    },
  ],
  axis: 'downtime',
  curves: [
    {
      id: 'two-phase-commit',
      label: 'theoryPage.blocking.curve.twoPhaseCommit',
      quantity,
      formula: 'downtime',
      tex: String.raw`T \approx \mathrm{downtime}`,
      predict: ({ downtime }) => downtime,
      trial: coordinatorCrash(twoPhase, 1.7, 200),
    },
    {
      id: 'three-phase-commit',
      label: 'theoryPage.blocking.curve.threePhaseCommit',
      quantity,
      formula: `timeout = ${silenceTimeoutMs} ms`,
      tex: String.raw`T \approx \mathrm{timeout} = ${silenceTimeoutMs}\ \mathrm{ms}`,
      predict: () => silenceTimeoutMs,
      trial: coordinatorCrash(threePhase, 1.7, 200),
    },
    {
      id: 'replicated',
      label: 'theoryPage.blocking.curve.replicated',
      quantity,
      formula: `timeout = ${inquiryTimeoutMs} ms`,
      tex: String.raw`T \approx \mathrm{timeout} = ${inquiryTimeoutMs}\ \mathrm{ms}`,
      predict: () => inquiryTimeoutMs,
      trial: coordinatorCrash(replicated, 3.7, 100),
    },
    {
      id: 'two-phase-commit-splits',
      label: 'theoryPage.blocking.curve.twoPhaseCommitSplits',
      ...neverSplit,
      trial: coordinatorPartition(twoPhase, 0, 200),
    },
    {
      id: 'three-phase-commit-splits',
      label: 'theoryPage.blocking.curve.threePhaseCommitSplits',
      quantity: splits,
      formula: `delay / ${windowMs} ms`,
      tex: String.raw`P(\mathrm{split}) \approx \frac{\mathrm{delay}}{${windowMs}\ \mathrm{ms}}`,
      predict: ({ delay }) => delay / windowMs,
      trial: coordinatorPartition(threePhase, 0, 800),
    },
    {
      id: 'replicated-splits',
      label: 'theoryPage.blocking.curve.replicatedSplits',
      ...neverSplit,
      trial: coordinatorPartition(replicated, 3, 200),
    },
  ],
  claim: { text: 'theoryPage.blocking.claim', answer: 'theoryPage.blocking.answer' },
  explanation: 'theoryPage.blocking.explanation',
  assumptions: 'theoryPage.blocking.assumptions',
  method: 'theoryPage.blocking.method',
  difference: 'theoryPage.blocking.difference',
  lab: 'replicated-coordinator',
}
