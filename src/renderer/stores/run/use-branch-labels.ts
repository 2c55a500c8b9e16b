import type { RunBranch, RunFamily } from '../../../contract/run.ts'
import type { BranchDifference } from '../../../core/branch/branch.ts'
import { targetText } from '../../../core/fault/target-text.ts'
import type { Intervention } from '../../../core/model/intervention.ts'
import type { Fault } from '../../../core/model/fault.ts'
import { interventionTexts } from '../../../core/narrative/intervention-text.ts'
import { localizeAll, t } from '../../kit/text/text.ts'
import { secondsText } from '../../kit/text/time-text.ts'
import { useFaultText } from './use-fault-text.ts'

export interface BranchLabels {
  /** Describes a branch's difference from its parent; empty if none is known. */
  readonly describeChange: (difference: BranchDifference) => string
  /** Describes how a run in the tree was derived; null if it is not in the tree or is its only run. */
  readonly describeOrigin: (tree: RunFamily, id: string) => string | null
}

export function useBranchLabels(): BranchLabels {
  const targetOf = useFaultText()
  const describeFault = (fault: Fault): string =>
    `${t(`fault.kind.${fault.kind}`)}${fault.kind === 'partition' ? ':' : ''} ${targetOf(targetText(fault))}`

  function describeChange({ added, leftOut, healed = [], deeds: interventions }: BranchDifference): string {
    const parts = [
      ...added.map(describeFault),
      ...leftOut.map((fault) => t('compare.without', { fault: describeFault(fault) })),
      ...healed.map((fault) => t('bench.healed', { fault: describeFault(fault) })),
      ...interventions.map((intervention) =>
        removesBug(intervention)
          ? t('compare.withoutBug')
          : localizeAll(interventionTexts(intervention, false)),
      ),
    ]
    return parts.join(' · ')
  }
  const describeBranch = ({ atUs, difference }: RunBranch): string => {
    const [time, change] = [secondsText(atUs), describeChange(difference)]
    return change === '' ? t('runs.branch', { time }) : t('compare.from', { time, change })
  }

  return {
    describeChange,
    describeOrigin({ root, branches }, id) {
      if (root.id === id) return branches.length === 0 ? null : t('compare.asItRan')
      const branch = branches.find((candidate) => candidate.id === id)
      return branch === undefined ? null : describeBranch(branch)
    },
  }
}

function removesBug(intervention: Intervention): boolean {
  return (
    intervention.kind === 'configure' && intervention.mutant === null && intervention.config === undefined
  )
}
