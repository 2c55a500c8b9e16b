/** The debugging actions on the shown run, for the Debug menu and the command palette. */
import { computed, type ComputedRef } from 'vue'
import { injectedBugOf } from '../../../core/model/intervention.ts'
import { t } from '../../kit/text/text.ts'
import { useRuns } from '../library/runs.ts'
import { useRunName } from '../run/run-name.ts'
import { useSelection } from '../run/selection.ts'
import { useNoSavedRunReason } from '../run/use-no-saved-run-reason.ts'
import { useWorkbench } from '../run/workbench.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useOnWorkbench } from './use-on-workbench.ts'
import { useRunAnalyses } from './use-run-analyses.ts'
import { useWhatIf } from './use-what-if.ts'
import { useStageView } from '../run/stage-views.ts'
import { tools } from '../tools.ts'

export interface DebugAction {
  readonly id: string
  readonly label: string
  readonly description?: string
  /** The reason why the action is unavailable; null if it can run. */
  readonly disabledReason: string | null
  /** It has no use for this run, so only the palette lists it. */
  readonly isIrrelevant?: boolean
  readonly run: () => Promise<unknown>
}

export function useDebugActions(): ComputedRef<readonly DebugAction[]> {
  const workbench = useWorkbench()
  const navigation = useNavigation()
  const runName = useRunName()
  const noSavedRunReason = useNoSavedRunReason()
  const rerunActions = useRerunActions()

  async function analyse(): Promise<void> {
    navigation.go({ view: 'analysis' })
    await tools.histories?.openRun(workbench.runId!, runName.title)
  }

  return computed(() => [
    ...rerunActions.value,
    ...(tools.histories
      ? [{ id: 'analyse', label: t('command.analyse'), disabledReason: noSavedRunReason.value, run: analyse }]
      : []),
  ])
}

/** The actions that run the saved run again. */
function useRerunActions(): ComputedRef<readonly DebugAction[]> {
  const workbench = useWorkbench()
  const runs = useRuns()
  const stage = useStageView()
  const selection = useSelection()
  const navigation = useNavigation()
  const { isSimulated, shrink, explore, findPointOfNoReturn } = useRunAnalyses()
  const createBranch = useWhatIf()
  const onWorkbench = useOnWorkbench()
  const noSavedRunReason = useNoSavedRunReason()
  const reasonUnless = (isMet: boolean, key: string): string | null => (isMet ? null : t(key))
  const isBeforeEnd = computed(() => workbench.nowUs < workbench.endUs)

  function rerunAction(
    id: string,
    key: string,
    action: () => Promise<void>,
    reason: string | null,
  ): DebugAction {
    return {
      id,
      label: t(key),
      description: t(`${key}Hint`),
      disabledReason:
        reasonUnless(navigation.runAccess !== 'guided', 'command.whyLab') ??
        reasonUnless(workbench.protocol?.external === undefined, 'bench.whyNoBranch') ??
        noSavedRunReason.value ??
        reasonUnless(!workbench.isLightRecording, 'command.whyLight') ??
        reason ??
        reasonUnless(runs.task === null, 'runs.busy'),
      run: onWorkbench(() => {
        // The result appears in the summary.
        selection.closeDrawers()
        stage.show('summary')
        return action()
      }),
    }
  }

  return computed(() => {
    const hasViolation = workbench.verdicts?.some(({ answer }) => answer === 'illegal') ?? false
    const noViolation = reasonUnless(hasViolation, 'command.whyNoViolation')
    const notSimulated = reasonUnless(isSimulated.value, 'command.whyLive')
    const atEnd = reasonUnless(isBeforeEnd.value, 'command.whyNotPast')
    const noBug = reasonUnless(injectedBugOf(workbench.experiment) !== null, 'command.whyNoBug')
    return [
      { ...rerunAction('shrink', 'story.shrink', shrink, noViolation), isIrrelevant: !hasViolation },
      rerunAction('explore', 'story.ahead', explore, notSimulated ?? atEnd),
      {
        ...rerunAction('pointOfNoReturn', 'story.decided', findPointOfNoReturn, noViolation ?? notSimulated),
        isIrrelevant: !hasViolation,
      },
      {
        ...rerunAction('withoutBug', 'story.withoutBug', () => createBranch(0, { mutant: null }), noBug),
        isIrrelevant: noBug !== null,
      },
      ...(isSimulated.value ? [] : [rerunAction('rerun', 'story.rerun', () => createBranch(0, {}), null)]),
    ]
  })
}
