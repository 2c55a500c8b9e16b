import { exportFile } from '../../../contract/export-formats.ts'
import { fileName } from '../../kit/files/file-name.ts'
import { t } from '../../kit/text/text.ts'
import { correctionRequest } from '../experiment/draft-problems.ts'
import { useDraft } from '../experiment/draft.ts'
import { useEditor } from '../run/editor.ts'
import { useStageView } from '../run/stage-views.ts'
import { useWorkbench } from '../run/workbench.ts'
import { useNotices } from '../ui/notices.ts'
import { useSaveFile } from '../ui/use-save-file.ts'

/** Writes the experiment that the Experiment tab shows to a file; in another tab that of the run, with everything injected by hand. */
export function useSaveExperiment(): () => void {
  const workbench = useWorkbench()
  const saveFile = useSaveFile()
  const draft = useDraft()
  const editor = useEditor()
  const notices = useNotices()
  const stage = useStageView()
  return () => {
    const isOfDraft = stage.view === 'experiment' || !workbench.hasRun
    // The file would not open again.
    const invalid = [
      ...Object.keys(editor.rejected),
      ...(isOfDraft ? editor.problems.map(({ path }) => path) : []),
    ]
    if (invalid.length > 0) return notices.showError(correctionRequest(editor.experiment, invalid))
    const shown = stage.view === 'experiment' ? editor.experiment : workbench.wholeExperiment
    // An experiment file needs a name.
    const experiment = { ...shown, name: shown.name || t('bench.unnamed') }
    const name = fileName(shown.name || 'experiment', 'json')
    const content = `${JSON.stringify(experiment, null, 2)}\n`
    if (stage.view === 'experiment' && draft.varied.grid.length > 0)
      notices.notify(t('comparison.savedWithoutRows'))
    void saveFile(exportFile('json', name, content))
  }
}
