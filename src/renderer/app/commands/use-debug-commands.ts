import { computed, type ComputedRef } from 'vue'
import { useBranchTree } from '../../stores/run/branch-tree.ts'
import { useDebugActions } from '../../stores/actions/use-debug-actions.ts'
import { t } from '../../kit/text/text.ts'
import { useOpenComparison } from '../../stores/actions/use-open-comparison.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import type { Command } from './command.ts'

/** The commands for debugging a run: those of the Debug menu, and compare. */
export function useDebugCommands(): ComputedRef<readonly Command[]> {
  const navigation = useNavigation()
  const openComparison = useOpenComparison()
  const branchTree = useBranchTree()
  const actions = useDebugActions()

  return computed(() => [
    ...actions.value,
    {
      id: 'compare',
      label: t('command.compare'),
      description: t(branchTree.pair === null ? 'command.compareInRuns' : 'compare.besideHint'),
      run: () =>
        branchTree.pair === null ? navigation.go({ view: 'runs' }) : openComparison.pair(branchTree.pair),
    },
  ])
}
