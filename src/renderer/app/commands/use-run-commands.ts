import { computed, type ComputedRef } from 'vue'
import { useUndo } from '../../stores/run/moves/undo.ts'
import { useStageView } from '../../stores/run/stage-views.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useNewExperiment } from '../../stores/actions/use-new-experiment.ts'
import { useShowDraft } from '../../stores/actions/use-show-draft.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useStepOffer } from '../../stores/actions/use-step-offer.ts'
import { useRunControl } from '../../stores/actions/use-run-control.ts'
import { useSandbox } from '../../stores/actions/use-sandbox.ts'
import { useSession } from '../../stores/run/session/session.ts'
import { t } from '../../kit/text/text.ts'
import { useSettings } from '../../stores/ui/settings.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import type { Command } from './command.ts'
import { useOnWorkbench } from '../../stores/actions/use-on-workbench.ts'
import { useSaveExperiment } from '../../stores/actions/use-save-experiment.ts'
import { useContinue } from '../../stores/actions/use-continue.ts'
import { useContinueDisabledReason } from '../../stores/actions/use-injection-disabled-reason.ts'
import { tools } from '../../stores/tools.ts'

/** The commands that start, step and stop a run. */
export function useRunCommands(): ComputedRef<readonly Command[]> {
  const workbench = useWorkbench()
  const session = useSession()
  const navigation = useNavigation()
  const control = useRunControl()
  const offer = useStepOffer()
  const settings = useSettings()
  const onWorkbench = useOnWorkbench()
  const { fromPlayhead } = useContinue()
  const continueReason = useContinueDisabledReason()
  const notRunningReason = (): string => {
    if (!workbench.isInProgress) return t('command.whyNotRunning')
    return t(workbench.phase === 'starting' ? 'bench.whyStarting' : 'bench.whyStopping')
  }
  const labReason = (): string | null => (navigation.runAccess === 'guided' ? t('command.whyLab') : null)

  return computed(() => [
    {
      id: 'run',
      label: t('keys.run'),
      keys: 'Space',
      disabledReason: control.canRun.value || control.canPause.value ? null : notRunningReason(),
      run: onWorkbench(control.runOrPause),
    },
    {
      id: 'finish',
      label: t('keys.finish'),
      keys: 'F',
      disabledReason: control.canFinish.value ? null : (offer.finishReason.value ?? notRunningReason()),
      run: control.finish,
    },
    {
      id: 'step',
      label: t('command.step'),
      keys: '.',
      disabledReason: control.canStep.value ? null : t('command.whyNoStep'),
      run: onWorkbench(control.step),
    },
    {
      id: 'branch',
      label: t('bench.goOn'),
      description: t('bench.goOnHint'),
      disabledReason: continueReason.value ?? (workbench.isPast ? null : t('command.whyNotPast')),
      run: fromPlayhead,
    },
    {
      id: 'discard',
      label: t('command.discard'),
      disabledReason: session.isActive ? null : t('command.whyNotRunning'),
      run: session.discard,
    },
    {
      id: 'runLive',
      label: t('bench.runLive'),
      description: t('bench.liveHint'),
      disabledReason: settings.isWebEdition
        ? t('bench.getLive')
        : (labReason() ?? control.simulationOnlyReason.value),
      run: control.runLive,
    },
    {
      id: 'simulate',
      label: t('bench.playSimulation'),
      description: t('bench.simulatedHint'),
      disabledReason: workbench.protocol?.external === undefined ? labReason() : t('simulation.external'),
      run: () => control.simulate(),
    },
  ])
}

/** The commands that set up an experiment. */
export function useExperimentCommands(): ComputedRef<readonly Command[]> {
  const draft = useDraft()
  const session = useSession()
  const sandbox = useSandbox()
  const newExperiment = useNewExperiment()
  const saveExperiment = useSaveExperiment()
  const showDraft = useShowDraft()
  const settings = useSettings()
  const stage = useStageView()
  const navigation = useNavigation()
  const moves = useUndo()
  const isShown = (view: typeof stage.view): boolean =>
    navigation.route.view === 'workbench' && stage.view === view
  const historyStep = (id: 'undo' | 'redo', keys: string, isPossible: boolean): Command => {
    const disabledReason = (): string | null => {
      if (draft.isLab) return t('command.whyLab')
      if (!isPossible) return t(`editor.${id}Nothing`)
      return session.isActive ? t('command.whyRunning') : null
    }
    return {
      id,
      label: t(`command.${id}`),
      ...(isShown('experiment') && { keys }),
      disabledReason: disabledReason(),
      run() {
        if (!isShown('experiment')) void showDraft()
        draft[id]()
      },
    }
  }

  return computed(() => [
    { id: 'newExperiment', label: t('editor.new'), run: newExperiment },
    {
      id: 'saveExperiment',
      label: t('command.saveExperiment'),
      disabledReason: draft.isLab ? t('command.whyLab') : null,
      run: saveExperiment,
    },
    {
      id: 'sandbox',
      label: t('bench.sandbox'),
      description: t('bench.sandboxHint'),
      run: () => sandbox.start(),
    },
    ...(tools.systems
      ? [
          {
            id: 'maelstrom',
            label: t('processes.title'),
            disabledReason: settings.isWebEdition
              ? t('start.needsApp')
              : draft.isLab
                ? t('command.whyLab')
                : null,
            run: tools.systems.editProgram,
          },
        ]
      : []),
    isShown('cluster')
      ? { id: 'undo', label: t('command.undoMove'), keys: 'Ctrl Z', run: moves.undo }
      : historyStep('undo', 'Ctrl Z', draft.canUndo),
    historyStep('redo', 'Ctrl Shift Z', draft.canRedo),
  ])
}
