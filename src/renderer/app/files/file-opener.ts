import { defineStore } from 'pinia'
import { fileBytesMax } from '../../../contract/text-file.ts'
import { reasonOf } from '../../../contract/user-error.ts'
import { problemAt } from '../../../core/text/catalogue-text.ts'
import { readTextFile, type ChosenFile } from '../../kit/files/file-dialog.ts'
import { localize, t } from '../../kit/text/text.ts'
import { useClassResults } from '../../screens/course/grading/class-results.ts'
import { useMergeMarks } from '../../screens/course/grading/use-merge-marks.ts'
import { useCodeFiles } from '../../stores/actions/use-code-files.ts'
import { useOpenComparison } from '../../stores/actions/use-open-comparison.ts'
import { useOpenExperiment } from '../../stores/actions/use-open-experiment.ts'
import type { ShowFile } from '../../stores/actions/use-show-when-read.ts'
import { useOpenRun } from '../../stores/actions/use-open-run.ts'
import { useRestoreProgress } from '../../stores/actions/use-restore-progress.ts'
import { useOpenLabFile } from '../../stores/actions/use-open-lab-file.ts'
import { useReports } from '../../stores/actions/use-reports.ts'
import { useRuns } from '../../stores/library/runs.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { kindOf, type FileKind } from './file-kind.ts'
import { useCampaigns } from '../../stores/library/campaigns.ts'
import '../../kit/text/grade-words.ts'
import { tools } from '../../stores/tools.ts'

/** Opens the files that are dropped, chosen in the menu or named on the command line, each on its own screen. */
export const useFileOpener = defineStore('file-opener', () => {
  const campaigns = useCampaigns()
  const classResults = useClassResults()
  const codeFiles = useCodeFiles()
  const navigation = useNavigation()
  const notices = useNotices()
  const reports = useReports()
  const runs = useRuns()
  const openComparison = useOpenComparison()
  const openRun = useOpenRun()
  const mergeMarks = useMergeMarks()
  const restoreProgress = useRestoreProgress()

  const openers: Record<
    Exclude<FileKind, 'history' | 'submission'>,
    (file: ChosenFile, show: ShowFile) => Promise<void>
  > = {
    async run(file, show) {
      const imported = await runs.importFile(file)
      if (imported !== null) show(file.name, () => openRun(imported.id))
    },
    async comparison(file, show) {
      await campaigns.openFile(file)
      await campaigns.load()
      const id = campaigns.state?.id
      if (id !== undefined) show(file.name, () => openComparison.saved(id))
    },
    async report(file, show) {
      const id = await reports.importFile(file)
      show(file.name, () => reports.open(id))
    },
    experiment: useOpenExperiment(),
    lab: useOpenLabFile(),
    async code(file, show) {
      await codeFiles.importSource({
        file: file.name,
        source: await readTextFile(file, fileBytesMax.protocol),
      })
      show(file.name, codeFiles.openEditor)
    },
    // Merging changes grades, which a stray drop must not do.
    async marks(file, show) {
      show(file.name, () => navigation.go({ view: 'class' }))
      const run = (): void => void mergeMarks(file).catch(notices.showError)
      notices.offer(t('class.isMarksFile', { name: file.name }), { label: t('class.merge'), run })
    },
    // Restoring changes the student's work and name, which a stray drop must not do.
    async progress(file, show) {
      show(file.name, () => navigation.go({ view: 'labs' }))
      const run = (): void => void restoreProgress(file).catch(notices.showError)
      notices.offer(t('app.isBackup', { name: file.name }), { label: t('app.restoreBackup'), run })
    },
  }

  /** Several logs are one history, and several submissions one class. */
  async function openNow(files: readonly ChosenFile[], show: ShowFile): Promise<void> {
    const together: Record<'history' | 'submission', ChosenFile[]> = { history: [], submission: [] }
    for (const file of files) {
      try {
        const kind = await kindOf(file)
        if (kind === null) notices.showError(t('app.unknownFile', { name: file.name }))
        else if (kind === 'history' && !tools.histories) notices.showError(t('app.needsHistories'))
        else if (kind === 'history' || kind === 'submission') together[kind].push(file)
        else await openers[kind](file, show)
      } catch (error) {
        const reason = localize(reasonOf(error))
        notices.showError(
          reason.includes(file.name) ? reason : localize(problemAt(file.name, reasonOf(error))),
        )
      }
    }
    if (together.history.length > 0) {
      show(together.history[0]!.name, () => navigation.go({ view: 'analysis' }))
      // A long check must not hold up the next file.
      tools.histories?.openFiles(together.history).catch(notices.showError)
    }
    if (together.submission.length > 0) {
      show(together.submission[0]!.name, () => navigation.go({ view: 'class' }))
      classResults.waiting = [...classResults.waiting, ...together.submission]
    }
  }

  /** The host takes one upload at a time. */
  let latest = Promise.resolve()
  return {
    open: (files: readonly ChosenFile[], show: ShowFile): Promise<void> =>
      (latest = latest.then(() => openNow(files, show))),
  }
})
