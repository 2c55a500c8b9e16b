/** Starts, pauses and resumes runs. */
import { computed, type ComputedRef } from 'vue'
import { driverCapabilities, type Experiment } from '../../../core/experiment/experiment.ts'
import { useDraft } from '../experiment/draft.ts'
import { useEditor } from '../run/editor.ts'
import { useLabs } from '../library/labs.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useNotices } from '../ui/notices.ts'
import { useSettings } from '../ui/settings.ts'
import { useMaelstromProgram } from '../experiment/maelstrom-program.ts'
import { useMaelstromDraft } from './use-maelstrom-draft.ts'
import { useShowDraft } from './use-show-draft.ts'
import { systemProtocol } from '../../../core/protocol/external/system-manifest.ts'
import { t } from '../../kit/text.ts'
import { useReplay } from '../run/replay.ts'
import { useSelection } from '../run/selection.ts'
import { useSession } from '../run/session.ts'

export interface RunControl {
  readonly canRun: ComputedRef<boolean>
  readonly canPause: ComputedRef<boolean>
  readonly canStep: ComputedRef<boolean>
  readonly canFinish: ComputedRef<boolean>
  readonly isPaused: ComputedRef<boolean>
  /**
   * Starts the experiment, by default the one that the editor shows. A Maelstrom experiment that is
   * passed in, as from a link, is opened in the editor instead: only the user's own Run starts a program.
   */
  readonly run: (experiment?: Experiment) => Promise<void>
  /** The space bar's action: start, pause or resume. */
  readonly runOrPause: () => Promise<void>
  readonly step: () => Promise<unknown>
  readonly finish: () => Promise<unknown>
}

export function useRunControl(): RunControl {
  const session = useSession()
  const replay = useReplay()
  const notices = useNotices()
  const run = useRun()

  const phase = computed(() => session.state?.phase ?? null)
  const isPaused = computed(() => phase.value === 'paused')
  const canRun = computed(() => !session.isActive || isPaused.value || replay.isOpen)
  const canPause = computed(() => phase.value === 'running')
  const canStep = computed(
    () => isPaused.value && driverCapabilities[session.state!.experiment.driver].hasVirtualTime,
  )
  const canFinish = computed(() => session.acceptsFaults && !replay.isOpen)

  async function runOrPause(): Promise<void> {
    if (replay.isOpen) return replay.togglePlaying()
    if (isPaused.value) await notices.attempt(session.resume)
    else if (canPause.value) await notices.attempt(session.pause)
    else if (!session.isActive) await run()
  }

  return {
    canRun,
    canPause,
    canStep,
    canFinish,
    isPaused,
    run,
    runOrPause,
    step: () => notices.attempt(session.step),
    finish: () => notices.attempt(session.finish),
  }
}

function useRun(): RunControl['run'] {
  const draft = useDraft()
  const editor = useEditor()
  const replay = useReplay()
  const notices = useNotices()
  const navigation = useNavigation()
  const selection = useSelection()
  const settings = useSettings()
  const maelstrom = useMaelstromProgram()
  const editMaelstrom = useMaelstromDraft()
  const showDraft = useShowDraft()
  const labs = useLabs()
  return async (experiment) => {
    if (draft.isLab && labs.isStageLocked)
      return notices.showError(t('labs.runLocked', { number: labs.lastReadable + 1 }))
    const isDraft = experiment === undefined && !editor.isViewing
    const rejected = isDraft ? Object.keys(editor.rejected) : []
    if (rejected.length > 0)
      return notices.showError(t('editor.correctFirst', { fields: rejected.join(', ') }))
    const requested = draft.withSupportedDriver(experiment ?? editor.nextExperiment)
    const named = requested.name === '' ? { ...requested, name: t('bench.unnamed') } : requested
    const program = named.protocol === 'maelstrom' ? maelstrom.program : undefined
    if (program !== undefined && settings.isWebEdition) return notices.showError(t('start.needsApp'))
    if (program !== undefined && (program.bin === '' || experiment !== undefined)) {
      await editMaelstrom(isDraft ? undefined : requested)
      return notices.notify(t('processes.needsProgram'))
    }
    // An adapter gets the settings as they are, so those from a link or lab are shown before they run.
    if (named.protocol === systemProtocol && experiment !== undefined) {
      await showDraft({ experiment: requested, rejected: {} })
      return notices.notify(t(settings.isWebEdition ? 'start.needsApp' : 'system.reviewFirst'))
    }
    selection.clear()
    replay.close()
    // A lab has its own workbench.
    if (navigation.runAccess !== 'guided') navigation.go({ view: 'workbench' })
    await editor.start(named, isDraft, program).catch(notices.showError)
  }
}
