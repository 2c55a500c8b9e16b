import { textbookSandbox } from '../../../core/experiment/sandbox.ts'
import type { Fault } from '../../../core/model/fault.ts'
import { t } from '../../kit/text/text.ts'
import { useShowDraft } from './use-show-draft.ts'

export const introductorySystems = ['raft', 'paxos', 'two-phase-commit']

/** By a role, and not by the selector `leader`, so that a system without a leader loses a node too. */
const leaderCrash: Fault = { kind: 'crash', target: 'n1', roles: { n1: 'leader' }, atMs: 2000, untilMs: 5000 }

/** Opens the Experiment tab on Raft, Paxos and 2PC under the same crash. Undo brings the previous draft back. */
export function useExampleComparison(): () => Promise<void> {
  const show = useShowDraft()
  return () => {
    const cluster = textbookSandbox('raft')
    const faults = [...cluster.faults, leaderCrash]
    const experiment = { ...cluster, name: t('start.compared'), faults, durationSeconds: 7 }
    return show({
      experiment,
      rejected: {},
      varied: { grid: [{ path: 'protocol', values: introductorySystems }] },
    })
  }
}
