import { defineStore } from 'pinia'
import { fileBytesMax } from '../../../contract/text-file.ts'
import { reasonOf } from '../../../contract/user-error.ts'
import { problemAt } from '../../../core/text/catalogue-text.ts'
import { readFileContent, readTextFile, type ChosenFile } from '../../kit/file-dialog.ts'
import { localize, t } from '../../kit/text.ts'
import { useClassResults } from '../../screens/labs/class-results.ts'
import { useCodeFiles } from '../../stores/actions/use-code-files.ts'
import { useOpenComparison } from '../../stores/actions/use-open-comparison.ts'
import { useOpenExperiment } from '../../stores/actions/use-open-experiment.ts'
import { useOpenRun } from '../../stores/actions/use-open-run.ts'
import { useRestoreProgress } from '../../stores/actions/use-restore-progress.ts'
import { useAnalysis } from '../../stores/library/analysis.ts'
import { useLabs } from '../../stores/library/labs.ts'
import { useRuns } from '../../stores/library/runs.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { kindOf, type FileKind } from './file-kind.ts'

/** Opens the files that are dropped, chosen in the menu or named on the command line, each on its own screen. */
export const useFileOpener = defineStore('file-opener', () => {
  const analysis = useAnalysis()
  const classResults = useClassResults()
  const codeFiles = useCodeFiles()
  const labs = useLabs()
  const navigation = useNavigation()
  const notices = useNotices()
  const runs = useRuns()
  const openComparison = useOpenComparison()
  const openRun = useOpenRun()
  const restoreProgress = useRestoreProgress()

  const openers: Record<Exclude<FileKind, 'history' | 'submission'>, (file: ChosenFile) => Promise<void>> = {
    async run(file) {
      const imported = await runs.importFile(file)
      if (imported !== null) await openRun(imported.id)
    },
    comparison: openComparison.file,
    experiment: useOpenExperiment(),
    async lab(file) {
      const { id } = await labs.openFile(await readFileContent(file))
      navigation.go({ view: 'lab', id })
    },
    async code(file) {
      await codeFiles.importSource({
        file: file.name,
        source: await readTextFile(file, fileBytesMax.protocol),
      })
      await codeFiles.openEditor()
    },
    // Restoring changes the student's work and name, which a stray drop must not do.
    async progress(file) {
      navigation.go({ view: 'labs' })
      const run = (): void => void restoreProgress(file).catch(notices.showError)
      notices.offer(t('app.isBackup', { name: file.name }), { label: t('app.restoreBackup'), run })
    },
  }

  /** Several logs are one history, and several submissions one class. */
  async function openNow(files: readonly ChosenFile[]): Promise<void> {
    const together: Record<'history' | 'submission', ChosenFile[]> = { history: [], submission: [] }
    for (const file of files) {
      try {
        const kind = await kindOf(file)
        if (kind === null) notices.showError(t('app.unknownFile', { name: file.name }))
        else if (kind === 'history' || kind === 'submission') together[kind].push(file)
        else await openers[kind](file)
      } catch (error) {
        const reason = localize(reasonOf(error))
        notices.showError(
          reason.includes(file.name) ? reason : localize(problemAt(file.name, reasonOf(error))),
        )
      }
    }
    if (together.history.length > 0) {
      navigation.go({ view: 'analysis' })
      // A long check must not hold up the next file.
      analysis.openFiles(...together.history).catch(notices.showError)
    }
    if (together.submission.length > 0) {
      navigation.go({ view: 'class' })
      classResults.waiting = [...classResults.waiting, ...together.submission]
    }
  }

  /** The host takes one upload at a time. */
  let latest = Promise.resolve()
  return {
    open: (files: readonly ChosenFile[]): Promise<void> => (latest = latest.then(() => openNow(files))),
  }
})
