/** Loads the user's code into the experiment draft, and tests or runs it. */
import type { CodeTestResult } from '../../../contract/code.ts'
import type { ProtocolCode } from '../../../core/code/manifest.ts'
import { apiClient } from '../../api/api-client.ts'
import { withExperiment } from '../experiment/draft-edits.ts'
import { useDraft } from '../experiment/draft.ts'
import { useShowDraft } from './use-show-draft.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useNotices } from '../ui/notices.ts'
import { useReplay } from '../run/replay.ts'
import { useSelection } from '../run/selection.ts'
import { useWorkbench } from '../run/workbench.ts'
import { useRunControl } from './use-run-control.ts'
import { useUserCode } from '../run/user-code.ts'
import { withCode } from './with-code.ts'
import { useEditor } from '../run/editor.ts'
import { useOpenRun } from './use-open-run.ts'
import { usePlace } from '../ui/place.ts'

/** Each of `load`, `test` and `run` replaces the one in progress. Errors are shown as notices. */
export interface CodeTesting {
  readonly load: () => Promise<void>
  readonly test: () => Promise<void>
  /** Starts the experiment draft on the workbench. */
  readonly run: () => Promise<void>
  readonly stop: () => Promise<void>
  readonly showFailure: (result: CodeTestResult) => Promise<void>
}

export function useCodeTest(): CodeTesting {
  const userCode = useUserCode()
  const draft = useDraft()
  const editor = useEditor()
  const replay = useReplay()
  const workbench = useWorkbench()
  const navigation = useNavigation()
  const notices = useNotices()
  const control = useRunControl()
  const showFailure = useShowFailure()
  const withLoaded = useWithLoadedCode()

  async function testSeeds(code: ProtocolCode, isCurrent: () => boolean): Promise<void> {
    const { mutant, config } = withCode(draft.userDraft.experiment, code)
    const request = {
      seeds: userCode.seeds,
      config: config as Record<string, number>,
      ...(mutant !== null && { mutant }),
    }
    userCode.outcome = { kind: 'testing', done: 0, of: userCode.seeds }
    const unlisten = apiClient().listen('code', (progress) => {
      if (isCurrent()) userCode.outcome = progress
    })
    const result = await apiClient().request('code.test', code, request).finally(unlisten)
    if (!isCurrent()) return
    userCode.outcome = result === null ? { kind: 'stopped' } : { kind: 'tested', ...result }
    // The user may have navigated elsewhere in the meantime.
    if (
      result !== null &&
      navigation.runAccess === 'full' &&
      (replay.isPreview || (!workbench.hasRun && !editor.isBusy))
    )
      await showFailure(result)
  }

  const run = (): Promise<void> =>
    withLoaded(async (_code, _isCurrent, isShown) => {
      if (isShown && navigation.runAccess === 'full') await control.runLive()
    })

  return {
    load: () => withLoaded(async () => undefined),
    test: () => withLoaded(testSeeds),
    run,
    stop: () => apiClient().request('code.stop').catch(notices.showError),
    showFailure,
  }
}

/** Evaluates the source and, if it loads, previews it on the workbench and calls `action`. */
function useWithLoadedCode(): (
  action: (code: ProtocolCode, isCurrent: () => boolean, isShown: boolean) => Promise<void>,
) => Promise<void> {
  const userCode = useUserCode()
  const draft = useDraft()
  const navigation = useNavigation()
  const notices = useNotices()
  const place = usePlace()
  const showDraft = useShowDraft()

  async function preview(code: ProtocolCode): Promise<void> {
    const experiment = withCode(draft.userDraft.experiment, code)
    // Another version of the same protocol keeps the draft. Anything else replaces it, with a notice that offers Undo.
    const isSameProtocol = draft.userDraft.experiment.code?.manifest.name === code.manifest.name
    const shown = showDraft(isSameProtocol ? undefined : { experiment, rejected: {} }, 'code')
    if (isSameProtocol) draft.replace(withExperiment(draft.userDraft, experiment))
    await shown
  }

  return async (action) => {
    const requestId = ++userCode.latestRequestId
    const isCurrent = (): boolean => userCode.latestRequestId === requestId
    const isLast = place.claim()
    const { file, source } = userCode.draft!
    userCode.awaitsTest = false
    userCode.outcome = { kind: 'reading' }
    userCode.outcomeSource = source
    try {
      const loadResult = await apiClient().request('code.read', { file, source })
      if (!isCurrent()) return
      if (loadResult?.kind !== 'code') return void (userCode.outcome = loadResult ?? { kind: 'stopped' })
      const isShown = isLast() && navigation.runAccess === 'full'
      if (isShown) await preview(loadResult.code)
      if (!isCurrent()) return
      userCode.change({ loaded: source })
      userCode.outcome = null
      await action(loadResult.code, isCurrent, isShown)
    } catch (error) {
      if (isCurrent()) userCode.outcome = null
      notices.showError(error)
    }
  }
}

/** Opens a failure's run on the board. The other tabs have their playhead at the violation. */
function useShowFailure(): CodeTesting['showFailure'] {
  const openRun = useOpenRun()
  const selection = useSelection()
  return async ({ run, first }) => {
    if (run === null || first === null) return
    const opening = openRun(
      run.id,
      ({ verdicts }) => verdicts.find(({ check }) => check === first.check)?.atUs,
      'board',
    )
    selection.check = first.check
    await opening
  }
}
