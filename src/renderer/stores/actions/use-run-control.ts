/** Starts, pauses and resumes runs. */
import { until } from '@vueuse/core'
import { computed, type ComputedRef } from 'vue'
import { isRepeatable } from '../../../core/branch/branch.ts'
import { withoutLivenessMonitor } from '../../../core/experiment/all-faults.ts'
import { driverCapabilities, type Experiment } from '../../../core/experiment/experiment.ts'
import { experimentProblem } from '../../../core/experiment/validation/experiment-problem.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import { pathAndProblem } from '../../../core/text/catalogue-text.ts'
import { violatedRuleOf } from '../experiment/violated-rule.ts'
import { useDraft } from '../experiment/draft.ts'
import { simulated, useEditor } from '../run/editor.ts'
import { useLabs } from '../library/labs.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useNotices } from '../ui/notices.ts'
import { useSettings } from '../ui/settings.ts'
import { localize, t } from '../../kit/text/text.ts'
import { correctionRequest } from '../experiment/draft-problems.ts'
import { useReplay } from '../run/replay.ts'
import { named, precomputedSecondsMax } from '../run/simulation.ts'
import { useStageView } from '../run/stage-views.ts'
import { useSession } from '../run/session/session.ts'
import { usePlace } from '../ui/place.ts'
import { useWorkbench } from '../run/workbench.ts'
import { usePastStep } from '../run/cluster/past-step.ts'
import { useUndo } from '../run/moves/undo.ts'
import { useStepOffer } from './use-step-offer.ts'
import { simulatedSpeedMax } from '../../../core/model/settings/speed.ts'
import { useContinue } from './use-continue.ts'
import { useContinueDisabledReason } from './use-injection-disabled-reason.ts'
import { tools } from '../tools.ts'
import { stepNumberAt } from '../../../core/lab/problem/step-number.ts'

export interface RunControl {
  readonly canRun: ComputedRef<boolean>
  readonly canPause: ComputedRef<boolean>
  readonly canStep: ComputedRef<boolean>
  readonly canFinish: ComputedRef<boolean>
  readonly isPaused: ComputedRef<boolean>
  /** After Undo, Play, Step and Finish continue the run without the move. */
  readonly continues: ComputedRef<boolean>
  /** Play and Pause act on the playhead, and not on the cluster. */
  readonly replays: ComputedRef<boolean>
  /** Why the workbench's experiment can only be simulated; null if it can also run live, or not at all. */
  readonly simulationOnlyReason: ComputedRef<string | null>
  /**
   * Starts an experiment with its own driver, by default the workbench's. A Maelstrom experiment that is passed in, as
   * from a link, is opened in the Experiment tab instead: only the user's own click starts a program.
   */
  readonly run: (experiment?: Experiment) => Promise<void>
  /** Starts the workbench's experiment on real threads or processes. Where it cannot, plays its simulation. */
  readonly runLive: () => Promise<void>
  /** The same for the experiment of a row. */
  readonly runRow: (experiment: Experiment) => Promise<void>
  /** Computes and saves the simulation, and plays it. An experiment of real processes is run instead. */
  readonly simulate: (experiment?: Experiment) => Promise<void>
  /** The space bar's action: start, pause or resume. */
  readonly runOrPause: () => Promise<void>
  readonly step: () => Promise<unknown>
  /** A lab's run that counts only at its end is simulated to there. */
  readonly finish: () => Promise<unknown>
  readonly finishAndEdit: () => Promise<unknown>
}

export function useRunControl(): RunControl {
  const session = useSession()
  const workbench = useWorkbench()
  const replay = useReplay()
  const notices = useNotices()
  const navigation = useNavigation()
  const draft = useDraft()
  const editor = useEditor()
  const settings = useSettings()
  const stage = useStageView()
  const undo = useUndo()
  const pastStep = usePastStep()
  const continuing = useContinue()
  const continueReason = useContinueDisabledReason()
  const offer = useStepOffer()
  const start = useStart()
  const run: RunControl['run'] = (experiment) => start(experiment, draft.withSupportedDriver)

  function simulate(experiment?: Experiment): Promise<void> {
    // A lab would take a preset's run as its own.
    if (experiment !== undefined && draft.isLab) navigation.go({ view: 'workbench' })
    return start(experiment, simulated)
  }

  const simulationOnlyReason = computed(() => {
    const { experiment, protocol } = editor
    if (protocol === null || editor.invalidFields.length > 0) return null
    const problem = experimentProblem(live(experiment), protocol)
    if (problem === null || experimentProblem(simulated(experiment), protocol) !== null) return null
    return t('bench.whyNotLive', { problem: localize(pathAndProblem(problem)?.problem ?? problem) })
  })

  async function runLive(): Promise<void> {
    // Each tab starts what it shows.
    if (editor.isApart && editor.runDraft !== null && stage.showsRun)
      return runRow(editor.runDraft.experiment)
    if (settings.drivers.includes('live') && simulationOnlyReason.value === null)
      return start(undefined, live)
    if (
      replay.detail === null ||
      editor.isApart ||
      !isRepeatable(replay.detail) ||
      replay.detail.plannedSeconds !== undefined
    )
      return simulate()
    stage.show('cluster')
    replay.seek(0)
    replay.isPlaying = true
    await notices.attempt(replay.keep)
  }

  function runRow(experiment: Experiment): Promise<void> {
    const problem = experimentProblem(live(experiment), protocolInfoOf(experiment))
    return start(experiment, settings.drivers.includes('live') && problem === null ? live : simulated)
  }

  const phase = computed(() => session.state?.phase ?? null)
  const isPaused = computed(() => phase.value === 'paused')
  const canRun = computed(() => !session.isActive || isPaused.value || replay.isOpen)
  const canPause = computed(() => phase.value === 'running')
  const canStep = computed(
    () =>
      !session.isContinuing &&
      (workbench.isPast ||
        (isPaused.value && !driverCapabilities[session.state!.experiment.driver].needsLaunch)),
  )
  const continues = computed(() => undo.isUndone && (session.isContinuing || continueReason.value === null))
  const replays = computed(
    () =>
      workbench.isPast && !continues.value && (workbench.phase === 'done' || workbench.phase === 'paused'),
  )
  const canFinish = computed(
    () => session.acceptsFaults && !replay.isOpen && offer.finishReason.value === null,
  )

  async function runOrPause(): Promise<void> {
    if (replay.isOpen && !stage.showsRun && navigation.runAccess === 'full') stage.show('cluster')
    if (session.isContinuing) return resumeWhenContinued()
    if (continues.value) return continuing.move(session.resume).catch(notices.showError)
    if (replays.value) {
      if (!replay.isPlaying && workbench.nowUs >= workbench.endUs) workbench.seek(0)
      return void (replay.isPlaying = !replay.isPlaying)
    }
    if (editor.isBusy) return
    if (isPaused.value) await notices.attempt(() => continuing.move(session.resume))
    else if (canPause.value) await notices.attempt(session.pause)
    else if (!session.isActive) await (draft.isLab ? run() : runLive())
  }

  async function resumeWhenContinued(): Promise<void> {
    const before = session.state?.runId
    await until(() => session.isContinuing).toBe(false)
    // A refusal has its own notice.
    if (session.state?.runId !== before && !workbench.isPast)
      await notices.attempt(() => continuing.move(session.resume))
  }

  async function step(): Promise<void> {
    if (!canStep.value) return
    if (workbench.isPast && !continues.value) await pastStep.step()
    else await continuing.move(session.step).catch(notices.showError)
  }

  function finishBy(end: () => Promise<void>): Promise<boolean> {
    return notices.attempt(() => (continues.value ? continuing.move(end) : end()))
  }

  async function skipToEnd(): Promise<void> {
    await session.setSpeed(simulatedSpeedMax)
    if (isPaused.value) await session.resume()
  }

  async function finish(): Promise<unknown> {
    if (offer.finishReason.value !== null) return notices.notify(offer.finishReason.value)
    return finishBy(offer.mustRunToEnd.value ? skipToEnd : session.finish)
  }

  return {
    canRun,
    canPause,
    canStep,
    canFinish,
    isPaused,
    continues,
    replays,
    simulationOnlyReason,
    run,
    runLive,
    runRow,
    simulate,
    runOrPause,
    step,
    finish,
    finishAndEdit: () => finishBy(editor.finishAndEdit),
  }
}

/** Only the simulator checks liveness. */
function live(experiment: Experiment): Experiment {
  if (driverCapabilities[experiment.driver].needsLaunch) return experiment
  return { ...withoutLivenessMonitor(experiment), driver: 'live' }
}

/** Starts an experiment, by default the workbench's, and opens Cluster. Errors are shown as notices. */
function useStart(): (
  experiment: Experiment | undefined,
  withDriver: (experiment: Experiment) => Experiment,
) => Promise<void> {
  const draft = useDraft()
  const editor = useEditor()
  const notices = useNotices()
  const navigation = useNavigation()
  const stage = useStageView()
  const labs = useLabs()
  const place = usePlace()

  return async (experiment, withDriver) => {
    if (draft.isLab && labs.isStageLocked)
      return notices.showError(
        t('labs.runLocked', { number: stepNumberAt(labs.opened?.steps ?? [], labs.lastReadable) }),
      )
    if (draft.isLab && labs.needsName) return notices.showError(t('labs.runNeedsName'))
    const isCurrent = experiment === undefined
    const invalid = isCurrent ? editor.invalidFields : []
    if (invalid.length > 0) {
      if (!draft.isLab) stage.show('experiment')
      return notices.showError(correctionRequest(editor.experiment, invalid))
    }
    const requested = withDriver(experiment ?? editor.experiment)
    const rule = draft.isLab ? violatedRuleOf(requested) : null
    if (rule !== null) return notices.showError(t('labs.settingsRefused', { rule }))
    const { needsLaunch } = driverCapabilities[requested.driver]
    const launch = needsLaunch ? await tools.systems?.prepareLaunch(requested, isCurrent) : undefined
    if (launch === null) return
    // A lab's steps ask the student to pause, step and finish the run.
    const isPrecomputed =
      driverCapabilities[requested.driver].isDeterministic &&
      requested.durationSeconds <= precomputedSecondsMax &&
      !draft.isLab
    await place
      .tentatively(() => {
        // A lab has its own workbench.
        navigation.go(draft.isLab ? navigation.route : { view: 'workbench' }, 'cluster')
        return isPrecomputed
          ? editor.record(named(requested), { isCurrent, isKept: true, atUs: 0, plays: true })
          : editor.start(named(requested), isCurrent, launch)
      })
      .catch(notices.showError)
  }
}
